package exposure_test

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/advice/internal/exposure"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
)

func TestCellWithTheFixHasTheVerdictOfItsCheck(t *testing.T) {
	const (
		crowded = "CLIENTS = 3"
		reading = "READS = fenced & WORKLOAD = rmw"
	)
	losesData := func(when string) []string {
		return []string{"GUARD = none | READS", when + " | GUARD = none | READS"}
	}
	grantsTwice := func(when string) []string {
		return []string{`"grant-exclusion" true`, `"grant-exclusion" !(` + when + ")"}
	}
	for name, c := range map[string]struct {
		edits      []string
		words      string
		pause, job report.Outcome
	}{
		"the fix works":              {nil, "", report.Harmless, report.Harmless},
		"a third client loses data":  {losesData(crowded), "", report.Breaks, report.Breaks},
		"unless the user has two":    {losesData(crowded), "clients=2", report.Harmless, report.Harmless},
		"it does a lesser harm":      {grantsTwice(crowded), "", report.Minor, report.Minor},
		"fenced reads lose data":     {losesData(reading), "", report.Breaks, report.Breaks},
		"they do a lesser harm":      {grantsTwice(reading), "", report.Minor, report.Minor},
		"unless the job only writes": {grantsTwice(reading), "workload=write", report.Harmless, report.Minor},
	} {
		target := plantest.Text(toy, c.edits...)
		p := plantest.Plan(target, "faults=pause "+c.words)
		query := exposure.Query{Kinds: []string{"pause"}, Reading: true, RepairOf: &p, Thorough: true}
		fix := plantest.Must(exposure.Survey(t.Context(), p, query)).Fix
		if fix == nil {
			t.Fatalf("%s: there is no fix", name)
		}
		if pause := fix.Faults[0]; pause.Outcome != c.pause || fix.Reading.Outcome != c.job {
			t.Errorf("%s: a pause has the effect %+v, and the job that reads %+v", name, pause, fix.Reading)
		}

		fixed := plantest.Must(plantest.Verdict(t.Context(), plantest.Plan(target, "faults=pause guard=fencing "+c.words)))
		if isSafe := fixed.Result.Verdict == checker.Safe; isSafe != (c.pause == report.Harmless) {
			t.Errorf("%s: the check of the fixed lock is %s", name, fixed.Result.Verdict)
		}
	}
}
