package advice_test

import (
	"context"
	"fmt"
	"os"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/checker/verify"
)

// Only package verify can make a check that runs, so the tests use its thin wrappers.
var dam = verify.FromFS(os.DirFS("testdata"), "dam.murphi")

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func plan(faults string, params ...string) *verify.Plan {
	req := verify.Request{Faults: faults, Params: map[string]string{}}
	for _, p := range params {
		flag, value, _ := strings.Cut(p, "=")
		req.Params[flag] = value
	}
	return must(dam.Plan(req))
}

func equal(t *testing.T, what string, got any, want string) {
	t.Helper()
	if fmt.Sprint(got) != want {
		t.Errorf("%s:\n got %v\nwant %s", what, got, want)
	}
}

func TestMinimalFaultSetsJustExceedTheWall(t *testing.T) {
	for _, c := range []struct {
		plan          *verify.Plan
		minimal, safe string
	}{
		{plan(""), "[--faults crash=1: no-flood; --faults delay=3: no-flood;]", "[[2 0 -1]]"},
		{plan("delay=2,crash=1", "sandbags=true"), "[--faults delay=1,crash=1: no-flood;]", "[[0 1] [2 0]]"},
		{plan("delay=2"), "[]", "[[2]]"},
		{plan("delay", "leak=true"), "[--faults none: dry;]", "[]"},
	} {
		e := must(c.plan.Explain(t.Context()))
		var minimal []string
		for _, s := range e.Sets.Minimal {
			minimal = append(minimal, strings.TrimSpace(s.Report.Command)+": "+s.Report.Violation().Name+";")
		}
		equal(t, "minimal sets", minimal, c.minimal)
		equal(t, "safe sets", e.Sets.Safe, c.safe)
		if !e.Complete() || (e.Repairs == nil) != (e.Report.Violation() == nil) {
			t.Errorf("%s: complete is %t, with the repairs %v", c.minimal, e.Complete(), e.Repairs)
		}
	}
}

func TestMinimalRepairSetsJustReachTheLevel(t *testing.T) {
	for _, c := range []struct {
		plan       *verify.Plan
		sets, uses string
	}{
		{plan("delay=3"), "[--wall high; --sandbags true; --planks true;]", "[enough enough enough useless]"},
		{plan("delay=2,crash=1"), "[--wall high; --planks true --sandbags true;]", "[enough part part useless]"},
		{plan("delay=2,crash=1", "planks=true"), "[--wall high; --sandbags true;]", "[enough enough useless]"},
		{plan("crash=1", "leak=true"), "[]", "[mends mends mends useless]"},
	} {
		repairs := must(c.plan.Explain(t.Context())).Repairs
		var sets []string
		for _, s := range repairs.Sets {
			sets = append(sets, s.Flags+";")
		}
		var uses []report.Use
		for _, change := range repairs.Changes {
			if uses = append(uses, change.Use); change.Opened != nil {
				t.Errorf("%s is said to break %v", change.Flags, change.Opened)
			}
		}
		equal(t, "sets", sets, c.sets)
		equal(t, "uses", uses, c.uses)
	}
	instead := must(plan("crash=1").Explain(t.Context())).Repairs.Sets[0].Instead
	equal(t, "divergence", []any{instead.Step, instead.Was, instead.Now}, "[2 it spills it holds]")
}

func TestInterruptedExplanationClaimsNothing(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if e := must(plan("crash=1").Explain(ctx)); e.Complete() || e.Sets.Limit == nil || len(e.Sets.Minimal)+len(e.Sets.Safe) > 0 {
		t.Errorf("got %+v", e.Sets)
	}
}

func TestEachRepairIsTriedAgainstTheViolation(t *testing.T) {
	for _, c := range []struct {
		plan               *verify.Plan
		remedies, replayed string
	}{
		{plan("delay=1,crash=1", "paint=true"), "[--faults none safe; --wall high safe; --sandbags true unsafe; --planks true safe;]", "--wall high"},
		{plan("none", "leak=true", "wall=high"), "[--leak false safe; --sandbags true unsafe; --planks true unsafe; --paint true unsafe;]", "--leak false"},
	} {
		r := must(c.plan.Check(t.Context()))
		if err := c.plan.AddRepairs(t.Context(), r); err != nil {
			t.Fatal(err)
		}
		var remedies []string
		for _, x := range r.Remedies {
			remedies = append(remedies, fmt.Sprint(x.Flags, " ", x.Verdict, ";"))
		}
		equal(t, "remedies", remedies, c.remedies)
		equal(t, "counterfactual", r.Counterfactual.Flags, c.replayed)
	}
}

func TestUndoingAFlagCanLeaveAViolationThatNeedsAFault(t *testing.T) {
	text := strings.NewReplacer(`"dry" !wet`, `"dry" !wet & level < 2`, "drops = 3;", "true;").Replace(string(must(os.ReadFile("testdata/dam.murphi"))))
	p := must(verify.FromText("dam.murphi", text).Plan(verify.Request{Faults: "delay=2", Params: map[string]string{"leak": "true"}}))
	r := must(p.Check(t.Context()))
	if err := p.AddRepairs(t.Context(), r); err != nil || r.Remedies[0].Flags != "--leak false" || !r.Remedies[0].NeedsFault {
		t.Errorf("got %+v: %v", r.Remedies, err)
	}
}

// The flood is found first, and needs no flag.
func TestViolationThatAFlagCausesIsShown(t *testing.T) {
	for want, properties := range map[string][]string{"[dry --leak true]": nil, "[no-flood ]": {"no-flood", "dry"}} {
		p := must(dam.Plan(verify.Request{Faults: "crash=1", Params: map[string]string{"leak": "true"}, Properties: properties}))
		q := must(p.Check(t.Context())).Violation()
		equal(t, fmt.Sprint(properties), []string{q.Name, q.CausedBy}, want)
	}
}

func TestExampleIsTheRaceThatARepairSurvivesOrTheDeepestCover(t *testing.T) {
	for want, p := range map[string]*verify.Plan{
		"without --wall high, the same race violates no-flood: Storm Hold": plan("crash=1", "wall=high"),
		`it reaches "deep water": Shower Shower`:                           plan("delay=2"),
		`it reaches "some water": Shower`:                                  plan("delay=1", "wall=high"),
		"":                                                                 plan("none"),
	} {
		got := ""
		if q := must(p.Example(t.Context(), must(p.Check(t.Context())))); q != nil {
			got = q.Name + ":"
			for _, s := range q.Trace.Steps {
				got += " " + s.Rule
			}
		}
		equal(t, "example", got, want)
	}
}
