package baseline

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

// decided returns a result in which a property about data and a lesser one hold (+), are violated (-) or are undecided (?).
func decided(marks string) *checker.Result {
	res := checkWith(marks[:1] + "no-stale-write; " + marks[1:] + "applied-in-order").Report.Result
	if strings.Contains(marks, "?") {
		res.Limit = &checker.Limit{Kind: checker.LimitTime}
	}
	if marks == "??" {
		res.Verdict = checker.Incomplete
	}
	return res
}

func TestJudge(t *testing.T) {
	baseline := report.Wanted{Baseline: true}

	wasSafe := &reference{Check: Check{Name: "a", Verdict: "safe"}}
	repeated := &reference{Check: Check{Name: "a", Verdict: "unsafe", Counts: &Counts{Traces: map[string]int{"applied-in-order": 0}}}}
	safeCell := func(now string) *reference {
		return &reference{Check: Check{Name: "a", Verdict: "safe", Cell: "SAFE"}, Cell: &report.MatrixCell{Verdict: now}}
	}

	uncovered := func(k *report.Compared) { k.Uncovered = "the job is not modelled" }
	pending := func(k *report.Compared) { k.Pending = "a search did not finish" }
	gap := func(kind checker.GapKind) func(*report.Compared) {
		return func(k *report.Compared) {
			k.Report.Result = report.WithGaps(k.Report.Result, checker.Gap{Kind: kind, Why: "why", Fix: "fix", Bound: "5s"})
		}
	}
	shortJob := func(bound, cell string) *reference {
		stored := &reference{Check: Check{Name: "a", Verdict: "incomplete", Gaps: "job-time", JobUnder: bound}}
		if cell != "" {
			stored.Check.Cell = "INCOMPLETE, safe for a job under " + bound
			stored.Cell = &report.MatrixCell{Verdict: cell}
		}
		return stored
	}
	wasUnsafeCell := &reference{
		Check: Check{Name: "a", Verdict: "unsafe", Cell: "UNSAFE (no-stale-write)"},
		Cell:  &report.MatrixCell{Verdict: "incomplete"},
	}
	wasVacuous := &reference{Check: Check{Name: "a", Verdict: "incomplete", Gaps: "vacuous"}}
	safeAndStored := report.Wanted{Verdict: "safe", Baseline: true}

	for _, c := range []struct {
		name, outcome string
		wanted        report.Wanted
		stored        *reference
		change        func(*report.Compared)
		want          string
	}{
		{"a stored SAFE that was weakened", "++", baseline, wasSafe, gap(checker.GapWeakened), "passes"},
		{"a stored cell that was weakened", "++", baseline, safeCell("incomplete"), gap(checker.GapWeakened), "passes"},
		{"a stored SAFE that needs a short job", "++", baseline, wasSafe, gap(checker.GapJobTime), "open"},
		{"a stored cell that needs a short job", "++", baseline, safeCell("incomplete"), gap(checker.GapJobTime), "open"},
		{"a harm beside a short job", "+-", baseline, safeCell("unsafe"), gap(checker.GapJobTime), "fails"},
		{"a bound in place of a violation", "++", baseline, wasUnsafeCell, gap(checker.GapJobTime), "fails"},
		{"a stored bound", "++", baseline, shortJob("5s", ""), gap(checker.GapJobTime), "passes"},
		{"a stored bound in a cell", "++", baseline, shortJob("5s", "incomplete"), gap(checker.GapJobTime), "passes"},
		{"a stored bound beside an expectation", "++", safeAndStored, shortJob("5s", ""), gap(checker.GapJobTime), "open"},
		{"another bound", "++", baseline, shortJob("9s", ""), gap(checker.GapJobTime), "fails"},
		{"another bound in a cell", "++", baseline, shortJob("9s", "incomplete"), gap(checker.GapJobTime), "fails"},
		{"a bound that is gone", "++", baseline, shortJob("5s", "safe"), nil, "fails"},
		{"a violation in place of a bound", "?-", baseline, shortJob("5s", ""), nil, "fails"},
		{"a stored vacuous check", "++", baseline, wasVacuous, gap(checker.GapVacuous), "open"},
		{"a doubt about a stored SAFE", "++", baseline, wasSafe, gap(checker.GapConfig), "open"},
		{"a flaw in a stored cell", "++", baseline, safeCell("incomplete"), gap(checker.GapModel), "open"},
		{"as stored", "++", baseline, wasSafe, nil, "passes"},
		{"no longer safe", "?-", baseline, wasSafe, nil, "fails"},
		{"no longer decided", "??", baseline, wasSafe, nil, "open"},
		{"the same harm", "+-", baseline, repeated, nil, "passes"},
		{"perhaps a further harm", "?-", baseline, repeated, nil, "open"},
		{"a further harm", "--", baseline, repeated, nil, "fails"},
		{"the same cell", "++", baseline, safeCell("safe"), uncovered, "passes"},
		{"its mark is undecided", "++", baseline, safeCell("safe"), pending, "open"},
		{"an undecided cell", "??", baseline, safeCell("incomplete"), nil, "open"},
		{"an unsafe cell", "?-", baseline, safeCell("unsafe"), pending, "fails"},
	} {
		k := &report.Compared{Name: "a", Report: &report.Report{Result: decided(c.outcome)}, Wanted: c.wanted}
		if c.change != nil {
			c.change(k)
		}
		j := c.stored.judge(k)

		got := "passes"
		isError := func(d report.Difference) bool { return d.Severity == report.Error }
		if slices.ContainsFunc(slices.Concat(j.Differences, j.Changes), isError) {
			got = "fails"
		} else if j.Open() {
			got = "open"
		}
		if got != c.want {
			t.Errorf("%s: got %s, want %s: %+v", c.name, got, c.want, j)
		}
		if k.Differences != nil || k.Untested != "" || k.Wanted.Properties != nil {
			t.Errorf("%s: the check has changed to %+v", c.name, k)
		}
	}
}
