package report_test

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

func stopped(kind string) *checker.Result {
	return with(result(), func(r *checker.Result) {
		r.Verdict, r.Limit, r.Properties[0].Decision = checker.Incomplete, &checker.Limit{Kind: kind}, checker.Undecided
	})
}

func TestEveryVerdictAgainstEveryExpectation(t *testing.T) {
	for wanted, tallies := range map[string][3]report.Tally{
		"":           {passes, passes, open},
		"safe":       {passes, fails, open},
		"unsafe":     {fails, passes, open},
		"incomplete": {fails, fails, passes},
	} {
		for i, res := range []*checker.Result{result(), result("p"), stopped(checker.LimitStates)} {
			c := comparison(res)
			c.Checks[0].Wanted.Verdict = wanted
			if c.Checks[0].Judge(); c.Tally() != tallies[i] {
				t.Errorf("%v where %q is expected: got %+v, want %+v", res.Verdict, wanted, c.Tally(), tallies[i])
			}
		}
	}
}

func TestExpectedProperties(t *testing.T) {
	for wanted, want := range map[report.WantedProperty]report.Tally{
		{Name: "p", Decision: "violated"}:             passes,
		{Name: "p", Decision: "holds"}:                fails,
		{Name: "no-lost-write", Decision: "holds"}:    passes,
		{Name: "no-lost-write", Decision: "violated"}: fails,
		{Name: "unchecked", Decision: "holds"}:        open,
	} {
		c := comparison(result("p"))
		c.Checks[0].Wanted.Properties = []report.WantedProperty{wanted}
		if c.Checks[0].Judge(); c.Tally() != want {
			t.Errorf("%+v: got %+v, want %+v", wanted, c.Tally(), want)
		}
	}
}

func TestOnlyANamedCaveatLeavesASafeOpen(t *testing.T) {
	for _, c := range []struct {
		res    *checker.Result
		failOn report.CaveatKind
		want   report.Tally
	}{{result(), report.CaveatUntested, open}, {result(), report.CaveatVacuous, passes}, {result("p"), report.CaveatUntested, passes}} {
		got := comparison(c.res)
		got.Checks[0].Caveats, got.Checks[0].FailOn = report.CaveatList{{Kind: report.CaveatUntested}}, []report.CaveatKind{c.failOn}
		if got.Tally() != c.want {
			t.Errorf("%v with --fail-on %s: got %+v", c.res.Verdict, c.failOn, got.Tally())
		}
	}
}

func TestCheckWithoutAResultNeverPasses(t *testing.T) {
	skipped := &report.Comparison{Checks: []report.Compared{{Name: "a", Wanted: report.Wanted{Verdict: "safe"}}}}
	skipped.Checks[0].Judge()
	if got := skipped.Tally(); got != (report.Tally{Checks: 1, Open: 1, Skipped: 1}) || skipped.Checks[0].Qualifier().Mark != "" {
		t.Errorf("got %+v", got)
	}

}

func TestFailedStepOrRequirementCountsAsDataLoss(t *testing.T) {
	for _, kind := range []string{"assert", "run-time", "liveness"} {
		for _, required := range []bool{false, true} {
			c := comparison(with(result("own"), func(r *checker.Result) { r.Properties[1].Kind = kind }))
			k := &c.Checks[0]
			if k.Wanted.NoDataLoss = true; required {
				k.Report.Requirements = []report.Requirement{{Property: "own"}}
			}
			if k.Judge(); k.Failed() != (required || kind != "liveness") {
				t.Errorf("a violated %s, required %t: %v", kind, required, k.Differences)
			}
		}
	}
}

func TestUnabridgedRestoresACopy(t *testing.T) {
	short, full := &report.Report{}, &report.Report{}
	whole, abridged := &report.Compared{Report: full}, &report.Compared{Report: short, Restore: func() *report.Report { return full }}
	if whole.Unabridged() != whole || abridged.Unabridged().Report != full || abridged.Report != short {
		t.Error("want the full report, and the check unchanged")
	}
}

func TestPinSaysWhatItFound(t *testing.T) {
	for found, want := range map[string]string{
		report.PinNew:  "ttl is new",
		report.PinGone: "ttl is gone",
		"5s":           `ttl is pinned as "30s", but is now "5s"`,
	} {
		if got := (report.Difference{Kind: "pin", Name: "ttl", Want: "30s", Got: found}).String(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// result returns a complete search in which some properties are violated, and no-lost-write holds.
func result(violated ...string) *checker.Result {
	res := &checker.Result{Verdict: checker.Safe, States: 10, Properties: []checker.PropertyResult{{Name: "no-lost-write", Decision: checker.Holds}}}
	for _, name := range violated {
		res.Verdict = checker.Unsafe
		res.Properties = append(res.Properties, checker.PropertyResult{Name: name, Kind: "invariant", Decision: checker.Violated, Depth: 3})
	}
	return res
}

func with(res *checker.Result, change func(*checker.Result)) *checker.Result {
	change(res)
	return res
}

func comparison(res *checker.Result) *report.Comparison {
	return &report.Comparison{Checks: []report.Compared{{Name: "a", Report: &report.Report{Result: res}}}}
}

var (
	passes = report.Tally{Checks: 1, Expected: 1}
	fails  = report.Tally{Checks: 1, Differ: 1}
	open   = report.Tally{Checks: 1, Open: 1}
)

func TestNoDataLoss(t *testing.T) {
	for name, c := range map[string]struct {
		res  *checker.Result
		want report.Tally
	}{
		"safe":             {result(), passes},
		"other harm":       {result("applied-in-order", "grant-exclusion", "recoverable"), passes},
		"a lost update":    {result("applied-in-order", "no-lost-update"), fails},
		"unknown harm":     {result("balances-add-up"), fails},
		"undecided":        {with(result("recoverable"), func(r *checker.Result) { r.Properties[0].Decision = checker.Undecided }), open},
		"no data in model": {with(result(), func(r *checker.Result) { r.Properties[0].Name = "fifo" }), open},
	} {
		got := comparison(c.res)
		got.Checks[0].Wanted.NoDataLoss = true
		if got.Checks[0].Judge(); got.Tally() != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got.Tally(), c.want)
		}
	}
}
