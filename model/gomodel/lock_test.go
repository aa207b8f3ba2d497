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

type watch struct {
	Released bool // by B, which holds the lock at first
	Phase    uint8
	Notified bool // A's watch has seen the release
}

func waiter(rechecks bool) *gomodel.Model[watch] {
	const trying, refused, waiting, holding = 0, 1, 2, 3
	in := func(phase uint8) func(watch) bool { return func(s watch) bool { return s.Phase == phase } }
	retry := func(s *watch) { s.Phase, s.Notified = trying, false }

	m := gomodel.New("waiter", watch{})
	m.Assumes("one waiter, and one holder that releases once")
	m.Step("A", "A tries to acquire the lock", in(trying), func(s *watch) {
		s.Phase = refused
		if s.Released {
			s.Phase = holding
		}
	})
	m.Says(func(before, after watch) string {
		if after.Phase == holding {
			return "A acquires the lock"
		}
		return "A finds the lock taken"
	})
	m.Step("A", "A starts to watch the lock", in(refused), func(s *watch) {
		s.Phase = waiting
		s.Notified = rechecks && s.Released
	})
	m.Step("B", "B releases the lock", func(s watch) bool { return !s.Released }, func(s *watch) {
		s.Released = true
		s.Notified = s.Phase == waiting
	})
	m.Step("A", "A wakes up", func(s watch) bool { return s.Notified }, retry)
	m.Step("A", "A times out", in(waiting), retry)
	m.Optional()

	m.Recoverable("A-acquires", in(holding))
	return m
}
