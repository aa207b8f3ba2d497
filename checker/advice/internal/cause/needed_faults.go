package cause

import (
	"cmp"
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verdict/probe"
	"lockcheck/model/murphi"
)

// NeededFaults returns kinds of fault in a counterexample that together violate its property, while no
// fewer do. A shortest run may take a fault only to save a step. decide says what becomes of the property
// under some kinds. The result is nil if that is undecided, or if the violation needs no fault.
func NeededFaults(trace *checker.Trace, decide func(kinds []string) checker.Decision) []string {
	var inTrace []string
	for _, step := range trace.Steps {
		if step.Fault != "" && !slices.Contains(inTrace, step.Fault) {
			inTrace = append(inTrace, step.Fault)
		}
	}

	// If either of two faults is enough, the one that every deployment has should remain.
	slices.SortStableFunc(inTrace, words.CompareProminence)
	if i := slices.Index(inTrace, "pause"); i > 0 {
		inTrace[0], inTrace[i] = inTrace[i], inTrace[0]
	}

	needed := inTrace
	for _, kind := range slices.Backward(inTrace) {
		fewer := slices.DeleteFunc(slices.Clone(needed), func(other string) bool { return other == kind })
		switch decide(fewer) {
		case checker.Undecided:
			return nil
		case checker.Violated:
			needed = fewer
		case checker.Holds:
		}
	}
	if len(needed) == 0 {
		return nil
	}
	return needed
}

// AddNeededFaults sets r.NeededFaults and r.FewerFaults.
func AddNeededFaults(ctx context.Context, check *plan.Plan, r *report.Report) (err error) {
	shown := r.Violation()
	if shown == nil || check.Request.Prove {
		return nil
	}

	r.NeededFaults = NeededFaults(shown.Trace, func(kinds []string) checker.Decision {
		answer := underFaults(ctx, check, kinds, shown.Name)
		err = cmp.Or(err, answer.Bug())
		narrower := answer.Plan
		isRefused := narrower == nil
		if isRefused || slices.Contains(check.Properties, shown.Name) && !slices.Contains(narrower.Properties, shown.Name) {
			return checker.Holds // the property exists only with the other faults
		}
		if answer.Violates(shown.Name) && len(kinds) > 0 {
			r.FewerFaults = narrower.Claim(shown.Name, true, nil)
		}
		return answer.Decision(shown.Name)
	})
	return err
}

// underFaults searches a check with only some kinds of its faults, until it violates a property.
func underFaults(ctx context.Context, check *plan.Plan, kinds []string, property string) plan.Answer {
	if len(kinds) == 0 {
		return probe.WithoutFaults(ctx, check)
	}

	isDropped := func(f murphi.FaultBudget) bool { return !slices.Contains(kinds, f.Kind) }
	change := plan.WithFaults(&check.Config, murphi.FaultList(slices.DeleteFunc(slices.Clone(check.Settings.Faults), isDropped)))
	change.Task = "--faults " + change.Faults
	change.Advisory = true
	return probe.Try(ctx, check, change, plan.Effort{Budget: budget.FewerFaults, Until: []string{property}})
}
