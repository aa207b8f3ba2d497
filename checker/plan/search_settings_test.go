package plan_test

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/internal/plantest"
	"lockcheck/checker/report"
	"lockcheck/checker/verify"
)

func TestUnreachedCover(t *testing.T) {
	const model = plantest.Counter + `invariant "ok" x < 3; cover "never" x > 2;`
	if r := plantest.CheckWith(t, model); r.Result.Verdict == checker.Safe {
		t.Error("a plain model is SAFE with an unreached cover")
	}
	for _, r := range []*report.Report{plantest.CheckWith(t, plantest.Header+model), plantest.CheckWith(t, model, verify.Properties("ok"))} {
		if r.Result.Verdict != checker.Safe {
			t.Errorf("%s is %s", r.Model.Name, r.Result.Verdict)
		}
	}
}
