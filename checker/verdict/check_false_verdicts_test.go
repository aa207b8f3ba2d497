package verdict_test

import (
	"errors"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
)

// Without a pause, the untimed model assumes that the work fits into the lease. A proof of that says
// nothing about the user's durations.
func TestProofCoversDurationsOnlyIfAnyWouldDo(t *testing.T) {
	for name, want := range map[string]checker.Verdict{"ttl": checker.Incomplete, "ttl-fencing": checker.Safe} {
		req := verify.NewRequest(verify.Faults("none"), verify.Param("ttl", "30s"), verify.Param("clients", "any"))
		if got := reportFor(t, name, req).Result.Verdict; got != want {
			t.Errorf("%s: got %v, want %v", name, got, want)
		}
	}
}

const plainCounter = `--! protocol counter "A counter"
	const TOP: 5;
	type token_t: 0..TOP; --! ordinal
	var version: token_t; repeated: boolean;
	startstate begin version := 0; repeated := false; end;
	rule "Acquire" true ==> var before: token_t; begin before := version; ISSUE; repeated := version = before; end;
	invariant "tokens-differ" !repeated;`

func searchPlainCounter(t *testing.T, issue string, options ...verify.Option) (checker.Verdict, error) {
	t.Helper()
	target := plan.FromText("m.murphi", strings.Replace(plainCounter, "ISSUE", issue, 1))
	target.AllowBrokenTokens()
	p, err := verdict.Plan(target, verify.NewRequest(options...))
	if err != nil {
		t.Fatal(err)
	}
	r, err := plantest.Verdict(t.Context(), p)
	if err != nil {
		return checker.Incomplete, err
	}
	return r.Result.Verdict, nil
}

func TestBoundOfPlainTokensIsNoBug(t *testing.T) {
	for _, correct := range []string{"if version < TOP then version := version + 1; end", "if version + 1 < TOP then version := version + 1; end"} {
		verdict, err := searchPlainCounter(t, correct)
		if !errors.As(err, new(*plan.BrokenTokensError)) || plan.UnfinishedSearch(err) != "" {
			t.Errorf("%s: got %v, %v", correct, verdict, err)
		}
	}

	const stopsEarly = "if version < 3 then version := version + 1; end"
	if verdict, err := searchPlainCounter(t, stopsEarly); verdict != checker.Unsafe {
		t.Errorf("got %v, %v", verdict, err)
	}
	if _, err := searchPlainCounter(t, stopsEarly, verify.MaxStates(1)); !strings.Contains(plan.UnfinishedSearch(err), "limit on states") {
		t.Errorf("the error does not name the limit: %v", err)
	}
}
