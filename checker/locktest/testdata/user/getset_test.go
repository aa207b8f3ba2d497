package user

import (
	"os"
	"testing"

	"lockcheck/checker/locktest"
	"lockcheck/model/gomodel"
	"lockcheck/out"
)

type state struct {
	Key              int
	SawFree, Working [2]bool
}

// getThenSet reads the key and sets it if it was free. With nx, the SET fails on an existing key.
func getThenSet(nx bool) *gomodel.Model[state] {
	m := gomodel.New("GET, then SET", state{})
	for c, name := range []string{"A", "B"} {
		working := func(s state) bool { return s.Working[c] }
		m.Client(name, working, func(s state) bool { return s.Key == c+1 })
		m.Step(name, name+"'s GET finds no key",
			func(s state) bool { return !s.Working[c] && s.Key == 0 },
			func(s *state) { s.SawFree[c] = true })
		m.Step(gomodel.Service, "Redis runs "+name+"'s SET", func(s state) bool { return s.SawFree[c] }, func(s *state) {
			if s.SawFree[c] = false; !nx || s.Key == 0 {
				s.Key, s.Working[c] = c+1, true
			}
		})
		m.Step(name, name+" deletes the key", working, func(s *state) { s.Key, s.Working[c] = 0, false })
	}
	m.Invariant("one holder", func(s state) bool { return !s.Working[0] || !s.Working[1] })
	m.Reachable("B works", func(s state) bool { return s.Working[1] })
	return m
}

func TestGetThenSet(t *testing.T) {
	locktest.SafeModel(t, getThenSet(false))
}

func TestPicture(t *testing.T) {
	if err := out.SVG(os.Stdout, locktest.UnsafeModel(t, getThenSet(false)), nil); err != nil {
		t.Fatal(err)
	}
}

func TestSetNX(t *testing.T) {
	locktest.SafeModel(t, getThenSet(true))
}
