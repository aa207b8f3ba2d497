package fallback_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/verdict/fallback"
	"lockcheck/checker/verify/plantest"
)

// A pause breaks "first" and a crash "second". A delay does no harm.
const threeFaults = plantest.Header + `var x: 0..3;
startstate begin x := 0; end;
--! fault pause
rule "Pause" x = 0 ==> begin x := 1; end;
--! fault crash
rule "Crash" x = 0 ==> begin x := 2; end;
--! fault delay
rule "Delay" x = 0 ==> begin x := 3; end;
--! delay [1s, 2s]
rule "Reset" x != 0 ==> begin x := 0; end;
invariant "first" x != 1;
invariant "second" x != 2;
`

func planOf(words string) *plan.Plan { return plantest.Plan(plantest.Text(threeFaults), words) }

func TestSets(t *testing.T) {
	for words, want := range map[string]string{
		"faults=none":                  "[]",
		"faults=pause":                 "[none]",
		"faults=pause,crash":           "[none pause crash]",
		"timed faults=pause":           "[none pause=1]",
		"timed faults=pause=2,crash=1": "[none pause=2 crash=1 pause=1]",
	} {
		if got := fmt.Sprint(fallback.Sets(planOf(words))); got != want {
			t.Errorf("%s: got %s, want %s", words, got, want)
		}
	}
}

func summary(o fallback.Outcome) string {
	var violations []string
	for _, q := range o.Violations {
		violations = append(violations, q.Name+" by "+q.FoundWith)
	}
	return fmt.Sprintf("%s; decided by %q; clear: %v", strings.Join(violations, ", "), o.Change.Faults, o.Clear)
}

func TestSearchGoesOnUntilItsQueryIsDecided(t *testing.T) {
	never := func(plan.Answer) bool { return false }
	both := plan.Change{Properties: []string{"first", "second"}}
	for want, q := range map[string]fallback.Query{
		`first by pause; decided by "pause"; clear: [none]`:                        {},
		`first by pause, second by crash; decided by "crash"; clear: [none pause]`: {Wants: wantsSecond},
		`first by pause, second by crash; decided by "crash"; clear: [none]`:       {Change: both, Every: true},
		`; decided by ""; clear: [none delay]`:                                     {Counts: never},
	} {
		q.Sets = []string{"none", "pause", "crash", "delay"}
		if got := summary(plantest.Must(fallback.Search(t.Context(), planOf("faults=all"), q))); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestFaultThatIsClearIsNotTriedOnceMore(t *testing.T) {
	found := plantest.Must(fallback.Search(t.Context(), planOf("timed faults=all"), fallback.Query{Sets: []string{"delay", "delay=1"}}))
	plantest.Equal(t, "the clear sets", fmt.Sprint(found.Clear), "[delay]")
}

func TestOnlyTheFirstRunOfAPropertyIsKept(t *testing.T) {
	q := fallback.Query{Wants: wantsSecond, Sets: []string{"pause", "pause,delay"}}
	found := plantest.Must(fallback.Search(t.Context(), planOf("faults=all"), q))
	plantest.Equal(t, "the outcome", summary(found), `first by pause; decided by ""; clear: [pause pause,delay]`)
}

func TestRunMustReplayInTheWholeCheck(t *testing.T) {
	found := plantest.Must(fallback.Search(t.Context(), planOf("faults=crash,delay"), fallback.Query{Sets: []string{"pause"}}))
	if found.Violations != nil || found.Deciding.Result != nil {
		t.Errorf("got %s", summary(found))
	}
}

func TestOnlyALimitOfTheUserEndsTheSearches(t *testing.T) {
	for limit, want := range map[string]string{checker.LimitStates: "3 UNSAFE", checker.LimitTime: "1 INCOMPLETE"} {
		whole, searches := planOf("faults=pause,crash"), 0
		try := func(ctx context.Context, p *plan.Plan, c plan.Change, e plan.Effort) plan.Answer {
			searches++
			answer := p.Try(ctx, c, e)
			if searches < 3 {
				answer.Result = plantest.ParseOutcome("?? "+limit, false)
			}
			return answer
		}
		found := plantest.Must(fallback.Search(t.Context(), whole, fallback.Query{Try: try}))

		own := &checker.Result{Verdict: checker.Incomplete, Limit: &checker.Limit{Kind: checker.LimitStates}}
		own.Properties = []checker.PropertyResult{{Name: "first", Kind: "invariant"}, {Name: "second", Kind: "invariant"}}
		res := found.AddTo(whole, own)
		got := fmt.Sprint(searches, " ", strings.ToUpper(res.Verdict.String()))
		if got != want || found.Clear != nil || res.CutShort() != (limit == checker.LimitTime) {
			t.Errorf("after the limit %q: got %s with %+v, and %s", limit, got, res.Limit, summary(found))
		}
	}
}

func wantsSecond(_ plan.Answer, property string) bool { return property == "second" }
