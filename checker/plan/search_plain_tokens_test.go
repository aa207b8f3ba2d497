package plan_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/plantest"
)

// forgetful is a fenced lock whose counter starts again after a restart.
const forgetful = plantest.Header + `const TOP: 7;
type token_t: 0..TOP;  --! ordinal
var issued, newest: token_t; holding, stale: boolean;
startstate begin issued := 0; newest := 0; holding := false; stale := false; end;
rule "Acquire" !holding & issued < TOP ==> begin issued := issued + 1; holding := true; end;
rule "Write" holding ==> begin stale := issued <= newest; newest := issued; holding := false; end;
rule "Restart"  --! fault restart
  !holding ==> begin issued := 0; end;
invariant "no-stale-write" !stale;
`

// withPlainTokens returns the plan to which the search of an edited [forgetful] turns.
func withPlainTokens(t *testing.T, pairs ...string) *plan.Plan {
	t.Helper()
	target := plantest.Text(forgetful, pairs...)
	target.AllowBrokenTokens()
	p := plantest.Plan(target, "faults=restart")
	if p.Target.HasPlainTokens() {
		return p
	}
	_, err := p.Run(t.Context(), plan.Settings{})
	plain := p.PlainAfter(err)
	if plain == nil {
		t.Fatalf("the search ends with %v", err)
	}
	return plain
}

func TestCounterThatGoesBackGetsARunWithPlainTokens(t *testing.T) {
	res := plantest.Must(withPlainTokens(t).Run(t.Context(), plan.Settings{}))
	got := fmt.Sprint(res.Violated(), res.PlainTypes, " ", res.Limit.Kind, " ", res.PlainCounter)
	plantest.Equal(t, "the result", got, "[no-stale-write] [token_t] "+checker.LimitTokens+" issued")

	own := plantest.Plan(plantest.Text(forgetful), "faults=restart")
	if searcher := own.Searcher(res); !searcher.Target.HasPlainTokens() || searcher.Command() != own.Command() {
		t.Errorf("the result is that of %s", searcher.Command())
	}
	if own.Searcher(nil) != own {
		t.Error("without a result, the plan has changed")
	}
}

func TestOnlyAdviceTurnsToPlainTokensByItself(t *testing.T) {
	p := plantest.Plan(plantest.Text(forgetful), "faults=none")
	for want, changes := range map[plan.Outcome][]plan.Change{
		plan.Found:   {{Faults: "restart", Advisory: true}, {Faults: "restart", Probe: true}},
		plan.Refused: {{Faults: "restart"}},
	} {
		for _, change := range changes {
			if got := p.Try(t.Context(), change, plan.Effort{}); got.Outcome() != want {
				t.Errorf("%+v: got the outcome %d (%v)", change, got.Outcome(), got.Err)
			}
		}
	}
}

func TestViolationThatOwesItselfToTheBoundDoesNotCount(t *testing.T) {
	const restart, acquire = "!holding ==> begin issued := 0; end;", "!holding & issued < TOP ==> begin issued := issued + 1;"
	for name, edit := range map[string][]string{
		"the counter wraps at the top":       {restart, "false ==> begin end;", acquire, "!holding ==> begin issued := (issued + 1) % (TOP + 1);"},
		"the counter wraps just below it":    {restart, "false ==> begin end;", acquire, "!holding ==> begin issued := (issued + 1) % TOP;"},
		"it wraps at a top that is a number": {restart, "false ==> begin end;", acquire, "!holding ==> begin issued := (issued + 1) % 8;"},
		"only a step fails":                  {"stale := issued <= newest;", "assert issued > newest;"},
	} {
		p := withPlainTokens(t, edit...)
		_, err := p.Run(t.Context(), plan.Settings{})
		if !errors.As(err, new(*plan.BrokenTokensError)) || plan.UnfinishedSearch(err) != "" {
			t.Errorf("%s: got %v", name, err)
		}
		if p.PlainAfter(err) != nil || p.Trusts(nil) {
			t.Errorf("%s: the search is repeated, or its lack of a violation counts", name)
		}
	}
}

func TestSearchWithPlainTokensNamesItsLimit(t *testing.T) {
	_, err := withPlainTokens(t).Run(t.Context(), limited(request.Limits{MaxDepth: new(1)}))
	if !strings.Contains(plan.UnfinishedSearch(err), "ended early") {
		t.Errorf("got %v", err)
	}
}

func TestInvalidUseOfATokenIsPlannedOnlyOnRequest(t *testing.T) {
	constant := []string{"issued := issued + 1;", "issued := 1;"}
	if _, err := plantest.Text(forgetful, constant...).Plan(request.Request{}); !errors.As(err, new(*request.ModelError)) {
		t.Errorf("got %v", err)
	}
	res := plantest.Must(withPlainTokens(t, constant...).Run(t.Context(), plan.Settings{}))
	plantest.Equal(t, "the place", res.PlainCause, "m.murphi:6")
}

func TestPlainVariantsHaveEachOrdinalTypeAndThenAll(t *testing.T) {
	const types = "type token_t: 0..TOP;"
	for target, want := range map[*plan.Target]int{
		plantest.Text(forgetful):                                                      1,
		plantest.Text(forgetful, types, "type small: 0..1;\n"+types):                  1,
		plantest.Text(forgetful, types, "type epoch_t: 0..TOP;  --! ordinal\n"+types): 3,
		plantest.Text(forgetful, "startstate", "start"):                               0,
		plantest.Library("ttl"):                                                       0,
	} {
		if got := len(target.PlainVariants()); got != want {
			t.Errorf("%s: got %d variants, want %d", target.Name, got, want)
		}
	}
}
