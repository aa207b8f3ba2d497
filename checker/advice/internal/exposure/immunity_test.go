package exposure_test

import (
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
)

func TestImmunityKeepsItsCondition(t *testing.T) {
	p := plantest.Plan(plantest.Product("redlock", "crash", "failover"), "nodes=1")
	r := plantest.Must(advice.Explain(t.Context(), p)).Report
	const want = "no node has a replica. A promoted replica can lack the key, like a restarted node."
	plantest.Equal(t, "the condition", report.EffectOf(r.Exposure.Faults, "failover").Assumes, want)
}
