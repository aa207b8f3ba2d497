package gostarter

import (
	"fmt"

	"lockcheck/model/gomodel"
)

// lockState holds all that changes, the clients' local variables included.
type lockState struct {
	Owner   uint8 // 1 for A, 2 for B, or 0 if the lock is free
	Issued  uint8 // the service's last token
	Highest uint8 // the highest token that storage has accepted
	Client  [2]lockClient
	Delayed [2]lockWrite // each client's write that the network holds up, if any

	// The real system lacks these. They let the properties judge the lock by
	// the true order of its grants, because its tokens may be wrong.
	Turns      uint8 // the grants so far
	LastWriter uint8 // the turn of the last accepted write
	Stale      bool  // an old holder has overwritten a newer holder's data
	LockedOut  bool  // storage has rejected a holder whose lease was valid
}

type lockClient struct {
	Active bool // from its acquire to its release
	Token  uint8

	// These too are only for the properties.
	Turn   uint8 // the number of its grant
	Leased bool  // its lease has not run out
}

// A lockWrite carries all that it needs, because its client may have
// crashed or acquired the lock again by the time it arrives.
type lockWrite struct {
	Token uint8
	Turn  uint8 // only for the properties: the grant under which it was sent
}

// lockModel is a lock with a lease. Edit it until it does what your client does.
// lockcheck tries every order of the steps, so give each request its own step.
func lockModel(fenced bool) *gomodel.Model[lockState] {
	const maxTurns = 3 // every counter needs a bound
	m := gomodel.New("my lock", lockState{})
	m.Assumes(fmt.Sprintf("2 clients and at most %d acquisitions", maxTurns))
	m.Assumes("without a fault, the work finishes within the lease")
	m.Assumes("a client has at most one delayed write at a time")

	for c, name := range []string{"A", "B"} {
		id := uint8(c + 1)
		believes := func(s lockState) bool { return s.Client[c].Active }
		holds := func(s lockState) bool { return s.Owner == id }
		m.Client(name, believes, holds)

		// A step has a party, a sentence, a guard and an effect.
		m.Step(name, name+" acquires the lock",
			func(s lockState) bool { return !believes(s) && s.Owner == 0 && s.Turns < maxTurns },
			func(s *lockState) {
				s.Owner = id
				s.Issued++
				s.Client[c] = lockClient{Active: true, Token: s.Issued}
				s.recordGrant(c)
			})

		// What storage does with a write of this client.
		accepts := func(s lockState, w lockWrite) bool { return !fenced || w.Token >= s.Highest }
		receive := func(s *lockState, w lockWrite) {
			accepted := accepts(*s, w)
			if accepted {
				s.Highest = w.Token
			}
			s.recordWrite(w, accepted)
		}
		outcome := func(s lockState, w lockWrite) string {
			if accepts(s, w) {
				return ", and storage accepts it"
			}
			return fmt.Sprint(", but storage rejects token ", w.Token)
		}

		// A holder may write any number of times.
		m.Step(name, name+" writes", believes, func(s *lockState) { receive(s, s.newWrite(c)) })
		m.Says(func(before, after lockState) string { return name + " writes" + outcome(before, before.newWrite(c)) })

		// The client need not wait for a delayed write, as after a timeout.
		delayed := func(s lockState) bool { return s.Delayed[c] != lockWrite{} }
		m.Step(gomodel.Storage, name+"'s delayed write arrives", delayed, func(s *lockState) {
			receive(s, s.Delayed[c])
			s.Delayed[c] = lockWrite{}
		})
		m.Says(func(before, after lockState) string {
			return name + "'s delayed write arrives" + outcome(before, before.Delayed[c])
		})

		m.Step(name, name+" releases the lock", believes, func(s *lockState) {
			if holds(*s) {
				s.Owner = 0
			}
			s.Client[c] = lockClient{}
		})

		// There is no clock: a lease runs out only if its holder is held up or gone.
		expire := func(s *lockState) {
			s.Owner = 0
			s.Client[c].Leased = false
		}
		working := func(s lockState) bool { return holds(s) && believes(s) }
		overdue := func(s lockState) bool { return holds(s) && (!believes(s) || delayed(s)) }
		m.Fault("pause", name, name+" pauses until its lease expires", working, expire)
		m.Fault("delay", name, name+" sends a write, which is delayed",
			func(s lockState) bool { return believes(s) && !delayed(s) },
			func(s *lockState) { s.Delayed[c] = s.newWrite(c) })
		m.Fault("crash", name, name+" crashes", believes, func(s *lockState) { s.Client[c] = lockClient{} })
		m.Step(gomodel.Service, name+"'s lease expires", overdue, expire)
	}

	// The most severe property comes first.
	m.Invariant("no-stale-write", func(s lockState) bool { return !s.Stale })
	m.Invariant("grant-exclusion", func(s lockState) bool { return !s.Client[0].Leased || !s.Client[1].Leased })
	m.Invariant("no-wrong-refusal", func(s lockState) bool { return !s.LockedOut })
	// Every turn can be granted and ended. An empty Owner would not show that anyone can acquire the lock.
	// If your clients can stop for good, also accept a state in which they all have.
	m.Recoverable("recoverable", func(s lockState) bool {
		return s.Turns == maxTurns && !s.Client[0].Leased && !s.Client[1].Leased
	})
	m.Reachable("the last holder writes", func(s lockState) bool { return s.LastWriter == maxTurns })
	return m
}

// recordGrant belongs in every step that gives client c the lock.
func (s *lockState) recordGrant(c int) {
	s.Turns++
	s.Client[c].Turn = s.Turns
	s.Client[c].Leased = true
}

// newWrite belongs in every step in which client c sends a write.
func (s *lockState) newWrite(c int) lockWrite {
	if s.Client[c].Turn == 0 {
		panic("each step that gives a client the lock must call recordGrant")
	}
	return lockWrite{Token: s.Client[c].Token, Turn: s.Client[c].Turn}
}

// recordWrite belongs in every step in which storage receives a write.
// If you add a second resource, give it its own Highest and LastWriter.
func (s *lockState) recordWrite(w lockWrite, accepted bool) {
	if accepted {
		s.Stale = s.Stale || w.Turn < s.LastWriter
		s.LastWriter = w.Turn
		return
	}
	for _, client := range s.Client {
		if client.Leased && client.Turn == w.Turn {
			s.LockedOut = true
		}
	}
}
