package gostarter

import (
	"testing"

	"lockcheck/checker/locktest"
	"lockcheck/checker/verify"
)

// init does not copy this file.

// B can use all the remaining grants, which must not hide that A never finishes.
func TestOneHungClientIsStuck(t *testing.T) {
	m := lockModel(true)
	steps := m.Definition().Steps
	for i := range steps {
		if steps[i].Name == "A releases the lock" {
			steps[i].Guard = func(s lockState) bool { return s.Client[0].Active && s.Owner == 1 }
		}
	}

	if violation := locktest.UnsafeModel(t, m, verify.Faults("pause=1")).Violation(); violation.Name != "recoverable" {
		t.Errorf("%s is violated, want recoverable", violation.Name)
	}
}
