package describe

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/specs"
)

func TestFixSaysWhatToDo(t *testing.T) {
	for _, c := range []struct {
		fix  report.Fix
		want string
	}{
		{report.Fix{Title: "use the database's clock"}, "Use the database's clock."},
		{report.Fix{Title: "add fencing tokens", FencesWrites: true, FencesRead: true}, "Let storage reject stale fencing tokens, on reads and writes. The read must record its token, as a write does."},
		{report.Fix{Title: "add fencing tokens", FencesWrites: true, Token: "Use the czxid."}, "Let storage reject writes with stale fencing tokens. If the job reads first, fence that read too. Use the czxid."},
		{report.Fix{Title: "storage checks the token and a number", Token: "Use the czxid."}, "Make sure that storage checks the token and a number. Use the czxid."},
		{report.Fix{Title: "use a token. Keep it", After: "use a token"}, "Use a token. Keep it."},
		{report.Fix{Title: "The counter survives a restart"}, "Make sure that the counter survives a restart."},
		{report.Fix{Title: "undo --release blind", After: "storage checks the token"}, "Make sure that storage checks the token. Undo --release blind."},
	} {
		if got := fixText(&c.fix, false); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

// A new title that begins with another verb needs that verb here.
func TestEveryRepairOfTheCatalogueIsAnInstruction(t *testing.T) {
	verbs := strings.Fields(`acquire add call change check commit compare create delete do fail give insert keep leave let lock look make never
		persist provide put read refresh release remove run set start stop store take time turn unlock use write`)
	for _, name := range specs.KnownNames() {
		e, _ := specs.Find(name)
		for _, r := range e.Repairs {
			text := instruction(r.Title)
			if strings.HasPrefix(text, "in ") || strings.HasPrefix(text, "on ") { // a circumstance comes first
				_, text, _ = strings.Cut(text, ", ")
			}
			if verb, _, _ := strings.Cut(text, " "); !slices.Contains(verbs, verb) {
				t.Errorf("%s: %q is nothing to do", name, text)
			}
		}
	}
}

// A Fix words plain fencing itself, so what a title says about the token must be in Token too.
func TestFencingKeepsTheSourceOfItsToken(t *testing.T) {
	for _, name := range specs.KnownNames() {
		e, _ := specs.Find(name)
		for _, r := range e.Repairs {
			onlyFences := len(r.Params) == 1 && r.Params["guard"] == "reject-lower"
			if onlyFences && r.Title != "storage rejects stale fencing tokens" && e.Token == "" {
				t.Errorf("%s: the Fix would lose %q; give the entry a token", name, r.Title)
			}
		}
	}
}

func TestLongerLeaseSaysWhatRemains(t *testing.T) {
	for want, lease := range map[string]*report.LongerLease{
		"": {},
		"Even with that lease, a clock jump can overwrite data.":                   {Leaves: "no-stale-write", Faults: []string{"clock-jump"}},
		"Even with that lease, an old holder can overwrite a newer holder's data.": {Leaves: "no-stale-write"},
		"Whether that lease is enough with your faults is undecided.":              {Undecided: true},
	} {
		if got := harmWithLease(ttlReport("no-stale-write"), lease); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
