package baseline

import (
	"bytes"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

func TestReadBaselineNamesCauseAndLine(t *testing.T) {
	const head, check = `{"schema": "lockcheck/baseline/v1",` + "\n", `{"name": "a", "verdict": "safe"}`
	for _, c := range []struct{ text, want string }{
		{"{", "line 1: invalid baseline: unexpected end"},
		{"[]", "not a baseline"},
		{`{"schema": "lockcheck/result/v1", "tool": ""}`, "reads lockcheck/baseline/v1"},
		{head + `"check": []}`, `line 2: invalid baseline: unknown field "check"; if a later release wrote the file, upgrade lockcheck`},
		{head + "\"checks\": []}\n{}", "line 3: invalid baseline: invalid character '{'"},
		{head + `"checks": [{"name": "a", "verdict": "sure"}]}`, `the verdict "sure"`},
		{head + `"checks": [` + check + ", {}]}", "check 2 has no name"},
		{head + "\"checks\": \"a\n\"}", "line 2: invalid baseline: invalid character"},
		{head + `"checks": [` + check + "," + check + "]}", `duplicate check "a"`},
		{head + "\"checks\": 1\n}", "line 2: invalid baseline: checks: unexpected number"},
		{head + `"checks": [{"counts": {"states": "many"}}]}`, "line 2: invalid baseline: checks.counts.states: unexpected string"},
	} {
		if _, err := Parse([]byte(c.text)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %s", c.text, err, c.want)
		}
	}
}

func TestSliceIsNotComparedWithWholeModel(t *testing.T) {
	for _, c := range []struct {
		stored, now        int64
		sliced, limited    bool
		differs, unrelated bool
	}{
		{stored: 9_000_000, now: 40_000, sliced: true, unrelated: true},
		{stored: 600_000, now: 700_000, sliced: true, limited: true, unrelated: true},
		{stored: 700_000, now: 700_000, sliced: true},
		{stored: 700_000, now: 700_000, sliced: true, limited: true},
		{stored: 500_001, now: 40_000, sliced: true, unrelated: true},
		{stored: 500_000, now: 40_000, sliced: true, differs: true},
		{stored: 9_000_000, now: 40_000, differs: true},
		{stored: 41_000, now: 40_000, sliced: true, differs: true},   // a whole model this small is not sliced
		{stored: 600_000, now: 700_000, sliced: true, differs: true}, // a slice is not larger than the whole
	} {
		res := &checker.Result{Verdict: checker.Unsafe, States: c.now, Transitions: 2 * c.now, Sliced: c.sliced}
		if c.limited {
			res.Limit = &checker.Limit{Kind: checker.LimitStates}
		}
		k := &report.Compared{Name: "a", Report: &report.Report{Result: res}}
		b := &Baseline{Checks: []Check{{Name: "a", Verdict: "unsafe", Counts: &Counts{States: c.stored, Transitions: 2 * c.stored}}}}
		if b.CompareCheck(k, true); k.Failed() != c.differs || (len(b.Uncompared) > 0) != c.unrelated {
			t.Errorf("%+v: differences %v, not compared %v", c, k.Differences, b.Uncompared)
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
	warns  = report.Tally{Checks: 1, Changed: 1}
	fails  = report.Tally{Checks: 1, Differ: 1}
	open   = report.Tally{Checks: 1, Open: 1}
)

func TestWhatFailsABaseline(t *testing.T) {
	for name, c := range map[string]struct {
		before, now  *checker.Result
		want, strict report.Tally
	}{
		"the same":                   {result("p"), result("p"), passes, passes},
		"newly unsafe":               {result(), result("p"), fails, fails},
		"newly safe":                 {result("p"), result(), fails, fails},
		"one more violation":         {result("p"), result("p", "q"), fails, fails},
		"one violation fewer":        {result("p", "q"), result("p"), fails, fails},
		"one more state":             {result(), with(result(), func(r *checker.Result) { r.States++ }), warns, fails},
		"one more transition":        {result(), with(result(), func(r *checker.Result) { r.Transitions++ }), warns, fails},
		"a longer trace":             {result("p"), with(result("p"), func(r *checker.Result) { r.Properties[1].Depth++ }), warns, fails},
		"undecided":                  {result(), with(result(), func(r *checker.Result) { r.Verdict = checker.Incomplete }), open, open},
		"fewer states in time":       {result("p"), with(result("p"), func(r *checker.Result) { r.States, r.Limit = 5, &checker.Limit{Kind: checker.LimitTime} }), passes, passes},
		"one more violation in time": {result("p"), with(result("p", "q"), func(r *checker.Result) { r.Limit = &checker.Limit{Kind: checker.LimitTime} }), fails, fails},
	} {
		var file bytes.Buffer
		b, err := OfSuite(comparison(c.before))
		if err != nil || b.Write(&file) != nil {
			t.Fatal(name, err)
		}
		if b, err = Parse(file.Bytes()); err != nil {
			t.Fatal(name, err)
		}
		for strict, want := range map[bool]report.Tally{false: c.want, true: c.strict} {
			now := comparison(c.now)
			if b.Compare(now, strict); now.Tally() != want {
				t.Errorf("%s, strict %v: got %+v, want %+v", name, strict, now.Tally(), want)
			}
		}
	}
}

func TestEveryChangedCellFails(t *testing.T) {
	cells := []report.MatrixCell{
		{Verdict: "safe"}, {Verdict: "safe", Qualifier: report.Qualifier{Mark: report.Untested}},
		{Verdict: "unsafe", Property: "p"}, {Verdict: "unsafe", Property: "q"},
	}
	table := func(c report.MatrixCell) *report.Matrix {
		return &report.Matrix{Rows: []report.MatrixRow{{Cells: []report.MatrixCell{c}}}}
	}
	for i, before := range cells {
		b, err := OfTable(table(before), comparison(result()))
		if err != nil {
			t.Fatal(err)
		}
		for j, now := range cells {
			now.Steps++
			c := comparison(result())
			if b.CompareTable(table(now), c); c.Checks[0].Failed() != (i != j) {
				t.Errorf("%+v to %+v: %v", before, now, c.Checks[0].Differences)
			}
		}
		renamed := comparison(result())
		renamed.Checks[0].Name = "b"
		if b.CompareTable(table(before), renamed); renamed.Tally().Differ != 2 {
			t.Errorf("a new cell and one that is gone: %+v", renamed.Tally())
		}
	}
}

func TestUndecidedRunIsNotStored(t *testing.T) {
	table := &report.Matrix{Rows: []report.MatrixRow{{Cells: []report.MatrixCell{{Verdict: "safe"}}}}}
	for name, change := range map[string]func(*report.Compared){
		"no result":        func(k *report.Compared) { k.Report = nil },
		"a further search": func(k *report.Compared) { k.Pending = "a search did not finish" },
		"the search for mistakes": func(k *report.Compared) {
			k.Report.CaveatList = report.CaveatList{{Unfinished: true}}
		},
		"a limit": func(k *report.Compared) { k.Report.Result.Verdict = checker.Incomplete },
	} {
		c := comparison(result())
		c.Checks[0].Wanted.Baseline = true
		change(&c.Checks[0])
		if _, err := OfTable(table, c); err == nil {
			t.Errorf("%s: the table was stored", name)
		}
	}

	interrupted := with(result("p"), func(r *checker.Result) { r.Limit = &checker.Limit{Kind: checker.LimitInterrupt} })
	if _, err := OfSuite(comparison(interrupted)); err == nil {
		t.Error("an interrupted suite was stored")
	}
}

func TestSuiteStoresARunTimeErrorOnlyIfItIsExpected(t *testing.T) {
	c := comparison(result(report.RunTimeError))
	if _, err := OfSuite(c); err == nil || !strings.Contains(err.Error(), report.CorrectRunTimeError) {
		t.Errorf("unexpected: got %v", err)
	}
	c.Checks[0].Wanted.Properties = []report.WantedProperty{{Name: report.RunTimeError, Decision: "violated"}}
	if _, err := OfSuite(c); err != nil {
		t.Errorf("expected: got %v", err)
	}
}
