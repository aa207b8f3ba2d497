package verify

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

func TestUnreachedCover(t *testing.T) {
	const model = counter + `invariant "ok" x < 3; cover "never" x > 2;`
	if r := check(t, model); r.Result.Verdict == checker.Safe {
		t.Error("a plain model is SAFE with an unreached cover")
	}
	for _, r := range []*report.Report{check(t, header+model), check(t, model, Properties("ok"))} {
		if r.Result.Verdict != checker.Safe {
			t.Errorf("%s is %s", r.Model.Name, r.Result.Verdict)
		}
	}
}
