package gosystem_test

import (
	"testing"

	"lockcheck/checker/verify"
	"lockcheck/model/gomodel"
	"lockcheck/model/gomodel/observe"
)

type lock struct {
	Owner    uint8
	Working  [2]bool
	Left     [2]bool
	Observer observe.Observer
}

// unlockingLater is a lock whose holder ends its job, in a step or by a fault, and only then unlocks.
func unlockingLater(fault string) *gomodel.Model[lock] {
	m := gomodel.New("later", lock{Observer: observe.New(observe.Setup{Clients: 2, Grants: 2})})
	observe.Judge(m, func(s lock) observe.Observer { return s.Observer })
	for c, name := range []string{"A", "B"} {
		holds := func(s lock) bool { return s.Owner == uint8(c+1) }
		works := func(s lock) bool { return s.Working[c] }
		rests := func(s lock) bool { return !s.Left[c] && !s.Working[c] }
		m.Client(name, works, holds)
		m.Step(name, name+" acquires", func(s lock) bool { return rests(s) && s.Owner == 0 && s.Observer.MayAcquire(c) }, func(s *lock) {
			s.Owner = uint8(c + 1)
			s.Working[c] = true
			s.Observer.Grant(c)
		})

		end := func(s *lock) {
			s.Working[c] = false
			s.Observer.End(c)
		}
		if fault == "" {
			m.Step(name, name+" ends its job", works, end)
		} else {
			m.Fault(fault, name, name+" fails", works, end)
			m.Step(name, name+" releases", works, func(s *lock) {
				s.Owner = 0
				end(s)
			})
		}

		m.Step(name, name+" unlocks", func(s lock) bool { return rests(s) && holds(s) }, func(s *lock) { s.Owner = 0 })
		m.Step(name, name+" leaves", rests, func(s *lock) {
			s.Left[c] = true
			s.Observer.Stop(c)
		})
		m.Optional()
	}
	return m
}

func TestStuckRunSaysWhenAClientLeavesWithItsLock(t *testing.T) {
	for fault, want := range map[string]int{"": 3, "crash": 0} {
		r, err := verify.CheckModel(t.Context(), unlockingLater(fault))
		if err != nil {
			t.Fatal(err)
		}
		stuck := r.Violation()
		if stuck == nil || stuck.Name != "recoverable" {
			t.Fatalf("fault %q: got the violation %+v", fault, stuck)
		}
		if got := stuck.Trace.Why.LeftWithLock; got != want {
			t.Errorf("fault %q: got step %d, want %d", fault, got, want)
		}
	}
}
