package gomodels

import (
	"fmt"

	"lockcheck/model/gomodel"
	"lockcheck/model/gomodel/observe"
)

const nodes, majority = 3, 2

type redlockState struct {
	Attempts uint8
	Key      [nodes]uint8 // each node's value, or 0
	Client   [maxClients]redlockClient
	Sent     [maxClients]write // by client
	Delayed  [maxClients]write // likewise, those that the network holds up
	Observer observe.Observer
}

type redlockClient struct {
	Phase     phase
	Value     uint8       // unique to this attempt
	Contacted [nodes]bool // it has sent SET to the node, and no release yet
	Votes     uint8       // 0 once it is done acquiring, which saves states
	Late      bool        // a fault has held it up, so its keys may expire
}

// Redlock sets a key on each of three independent Redis nodes. A client holds the lock
// if a majority accepted, and its own clock then says that the keys are still valid.
func Redlock() *gomodel.Model[redlockState] { return redlock(2) }

func redlock(clients int) *gomodel.Model[redlockState] {
	attempts := uint8(clients) // each further one multiplies the states
	type state = redlockState
	var start state
	start.Observer = observe.New(observe.Setup{Clients: clients, Grants: int(attempts)})
	m := gomodel.New("Redlock on three nodes", start)
	m.Assumes(bounds(clients, int(attempts)))
	m.Assumes("without a fault, the work finishes within the lease")

	for c := range clients {
		addRedlockClient(m, c, attempts)
		for n := range nodes {
			addRedlockRequests(m, c, n)
		}
	}
	for n := range nodes {
		node := fmt.Sprint("node ", n)
		locked := func(s state) bool { return s.Key[n] != 0 }
		expire := func(s *state) { s.Key[n] = 0 }
		m.Step(gomodel.Service, node+"'s key expires", func(s state) bool { return s.overdue(n) }, expire)
		m.Fault("clock-jump", gomodel.Service, node+"'s clock jumps, and its key expires", locked, expire)
		m.Fault("restart", gomodel.Service, node+" restarts without its key", locked, expire)
	}

	m.Invariant("no-stale-write", func(s state) bool { return !s.Observer.Stale() })
	m.Recoverable("recoverable", func(s state) bool { // a client can always give up, so ask the nodes too
		return s.Attempts == attempts && s.Client == start.Client && s.allGrant()
	})
	m.Invariant("mutual-exclusion", func(s state) bool {
		return count(s.Client, func(c redlockClient) bool { return c.Phase.usesLock() }) <= 1
	})
	m.Reachable("the last holder writes", func(s state) bool { return s.Observer.LastWriter(data) == int(attempts) })
	m.Reachable("the vote is split", func(s state) bool { return s.keysOf(0) > 0 && s.keysOf(1) > 0 })
	return m
}

