package report_test

import (
	"slices"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

func TestGapTurnsOnlySafeIntoIncomplete(t *testing.T) {
	gaps := []checker.Gap{{Why: "a", Fix: "b"}, {Why: "c", Fix: "d"}, {Why: "a", Fix: "b"}}
	for decisions, want := range map[string]struct {
		verdict checker.Verdict
		gaps    int
	}{"++": {checker.Incomplete, 2}, "+-": {checker.Unsafe, 2}, "??": {checker.Incomplete, 0}} {
		own := outcome(decisions)
		res := report.WithGaps(own, gaps...)
		if res.Verdict != want.verdict || len(res.Gaps) != want.gaps || own.Gaps != nil {
			t.Errorf("%s: got %+v from %+v", decisions, res, own)
		}
		if searched := res.SearchedVerdict(); searched != own.Verdict {
			t.Errorf("%s: without its gaps it is %+v", decisions, searched)
		}
	}

	open := report.WithGaps(outcome("++"), gaps...)
	if got := report.LimitText(open.Limit); got != "a; b. Also, c; d" {
		t.Errorf("the limit says %q", got)
	}
	if again, _ := report.Decide(report.Evidence{Own: open}); !again.HasGap() {
		t.Errorf("deciding again has lost the gaps: %+v", again)
	}
}

func TestSuiteNamesTheLineToAdd(t *testing.T) {
	open := report.WithGaps(outcome("++"), checker.Gap{Why: "why", Fix: "add a flag", InSuite: "add a key"})
	for line, want := range map[int]string{0: "why; add a flag", 7: "why; add a key"} {
		check := &report.Compared{Report: &report.Report{Result: open}, At: report.Place{File: "f", Line: line}}
		if got := report.Judge(check).Untested; got != want {
			t.Errorf("line %d: got %q, want %q", line, got, want)
		}
	}
}

func TestAFlawIsSaidOnce(t *testing.T) {
	caveats := report.CaveatList{
		{ID: "a", Text: "Rule A is late. Edit it.", Fix: "Edit it."},
		{ID: "b", Text: "Rule B is early. That hides a race. Edit it.", Fix: "Edit it."},
	}
	for id, want := range map[string][]string{
		"a": {caveats[1].Text},
		"b": {caveats[0].Text, "That hides a race."},
	} {
		gap := checker.Gap{Kind: checker.GapModel, Caveat: id, Why: "other words", Fix: "edit it"}
		open := report.WithGaps(&checker.Result{Verdict: checker.Safe}, gap)
		if got := caveats.Beside(open).Texts(); !slices.Equal(got, want) {
			t.Errorf("beside %q: got %q, want %q", id, got, want)
		}
		unsafe := report.WithGaps(&checker.Result{Verdict: checker.Unsafe}, gap) // its first line has no gap
		if got := caveats.Beside(unsafe); len(got) != len(caveats) {
			t.Errorf("beside an UNSAFE: got %q", got.Texts())
		}
	}
}

func TestCellHasGapsOnlyIfTheyMakeItIncomplete(t *testing.T) {
	checkOf := func(decisions string) *report.Compared {
		res := report.WithGaps(outcome(decisions), checker.Gap{Kind: checker.GapJobTime})
		return &report.Compared{Report: &report.Report{Result: res}}
	}
	for name, c := range map[string]struct {
		check *report.Compared
		gaps  int
	}{"no check": {nil, 0}, "no result": {new(report.Compared), 0}, "a gap": {checkOf("++"), 1}, "an UNSAFE": {checkOf("+-"), 0}} {
		cell := report.MatrixCell{Check: c.check}
		if got := cell.Gaps(); len(got) != c.gaps {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestUnusedFlagIsSaidOnce(t *testing.T) {
	caveats := report.CaveatList{
		{Kind: report.CaveatIgnored, ID: "--reads", Text: "--reads fenced has no effect. It may matter."},
		{Kind: report.CaveatIgnored, Text: "--ttl 5s has no effect."},
	}
	open := report.WithGaps(outcome("++"), checker.Gap{Kind: checker.GapUnused, Caveat: "--reads"}, checker.Gap{Kind: checker.GapJobTime})
	if got := caveats.Beside(open).Texts(); !slices.Equal(got, []string{caveats[1].Text}) {
		t.Errorf("got %q", got)
	}
}
