package recipe

import (
	"strings"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/specs"
)

func planFor(t *testing.T, lock string, request request.Request) *plan.Plan {
	t.Helper()
	target, err := plan.Library(lock)
	if err != nil {
		t.Fatal(err)
	}
	p, err := verdict.Plan(target, request)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestNoGuardIsIgnoredSilently(t *testing.T) {
	// What the text of a recipe with that guard must contain.
	evidence := map[string]string{
		"reject-lower": "max_token <=", "compare-version": "AND version =",
		"in-store": "FOR SHARE", "same-session": "pg_advisory_xact_lock",
	}
	for lock, guards := range map[string]string{
		"zkqueue":     "none reject-lower reject-lower-or-equal token-owner token-sequence in-store seal compare-version",
		"redis-py":    "reject-lower compare-version",
		"row-lease":   "in-store reject-lower plain-check",
		"pg-advisory": "same-session reject-lower",
	} {
		for guard := range strings.FieldsSeq(guards) {
			p := planFor(t, lock, request.Request{Params: map[string]string{"guard": guard, "workload": "rmw"}})
			own, _ := ForLock(p, "")
			for _, choice := range []Choice{own, VersionCheck(p, "")} {
				implements := evidence[guard] != "" && strings.Contains(choice.File.Text, evidence[guard])
				warns := strings.HasSuffix(choice.Warning, "not --guard "+guard)
				if implements == warns {
					t.Errorf("%s --guard %s: got the recipe %s and the warning %q", lock, guard, choice.Name, choice.Warning)
				}
			}
		}
	}
}

func TestEveryRecipeDeclaresItsGuard(t *testing.T) {
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range entries {
		if entry.Recipe != "" && guardOf(entry.Recipe) == "" {
			t.Errorf("add the recipe %s to specs.RecipeParams", entry.Recipe)
		}
	}
}
