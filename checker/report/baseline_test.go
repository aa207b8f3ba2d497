package report

import (
	"strings"
	"testing"

	"lockcheck/checker"
)

func TestReadBaselineNamesCauseAndLine(t *testing.T) {
	const head, check = `{"schema": "lockcheck/baseline/v1",` + "\n", `{"name": "a", "verdict": "safe"}`
	for _, c := range []struct{ text, want string }{
		{"{", "line 1: invalid baseline: unexpected end"},
		{"[]", "not a baseline"},
		{`{"schema": "lockcheck/result/v1", "tool": ""}`, "reads lockcheck/baseline/v1"},
		{head + `"check": []}`, `line 2: invalid baseline: unknown field "check"`},
		{head + "\"checks\": []}\n{}", "line 3: invalid baseline: invalid character '{'"},
		{head + `"checks": [{"name": "a", "verdict": "sure"}]}`, `the verdict "sure"`},
		{head + `"checks": [` + check + "," + check + "]}", `duplicate check "a"`},
		{head + `"checks": [{"counts": {"states": "many"}}]}`, "line 2: invalid baseline: checks.counts.states: unexpected string"},
	} {
		if _, err := ReadBaseline([]byte(c.text)); err == nil || !strings.Contains(err.Error(), c.want) {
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
		{stored: 9_000_000, now: 40_000, differs: true},
		{stored: 41_000, now: 40_000, sliced: true, differs: true},   // a whole model this small is not sliced
		{stored: 600_000, now: 700_000, sliced: true, differs: true}, // a slice is not larger than the whole
	} {
		res := &checker.Result{Verdict: checker.Unsafe, States: c.now, Transitions: 2 * c.now, Sliced: c.sliced}
		if c.limited {
			res.Limit = &checker.Limit{Kind: checker.LimitStates}
		}
		k := &Compared{Name: "a", Report: &Report{Result: res}}
		b := &Baseline{Checks: []BaselineCheck{{"a", "unsafe", &BaselineCounts{States: c.stored, Transitions: 2 * c.stored}}}}
		if b.CompareCheck(k, true); k.Failed() != c.differs || (len(b.Uncompared) > 0) != c.unrelated {
			t.Errorf("%+v: differences %v, not compared %v", c, k.Differences, b.Uncompared)
		}
	}
}
