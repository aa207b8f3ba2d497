package plan_test

import (
	"testing"

	"lockcheck/checker/plan/internal/source"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
)

func TestChecksumCoversAddedInvariants(t *testing.T) {
	plain := plantest.PlanWith(plantest.Counter)
	added := plantest.Must(verdict.Plan(plain.Target, request.Request{Invariants: []string{"x < 2"}}))
	if sum := plain.ModelChecksum(); sum != source.Checksum(plain.Model) || sum == added.ModelChecksum() {
		t.Errorf("got %s without the invariant and %s with it", sum, added.ModelChecksum())
	}
}
