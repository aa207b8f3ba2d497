package gomodels_test

import (
	"maps"
	"slices"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/model/gomodel"
	"lockcheck/specs/gomodels"
)

// Two models can agree on a correct lock although one of them cannot see what a bug does.
func TestBrokenLocksAgreeWithTheLibrary(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	compareMistakes(t, gomodels.TTLMistakes, "ttl release=blind")
	compareMistakes(t, gomodels.RedlockMistakes, "redlock check=none")
	compareMistakes(t, gomodels.QueueMistakes, "zkqueue recheck=no")
}

func compareMistakes[S any](t *testing.T, mistakes []gomodels.Mistake[S], everyday string) {
	name := func(x gomodels.Mistake[S]) string { return x.Protocol + " " + x.Flag + "=" + x.Value }
	for _, x := range effort.NamedRows(t, mistakes, name, everyday) {
		t.Run(name(x), func(t *testing.T) { compareMistake(t, x) })
	}
}

func compareMistake[S any](t *testing.T, x gomodels.Mistake[S]) {
	target, err := plan.Library(x.Protocol)
	noError(t, err)

	broken := x.Broken()
	brokenParams := map[string]string{x.Flag: x.Value}
	maps.Copy(brokenParams, x.Params)

	// Some check must pass without the mistake and fail with it, on both sides.
	exposed := false
	for _, c := range checksOf(broken) {
		inGo := violatedInGo(t, broken, c)
		inLibrary := violatedInLibrary(t, target, brokenParams, c)
		if inGo != inLibrary {
			t.Errorf("%s under %s: violated is %v in Go, but %v in the library", c.property, c.fault, inGo, inLibrary)
		}

		if inGo && !exposed {
			exposed = !violatedInGo(t, x.Correct(), c) && !violatedInLibrary(t, target, x.Params, c)
		}
	}

	if !exposed {
		t.Error("no check tells the broken lock from the correct one")
	}
}

// A check is one property under one kind of fault.
type check struct{ fault, property string }

// checksOf pairs each invariant of a model with no fault, and with each kind that the model has.
func checksOf[S any](m *gomodel.Model[S]) []check {
	faults := []string{"none"}
	for _, step := range m.Definition().Steps {
		if step.Fault && !slices.Contains(faults, step.Kind) {
			faults = append(faults, step.Kind)
		}
	}

	var checks []check
	for _, fault := range faults {
		for _, condition := range m.Definition().Conditions {
			if condition.Invariant {
				checks = append(checks, check{fault, condition.Name})
			}
		}
	}
	return checks
}

func (c check) configure(req *request.Request) {
	req.Faults = c.fault
	req.Properties = []string{c.property}
	req.First = true
}

func violatedInGo[S any](t *testing.T, m *gomodel.Model[S], c check) bool {
	t.Helper()
	r, err := verify.CheckModel(t.Context(), m, c.configure, withoutAdvice)
	noError(t, err)
	return violated(t, r, c)
}

func violatedInLibrary(t *testing.T, target *plan.Target, params map[string]string, c check) bool {
	t.Helper()
	req := request.Request{Params: params}
	c.configure(&req)
	plan, err := verdict.Plan(target, req)
	noError(t, err)

	r, err := plantest.Verdict(t.Context(), plan)
	noError(t, err)
	return violated(t, r, c)
}

func violated(t *testing.T, r *report.Report, c check) bool {
	t.Helper()
	if r.Result.Verdict == checker.Incomplete {
		t.Fatalf("%s: %s under %s is not decided", r.Model.Name, c.property, c.fault)
	}
	return r.Result.Verdict == checker.Unsafe
}
