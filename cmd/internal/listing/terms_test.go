package listing

import (
	"slices"
	"testing"

	"lockcheck/checker/plan"
)

// A group would silently stop helping if the models renamed their flag or value.
func TestEveryGroupOfTermsNamesASetting(t *testing.T) {
	var settings []setting
	for _, name := range []string{"ttl", "redlock"} {
		target, err := plan.Library(name)
		if err != nil {
			t.Fatal(err)
		}
		settings = append(settings, settingsOf(target)...)
	}
	for _, group := range equivalentTerms {
		inGroup := func(s setting) bool { return slices.Contains(group, s.flag) || slices.Contains(group, s.value) }
		if !slices.ContainsFunc(settings, inGroup) {
			t.Errorf("no core lock has a flag or value among %q", group)
		}
	}
}
