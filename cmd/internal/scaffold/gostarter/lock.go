package gostarter

import (
	"fmt"

	"lockcheck/model/gomodel"
)

// lockState holds all that changes, the clients' local variables included.
type lockState struct {
	Issued  uint8 // the service's last token
	Owner   uint8 // the holder's token, or 0 if the lock is free
	Client  [2]lockClient
	Highest uint8 // the highest token that storage has accepted
	Stale   bool  // an old holder has overwritten a newer holder's data
}

type lockClient struct {
	Token uint8 // 0 while the client is idle
	Wrote bool
}

// lockModel is a lock with a lease. Edit it until it does what your client does.
// lockcheck tries every order of the steps, so give each request its own step.
func lockModel(fenced bool) *gomodel.Model[lockState] {
	const maxAcquisitions = 3 // every counter needs a bound
	m := gomodel.New("my lock", lockState{})
	m.Assumes(fmt.Sprintf("2 clients and at most %d acquisitions", maxAcquisitions))
	m.Assumes("without a fault, the work finishes within the lease")

	for c, name := range []string{"A", "B"} {
		believes := func(s lockState) bool { return s.Client[c].Token != 0 }
		holds := func(s lockState) bool { return believes(s) && s.Owner == s.Client[c].Token }
		m.Client(name, believes, holds)

		// A step has a party, a sentence, a guard and an effect.
		m.Step(name, name+" acquires the lock",
			func(s lockState) bool { return !believes(s) && s.Owner == 0 && s.Issued < maxAcquisitions },
			func(s *lockState) {
				s.Issued++
				s.Owner = s.Issued
				s.Client[c].Token = s.Issued
			})

		accepts := func(s lockState) bool { return !fenced || s.Client[c].Token >= s.Highest }
		m.Step(name, name+" writes",
			func(s lockState) bool { return believes(s) && !s.Client[c].Wrote },
			func(s *lockState) {
				if accepts(*s) {
					s.Stale = s.Stale || s.Client[c].Token < s.Highest
					s.Highest = max(s.Highest, s.Client[c].Token)
				}
				s.Client[c].Wrote = true
			})
		m.Says(func(before, after lockState) string {
			if accepts(before) {
				return name + " writes, and storage accepts it"
			}
			return fmt.Sprintf("%s writes, but storage rejects token %d", name, before.Client[c].Token)
		})

		m.Step(name, name+" releases the lock",
			func(s lockState) bool { return s.Client[c].Wrote },
			func(s *lockState) {
				if holds(*s) {
					s.Owner = 0
				}
				s.Client[c] = lockClient{}
			})

		m.Fault("pause", name, name+" pauses until its lease expires", holds, func(s *lockState) { s.Owner = 0 })
		m.Fault("crash", name, name+" crashes", believes, func(s *lockState) { s.Client[c] = lockClient{} })
	}

	abandoned := func(s lockState) bool {
		return s.Owner != 0 && s.Owner != s.Client[0].Token && s.Owner != s.Client[1].Token
	}
	m.Step(gomodel.Service, "a dead holder's lease expires", abandoned, func(s *lockState) { s.Owner = 0 })

	// The most severe property comes first.
	m.Invariant("no-stale-write", func(s lockState) bool { return !s.Stale })
	m.Recoverable("recoverable", func(s lockState) bool { return s.Owner == 0 })
	m.Reachable("a second holder writes", func(s lockState) bool { return s.Highest == 2 })
	return m
}
