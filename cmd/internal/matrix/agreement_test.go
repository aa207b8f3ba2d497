package matrix

import (
	"cmp"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify"
	"lockcheck/model/effort"
)

func bestRepair(e *report.Exposure) string {
	switch {
	case e == nil || e.Best() == nil:
		return "none"
	case e.VersionFirst:
		return "a version check"
	}
	return e.Fix.Flags
}

func plan(t *testing.T, name string, req verify.Request) *verify.Plan {
	t.Helper()
	target, err := verify.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	p, err := target.Plan(req)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestCommandsAgreeOnHarmAndRepair(t *testing.T) {
	products := []string{"terraform", "redisson", "redisson-fenced", "kazoo", "pg-advisory", "k8s-lease"}
	matchCommands(t, effort.Names(t, products, "terraform", "pg-advisory"))
}

// matchCommands compares the harms and the repair that check, compare, explain and threshold give.
func matchCommands(t *testing.T, products []string) {
	t.Helper()
	for _, name := range products {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			checked, err := verify.Check(t.Context(), name)
			if err != nil {
				t.Fatal(err)
			}
			explained, err := plan(t, name, verify.Request{}).Explain(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			tolerated, err := plan(t, name, verify.Request{Timed: true}).AdvisedTolerances(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			row, table := conclude(t, name, verify.Request{}), explained.Report.Exposure
			for command, e := range map[string]*report.Exposure{"compare": row.Advice, "explain": table, "threshold": tolerated.Exposure} {
				if got, want := bestRepair(e), bestRepair(checked.Exposure); got != want {
					t.Errorf("the repair of %s is %s, but that of check is %s", command, got, want)
				}
			}
			compared := 0
			for _, want := range table.Faults {
				cell := row.Cell(want.Kind)
				if cell == nil || want.Outcome != report.Breaks && !want.Spares() {
					continue
				}
				compared++
				if (cell.Worst == checker.Violated) != (want.Outcome == report.Breaks) || want.Outcome == report.Minor && cell.Property != want.Property {
					t.Errorf("%s: compare has %+v, but explain has %+v", want.Kind, cell, want)
				}
				// Durations can only take harm away, and the check's own faults can only add some.
				if got := report.EffectOf(tolerated.Exposure.Faults, want.Kind); got.Outcome == report.Breaks && want.Spares() {
					t.Errorf("%s: threshold has %+v, but explain has %+v", want.Kind, got, want)
				}
				if got := report.EffectOf(checked.Exposure.Faults, want.Kind); !got.Combined && cmp.Or(got.Outcome, want.Outcome) != want.Outcome && got.Outcome != report.NotDecided {
					t.Errorf("%s: check has %+v, but explain has %+v", want.Kind, got, want)
				}
			}
			if compared == 0 {
				t.Error("no fault was compared")
			}
		})
	}
}
