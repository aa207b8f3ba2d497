package scaffold

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
)

func TestFaultThatAUserAddsToAStarterIsOn(t *testing.T) {
	const added = "rule \"Flood\"  --! fault reorder\n  begin end;\n"
	textbook := map[string]string{"ttl": "crash delay pause", "redlock": "clock-jump crash delay pause", "zkqueue": "crash delay partition pause"}
	for _, name := range append(StarterNames(), "") {
		model, err := ModelOf(name)
		if err != nil {
			t.Fatal(err)
		}
		if got, want := strings.Join(defaultFaults(t, model.Text), " "), textbook[name]; want != "" && got != want {
			t.Errorf("the starter %q has the faults %s, want %s", name, got, want)
		}
		if got := defaultFaults(t, model.Text+added); !slices.Contains(got, "reorder") {
			t.Errorf("the edited starter %q has only the faults %v", name, got)
		}
	}
}

// defaultFaults returns the sorted faults of a check without flags.
func defaultFaults(t *testing.T, text string) (kinds []string) {
	t.Helper()
	plan, err := verdict.Plan(plan.FromText("m.murphi", text), request.Request{})
	if err != nil {
		t.Fatal(err)
	}
	for _, fault := range plan.Settings.Faults {
		kinds = append(kinds, fault.Kind)
	}
	return slices.Sorted(slices.Values(kinds))
}
