package gomodels

import (
	"fmt"

	"lockcheck/model/gomodel"
	"lockcheck/model/gomodel/observe"
)

type queueState struct {
	Sequence uint8                 // the number of the last znode; they count from 1
	Exists   [maxAttempts + 1]bool // by number
	Client   [maxClients]queueClient
	Sent     [maxClients]write // by client
	Observer observe.Observer
}

type queueClient struct {
	Phase        phase
	Znode, Watch uint8
	Late         bool // its pings have missed the session timeout
}

// ZooKeeperQueue is ZooKeeper's lock recipe. Each client creates an ephemeral, sequential
// znode. The lowest holds the lock, and every other client watches the znode before its own.
func ZooKeeperQueue() *gomodel.Model[queueState] { return queue(3) }

func queue(clients int) *gomodel.Model[queueState] {
	type state = queueState
	var start state
	start.Observer = observe.New(observe.Setup{Clients: clients, Grants: maxAttempts})
	m := gomodel.New("ZooKeeper queue", start)
	m.Assumes(bounds(clients, maxAttempts))
	m.Assumes("ZooKeeper acts as one server that loses no data")

	for z := uint8(1); z <= maxAttempts; z++ {
		m.Step(gomodel.Service, fmt.Sprintf("the session of znode %d expires", z),
			func(s state) bool { return s.overdue(z) },
			func(s *state) { s.Exists[z] = false })
	}

	for c := range clients {
		addQueueClient(m, c)
	}

	m.Invariant("no-stale-write", func(s state) bool { return !s.Observer.Stale() })
	m.Recoverable("recoverable", func(s state) bool { // every attempt can be made and finished
		return s.Sequence == maxAttempts && s.Exists == start.Exists && s.Client == start.Client
	})
	m.Invariant("mutual-exclusion", func(s state) bool {
		return count(s.Client, func(c queueClient) bool { return c.Phase.usesLock() }) <= 1
	})
	m.Reachable("the last holder writes", func(s state) bool { return s.Observer.LastWriter(data) == maxAttempts })
	m.Reachable("two clients wait", func(s state) bool { // or the only rival does
		return count(s.Client, func(c queueClient) bool { return c.Phase == waiting }) == min(2, clients-1)
	})
	return m
}

// addQueueClient adds the steps and the faults of client c.
func addQueueClient(m *gomodel.Model[queueState], c int) {
	type state = queueState
	name := clientName(c)
	in := func(p phase) func(state) bool { return func(s state) bool { return s.Client[c].Phase == p } }
	queued := func(s state) bool { return s.Exists[s.Client[c].Znode] }
	lowest := func(s state) bool { return queued(s) && s.predecessor(c) == 0 }
	reset := func(s *state) {
		s.Client[c] = queueClient{}
		s.Observer.End(c)
	}
	m.Client(name, func(s state) bool { return s.Client[c].Phase.usesLock() }, lowest)

	m.Step(name, name+" creates its znode",
		func(s state) bool { return s.Client[c].Phase == idle && s.Sequence < maxAttempts },
		func(s *state) {
			s.Sequence++
			s.Exists[s.Sequence] = true
			s.Client[c] = queueClient{Phase: acquiring, Znode: s.Sequence}
		})
	m.Says(func(_, after state) string { return fmt.Sprint(name, " creates znode ", after.Sequence) })

	m.Step(name, name+" lists the znodes", in(acquiring), func(s *state) {
		switch {
		case lowest(*s):
			s.Client[c].Phase = working
			s.Observer.Grant(c)
		case queued(*s):
			s.Client[c].Phase = waiting
			s.Client[c].Watch = s.predecessor(c)
		default: // its session has expired
			reset(s)
		}
	})
	m.Says(func(_, after state) string {
		switch after.Client[c].Phase {
		case working:
			return name + " finds its znode first, and starts work"
		case waiting:
			return fmt.Sprint(name, " watches znode ", after.Client[c].Watch)
		}
		return name + " finds that its session has expired"
	})

	// The predecessor may have been a waiter that died, so the client must list again.
	m.Step(name, name+"'s watch fires",
		func(s state) bool { return s.Client[c].Phase == waiting && !s.Exists[s.Client[c].Watch] },
		func(s *state) {
			s.Client[c].Phase = acquiring
			s.Client[c].Watch = 0
		})

	inFlight := func(s state) bool { return s.Sent[c] != write{} }
	m.Step(name, name+" starts a write", func(s state) bool { return s.Client[c].Phase == working && !inFlight(s) }, func(s *state) {
		me := &s.Client[c]
		s.Sent[c] = write{Stamp: s.Observer.Stamp(c), Attempt: me.Znode}
		me.Phase = writing
	})
	m.Step(gomodel.Storage, "storage accepts "+name+"'s write", inFlight, func(s *state) {
		s.Observer.Accept(s.Sent[c].Stamp, data)
		s.Sent[c] = write{}
		if s.Client[c].Phase == writing {
			s.Client[c].Phase = releasing
		}
	})
	m.Step(name, name+" deletes its znode", in(releasing), func(s *state) {
		s.Exists[s.Client[c].Znode] = false
		reset(s)
	})

	missPings := func(s *state) { s.Client[c].Late = true }
	m.Fault("pause", name, name+" pauses", queued, missPings)
	m.Fault("delay", name, name+"'s pings are delayed", queued, missPings)
	m.Fault("loss", name, name+"'s pings are lost", queued, missPings)
	m.Fault("partition", name, name+" is cut off from ZooKeeper", queued, missPings)
	m.Fault("crash", name, name+" crashes", func(s state) bool { return s.Client[c].Phase != idle }, reset)
}

// overdue reports whether a znode exists and its owner is late or gone.
func (s queueState) overdue(znode uint8) bool {
	for _, c := range s.Client {
		if c.Znode == znode {
			return s.Exists[znode] && c.Late
		}
	}
	return s.Exists[znode] && !hasWrite(s.Sent, znode)
}

// predecessor returns the highest znode below a client's, or 0.
func (s queueState) predecessor(client int) (found uint8) {
	for z := range s.Client[client].Znode {
		if s.Exists[z] {
			found = z
		}
	}
	return found
}
