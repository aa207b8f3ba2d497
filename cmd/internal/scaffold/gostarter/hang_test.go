package gostarter

import (
	"testing"

	"lockcheck/checker/locktest"
	"lockcheck/checker/verify"
)

// init does not copy this file.

// B can use all the remaining grants, which must not hide that A never finishes.
func TestOneHungClientIsStuck(t *testing.T) {
	m := lockModel(2, true)
	steps := m.Definition().Steps
	for i := range steps {
		if steps[i].Name == "A releases the lock" {
			steps[i].Guard = func(s lockState) bool { return s.Client[0].Phase == phaseDone && s.Owner == 1 }
		}
	}

	if violation := locktest.UnsafeModel(t, m, verify.Faults("pause=1")).Violation(); violation.Name != "recoverable" {
		t.Errorf("%s is violated, want recoverable", violation.Name)
	}
}

// A can use all the grants by itself, which must not hide that B never gets one once A has left.
func TestNextJobHidesNoStuckLock(t *testing.T) {
	m := lockModel(2, true)
	steps := m.Definition().Steps
	for i := range steps {
		switch steps[i].Name {
		case "A acquires the lock": // it is re-entrant
			steps[i].Guard = func(s lockState) bool {
				return !s.Left[0] && s.Client[0].Phase == phaseIdle && s.Owner != 2 && s.Observer.MayAcquire(0)
			}
		case "A releases the lock": // but has leaked a count
			steps[i].Effect = func(s *lockState) {
				s.Client[0] = lockClient{}
				s.Observer.End(0)
			}
		case "A's lease expires":
			steps[i].Guard = func(lockState) bool { return false }
		}
	}

	if violation := locktest.UnsafeModel(t, m, verify.Faults("none")).Violation(); violation.Name != "recoverable" {
		t.Errorf("%s is violated, want recoverable", violation.Name)
	}
}
