package report

import (
	"strings"
	"testing"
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
