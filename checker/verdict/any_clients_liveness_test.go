package verdict_test

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

// jamming returns a model that gets stuck with so many clients. Its invariant can be proved.
func jamming(defaultClients, jamAt int) string {
	return fmt.Sprintf(`--! protocol jam "Clients enter and leave, unless too many are inside"
		const N: %d; --! param clients 1..5 "number of clients"
		type client: scalarset(N);
		var n: 0..9; inside: array [client] of boolean;
		startstate begin n := 0; clear inside; end;
		ruleset c: client do
		  rule "Enter" !inside[c] & n < 9 ==> inside[c] := true; n := n + 1; end;
		  rule "Leave" inside[c] & n > 0 & n < %d ==> inside[c] := false; n := n - 1; end;
		end;
		invariant "no-stale-write" n < 10;
		liveness "recoverable" n = 0;
		`, defaultClients, jamAt)
}

func TestMoreClientsFindWhatGetsStuck(t *testing.T) {
	const violated = `invariant "grant-exclusion" n < 1;`
	onlyDeadlock := func(model string) string { return strings.Replace(model, `liveness "recoverable" n = 0;`, "", 1) }
	deadlock := func(r *request.Request) { r.Deadlock = new(checker.DeadlockStuck) }
	asItIs := func(*request.Request) {}
	gated := func(r *request.Request) { r.GatesLiveness = true }
	expected := func(r *request.Request) { r.MustHold = []string{"recoverable"} }
	gatedAndQuick := func(r *request.Request) { r.GatesLiveness, r.Quick = true, true }

	for _, c := range []struct {
		name, model string
		option      verify.Option
		want        string // the verdict, and what is known of getting stuck
	}{
		{"three get stuck", jamming(2, 3), asItIs, "unsafe, violated with 3"},
		{"two get stuck, and the default is one", jamming(1, 2), asItIs, "unsafe, violated with 2"},
		{"one more than the default", jamming(3, 4), asItIs, "unsafe, violated with 4"},
		{"one more than three", jamming(2, 4), asItIs, "unsafe, violated with 4"},
		{"only more than were searched", jamming(2, 5), asItIs, "safe, holds with 4"},
		{"a requested deadlock", onlyDeadlock(jamming(2, 3)), deadlock, "unsafe, violated with 3"},
		{"nothing relies on it", jamming(2, 3) + violated, asItIs, "unsafe, holds with 2"},
		{"a baseline relies on it", jamming(2, 3) + violated, gated, "unsafe, violated with 3"},
		{"and it holds", jamming(2, 4) + violated, gated, "unsafe, holds with 3"},
		{"a suite expects it", jamming(2, 3) + violated, expected, "unsafe, violated with 3"},
		{"a baseline will ask again", jamming(2, 3) + violated, gatedAndQuick, "unsafe, undecided"},
	} {
		for _, clients := range []string{"any", "20"} {
			res := resultOf(t, c.model, verify.Param("clients", clients), c.option)
			property := "recoverable"
			if !strings.Contains(c.model, property) {
				property = "no-deadlock"
			}
			decision := res.Decision(property)
			size := map[checker.Decision]string{
				checker.Violated: fmt.Sprint(" with ", res.Proof.Clients),
				checker.Holds:    fmt.Sprint(" with ", res.Proof.LivenessClients),
			}
			if got := fmt.Sprint(res.Verdict, ", ", decision, size[decision]); got != c.want {
				t.Errorf("%s, --clients %s: got %s, want %s", c.name, clients, got, c.want)
			}
		}
	}
}

// Two clients of this model have 1,275 states and three have 22,100. The invariant needs none of those.
const manyStates = `--! protocol spin "Each client counts in a circle"
	const N: 2; --! param clients 1..3 "number of clients"
	type client: scalarset(N);
	var ok: boolean; at: array [client] of 0..49;
	startstate begin ok := true; clear at; end;
	ruleset c: client do rule "Step" true ==> at[c] := (at[c] + 1) % 50; end; end;
	invariant "no-stale-write" ok;
	liveness "recoverable" forall c: client do at[c] = 0 end;`

func TestOnlyAnUngatedCellMayGiveUpOnThreeClients(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	tooLargeForCell := strings.NewReplacer("49", "89", "% 50", "% 90").Replace(manyStates)
	for _, c := range []struct {
		name, model string
		limits      request.Limits
		want        string
	}{
		{"the user's limit", manyStates, request.Limits{MaxStates: 10_000}, "incomplete 2"},
		{"the user's limit in a table", manyStates, request.Limits{InTable: true, MaxStates: 10_000, TableStates: 10_000}, "safe 2"},
		{"the user's limit in a gate", manyStates, request.Limits{InTable: true, MaxStates: 10_000, TableStates: 10_000, GatesLiveness: true}, "incomplete 2"},
		{"a small cell", manyStates, request.Limits{InTable: true}, "safe 3"},
		{"a large cell", tooLargeForCell, request.Limits{InTable: true}, "safe 2"},
		{"a large cell of a gate", tooLargeForCell, request.Limits{InTable: true, GatesLiveness: true}, "safe 3"},
	} {
		p := plantest.PlanWith(c.model, verify.Param("clients", "any"), func(r *request.Request) { r.Limits = c.limits })
		res := plantest.Must(plantest.Try(t.Context(), p)).Result // the model's invariant cannot fail, which is a gap
		if got := fmt.Sprint(res.Verdict, " ", res.Proof.LivenessClients); got != c.want || res.Proof.Views == 0 {
			t.Errorf("%s: got %s after a proof of %d states, want %s", c.name, got, res.Proof.Views, c.want)
		}
	}
}

func TestThreeClientsAreSearchedBeyondTheRange(t *testing.T) {
	narrow := func(model string) string { return strings.Replace(model, "1..5", "1..2", 1) }
	for name, c := range map[string]struct {
		model string
		want  checker.Verdict
	}{
		"three get stuck":         {narrow(jamming(2, 3)), checker.Unsafe},
		"only four do":            {narrow(jamming(2, 4)), checker.Safe},
		"it only works with two":  {strings.Replace(narrow(jamming(2, 4)), "0..9", "0..2", 1), checker.Incomplete},
		"the model refuses three": {narrow(jamming(2, 4)) + `const MANY: N > 2; --! refuses "too many"`, checker.Incomplete},
	} {
		for _, clients := range []string{"3", "any"} {
			if res := resultOf(t, c.model, verify.Param("clients", clients)); res.Verdict != c.want {
				t.Errorf("%s, --clients %s: got %v, want %v", name, clients, res.Verdict, c.want)
			}
		}
	}
}
