package assumption_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/verdict/assumption"
	"lockcheck/checker/verify/plantest"
	"lockcheck/specs"
)

// The fault of a check says what its search with overrunning work finds.
const (
	harmless = "pause"
	harmful  = "crash"
	large    = "delay"
	failing  = "loss"
	refused  = "restart" // the model lacks it
)

const holdingLock = plantest.Header + `type hold_t: enum { fits, overruns };
const HOLD: fits;  --! param hold "how long the work takes"
var held: boolean;
startstate begin held := false; end;
rule "Acquire" !held ==> begin held := true; end;
rule "Overrun" HOLD = overruns ==> begin held := false; end;
rule "Expire"  --! delay [10s, 10s]
  held ==> begin held := false; end;
rule "Harmless"  --! fault pause
  held ==> begin end;
rule "Harmful"  --! fault crash
  held ==> begin end;
rule "Large"  --! fault delay
  held ==> begin end;
rule "Failing"  --! fault loss
  held ==> begin end;
invariant "no-stale-write" held | !held;
`

// modelEdits are pairs of old and new text for [holdingLock], by the word that selects them.
var modelEdits = map[string][]string{
	"copy":        {"type hold_t", "--! based-on ttl\ntype hold_t"},
	"unused-hold": {`"Overrun" HOLD = overruns`, `"Release" held`},
	"other-hold":  {"HOLD: fits", "HOLD: false", "HOLD = overruns", "HOLD"},
	"exclusive":   {`invariant "no-stale-write"`, `invariant "grant-exclusion" held | !held; invariant "no-stale-write"`},
}

// An overrunCheck is a plan of [holdingLock] with a result, for which no search has run.
type overrunCheck struct {
	*plan.Plan
	res      *checker.Result
	searches []plan.Settings
}

// newCheck returns the check that some words describe. Unless they say otherwise, its result is SAFE.
func newCheck(words string) *overrunCheck {
	var edits, flags []string
	for word := range strings.FieldsSeq(words) {
		edits = append(edits, modelEdits[word]...)
		if word == "timed" || strings.Contains(word, "=") {
			flags = append(flags, word)
		}
	}
	has := func(word string) bool { return slices.Contains(strings.Fields(words), word) }

	c := &overrunCheck{res: &checker.Result{Verdict: checker.Safe}}
	target := plantest.Text(holdingLock, edits...)
	target.Engine = plantest.Engine(c.search)
	if has("library") {
		target.Entry = &specs.Entry{Name: "holding"}
	}
	c.Plan = plantest.Plan(target, strings.Join(flags, " "))
	c.Request.Prove = has("prove")
	c.ForAnyClients = has("any-clients")

	for _, name := range c.Properties {
		q := checker.PropertyResult{Name: name, Decision: checker.Holds}
		if has("violates:" + name) {
			q.Decision = checker.Violated
			c.res.Verdict = checker.Unsafe
		}
		c.res.Properties = append(c.res.Properties, q)
	}
	if has("incomplete") {
		c.res.Verdict = checker.Incomplete
	}
	return c
}

// search decides only no-stale-write.
func (c *overrunCheck) search(p *plan.Plan, s plan.Settings) (*checker.Result, error) {
	c.searches = append(c.searches, s)
	overruns := p.Settings.Params[caveat.HoldFlag] == caveat.HoldOverruns
	switch {
	case overruns && p.Enables(harmful):
		return plantest.ParseOutcome("V", false), nil
	case overruns && p.Enables(large):
		return plantest.ParseOutcome("? states", false), nil
	case overruns && p.Enables(failing):
		return nil, errors.New("the model fails with that")
	}
	return plantest.ParseOutcome("H", false), nil
}

// expectEffects compares the effect of an overrun for each row. base has the words that they share.
func expectEffects(t *testing.T, base string, rows map[string]subject.Overrun) {
	t.Helper()
	for words, want := range rows {
		c := newCheck(base + " " + words)
		if got := assumption.EffectOfOverrun(t.Context(), c.Plan, c.res); got != want {
			t.Errorf("%s + %s: got %d, want %d", base, words, got, want)
		}
	}
}

func TestOverrunIsTriedOnlyIfAResultTakesTheWorkToFit(t *testing.T) {
	expectEffects(t, "faults="+harmful, map[string]subject.Overrun{
		"library":               subject.OverrunBreaks,
		"copy":                  subject.OverrunBreaks,
		"":                      subject.OverrunUnknown,
		"library unused-hold":   subject.OverrunUnknown,
		"library other-hold":    subject.OverrunUnknown,
		"library timed":         subject.OverrunUnknown,
		"library hold=overruns": subject.OverrunUnknown,
		"library incomplete":    subject.OverrunUnknown,
		"library any-clients":   subject.OverrunBreaks,
	})
}

func TestOverrunIsHarmlessOnlyIfAllThatTheResultClaimsStillHolds(t *testing.T) {
	expectEffects(t, "library faults="+harmless, map[string]subject.Overrun{
		"":                                   subject.OverrunHarmless,
		"prove":                              subject.OverrunUnknown,
		"any-clients":                        subject.OverrunUnknown,
		"incomplete":                         subject.OverrunUnknown,
		"exclusive":                          subject.OverrunUnknown, // the second search leaves it open
		"exclusive violates:grant-exclusion": subject.OverrunHarmless,
		"violates:no-stale-write":            subject.OverrunUnknown,
	})

	expectEffects(t, "library", map[string]subject.Overrun{"faults=" + large: subject.OverrunUnknown, "faults=" + failing: subject.OverrunUnknown})
}

func TestSearchForAnOverrunGetsPastAKnownViolation(t *testing.T) {
	for words, stopsAtFirst := range map[string]bool{"": true, "violates:grant-exclusion": false} {
		c := newCheck("library exclusive faults=" + harmless + " " + words)
		assumption.EffectOfOverrun(t.Context(), c.Plan, c.res)
		if got := c.searches[0].First; got != stopsAtFirst {
			t.Errorf("%q: got %t", words, got)
		}
	}
}

func TestOverrunInATableHasItsWorstEffect(t *testing.T) {
	for kinds, want := range map[string]subject.Overrun{
		harmless:                 subject.OverrunHarmless,
		large + " " + harmless:   subject.OverrunUnknown,
		refused + " " + harmless: subject.OverrunUnknown,
		harmful + " " + large:    subject.OverrunBreaks,
		refused + " " + harmful:  subject.OverrunBreaks,
	} {
		c := newCheck("library")
		if got := assumption.EffectOfOverrunUnder(t.Context(), c.Plan, strings.Fields(kinds)); got != want {
			t.Errorf("%s: got %d, want %d", kinds, got, want)
		}
	}
}
