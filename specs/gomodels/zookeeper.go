package gomodels

import (
	"fmt"
	"slices"

	"lockcheck/model/gomodel"
)

type queueState struct {
	Sequence uint8                 // the number of the last znode; they count from 1
	Exists   [maxAttempts + 1]bool // by number
	Client   [3]queueClient
	History  history
}

type queueClient struct {
	Phase        phase
	Znode, Watch uint8
	Late         bool // its pings have missed the session timeout
}

// ZooKeeperQueue is ZooKeeper's lock recipe. Each client creates an ephemeral, sequential
// znode. The lowest holds the lock, and every other client watches the znode before its own.
func ZooKeeperQueue() *gomodel.Model[queueState] {
	type state = queueState
	var start state
	m := gomodel.New("ZooKeeper queue", start)
	m.Assumes(bounds(len(start.Client), maxAttempts))
	m.Assumes("ZooKeeper acts as one server that loses no data")

	for z := uint8(1); z <= maxAttempts; z++ {
		pings := func(c queueClient) bool { return c.Znode == z && !c.Late }
		m.Step(gomodel.Service, fmt.Sprintf("the session of znode %d expires", z),
			func(s state) bool { return s.Exists[z] && !slices.ContainsFunc(s.Client[:], pings) },
			func(s *state) { s.Exists[z] = false })
	}

	for c := range start.Client {
		name := clientName(c)
		in := func(p phase) func(state) bool { return func(s state) bool { return s.Client[c].Phase == p } }
		queued := func(s state) bool { return s.Exists[s.Client[c].Znode] }
		lowest := func(s state) bool { return queued(s) && s.predecessor(c) == 0 }
		missPings := func(s *state) { s.Client[c].Late = true }
		reset := func(s *state) { s.Client[c] = queueClient{} }
		m.Client(name, func(s state) bool { return s.Client[c].Phase.usesLock() }, lowest)

		m.Step(name, name+" creates its znode",
			func(s state) bool { return s.Client[c].Phase == idle && s.Sequence < maxAttempts },
			func(s *state) {
				s.Sequence++
				s.Exists[s.Sequence] = true
				s.Client[c] = queueClient{Phase: acquiring, Znode: s.Sequence}
			})
		m.Step(name, name+" lists the znodes", in(acquiring), func(s *state) {
			switch {
			case lowest(*s):
				s.Client[c].Phase = working
			case queued(*s):
				s.Client[c].Phase, s.Client[c].Watch = waiting, s.predecessor(c)
			default: // its session has expired
				reset(s)
			}
		})
		// The predecessor may have been a waiter that died, so the client must list again.
		m.Step(name, name+"'s watch fires",
			func(s state) bool { return s.Client[c].Phase == waiting && !s.Exists[s.Client[c].Watch] },
			func(s *state) { s.Client[c].Phase, s.Client[c].Watch = acquiring, 0 })
		m.Step(name, name+" sends its write", in(working), func(s *state) { s.Client[c].Phase = writing })
		m.Step(gomodel.Storage, "storage accepts "+name+"'s write", in(writing), func(s *state) {
			s.History.write(s.Client[c].Znode)
			s.Client[c].Phase = releasing
		})
		m.Step(name, name+" deletes its znode", in(releasing), func(s *state) {
			s.Exists[s.Client[c].Znode] = false
			reset(s)
		})

		m.Fault("pause", name, name+" pauses", queued, missPings)
		m.Fault("delay", name, name+"'s pings are delayed", queued, missPings)
		m.Fault("loss", name, name+"'s pings are lost", queued, missPings)
		m.Fault("partition", name, name+" is cut off from ZooKeeper", queued, missPings)
		m.Fault("crash", name, name+" crashes", func(s state) bool { return queued(s) && s.Client[c].Phase != writing }, reset)
	}

	m.Invariant("no-stale-write", func(s state) bool { return !s.History.Stale })
	m.Invariant("mutual-exclusion", func(s state) bool { return s.count(working)+s.count(writing) <= 1 })
	m.Reachable("the last holder writes", func(s state) bool { return s.History.Newest == maxAttempts })
	m.Reachable("two clients wait", func(s state) bool { return s.count(waiting) == 2 })
	return m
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

func (s queueState) count(p phase) (n int) {
	for _, c := range s.Client {
		if c.Phase == p {
			n++
		}
	}
	return n
}
