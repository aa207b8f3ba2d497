package advice_test

import (
	"strings"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

// Unlimited pauses of 1ms take millions of steps to outlast this lease.
func TestMarginBudget(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	if testing.Short() {
		t.Skip("spends the whole budget twice; run it without -short")
	}
	p := plantest.PlanWith(plantest.Header+`--! duration TTL 1h "lease"
--! duration MAX_PAUSE 2h "pause"
var paused, done, lost: boolean;
startstate begin paused := false; done := false; lost := false; end;
rule "Finish" --! delay [0, 0]
  !paused & !done ==> begin done := true; end;
rule "Pause" --! fault pause
  !paused & !done ==> begin paused := true; end;
rule "Resume" --! delay [0, MAX_PAUSE]
  paused ==> begin paused := false; end;
rule "Expire" --! delay [TTL, inf)
  !done & !lost ==> begin lost := true; end;
invariant !lost;`, verify.Timed(), func(r *request.Request) { r.Quick = true })
	var margins [2]report.Margin
	for i := range margins {
		r := plantest.Must(plantest.Check(t.Context(), p))
		if err := advice.AddMargin(t.Context(), p, r); err != nil {
			t.Fatal(err)
		}
		margins[i] = *r.Margin
	}
	if margins[0] != margins[1] || !strings.Contains(margins[0].Limit, "work budget") {
		t.Errorf("margins: %+v", margins)
	}
}
