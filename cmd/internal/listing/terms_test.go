package listing

import (
	"slices"
	"testing"

	"lockcheck/checker/verify"
)

// A group would silently stop helping if the models renamed their flag or value.
func TestEveryGroupOfTermsNamesASetting(t *testing.T) {
	target, err := verify.Library("ttl")
	if err != nil {
		t.Fatal(err)
	}
	for _, group := range equivalentTerms {
		inGroup := func(s setting) bool { return slices.Contains(group, s.flag) || slices.Contains(group, s.value) }
		if !slices.ContainsFunc(settingsOf(target), inGroup) {
			t.Errorf("ttl has no flag or value among %q", group)
		}
	}
}
