package regression_test

import (
	"io/fs"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/specs"
)

// The library's clients never resend a write, but one in a user's copy may. So the parts must keep
// what storage would answer, even where no rule of the library asks again.
func TestCopyThatResendsAWriteGetsTheAnswerOfStorage(t *testing.T) {
	const resend = `
ruleset c: client do
  --! say "{c} sends its write again"
  --! delay [0, inf)
  rule "Resend"
    works(c) & running(c) & work[c].step = unanswered & work[c].sent > 0 ==>
  begin
    work[c].step := writing;
  end;
end;
`
	ttl, err := fs.ReadFile(specs.Files(), "ttl.murphi")
	if err != nil {
		t.Fatal(err)
	}

	// The owner is unchanged until another client reads.
	for property, wantUnsafe := range map[string]bool{
		"applied-in-order": true,  // after a lost response, storage applies the write twice
		"no-wrong-refusal": false, // after a lost request, it accepts the holder's second attempt
	} {
		plan, err := verdict.Plan(plan.FromText("copy.murphi", string(ttl)+resend), request.Request{
			Params:     map[string]string{"workload": "rmw", "guard": "compare-owner"},
			Faults:     "loss",
			Properties: []string{property},
		})
		if err != nil {
			t.Fatal(err)
		}
		r, err := plantest.TryOnly(t.Context(), plan)
		if err != nil {
			t.Fatal(err)
		}
		if unsafe(r) != wantUnsafe {
			t.Errorf("%s is %s", property, r.Result.Verdict)
		}
	}
}
