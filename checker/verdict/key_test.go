package verdict_test

import (
	"testing"

	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
)

func TestKeyHoldsWhatTheFurtherSearchesDependOn(t *testing.T) {
	key := func(words string) string { return verdict.Key(plantest.NewScenario(t, words, nil).Plan) }
	for _, c := range []struct {
		first, second string
		areEqual      bool
	}{
		{"", "keeps-data", false},
		{"", "", true},
		{"", "workload=write", false},
	} {
		if got := key(c.first) == key(c.second); got != c.areEqual {
			t.Errorf("%q and %q: equal is %t", c.first, c.second, got)
		}
	}
}
