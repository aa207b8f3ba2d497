package html_test

import (
	"crypto/sha256"
	"encoding/base64"
	"regexp"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/out/internal/html"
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
	if err := html.Matrix(&b, &report.Matrix{Selected: true, Rows: []report.MatrixRow{row}, Gate: gate}); err != nil {
		t.Fatal(err)
	}
	inOrder(t, b.String(), "FAILED", "x under pause", "was SAFE, now UNSAFE", "<svg", "lockcheck check m", "commit stored.json",
		"<table>", "✓", "✗", "►", "! repeats", "? untested", "○")
	if strings.Count(b.String(), "►") != 1 || strings.Contains(b.String(), "<i>") {
		t.Errorf("want one flagged cell and an escaped name:\n%s", &b)
	}
}

func TestComparisonAtItsSizeLimit(t *testing.T) {
	c := &report.Comparison{Checks: []report.Compared{unsafe(t, "a")}}
	limit := 1 << 20
	for _, warning := range []string{"", "1 picture left out", "2 pictures left out"} {
		var b strings.Builder
		if err := html.Comparison(&b, c, limit); err != nil || b.Len() > limit {
			t.Fatalf("%d bytes with a limit of %d: %v", b.Len(), limit, err)
		}
		if got := regexp.MustCompile(`\d+ pictures? left out`).FindString(b.String()); got != warning {
			t.Fatalf("limit %d: got %q, want %q", limit, got, warning)
		}
		limit = b.Len() - 1
	}
	var b strings.Builder
	if err := html.Comparison(&b, c, limit); err == nil || b.Len() > 0 {
		t.Errorf("a page that cannot fit: wrote %d bytes, error %v", b.Len(), err)
	}
}

// A browser ignores a style sheet whose hash is not in the policy.
func TestPolicyAllowsEachStyleAndNoScript(t *testing.T) {
	var b strings.Builder
	if err := html.Comparison(&b, &report.Comparison{Checks: []report.Compared{unsafe(t, "<script>\x1b")}}, 1<<20); err != nil {
		t.Fatal(err)
	}
	page := strings.ReplaceAll(b.String(), "&#43;", "+")
	styles := regexp.MustCompile(`(?s)<style>(.*?)</style>`).FindAllStringSubmatch(page, -1)
	if styles == nil || strings.Contains(page, "<script") || strings.Contains(page, "\x1b") {
		t.Fatalf("want styles, and an escaped name:\n%s", page)
	}
	for _, style := range styles {
		sum := sha256.Sum256([]byte(style[1]))
		inOrder(t, page, "script-src &#39;none&#39;", base64.StdEncoding.EncodeToString(sum[:]))
	}
}

func TestTableStartsWithItsConclusion(t *testing.T) {
	row := report.MatrixRow{Protocol: "a", Family: "ttl", Backend: "Redis", Cells: []report.MatrixCell{
		{Faults: "pause", Verdict: "unsafe", Property: "no-stale-write", Worst: checker.Violated},
	}}
	var b strings.Builder
	if err := html.Matrix(&b, &report.Matrix{Selected: true, Rows: []report.MatrixRow{row}}); err != nil {
		t.Fatal(err)
	}
	inOrder(t, b.String(), "<strong>In these checks, a can overwrite data.</strong>", "what happens", "<code>pause</code></th><td>the client stalls", "✗", "<dt>UNSAFE</dt><dd>an old holder")
}

func TestViolationIsExplainedInWords(t *testing.T) {
	r, err := verify.Check(t.Context(), "ttl")
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	if err := html.Result(&b, r, nil, 1<<20); err != nil {
		t.Fatal(err)
	}
	inOrder(t, b.String(), `id="broken" hidden="">Here no-stale-write is violated: storage accepts A&#39;s write after B&#39;s write.</p>`)
}

func TestSafeResultListsEachRiskWithItsFlag(t *testing.T) {
	r, err := verify.Check(t.Context(), "ttl-fencing")
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	if err := html.Result(&b, r, nil, 1<<22); err != nil {
		t.Fatal(err)
	}
	inOrder(t, b.String(), "SAFE", "outside this check", "can cause a lost update", "workload rmw", "failover can overwrite data", "faults failover",
		"can repeat a write", "faults duplicate", "both act as holder")
}

func TestRepairedRunIsShownFromItsFirstDifference(t *testing.T) {
	r := unsafe(t, "a").Report
	step := func(text string) report.Altered { return report.Altered{Step: &checker.Step{Say: text}} }
	before, rejected, after := step("the step before"), report.Altered{Reason: "storage rejects it"}, step("the step after")
	for name, c := range map[string]struct {
		steps []report.Altered
		shown bool
	}{
		"the first step differs": {[]report.Altered{rejected, after}, true},
		"a later step differs":   {[]report.Altered{before, rejected, after}, true},
		"no step differs":        {[]report.Altered{before, after}, false},
	} {
		r.Counterfactual = &report.Counterfactual{Flags: "--guard strict", Steps: c.steps}
		var b strings.Builder
		if err := html.Result(&b, r, r.Violation(), 1<<22); err != nil {
			t.Fatal(err)
		}
		for text, want := range map[string]bool{"the step before": false, "impossible: storage rejects it": c.shown, "the step after": c.shown} {
			if got := strings.Contains(b.String(), text); got != want {
				t.Errorf("%s: %q is shown: %t, want %t", name, text, got, want)
			}
		}
	}
}
