package observe_test

import (
	"lockcheck/model/gomodel"
	"lockcheck/model/gomodel/observe"
)

type state struct {
	Issued, Owner uint8    // the service's last token, and the holder's or 0
	Token         [2]uint8 // each client's, or 0
	Highest       uint8    // the highest token that storage has accepted
	Observer      observe.Observer
}

func lease(fenced bool) *gomodel.Model[state] {
	m := gomodel.New("lease", state{Observer: observe.New(observe.Setup{Clients: 2, Grants: 3})})
	observe.Judge(m, func(s state) observe.Observer { return s.Observer })
	for c, name := range []string{"A", "B"} {
		believes := func(s state) bool { return s.Token[c] != 0 }
		holds := func(s state) bool { return believes(s) && s.Owner == s.Token[c] }
		m.Client(name, believes, holds)

		m.Step(name, name+" acquires the lock",
			func(s state) bool { return !believes(s) && s.Owner == 0 && s.Observer.MayAcquire(c) },
			func(s *state) {
				s.Issued++
				s.Owner, s.Token[c] = s.Issued, s.Issued
				s.Observer.Grant(c)
			})
		m.Step(name, name+" writes", believes, func(s *state) {
			if fenced && s.Token[c] < s.Highest {
				s.Observer.Reject(s.Observer.Stamp(c))
				return
			}
			s.Highest = max(s.Highest, s.Token[c])
			s.Observer.Accept(s.Observer.Stamp(c), 0)
		})
		m.Step(name, name+" releases the lock", believes, func(s *state) {
			if holds(*s) {
				s.Owner = 0
			}
			s.Token[c] = 0
			s.Observer.End(c)
		})
		m.Fault("pause", name, name+" pauses past its lease", holds, func(s *state) {
			s.Owner = 0
			s.Observer.Expire(c)
		})
	}
	return m
}
