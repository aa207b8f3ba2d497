package cause_test

import (
	"fmt"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/advice/internal/cause"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
)

// The crowd breaks the floor once NEEDED clients stand on it. A prop carries one more.
const crowd = plantest.Header + `const
  CLIENTS: 2;   --! param clients 1..5 "the crowd"
  NEEDED: 2;    --! param needed 1..9 "how many break the floor"
  PROP: false;  --! param prop "carries one more"
var load: 0..CLIENTS;
startstate begin load := 0; end;
rule "Enter" load < CLIENTS ==> begin load := load + 1; end;
rule "Wait" begin end;
invariant "floor" load < NEEDED + (PROP ? 1 : 0);
`

func TestSmallestCheckWithTheViolation(t *testing.T) {
	floor := &checker.PropertyResult{Name: "floor"}
	for _, c := range []struct {
		edits     []string
		words     string
		violation *checker.PropertyResult
		want      string
	}{
		{nil, "clients=4", floor, "2 --clients 2"},
		{nil, "clients=4 needed=3", floor, "4 "},
		{nil, "", floor, "2 "},
		{nil, "clients=4", nil, "4 "}, // a user's model may need its clients
		{[]string{"CLIENTS: 2", "CLIENTS: 3"}, "clients=4", floor, "3 --clients 3"},
	} {
		small, flags := cause.Smallest(t.Context(), plantest.Plan(plantest.Text(crowd, c.edits...), c.words), c.violation)
		equal(t, fmt.Sprint(c.edits, c.words), fmt.Sprint(small.Settings.Params["clients"], " ", flags), c.want)
	}

	ttl := plantest.Plan(plantest.Library("ttl"), "clients=3 faults=pause,crash")
	for foundWith, want := range map[string]string{"pause": "--clients 2", "crash": ""} {
		_, flags := cause.Smallest(t.Context(), ttl, &checker.PropertyResult{Name: "no-stale-write", FoundWith: foundWith})
		equal(t, "found with "+foundWith, flags, want)
	}
	_, flags := cause.Smallest(t.Context(), ttl, nil)
	equal(t, "a SAFE of the library", flags, "--clients 2")
}

func TestFixAtFullSize(t *testing.T) {
	prop := map[string]string{"prop": "true"}
	for name, c := range map[string]struct {
		words  string
		fix    *report.Fix
		states int64
		want   bool
	}{
		"it holds":         {"", &report.Fix{Params: prop, Property: "floor"}, 9, false},
		"it fails":         {"clients=3", &report.Fix{Params: prop, Property: "floor"}, 9, true},
		"twice as far":     {"clients=5 needed=4", &report.Fix{Params: prop, Property: "floor"}, 3, true},
		"too far":          {"clients=5 needed=4", &report.Fix{Params: prop, Property: "floor"}, 1, false},
		"it is refused":    {"", &report.Fix{Params: map[string]string{"prop": "9"}}, 9, true},
		"it is unverified": {"clients=3", &report.Fix{Params: prop, Property: "floor", Unverified: true}, 9, false},
		"there is none":    {"clients=3", nil, 9, false},
	} {
		equal(t, name, cause.FailsAt(t.Context(), plantest.Plan(plantest.Text(crowd), c.words), c.fix, c.states), fmt.Sprint(c.want))
	}
	for words, want := range map[string]string{"": "false", "clients=3": "true"} {
		equal(t, words, cause.StaysUnsafeAt(t.Context(), plantest.Plan(plantest.Text(crowd), words), &report.Fix{Params: prop}, 9), want)
	}
}

func TestShownViolationIsTheOneThatAFlagCauses(t *testing.T) {
	for words, want := range map[string]string{"faults=crash=1": "no-flood", "faults=crash=1 leak=true": "dry", "faults=none": ""} {
		got := ""
		if shown := plantest.Must(cause.Shown(t.Context(), plantest.Plan(dam, words), budget.Repair)); shown != nil {
			got = shown.Name
		}
		equal(t, words, got, want)
	}
}

func TestReversalsAreNamedInTheUsersWords(t *testing.T) {
	for _, c := range []struct{ lock, words, want string }{
		{"ttl-fencing", "no-fencing", "[undo --fencing=false]"},
		{"ttl-fencing", "no-fencing release=blind", "[release in one atomic step, which deletes the key only if it has this acquisition's value undo --fencing=false]"},
		{"redisson", "leaseTime=10s", "[omit leaseTime, and give its value to lockWatchdogTimeout]"},
	} {
		var titles []string
		for _, reversal := range cause.Reversals(&plantest.Plan(plantest.Library(c.lock), c.words).Config) {
			titles = append(titles, reversal.Title)
		}
		equal(t, c.words, titles, c.want)
	}
}
