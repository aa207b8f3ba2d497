package advice

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/advice/internal/cause"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/gosystem"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
)

// A goAdvisor finds the advice on a Go model.
type goAdvisor struct{ plan.GoPlan }

// CompleteGoModel is [Complete] for a model in Go. It checks the model under other faults than the requested ones.
func CompleteGoModel(ctx context.Context, p plan.GoPlan, sys *gosystem.System, r *report.Report) error {
	c := goAdvisor{p}
	switch {
	case c.IsCell():
		return nil
	case r.Result.SearchedVerdict() == checker.Safe:
		if err := c.addExposure(ctx, r); err != nil || !sys.OffersCrossResource() {
			return err
		}
		return c.addCrossResource(ctx, r)
	case r.Violation() != nil:
		return cmp.Or(c.addCause(ctx, r), c.addSecondFlaw(ctx, sys, r))
	}
	return nil
}

// addSecondFlaw adds the most severe other harm that the search has found. A Go model declares no repairs.
func (c goAdvisor) addSecondFlaw(ctx context.Context, sys *gosystem.System, r *report.Report) error {
	first := r.Violation()
	other := cause.OtherHarm(first, append(sys.ViolatedIn(first.Trace), first.Name), r.Result, sys.ViolatedIn, false)
	if other == nil {
		return nil
	}
	shown := r.Showing(*other, "")
	r.FurtherFlaws = []report.Flaw{flawOf(shown, nil)}
	return c.addCause(ctx, shown)
}

// addCause finds out which faults the violation of a report needs.
func (c goAdvisor) addCause(ctx context.Context, r *report.Report) error {
	return cmp.Or(c.addFaultless(ctx, r), c.addNeededFaults(ctx, r))
}

// addNeededFaults sets r.NeededFaults. It follows [goAdvisor.addFaultless], whose outcome it uses.
func (c goAdvisor) addNeededFaults(ctx context.Context, r *report.Report) (err error) {
	shown := r.Violation()
	if r.FaultlessUndecided || r.Faultless.Property == shown.Name {
		return nil
	}

	r.NeededFaults = cause.NeededFaults(shown.Trace, func(kinds []string) checker.Decision {
		if len(kinds) == 0 {
			return checker.Holds
		}
		isDropped := func(f report.Fault) bool { return !slices.Contains(kinds, f.Kind) }
		faults := faultList(slices.DeleteFunc(slices.Clone(r.Config.Faults), isDropped))
		res, failed := c.decide(ctx, plan.Change{Faults: strings.Join(faults, ",")}, shown.Name)
		if failed != nil {
			err = failed
			return checker.Undecided
		}
		return res.Decision(shown.Name)
	})
	return err
}

// faultList writes each fault as [Faults] takes it.
func faultList(faults []report.Fault) (list []string) {
	for _, fault := range faults {
		if fault.Budget == nil {
			list = append(list, fault.Kind)
		} else {
			list = append(list, fmt.Sprint(fault.Kind, "=", *fault.Budget))
		}
	}
	return list
}

// decide searches a changed check until it violates a property.
func (c goAdvisor) decide(ctx context.Context, change plan.Change, property string) (*checker.Result, error) {
	answer := c.Try(ctx, change, plan.Effort{Budget: budget.GoAdvice, NoTraces: true, Until: []string{property}})
	return answer.Result, answer.Err
}

// addFaultless sets r.Faultless. A shortest counterexample may take a fault although the model is
// broken without any, and its reader would blame that fault.
func (c goAdvisor) addFaultless(ctx context.Context, r *report.Report) error {
	shown := r.Violation()
	if !slices.ContainsFunc(shown.Trace.Steps, func(s checker.Step) bool { return s.Fault != "" }) {
		return nil
	}

	res, err := c.decide(ctx, plan.Change{Faults: "none"}, shown.Name)
	if err != nil {
		return err
	}

	for _, p := range res.Properties { // the shown property if possible, or else the most severe
		preferred := p.Name == shown.Name || !r.Faultless.Violated
		if p.Decision == checker.Violated && preferred {
			r.Faultless = report.Claim{Property: p.Name, Violated: true}
		}
	}

	needsFault := slices.ContainsFunc(res.Properties, func(p checker.PropertyResult) bool {
		return p.Name == shown.Name && p.Decision == checker.Holds
	})
	r.FaultlessUndecided = !needsFault && r.Faultless.Property != shown.Name
	return nil
}

// addExposure finds what each fault does that a SAFE has left out.
func (c goAdvisor) addExposure(ctx context.Context, r *report.Report) error {
	if r.Config.FaultsOff == nil {
		return nil
	}

	r.Exposure = &report.Exposure{Property: r.Result.Properties[0].Name}
	for _, kind := range r.Config.FaultsOff {
		effect, err := c.effectOfKind(ctx, r, kind)
		if err != nil {
			return err
		}
		effect.Kind = kind
		r.Exposure.Faults = append(r.Exposure.Faults, effect)
	}
	return nil
}

// addCrossResource decides the observer's order between resources, under the faults of a SAFE.
func (c goAdvisor) addCrossResource(ctx context.Context, r *report.Report) error {
	properties := []string{words.CrossResource}
	res, err := c.decide(ctx, plan.Change{Properties: properties}, words.CrossResource)
	if err != nil {
		return err
	}

	effect := report.Classify(res, properties)
	effect.Flags = fmt.Sprintf("verify.Properties(%q)", words.CrossResource)
	if r.Exposure == nil {
		r.Exposure = &report.Exposure{Property: r.Result.Properties[0].Name}
	}
	r.Exposure.CrossResource = &effect
	return nil
}

// effectOfKind tries a kind of fault alone and, unless that breaks the lock, with the faults of the SAFE.
func (c goAdvisor) effectOfKind(ctx context.Context, safe *report.Report, kind string) (report.FaultEffect, error) {
	alone, err := c.effectOfFaults(ctx, safe, kind)
	if err != nil || alone.Outcome == report.Breaks || safe.Config.Faults == nil {
		return alone, err
	}

	list := faultList(safe.Config.Faults)
	combined, err := c.effectOfFaults(ctx, safe, strings.Join(append(list, kind), ","))
	if alone.Outcome == report.Minor && combined.Outcome != report.Breaks {
		return alone, err
	}
	combined.Combined = combined.Property != ""
	return combined, err
}

// effectOfFaults says what a list of faults does to the properties of a SAFE.
func (c goAdvisor) effectOfFaults(ctx context.Context, safe *report.Report, faults string) (report.FaultEffect, error) {
	var properties []string
	for _, p := range safe.Result.Properties {
		properties = append(properties, p.Name)
	}

	res, err := c.decide(ctx, plan.Change{Faults: faults}, properties[0])
	if err != nil {
		return report.FaultEffect{}, err
	}

	effect := report.Classify(res, words.Severe(properties))
	if effect.Property != "" {
		effect.Flags = fmt.Sprintf("verify.Faults(%q)", faults)
	}
	return effect, nil
}
