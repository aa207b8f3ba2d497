package gomodel_test

import (
	"context"
	"log"
	"os"

	"lockcheck/checker/verify"
	"lockcheck/model/gomodel"
	"lockcheck/out"
)

// This waiter misses a release that comes just before its watch starts, unless it checks the lock
// again. Without Optional, its timeout would hide that.
func ExampleModel_Recoverable() {
	r, err := verify.CheckModel(context.Background(), waiter(false))
	if err != nil {
		log.Fatal(err)
	}
	if err := out.TextVerdict(os.Stdout, r, out.TextOptions{Brief: true}); err != nil {
		log.Fatal(err)
	}
	// Output:
	// UNSAFE  a run can get stuck, with the goal "A-acquires" out of reach
	//
	//   1. A finds the lock taken
	//   2. B releases the lock [VIOLATION]
	//   3. A starts to watch the lock [STILL STUCK]
	//
	// Stuck at  Released=true, Phase=2; the rest as at the start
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
