package caveat

import (
	"fmt"
	"testing"

	"lockcheck/checker/plan/subject"
	"lockcheck/specs"
)

func TestEffectOfAnOverrunAddsOrRemovesTheConditionAboutWork(t *testing.T) {
	own := traits{
		"harmless": sets(func(f fake) { f.Overrun = subject.OverrunHarmless }),
		"breaks":   sets(func(f fake) { f.Overrun = subject.OverrunBreaks }),
		"stated":   assumes(specs.Assumption{That: "the work fits", Unless: map[string]string{HoldFlag: HoldOverruns}}),
		"other":    assumes(specs.Assumption{That: "all is well"}),
		"ttl":      sets(func(f fake) { f.Entry.Spec = "ttl.murphi" }),
	}
	conditions := func(f fake) string {
		var texts []string
		for _, condition := range asConditions(f.withWorkAssumption(f.mainAssumption())) {
			texts = append(texts, fmt.Sprint(condition.BoundsWork, " ", condition.Text))
		}
		return joined(texts)
	}
	const stated, added = "true the work fits", "true the work finishes within the lease"
	table[string]{own, "", conditions, map[string]string{
		"library ttl":                  "",
		"library ttl stated":           stated,
		"library ttl stated breaks":    stated,
		"library stated harmless":      "",
		"library other harmless":       "false all is well",
		"stated harmless renewed":      stated,
		"stated harmless no-lease":     stated,
		"library ttl other breaks":     added + "; false all is well",
		"copy breaks":                  added,
		"library breaks file:unlisted": "",
	}}.run(t)
}
