package caveat

import (
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan/caveat/pitfall"
	"lockcheck/checker/report"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// The kind of a warning decides whether --fail-on rejects it.
func TestMistakeHasAKindAndAFix(t *testing.T) {
	f := newFake(t, nil, "")
	rules := f.Model.Rules
	acquire, expire, apply, pause := rules[0], rules[1], rules[2], rules[4]
	invariant, held, test := f.Model.Properties[0], f.Model.Vars[0], expire.Guard
	looping := new(*expire)
	looping.Ann.Delay = &syntax.DelayAnn{While: test}

	type findings = pitfall.Findings
	inert := func(x pitfall.Inert) findings { return findings{Inert: []pitfall.Inert{x}} }
	checked := func(x pitfall.CheckedWrite) findings { return findings{CheckedWrites: []pitfall.CheckedWrite{x}} }
	late := func(x pitfall.LateStart) findings { return findings{LateStarts: []pitfall.LateStart{x}} }
	unexpired := func(guard syntax.Expr) findings {
		return findings{Unexpired: []pitfall.Unexpired{{Expiry: expire, Fault: pause, Blocked: apply, Guard: guard}}}
	}
	overdue := func(test syntax.Expr) findings {
		return findings{Overdue: []pitfall.Overdue{{Renewal: looping, Fault: pause, Test: test}}}
	}
	gap := func(diverted bool, states int) findings {
		return findings{Gaps: []pitfall.Gap{{Step: apply, Pause: pause, Diverted: diverted}}, States: states}
	}
	restart := func(timer, fault *syntax.Rule, while syntax.Expr) findings {
		return findings{Restarts: []pitfall.Restart{{Timer: timer, Fault: fault, While: while}}}
	}

	for _, c := range []struct {
		found        findings
		safe, unsafe string // the kind beside each verdict
		text         string
	}{
		{findings{Interrupted: true}, "untested", "", "did not finish"},
		{findings{Unwritten: apply}, "vacuous", "vacuous", "Vacuous: rule Apply (line 23) never changes storage"},
		{findings{Unwritten: apply, States: 9}, "vacuous", "vacuous", "in the first 9 states"},
		{inert(pitfall.Inert{Property: invariant}), "vacuous", "vacuous", "is always true"},
		{inert(pitfall.Inert{Property: invariant, Variable: held}), "vacuous", "vacuous", "no rule changes `held`"},
		{inert(pitfall.Inert{Property: invariant, Uncalled: &syntax.Func{Name: "note"}}), "vacuous", "vacuous", "no rule calls `note`"},
		{findings{Unobserved: []pitfall.Unobserved{{Write: apply, Property: invariant, Variable: held}}}, "untested", "untested", "never sets `held`"},
		{findings{Withdrawn: []pitfall.Withdrawn{{Step: acquire, Delivery: apply, Message: held}}}, "untested", "untested", "cancels a write"},
		{findings{Unconditional: []pitfall.Unconditional{{Renewal: apply, Timer: expire, Tested: held}}}, "untested", "untested", "still renews"},
		{checked(pitfall.CheckedWrite{Check: apply}), "untested", "untested", "in one atomic step"},
		{checked(pitfall.CheckedWrite{Check: acquire, Delivery: apply}), "untested", "untested", "and the write in rule Apply"},
		{checked(pitfall.CheckedWrite{Check: apply, InStorage: true}), "precondition", "precondition", "as in one transaction"},
		{late(pitfall.LateStart{Timer: expire, Pause: pause}), "untested", "approximate", "remove the test for the fault"},
		{late(pitfall.LateStart{Timer: expire, Pause: pause, While: test, Guard: test}), "untested", "approximate", "the guard to `held`."},
		{late(pitfall.LateStart{Timer: expire, Pause: pause, While: test, Guard: test, Declare: true}), "untested", "approximate", "add the constant"},
		{unexpired(nil), "untested", "untested", "as it does a pause"},
		{unexpired(test), "untested", "untested", "guard of Expire to `held`"},
		{overdue(nil), "precondition", "precondition", "make its `while` false"},
		{overdue(test), "precondition", "precondition", "change its condition"},
		{gap(false, 0), "untested", "untested", "Untested: a pause never comes"},
		{gap(false, 9), "untested", "untested", "in the first 9 states"},
		{gap(true, 0), "untested", "untested", "Let a client resume"},
		{restart(expire, pause, nil), "untested", "approximate", "a condition that stays true"},
		{restart(apply, pause, test), "approximate", "approximate", "running, add `while held`"},
		{restart(expire, rules[5], test), "untested", "approximate", "as a retry does"},
		{restart(looping, pause, nil), "approximate", "approximate", "remove the test for the pause"},
		{restart(looping, pause, test), "approximate", "approximate", "change it to `while held`"},
	} {
		for safe, want := range map[bool]string{true: c.safe, false: c.unsafe} {
			all := f.warnings(c.found, safe)
			if got := kindsSaying(c.text, all.Warnings()); got != want {
				t.Errorf("%q, safe is %t: want the kind %q, got %v", c.text, safe, want, all)
			}
		}
	}
}

func TestOnlyStorageMayCheckTheLockOnPurpose(t *testing.T) {
	f := newFake(t, nil, "guard=in-store")
	for inStorage, want := range map[bool]string{true: "", false: "untested"} {
		found := pitfall.Findings{CheckedWrites: []pitfall.CheckedWrite{{Check: f.Model.Rules[2], InStorage: inStorage}}}
		if got := kindsSaying("", f.warnings(found, true)); got != want {
			t.Errorf("in storage is %t: got %q", inStorage, got)
		}
	}
}

func TestPartsOfAnEarlierReleaseAreAWarning(t *testing.T) {
	own := traits{"old": sets(func(f fake) { f.PartsOf = "0.14.0" })}
	kinds := func(f fake) string { return kindsSaying("those of lockcheck", f.warnings(pitfall.Findings{}, true)) }
	table[string]{own, "", kinds, map[string]string{"": "", "old": "assumed"}}.run(t)
}

func TestFailedStepBehindFiguresIsTheFirstWarning(t *testing.T) {
	failed := func(file string) *checker.Trace {
		trace := new(checker.Trace)
		trace.Why.Failure = &murphi.Failure{Detail: "it overflows"}
		trace.Why.Failure.At.Start = syntax.Pos{File: file, Line: 7}
		return trace
	}
	f := newFake(t, nil, "")
	for _, c := range []struct {
		name, kind string
		trace      *checker.Trace
		want       string
	}{
		{report.RunTimeError, "run-time", failed(f.File), "(line 7): it overflows"},
		{report.RunTimeError, "run-time", failed("part.murphi"), "(part.murphi:7)"},
		{"no-write-without-lock", "assert", failed(f.File), "write without the lock"},
		{report.RunTimeError, "run-time", new(checker.Trace), "Earlier."},
		{report.RunTimeError, "run-time", nil, "Earlier."},
		{"no-stale-write", "invariant", failed(f.File), "Earlier."},
	} {
		figures := &report.Report{Caveats: []string{"Earlier."}}
		f.res.Properties = []checker.PropertyResult{{Name: c.name, Kind: c.kind, Decision: checker.Violated, Trace: c.trace}}
		added := AddRunTimeError(f.Config, figures, f.res)
		if !strings.Contains(figures.Caveats[0], c.want) || added != (len(figures.CaveatList) == 1) {
			t.Errorf("%s: got %t with %q, want %q", c.name, added, figures.Caveats, c.want)
		}
	}
}
