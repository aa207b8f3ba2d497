package gomodel_test

import "lockcheck/model/gomodel"

type state struct {
	Issued, Owner uint8    // the service's last token, and the holder's or 0
	Token         [2]uint8 // each client's, or 0
	Highest       uint8    // the highest token that storage has accepted

	// The true order of grants judges the writes, because the tokens may be wrong.
	Grants, LastWriter uint8
	Turn               [2]uint8 // the number of each client's grant
	Stale              bool     // an older holder overwrote a newer one
}

func lease(fenced bool) *gomodel.Model[state] {
	m := gomodel.New("lease", state{})
	m.Assumes("2 clients and at most 3 acquisitions")
	for c, name := range []string{"A", "B"} {
		believes := func(s state) bool { return s.Token[c] != 0 }
		holds := func(s state) bool { return believes(s) && s.Owner == s.Token[c] }
		m.Client(name, believes, holds)

		m.Step(name, name+" acquires the lock",
			func(s state) bool { return !believes(s) && s.Owner == 0 && s.Grants < 3 },
			func(s *state) {
				s.Issued++
				s.Owner, s.Token[c] = s.Issued, s.Issued
				s.Grants++
				s.Turn[c] = s.Grants
			})
		m.Step(name, name+" writes", believes, func(s *state) {
			if !fenced || s.Token[c] >= s.Highest {
				s.Highest = max(s.Highest, s.Token[c])
				s.Stale = s.Stale || s.Turn[c] < s.LastWriter
				s.LastWriter = s.Turn[c]
			}
		})
		m.Step(name, name+" releases the lock", believes, func(s *state) {
			if holds(*s) {
				s.Owner = 0
			}
			s.Token[c], s.Turn[c] = 0, 0
		})
		m.Fault("pause", name, name+" pauses past its lease", holds, func(s *state) { s.Owner = 0 })
	}
	m.Invariant("no-stale-write", func(s state) bool { return !s.Stale })
	m.Reachable("a second holder writes", func(s state) bool { return s.LastWriter == 2 })
	return m
}
