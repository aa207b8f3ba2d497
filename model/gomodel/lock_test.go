package gomodel_test

import "lockcheck/model/gomodel"

type state struct {
	Issued, Owner uint8    // the service's last token, and the holder's or 0
	Token         [2]uint8 // each client's, or 0
	Written       uint8    // the token of the last accepted write
	Stale         bool     // an older holder overwrote a newer one
}

func lease(fenced bool) *gomodel.Model[state] {
	m := gomodel.New("lease", state{})
	m.Assumes("2 clients and at most 3 acquisitions")
	for c, name := range []string{"A", "B"} {
		believes := func(s state) bool { return s.Token[c] != 0 }
		holds := func(s state) bool { return believes(s) && s.Owner == s.Token[c] }
		m.Client(name, believes, holds)

		m.Step(name, name+" acquires the lock",
			func(s state) bool { return !believes(s) && s.Owner == 0 && s.Issued < 3 },
			func(s *state) {
				s.Issued++
				s.Owner, s.Token[c] = s.Issued, s.Issued
			})
		m.Step(name, name+" writes", believes, func(s *state) {
			if !fenced || s.Token[c] >= s.Written {
				s.Stale = s.Stale || s.Token[c] < s.Written
				s.Written = s.Token[c]
			}
		})
		m.Step(name, name+" releases the lock", believes, func(s *state) {
			if holds(*s) {
				s.Owner = 0
			}
			s.Token[c] = 0
		})
		m.Fault("pause", name, name+" pauses past its lease", holds, func(s *state) { s.Owner = 0 })
	}
	m.Invariant("no-stale-write", func(s state) bool { return !s.Stale })
	m.Reachable("a second holder writes", func(s state) bool { return s.Written == 2 })
	return m
}

type election struct{ Leads, Waits, Expired bool }

func candidate(newSession bool) *gomodel.Model[election] {
	m := gomodel.New("candidate", election{})
	m.Assumes("one candidate")
	leads := func(s election) bool { return s.Leads }

	m.Step("A", "A campaigns", func(s election) bool { return !s.Leads && !s.Waits }, func(s *election) {
		s.Leads = !s.Expired
		s.Waits = s.Expired
	})
	m.Says(func(before, after election) string {
		if after.Leads {
			return "A campaigns and wins"
		}
		return "A campaigns with its expired session, and fails"
	})
	m.Step("A", "A prepares to retry", func(s election) bool { return s.Waits }, func(s *election) {
		*s = election{Expired: !newSession}
	})
	m.Fault("pause", "A", "A pauses until its session expires", leads, func(s *election) {
		*s = election{Expired: true}
	})

	m.Recoverable("has-leader", leads)
	return m
}
