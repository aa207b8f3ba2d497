package verdict_test

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/specs"
)

func resultOf(t *testing.T, text string, options ...verify.Option) *checker.Result {
	t.Helper()
	p, err := verdict.Plan(plan.FromText("m.murphi", text), verify.NewRequest(options...))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	r, err := plantest.Check(t.Context(), p)
	if err == nil {
		err = advice.AddBranches(p, r)
	}
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return r.Result
}

const crowd = `const N: 2;
type client: scalarset(N); --! names A B
var n: 0..30; at: array [client] of 0..30;
startstate begin n := 0; for c: client do at[c] := 0; end; end;
`

func TestBugsThatNeedManyClients(t *testing.T) {
	for name, bug := range map[string]string{
		"counter":   `ruleset c: client do rule at[c] = 0 ==> at[c] := 1; n := n + 1; end; end; invariant n < %d;`,
		"assertion": `ruleset c: client do rule at[c] = 0 ==> at[c] := 1; n := n + 1; assert n < %d; end; end;`,
		"ladder": `ruleset c: client do
			rule exists d: client do d != c & at[d] = at[c] end ==> at[c] := at[c] + 1; end;
			invariant at[c] < %d - 1; end;`,
		"broadcast": `ruleset c: client do
			rule at[c] = 0 ==> at[c] := 1; for d: client do if at[d] > 0 then at[d] := at[d] + 1; end; end; end;
			invariant at[c] <= %d; end;`,
		"counting loop": `rule n = 0 ==> for c: client do n := n + 1; end; end; invariant n < %d;`,
		"constant":      `const M: N + 1; invariant M <= %d;`,
	} {
		for _, need := range []int{3, 5, 9} {
			res := resultOf(t, crowd+fmt.Sprintf(bug, need), verify.Prove())
			if res.Verdict != checker.Unsafe || res.Proof.Clients != need {
				t.Errorf("%s: %v with %d clients, want unsafe with %d", name, res.Verdict, res.Proof.Clients, need)
			}
		}
		if res := resultOf(t, crowd+fmt.Sprintf(bug, 20), verify.Prove(), verify.MaxStates(10_000)); res.Verdict != checker.Incomplete {
			t.Errorf("%s: %v, although the bug needs 20 clients", name, res.Verdict)
		}
	}
}

func TestUndecidedProofNamesTheCause(t *testing.T) {
	for text, want := range map[string]string{
		crowd + "var queue: array [1..N] of client;":                      "depends on the number of clients (m.murphi:5:22)",
		crowd + "var next: array [client] of client;":                     "next, in which one client's data refers",
		crowd + "var o: client; rule true ==> clear o; end;":              "order of the clients (m.murphi:5:",
		crowd + "assume exists c: client do at[c] = 0 end;":               "top-level assume",
		crowd + "var big: 0..999; rule true ==> big := 256; end;":         "big, which goes beyond",
		strings.Replace(crowd, "(N)", "(N + 0)", 1):                       "computed from other values",
		"var x: boolean; startstate begin end;":                           "without a type",
		crowd + "procedure f(); begin f(); end; rule n = 1 ==> f(); end;": "recursive function f",
		crowd + `ruleset c: client do rule "Go" n = 0 ==> n := 1; at[c] := 1; end; end;
			invariant "someone" n = 1 -> exists c: client do at[c] = 1 end;`: "rule Go may violate someone",
	} {
		res := resultOf(t, text, verify.Prove())
		if res.Verdict != checker.Incomplete || !strings.Contains(res.Limit.Value, want) {
			t.Errorf("%v, limit %+v; want %q for\n%s", res.Verdict, res.Limit, want, text)
		}
	}
}

func TestProofNeedsTheSameCheckInEverySize(t *testing.T) {
	const entering = `type client: scalarset(CLIENTS);
var n: 0..3; inside: array [client] of boolean;
startstate n := 0; clear inside; end;
ruleset c: client do rule !inside[c] & n < 3 & (n < 2 | CROWDED) ==> inside[c] := true; n := n + 1; end; end;
invariant n <= 3;
`
	for _, text := range []string{
		`const CROWDED: false; --! param crowded "whether a third may enter"
		CLIENTS: 2; --! param clients 1..6 "number of clients" implies crowded=true
		` + entering + `invariant n < 3;`,
		`const CROWDED: true;
		CLIENTS: 1; --! param clients 1..6 "number of clients"
		` + entering + "type who: client;\n--! when-several who\ninvariant n < 3;",
	} {
		for _, option := range []verify.Option{verify.Prove(), verify.Param("clients", "any")} {
			if res := resultOf(t, text, option); res.Verdict == checker.Safe {
				t.Errorf("three clients break it, but it is proved:\n%s", text)
			}
		}
	}
}

func TestProofSkipsOnlyLiveness(t *testing.T) {
	for claim, want := range map[string]checker.Verdict{"n = 0": checker.Safe, "n = 1": checker.Unsafe} {
		res := resultOf(t, crowd+"ruleset c: client do liveness at[c] = 1; end; invariant "+claim, verify.Prove())
		if res.Verdict != want || len(res.Properties) != 2 {
			t.Errorf("%s: %v for %+v, want %v", claim, res.Verdict, res.Properties, want)
		}
	}
}

func TestProofLooksBeyondTheRangeOfClients(t *testing.T) {
	text := strings.Replace(crowd, "N: 2;", `N: 2; --! param clients 2..2 "number of clients"`, 1)
	res := resultOf(t, text+"ruleset c: client do rule n = 0 ==> n := 1; end; end; invariant n < 2;", verify.Prove())
	if res.Verdict != checker.Safe {
		t.Errorf("got %v at %+v", res.Verdict, res.Limit)
	}
}

func TestStarterIsProvedForOneProperty(t *testing.T) {
	res := resultOf(t, specs.Starter, verify.Prove(), verify.Param("guard", "fencing"), verify.Faults("pause"),
		verify.Properties("no-stale-write"), verify.MaxStates(100_000))
	if res.Verdict != checker.Safe {
		t.Errorf("got %v at %+v", res.Verdict, res.Limit)
	}
}
