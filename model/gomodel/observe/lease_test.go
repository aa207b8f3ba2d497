package observe_test

import (
	"testing"

	"lockcheck/checker/locktest"
	"lockcheck/checker/verify"
	"lockcheck/model/gomodel"
)

// The function lease is the lock that opens docs/reference/go-api.md.
func TestLease(t *testing.T) {
	locktest.SafeModel(t, lease(false), verify.Faults("none"))
	locktest.UnsafeModel(t, lease(false), verify.Faults("pause=1"))
	locktest.SafeModel(t, lease(true))
}

// Storage accepts these writes, so a model that judged them by their tokens would stay SAFE.
func TestLeaseNoticesWrongTokens(t *testing.T) {
	for name, restart := range map[string]func(*state){
		"the service forgets its counter": func(s *state) { s.Issued, s.Owner = 0, 0 },
		"the service repeats a token":     func(s *state) { s.Issued, s.Owner = s.Issued-1, 0 },
		"storage forgets its token":       func(s *state) { s.Highest = 0 },
	} {
		t.Run(name, func(t *testing.T) {
			m := lease(true)
			m.Fault("restart", gomodel.Service, name, func(s state) bool { return s.Issued > 0 }, restart)
			locktest.UnsafeModel(t, m, verify.Properties("no-stale-write"))
		})
	}
}
