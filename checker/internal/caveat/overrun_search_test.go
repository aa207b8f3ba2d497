package caveat

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/internal/subject"
	"lockcheck/checker/plan"
	"lockcheck/checker/verdict/assumption"
	"lockcheck/specs"
)

const holdParameter = "type hold_t: enum { fits, overruns };\nconst HOLD: fits;  --! param hold \"how long the work takes\"\n"

var overrunTraits = traits{
	"may-overrun": adds(holdParameter + `rule "Overrun" HOLD = overruns ==> begin held := false; end;`),
	"unused-hold": adds(holdParameter),
	"other-hold":  adds("const HOLD: false;  --! param hold \"another meaning\"\nrule HOLD ==> begin held := false; end;"),
	"any-clients": sets(func(f fake) { f.ForAnyClients = true }),
	"incomplete":  sets(func(f fake) { f.res.Verdict = checker.Incomplete }),
}

// overrunSearches fakes the searches with overrunning work. The name of a check's fault says what
// they find: a violation, a limit, or else nothing.
type overrunSearches struct {
	plan.Runner
	fake     fake
	fault    string
	overruns bool
	efforts  *[]plan.Effort
}

func (f fake) withSearches(fault string) (*plan.Plan, *[]plan.Effort) {
	searches := overrunSearches{fake: f, fault: fault, efforts: new([]plan.Effort)}
	return *plan.Plan{Config: f.Config, Runner: searches}, searches.efforts
}

func (s overrunSearches) With(change plan.Change) (*plan.Plan, error) {
	if change.Faults != "" {
		s.fault = change.Faults
	}
	s.overruns = change.Params[HoldFlag] == HoldOverruns
	if s.fault == "refused" {
		return nil, errors.New("the product refuses that")
	}
	return *plan.Plan{Config: s.fake.Config, Runner: s}, nil
}

func (s overrunSearches) Key() string { return fmt.Sprint(s.fault, s.overruns) }

func (s overrunSearches) Search(_ context.Context, effort plan.Effort) (*checker.Result, error) {
	*s.efforts = append(*s.efforts, effort)
	data := checker.PropertyResult{Name: "no-stale-write", Decision: checker.Holds}
	switch {
	case s.overruns && s.fault == "harmful":
		data.Decision = checker.Violated
	case s.overruns && s.fault == "large":
		data.Decision = checker.Undecided
	}
	return &checker.Result{Properties: []checker.PropertyResult{data}}, nil
}

func effectOfOverrun(t *testing.T, fault string) func(fake) subject.Overrun {
	return func(f fake) subject.Overrun {
		c, _ := f.withSearches(fault)
		return assumption.EffectOfOverrun(t.Context(), c, f.res)
	}
}

func TestOverrunIsTriedOnlyIfAResultTakesTheWorkToFit(t *testing.T) {
	table[subject.Overrun]{overrunTraits, "", effectOfOverrun(t, "harmful"), map[string]subject.Overrun{
		"library may-overrun":               subject.OverrunBreaks,
		"copy may-overrun":                  subject.OverrunBreaks,
		"may-overrun":                       subject.OverrunUnknown,
		"library unused-hold":               subject.OverrunUnknown,
		"library other-hold":                subject.OverrunUnknown,
		"library may-overrun timed":         subject.OverrunUnknown,
		"library may-overrun hold=overruns": subject.OverrunUnknown,
		"library may-overrun incomplete":    subject.OverrunUnknown,
		"library may-overrun any-clients":   subject.OverrunBreaks,
	}}.run(t)
}

func TestOverrunIsHarmlessOnlyIfAllThatTheResultClaimsStillHolds(t *testing.T) {
	table[subject.Overrun]{overrunTraits, "library may-overrun", effectOfOverrun(t, "harmless"), map[string]subject.Overrun{
		"":                                   subject.OverrunHarmless,
		"prove":                              subject.OverrunUnknown,
		"any-clients":                        subject.OverrunUnknown,
		"incomplete":                         subject.OverrunUnknown,
		"exclusive":                          subject.OverrunUnknown, // the second search leaves it open
		"exclusive violates:grant-exclusion": subject.OverrunHarmless,
		"violates:no-stale-write":            subject.OverrunUnknown,
	}}.run(t)

	for _, fault := range []string{"large", "refused"} {
		if got := effectOfOverrun(t, fault)(newFake(t, overrunTraits, "library may-overrun")); got != subject.OverrunUnknown {
			t.Errorf("after a %s search: got %d", fault, got)
		}
	}
}

func TestSearchForAnOverrunGetsPastAKnownViolation(t *testing.T) {
	stopsAtFirst := func(f fake) bool {
		c, efforts := f.withSearches("harmless")
		assumption.EffectOfOverrun(t.Context(), c, f.res)
		return (*efforts)[0].First
	}
	table[bool]{overrunTraits, "library may-overrun exclusive", stopsAtFirst, map[string]bool{"": true, "violates:grant-exclusion": false}}.run(t)
}

func TestOverrunInATableHasItsWorstEffect(t *testing.T) {
	for kinds, want := range map[string]subject.Overrun{
		"harmless":         subject.OverrunHarmless,
		"large harmless":   subject.OverrunUnknown,
		"refused harmless": subject.OverrunUnknown,
		"harmful large":    subject.OverrunBreaks,
		"refused harmful":  subject.OverrunBreaks,
	} {
		c, _ := newFake(t, overrunTraits, "library may-overrun").withSearches("")
		if got := assumption.EffectOfOverrunUnder(t.Context(), c, strings.Fields(kinds)); got != want {
			t.Errorf("%s: got %d, want %d", kinds, got, want)
		}
	}
}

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