// addRedlockClient adds the steps and the faults of client c.
func addRedlockClient(m *gomodel.Model[redlockState], c int, attempts uint8) {
	type state = redlockState
	name := clientName(c)
	in := func(p phase) func(state) bool { return func(s state) bool { return s.Client[c].Phase == p } }
	reset := func(s *state) {
		s.Client[c] = redlockClient{}
		s.Observer.End(c)
	}
	m.Client(name, func(s state) bool { return s.Client[c].Phase.usesLock() }, func(s state) bool { return s.keysOf(c) >= majority })

	m.Step(name, name+" starts an attempt",
		func(s state) bool { return s.Client[c].Phase == idle && s.Attempts < attempts },
		func(s *state) {
			s.Attempts++
			s.Client[c] = redlockClient{Phase: acquiring, Value: s.Attempts}
		})
	m.Step(name, name+" has a majority in time",
		func(s state) bool {
			me := s.Client[c]
			return me.Phase == acquiring && me.Votes >= majority && !me.Late
		},
		func(s *state) {
			s.Observer.Grant(c)
			s.Client[c].Phase, s.Client[c].Votes = working, 0
		})
	m.Step(name, name+" gives up", in(acquiring), func(s *state) { s.Client[c].Phase, s.Client[c].Votes = releasing, 0 })

	inFlight := func(s state) bool { return s.Sent[c] != write{} }
	m.Step(name, name+" starts a write", func(s state) bool { return s.Client[c].Phase == working && !inFlight(s) }, func(s *state) {
		me := &s.Client[c]
		s.Sent[c] = write{Stamp: s.Observer.Stamp(c), Attempt: me.Value}
		me.Phase = writing
	})
	receive := func(s *state, w *write) {
		s.Observer.Accept(w.Stamp, data)
		if s.Client[c].Phase == writing && s.Client[c].Value == w.Attempt {
			s.Client[c].Phase = releasing
		}
		*w = write{}
	}
	delayed := func(s state) bool { return s.Delayed[c] != write{} }
	m.Step(gomodel.Storage, "storage accepts "+name+"'s write", inFlight, func(s *state) { receive(s, &s.Sent[c]) })
	m.Step(gomodel.Storage, "storage accepts "+name+"'s delayed write", delayed, func(s *state) { receive(s, &s.Delayed[c]) })
	m.Step(name, name+" finishes",
		func(s state) bool { return s.Client[c].Phase == releasing && s.Client[c].Contacted == [nodes]bool{} }, reset)

	running := func(s state) bool { return s.Client[c].Phase != idle }
	m.Fault("pause", name, name+" pauses until its keys expire", running, func(s *state) {
		s.Client[c].Late = true
		for n := range nodes {
			s.deleteKey(c, n)
		}
	})
	m.Fault("delay", name, name+"'s write is delayed", func(s state) bool { return inFlight(s) && !delayed(s) }, func(s *state) {
		s.Client[c].Late = s.Client[c].Late || s.Client[c].Phase == writing
		s.Delayed[c], s.Sent[c] = s.Sent[c], write{}
	})
	m.Fault("crash", name, name+" crashes", running, reset)
}

// addRedlockRequests adds the requests of client c to node n.
func addRedlockRequests(m *gomodel.Model[redlockState], c, n int) {
	type state = redlockState
	name := clientName(c)

	m.Step(gomodel.Service, fmt.Sprintf("node %d runs %s's SET NX", n, name),
		func(s state) bool { return s.Client[c].Phase == acquiring && !s.Client[c].Contacted[n] },
		func(s *state) {
			me := &s.Client[c]
			me.Contacted[n] = true
			if s.grants(n) {
				s.Key[n] = me.Value
				me.Votes++
			}
		})
	m.Says(func(before, _ state) string {
		if before.grants(n) {
			return fmt.Sprintf("node %d sets %s's key", n, name)
		}
		return fmt.Sprintf("node %d refuses %s, because it has a key", n, name)
	})

	unreleased := func(s state) bool { return s.Client[c].Phase == releasing && s.Client[c].Contacted[n] }
	m.Step(gomodel.Service, fmt.Sprintf("node %d runs %s's release", n, name), unreleased, func(s *state) {
		s.Client[c].Contacted[n] = false
		s.deleteKey(c, n)
	})
	m.Fault("loss", name, fmt.Sprintf("%s's release to node %d is lost", name, n), unreleased,
		func(s *state) { s.Client[c].Contacted[n] = false })
}

// grants reports whether SET NX succeeds on a node. Add any further condition here, where the goal sees it.
func (s redlockState) grants(node int) bool { return s.Key[node] == 0 }

func (s redlockState) allGrant() bool {
	for n := range nodes {
		if !s.grants(n) {
			return false
		}
	}
	return true
}

// deleteKey removes a node's key if it has the client's value.
func (s *redlockState) deleteKey(client, node int) {
	if s.Key[node] == s.Client[client].Value {
		s.Key[node] = 0
	}
}

// keysOf counts the nodes whose key has the client's value.
func (s redlockState) keysOf(client int) (n int) {
	for _, value := range s.Key {
		if value != 0 && value == s.Client[client].Value {
			n++
		}
	}
	return n
}

// overdue reports whether a node has a key whose owner is late or gone.
func (s redlockState) overdue(node int) bool {
	for _, c := range s.Client {
		if s.Key[node] != 0 && c.Value == s.Key[node] {
			return c.Late
		}
	}
	return s.Key[node] != 0 && !hasWrite(s.Sent, s.Key[node])
}
