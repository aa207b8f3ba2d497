package verdict_test

import (
	"context"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/durations"
	"lockcheck/checker/verify/plantest"
)

// The quick timed search cannot finish this model, but one without its fault can.
const largeWithTimer = `--! protocol large "A model with a timer"
--! duration TTL 10s "the lease"
var x, y: 0..150; held, stale: boolean;
startstate begin x := 0; y := 0; held := true; stale := false; end;
rule "Expire"  --! delay [TTL, TTL]
  held ==> begin held := false; end;
rule "Count" x < 150 ==> begin x := x + 1; stale := x + y > 300; end;
rule "Lose"  --! fault loss
  y < 150 ==> begin y := y + 1; end;
invariant "no-stale-write" !stale;
`

// interruptAt returns a context that ends when a search begins after skip others, as at Ctrl-C.
func interruptAt(t *testing.T, skip int) context.Context {
	ctx, cancel := context.WithCancel(t.Context())
	t.Cleanup(cancel)
	return request.WithSearchHook(ctx, func(search context.Context) context.Context {
		if skip == 0 {
			cancel()
		}
		skip--
		return search
	})
}

func TestInterruptInAnySearchOfAVerdictIsIncomplete(t *testing.T) {
	for name, req := range map[string]request.Request{
		"default durations": {Faults: "loss"},
		"given durations":   {Faults: "loss", Params: map[string]string{"ttl": "5s"}},
		"a longer search":   {Faults: "loss", Limits: request.Limits{MaxStates: 1_000_000}},
	} {
		for skip := 0; ; skip++ {
			p, err := verdict.Plan(plan.FromText("large.murphi", largeWithTimer), req)
			if err != nil {
				t.Fatal(err)
			}
			ctx := interruptAt(t, skip)
			r, err := plantest.Verdict(ctx, p)
			if err != nil {
				t.Fatal(err)
			}

			if ctx.Err() == nil {
				if r.Result.Verdict != checker.Safe || skip < 3 {
					t.Errorf("%s: the whole check is %s after %d searches", name, r.Result.Verdict, skip)
				}
				break
			}
			if r.Result.Verdict != checker.Incomplete || !r.Result.CutShort() {
				t.Errorf("%s, interrupted in search %d: got %s at the limit %+v", name, skip+1, r.Result.Verdict, r.Result.Limit)
			}
		}
	}
}

func TestUsersLimitLeavesTheDurationsUndecided(t *testing.T) {
	for words, need := range map[string]report.Need{"faults=none": report.BestEffort, "faults=none ttl=5s": report.Required} {
		p := plantest.Plan(plantest.Text(largeWithTimer), words)
		own := plantest.Must(p.Run(t.Context(), plan.Settings{}))
		evidence := plantest.Must(durations.Hold(t.Context(), p, own, plan.Settings{Limits: request.Limits{MaxStates: 10}}))
		if res, _ := report.Decide(evidence); res.Verdict != checker.Incomplete || evidence.Durations != need {
			t.Errorf("%s: got %s with the need %d", words, res.Verdict, evidence.Durations)
		}
	}
}
