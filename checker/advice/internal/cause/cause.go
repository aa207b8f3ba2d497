package cause

import (
	"cmp"
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/probe"
	"lockcheck/specs"
)

// Reversals returns the changes that each undo a suspect flag. A title says what to change in the
// code, if the catalogue knows. Otherwise it names what the user typed, which
// may only imply the flag: Redisson's leaseTime implies --renewal off.
func Reversals(config *subject.Config) (all []specs.Repair) {
	for _, suspect := range subject.SuspectsOf(config) {
		if fencesReads := suspect.Flag == "--"+config.FlagOf("reads")+" fenced"; fencesReads { // plain reads lose updates
			continue
		}
		title := cmp.Or(config.Entry.UndoTitles[phrase.Flags(suspect.Undo)], "undo "+suspect.Flag)
		if config.Request.NoFencing && config.Fenced(suspect.Undo) {
			title = "undo --fencing=false"
		}
		for _, option := range config.Entry.Options() {
			if phrase.Flags(option.Sets) == suspect.Flag {
				title = omission(config.Entry, option)
			}
		}
		all = append(all, specs.Repair{Params: suspect.Undo, Title: title})
	}
	return all
}

// omission says how to drop an option that sets a parameter. The changed check keeps the option's duration,
// so the user must move that to the product's other option for it, if there is one.
func omission(entry specs.Entry, dropped specs.Option) string {
	for _, other := range entry.Options() {
		if other.Flag == dropped.Flag && other.Sets == nil {
			return "omit " + dropped.Name + ", and give its value to " + other.Name
		}
	}
	return "omit " + dropped.Name
}

// Shown searches a check, and returns the violation that its result would show, without a trace:
// the one that a flag causes, or else the most severe. It returns nil if it finds none.
func Shown(ctx context.Context, check *plan.Plan, size budget.Size) (shown *checker.PropertyResult, err error) {
	// A flag may cause a less severe violation, so the search must not stop at the most severe.
	hasSuspects := subject.SuspectsOf(&check.Config) != nil
	answer := probe.Decide(ctx, check, plan.Effort{Budget: size, Headline: !hasSuspects, Quick: hasSuspects})

	res := &checker.Result{Properties: slices.Clone(answer.Properties)} // the cache shares the answer
	err = verdict.Attribute(ctx, check, res)
	for i, property := range res.Properties {
		preferred := shown == nil || property.CausedBy != ""
		if property.Decision == checker.Violated && preferred {
			shown = &res.Properties[i]
		}
	}
	return shown, cmp.Or(answer.Err, err)
}

// AddFaultless sets r.Faultless. A shortest counterexample may take a fault although the lock is
// broken without any, and its reader would blame that fault.
func AddFaultless(ctx context.Context, check *plan.Plan, r *report.Report) error {
	if check.Request.Prove {
		return nil
	}
	shown := r.Violation()
	if shown == nil || !HasFault(shown.Trace) {
		return nil
	}

	answer := probe.WithoutFaults(ctx, check)
	byPreference := []string{shown.Name}
	asksAboutOneFault := check.SingleFaults() != nil
	if !asksAboutOneFault && !r.IgnoredTimers { // the timers may rule out a harm whose run nobody sees
		byPreference = append(byPreference, check.Properties...)
	}
	if i := slices.IndexFunc(byPreference, answer.Violates); i >= 0 {
		r.Faultless = answer.Plan.Claim(byPreference[i], true, nil)
	}
	return answer.Bug()
}

// HasFault reports whether one of the steps of a trace is a fault.
func HasFault(trace *checker.Trace) bool {
	return slices.ContainsFunc(trace.Steps, func(step checker.Step) bool { return step.Fault != "" })
}
