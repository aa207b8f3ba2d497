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

// lockModel is a lock with a lease. Edit it until it does what your client does.
// lockcheck tries every order of the steps, so give each request its own step.
func lockModel(fenced bool) *gomodel.Model[lockState] {
	const maxTurns = 3 // every counter needs a bound
	m := gomodel.New("my lock", lockState{})
	m.Assumes(fmt.Sprintf("2 clients and at most %d acquisitions", maxTurns))
	m.Assumes("without a fault, the work finishes within the lease")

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

		// A holder may write any number of times.
		accepts := func(s lockState) bool { return !fenced || s.Client[c].Token >= s.Highest }
		m.Step(name, name+" writes", believes, func(s *lockState) {
			accepted := accepts(*s)
			if accepted {
				s.Highest = s.Client[c].Token
			}
			s.recordWrite(c, accepted)
		})
		m.Says(func(before, after lockState) string {
			if accepts(before) {
				return name + " writes, and storage accepts it"
			}
			return fmt.Sprintf("%s writes, but storage rejects token %d", name, before.Client[c].Token)
		})

		m.Step(name, name+" releases the lock", believes, func(s *lockState) {
			if holds(*s) {
				s.Owner = 0
			}
			s.Client[c] = lockClient{}
		})

		// There is no clock: a lease runs out only if its holder pauses or is gone.
		expire := func(s *lockState) {
			s.Owner = 0
			s.Client[c].Leased = false
		}
		working := func(s lockState) bool { return holds(s) && believes(s) }
		abandoned := func(s lockState) bool { return holds(s) && !believes(s) }
		m.Fault("pause", name, name+" pauses until its lease expires", working, expire)
		m.Fault("crash", name, name+" crashes", believes, func(s *lockState) { s.Client[c] = lockClient{} })
		m.Step(gomodel.Service, name+"'s abandoned lease expires", abandoned, expire)
	}

	// The most severe property comes first.
	m.Invariant("no-stale-write", func(s lockState) bool { return !s.Stale })
	m.Invariant("grant-exclusion", func(s lockState) bool { return !s.Client[0].Leased || !s.Client[1].Leased })
	m.Invariant("no-wrong-refusal", func(s lockState) bool { return !s.LockedOut })
	m.Recoverable("recoverable", func(s lockState) bool { return s.Owner == 0 })
	m.Reachable("the last holder writes", func(s lockState) bool { return s.LastWriter == maxTurns })
	return m
}

// recordGrant belongs in every step that gives client c the lock.
func (s *lockState) recordGrant(c int) {
	s.Turns++
	s.Client[c].Turn = s.Turns
	s.Client[c].Leased = true
}

// recordWrite belongs in every step in which storage receives a write of client c.
func (s *lockState) recordWrite(c int, accepted bool) {
	writer := s.Client[c]
	if writer.Active && writer.Turn == 0 {
		panic("each step that gives a client the lock must call recordGrant")
	}
	if !accepted {
		s.LockedOut = s.LockedOut || writer.Leased
		return
	}
	s.Stale = s.Stale || writer.Turn < s.LastWriter
	s.LastWriter = writer.Turn
}
