package gostarter

import (
	"testing"

	"lockcheck/checker/locktest"
	"lockcheck/model/gomodel"
)

// init does not copy this file.

// Both holders get token 1, so only the order of the grants tells which write is stale.
func TestRestartThatResetsTheCounterLosesData(t *testing.T) {
	m := lockModel(2, true)
	m.Fault("restart", gomodel.Service, "the service restarts without its data",
		func(s lockState) bool { return s.Issued != 0 },
		func(s *lockState) { s.Owner, s.Issued = 0, 0 })

	violation := locktest.UnsafeModel(t, m).Violation()
	if steps := len(violation.Trace.Steps); violation.Name != "no-stale-write" || steps != 7 {
		t.Errorf("%s is violated after %d steps, want no-stale-write after 7", violation.Name, steps)
	}
}
