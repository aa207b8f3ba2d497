package report_test

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

func TestWhichViolationsLeaveALockStuck(t *testing.T) {
	for _, c := range []struct {
		name, kind string
		want       bool
	}{
		{"recoverable", "liveness", true},
		{"no-deadlock", "deadlock", true},
		{"my-goal", "liveness", true},
		{"my-rule", "invariant", false},
		{"grant-exclusion", "invariant", false},
		{"grant-exclusion", "liveness", false}, // a harm that is known to be a lesser one
	} {
		if got := new(report.Report).MeansStuck(checker.PropertyResult{Name: c.name, Kind: c.kind}); got != c.want {
			t.Errorf("%+v: got %t", c, got)
		}
	}
}

func passOf(c *report.Compared) string {
	switch j := report.Judge(c); {
	case j.Differences != nil:
		return "fails"
	case j.Open():
		return "open"
	}
	return "passes"
}

func TestOnlyATableMayLeaveAStuckLockUndecided(t *testing.T) {
	for _, c := range []struct{ decisions, expect, inSuite, inTable string }{
		{"+-+", "", "passes", "passes"},
		{"++-", "", "fails", "fails"},
		{"+-?", "", "open", "passes"},
		{"++-", report.NoDataLoss, "passes", "passes"},
		{"+-?", report.NoDataLoss, "passes", "passes"},
	} {
		check := &report.Compared{Report: &report.Report{Result: outcome(c.decisions), Clients: 2}, Wanted: report.WantedBy(c.expect, nil, false)}
		inSuite := passOf(check)
		check.Cell.Protocol = "lock"
		if inTable := passOf(check); inSuite != c.inSuite || inTable != c.inTable {
			t.Errorf("%+v: in a suite it %s, and in a table it %s", c, inSuite, inTable)
		}
	}
}

func TestGapThatKeepsTheDataPassesUnlessTheLockMayBeStuck(t *testing.T) {
	stuck := checker.Gap{Kind: checker.GapStuck, Why: "it may be stuck", KeepsData: true}
	lesser := checker.Gap{Kind: checker.GapJobTime, Why: "a long job does a lesser harm", KeepsData: true}
	losing := checker.Gap{Kind: checker.GapJobTime, Why: "a long job loses data"}
	for _, c := range []struct {
		gap                           checker.Gap
		byDefault, noDataLoss, ifSafe string
	}{
		{stuck, "open", "passes", "open"},
		{lesser, "passes", "passes", "open"},
		{losing, "open", "open", "open"},
	} {
		r := &report.Report{Result: report.WithGaps(outcome("++"), c.gap), Clients: 2}
		for expect, want := range map[string]string{"": c.byDefault, report.NoDataLoss: c.noDataLoss, "safe": c.ifSafe} {
			if got := passOf(&report.Compared{Report: r, Wanted: report.WantedBy(expect, nil, false)}); got != want {
				t.Errorf("%s, expecting %q: it %s", c.gap.Why, expect, got)
			}
		}
	}
}
