package repair

import (
	"cmp"
	"context"

	"lockcheck/checker"
	"lockcheck/checker/advice/internal/cause"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/verdict/probe"
)

// AddRemedies sets r.Remedies to the outcome of each candidate alone, and r.Counterfactual.
// original is the check of r, which may be larger than that of the search.
func (s *Search) AddRemedies(ctx context.Context, original *plan.Plan, r *report.Report) error {
	if s.check.Request.Prove || ctx.Err() != nil {
		return nil
	}

	// A user who gives --pause or --delay asks about that fault, so removing it is no remedy.
	trace := r.Paced(r.Violation()).Trace
	if s.check.SingleFaults() == nil && cause.HasFault(trace) {
		faultless := s.withoutFaults(ctx, s.check)
		r.Remedies = append(r.Remedies, s.outcome(report.Remedy{Flags: "--faults none"}, faultless))
	}

	// The list matters less than the fix, so a new trial may cost only about as much as the verdict.
	s.reach.Budget = budget.Of(min(max(r.Result.States, budget.ListedRepair.States), s.reach.Budget.States))
	s.reach.Budget = SideBudget(s.check, s.reach.Budget)

	var firstWorking *report.Counterfactual
	for set, change := range s.sets(1) {
		t := s.try(ctx, set, change)
		remedy := s.remedy(ctx, t)

		// Users expect a declared repair to work, such as a watchdog, so its failure is worth
		// listing. The failure of a candidate that we only guessed is not.
		helps := remedy.Property == checker.Holds || remedy.NeedsFault
		isWorthListing := helps || s.candidates[set[0]].declared
		if !isWorthListing || s.restoresABug(ctx, t) {
			continue
		}
		if t.invalid != nil { // the verdict stands, whatever is wrong with a repair
			r.Notes = append(r.Notes, "cannot try "+remedy.Flags+": "+phrase.OneLine(t.invalid.Error()))
			continue
		}

		r.Remedies = append(r.Remedies, remedy)
		if t.works() && firstWorking == nil {
			var err error
			firstWorking, err = counterfactual(original, trace, remedy)
			s.recordError(err)
		}
	}
	r.Counterfactual = cmp.Or(r.Counterfactual, firstWorking)
	return s.err
}

// SideBudget returns the budget of a repair that is only listed beside the fix. It is the usual one, unless
// the check is too large for that to be likely to decide anything.
func SideBudget(check *plan.Plan, usual budget.Size) budget.Size {
	const fewFaults = 3
	isLarge := check.Request.Timed || len(check.Settings.Faults) > fewFaults
	if isUnlimited := usual == (budget.Size{}); isUnlimited || !isLarge {
		return usual
	}
	return budget.UnlikelyRepair
}

// remedy says what a single candidate does to the violated property and to the others.
func (s *Search) remedy(ctx context.Context, t *trial) report.Remedy {
	answer := t.answer
	stoppedAtAnotherViolation := answer.Verdict == checker.Unsafe && !answer.Violates(s.property)
	if stoppedAtAnotherViolation {
		whole := probe.Decide(ctx, t.check, plan.Effort{Budget: s.reach.Budget})
		s.recordError(whole.Bug())
		if whole.Verdict == checker.Unsafe {
			answer = whole
		}
	}
	remedy := s.outcome(s.candidates[t.set[0]].Remedy, answer)

	// The search for the fix may have decided the property alone, with a larger budget.
	ofProperty := s.trials[trialKey(t.set, s.required()...)]
	if ofProperty != nil && ofProperty.works() {
		remedy.Property = checker.Holds
	}

	stillViolated := remedy.Property == checker.Violated
	remedy.NeedsFault = stillViolated && s.needsFault(ctx, t)
	if remedy.Property != checker.Undecided {
		remedy.Claim = t.check.Claim(s.property, stillViolated, nil)
	}
	return remedy
}

// outcome returns a remedy with the result of checking it filled in.
func (s *Search) outcome(remedy report.Remedy, answer plan.Answer) report.Remedy {
	remedy.Verdict = answer.Verdict
	remedy.States = answer.States
	remedy.Property = answer.Decision(s.property)
	for _, property := range answer.Properties {
		if property.Name == s.property {
			remedy.Steps = property.Depth
		} else if property.Decision == checker.Violated {
			remedy.Others = append(remedy.Others, property.Name)
		}
	}
	return remedy
}
