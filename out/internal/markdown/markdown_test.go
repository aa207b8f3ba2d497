package markdown_test

import (
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/out/internal/markdown"
)

// unsafe returns a check that should be SAFE, but loses data.
func unsafe(t *testing.T, name string) report.Compared {
	t.Helper()
	p, err := verdict.Plan(plan.FromText("m", `var n: 0..2; startstate begin n := 0; end;
rule "write" true ==> begin n := (n + 1) % 3; end; invariant "no-stale-write" n < 2; invariant "other" n < 1;`), request.Request{})
	if err != nil {
		t.Fatal(err)
	}
	k := report.Compared{Name: name, Command: "m", Wanted: report.Wanted{Verdict: "safe"}}
	if k.Report, err = plantest.Check(t.Context(), p); err != nil {
		t.Fatal(err)
	}
	k.Judge()
	return k
}

func inOrder(t *testing.T, text string, parts ...string) {
	t.Helper()
	rest, found := text, false
	for _, part := range parts {
		if _, rest, found = strings.Cut(rest, part); !found {
			t.Fatalf("%q is missing or too early in:\n%s", part, text)
		}
	}
}

func TestFailedTableStartsWithItsCell(t *testing.T) {
	row := report.MatrixRow{Protocol: "<i>|x", Cells: []report.MatrixCell{
		{Faults: "none", Verdict: "safe"},
		{Faults: "pause", Verdict: "unsafe", Property: "no-stale-write", Worst: checker.Violated},
		{Faults: "duplicate", Verdict: "unsafe", Property: "applied-in-order", Worst: checker.Holds},
		{Faults: "crash", Verdict: "safe", Qualifier: report.Qualifier{Mark: report.Untested}},
		{Faults: "restart", Verdict: "safe", Qualifier: report.Qualifier{Mark: report.NotApplicable}},
	}}
	gate := &report.Gate{Expect: "safe", Comparison: &report.Comparison{Checks: []report.Compared{unsafe(t, row.CheckName("pause"))}}}
	gate.Baseline, gate.Checks[0].Cell = "stored.json", report.CellID{Protocol: row.Protocol, Faults: "pause"}
	gate.Checks[0].Differences = []report.Difference{{Severity: report.Error, From: "baseline", Kind: "cell", Name: "no-stale-write", Want: "SAFE", Got: "UNSAFE"}}
	var b strings.Builder
	if err := markdown.Matrix(&b, &report.Matrix{Selected: true, Rows: []report.MatrixRow{row}, Gate: gate}); err != nil {
		t.Fatal(err)
	}
	inOrder(t, b.String(), "FAILED", "x under pause", "was SAFE, now UNSAFE", "```mermaid", "lockcheck check m", "commit stored.json",
		"| faults | what happens | &lt;i&gt;\\|x |", "✅", "❌", "🚩", "⚠️", "❔", "⚪")
	if strings.Count(b.String(), "🚩") != 1 || strings.Contains(b.String(), "<i>") {
		t.Errorf("want one flagged cell and an escaped name:\n%s", &b)
	}
}

func TestEscape(t *testing.T) {
	for text, want := range map[string]string{
		"": "", "12": "12", "a - b": "a - b", "it's": "it's", "high-water": "high-water",
		"12. a": `12\. a`, "- a": `\- a`, "a|b*": `a\|b\*`, "a\nb": "a b", "<&": "&lt;&amp;", "$": "<span>$</span>",
		"@a": "@<!-- -->a", "GH-1": "G<!-- -->H-1", "a://": "a:<!-- -->//",
	} {
		if got := markdown.Escape(text); got != want {
			t.Errorf("Escape(%q) = %q, want %q", text, got, want)
		}
	}
	for text, want := range map[string]string{"": "", "a*": "`a*`", "a|": `a\|`, "`": "\\`"} {
		if got := markdown.Code(text); got != want {
			t.Errorf("Code(%q) = %q, want %q", text, got, want)
		}
	}
}

func TestSummaryHasFailuresFirstAndOnce(t *testing.T) {
	safe := &report.Report{Result: &checker.Result{Verdict: checker.Safe}}
	caveats := report.CaveatList{{Kind: report.CaveatAssumed, Text: "Clocks agree."}}
	c := &report.Comparison{Checks: []report.Compared{
		{Name: "a", Report: safe, Caveats: caveats}, {Name: "b", Report: safe, Caveats: caveats}, {Name: "late", Skipped: "no time"}, unsafe(t, "broken"),
	}}
	whole := markdown.Summary(c, markdown.MaxSize)
	inOrder(t, whole, "## ❌", "### ❌ broken", "```mermaid", "### ❔ late", "| check |", "- a, b: assumed")
	for _, part := range []string{"### ❌", "```mermaid", "Clocks agree."} {
		if n := strings.Count(whole, part); n != 1 {
			t.Errorf("%q occurs %d times", part, n)
		}
	}
	for limit := 600; limit < len(whole)+600; limit += 37 {
		got := markdown.Summary(c, limit)
		if len(got) > limit || strings.Contains(got, "Left out") == (got == whole) {
			t.Fatalf("a summary of at most %d bytes must fit, and say whether it is cut:\n%s", limit, got)
		}
	}
}

func TestTableStartsWithItsConclusion(t *testing.T) {
	row := report.MatrixRow{Protocol: "a", Family: "ttl", Backend: "Redis", Cells: []report.MatrixCell{
		{Faults: "pause", Verdict: "unsafe", Property: "no-stale-write", Worst: checker.Violated},
	}}
	var b strings.Builder
	if err := markdown.Matrix(&b, &report.Matrix{Selected: true, Rows: []report.MatrixRow{row}}); err != nil {
		t.Fatal(err)
	}
	inOrder(t, b.String(), "**In these checks, a can overwrite data.**", "| what happens |", "`pause` | the client stalls", "❌", "`UNSAFE`: an old holder")
}

func TestSafeResultListsEachRiskWithItsFlag(t *testing.T) {
	r, err := verify.Check(t.Context(), "ttl-fencing")
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	if err := markdown.Result(&b, r); err != nil {
		t.Fatal(err)
	}
	inOrder(t, b.String(), "SAFE", "outside this check", "can cause a lost update", "workload rmw", "failover can overwrite data", "faults failover",
		"can repeat a write", "faults duplicate", "both act as holder")
}
