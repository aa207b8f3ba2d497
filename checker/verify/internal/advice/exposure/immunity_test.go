package exposure_test

import (
	"testing"

	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/advicetest"
)

func TestImmunityKeepsItsCondition(t *testing.T) {
	p := advicetest.Plan(advicetest.Product("redlock", "crash", "failover"), "nodes=1")
	r := advicetest.Must(p.Explain(t.Context())).Report
	const want = "no node has a replica. A promoted replica can lack the key, like a restarted node."
	advicetest.Equal(t, "the condition", report.EffectOf(r.Exposure.Faults, "failover").Assumes, want)
}
