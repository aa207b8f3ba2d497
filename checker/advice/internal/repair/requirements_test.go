package repair_test

import (
	"fmt"
	"testing"

	"lockcheck/checker/advice/internal/repair"
	"lockcheck/checker/advice/internal/requirement"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
)

func TestFixIsHeldToTheRequirements(t *testing.T) {
	const job = "job-time=4m pause=1s max-failover="
	for _, c := range []struct {
		words  string
		renews bool
		want   string
	}{
		{job + "1m", false, "--fencing [--max-failover 1m] []"}, // the first repair, in-store, leaves the takeover unknown
		{job + "1m", true, "--renewal checked [--max-failover 1m] []"},
		{job + "24s", false, "--fencing --lockAtMostFor 20000 [--max-failover 24s] []"},
		{job + "500ms", false, "--guard in-store [] [--max-failover 500ms]"},
	} {
		p := plantest.Plan(plantest.Library("row-lease"), c.words)
		search := repair.New(p, plantest.Must(plantest.Verdict(t.Context(), p)).Violation(), repair.Quick)
		search.Requirements = requirement.Of(p)
		if c.renews {
			search.PreferRenewal()
		}
		var e report.Exposure
		if err := search.Fix(t.Context(), &e); err != nil {
			t.Fatal(err)
		}
		plantest.Equal(t, fmt.Sprint(c), fmt.Sprint(e.Fix.Flags, " ", e.Fix.Keeps.Flags(), e.Fix.Misses.Flags()), c.want)
	}
}
