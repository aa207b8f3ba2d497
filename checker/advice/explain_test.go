package advice_test

import (
	"slices"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
)

func TestDeclaredRepairs(t *testing.T) {
	p := plantest.PlanWith(plantest.Header + `--! repair a=true "half"
--! repair b=true "the other half"
--! repair c=true "breaks something else"
--! repair a=false "already in effect"
const
  A: false; --! param a "a"
  B: false; --! param b "b"
  C: false; --! param c "c"
` + plantest.Counter + `invariant "small" x < 2 | A & B | C;
invariant "side-effect" x < 1; --! when C
`)
	e := plantest.Must(advice.Explain(t.Context(), p))
	var uses []report.Use
	for _, c := range e.Repairs.Changes {
		uses = append(uses, c.Use)
	}
	if !slices.Equal(uses, []report.Use{report.Part, report.Part, report.Mends}) || len(e.Repairs.Sets) != 1 || e.Repairs.Sets[0].Flags != "--a true --b true" {
		t.Errorf("explain: %+v", e.Repairs)
	}
	r := e.Report
	if err := advice.AddRepairs(t.Context(), p, r); err != nil || len(r.Remedies) != 3 || !slices.Equal(r.Remedies[2].Others, []string{"side-effect"}) {
		t.Errorf("check: %+v, %v", r.Remedies, err)
	}
}

func TestExplanationIsOfTheCheckWithTheViolation(t *testing.T) {
	e := plantest.Must(advice.Explain(t.Context(), plantest.Plan(plantest.Library("zkqueue-no-recheck"), "faults=crash")))
	if got := plantest.Outcome(e.Report.Result); got != "unsafe with --clients 3" || e.Repairs == nil || e.Report.Clients != 3 {
		t.Errorf("got %s with the repairs %+v", got, e.Repairs)
	}
}
