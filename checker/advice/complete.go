package advice

import (
	"cmp"
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/advice/internal/cause"
	"lockcheck/checker/advice/internal/exposure"
	"lockcheck/checker/advice/internal/repair"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/limits"
	"lockcheck/model/interpreter"
)

// Complete adds to a report of [verdict.Check] what follows the verdict: the margin,
// the selected details and, after an untimed UNSAFE for which durations were
// given or of a user's model with timers, the timed result.
//
// That takes many further searches, so it often costs more than the verdict. Their budgets
// count states and transitions instead of seconds, so every machine gives the same result.
func Complete(ctx context.Context, p *plan.Plan, r *report.Report, d Details) error {
	if r.Result.PlainTypes != nil {
		return completePlain(ctx, p, r, d)
	}
	if verdict.HasModelOf(p, r) {
		p = p.Searcher(r.Result)
	}

	var branchesErr error // the rest of the report is still of use without them
	if d.Branches {
		branchesErr = AddBranches(p, r)
	}
	b := adviceBuilder{p, r, d}
	err := extend(ctx, p, r, func(ctx context.Context, _ *plan.Plan, r *report.Report) error {
		if d.Repairs {
			return b.addAdvice(ctx)
		}
		return cmp.Or(AddMargin(ctx, p, r), b.addTimedResult(ctx))
	})
	if plan.AnswersAnyClients(r.Result) {
		noteAdviceSize(p, r.Exposure, r.Result.Proof.Asked)
	}
	return cmp.Or(branchesErr, err)
}

// AddCause sets r.NeededFaults, and r.Faultless if the lock is broken even without a fault.
// [Complete] does so too, so this is for a caller that shows the cause without the advice.
func AddCause(ctx context.Context, p *plan.Plan, r *report.Report) error {
	if verdict.HasModelOf(p, r) {
		p = p.Searcher(r.Result)
	}
	return extend(ctx, p, r, addCause)
}

// AddRepairs checks again without faults, without each flag that may have caused
// the violation, and with each repair that the model or the catalogue declares.
// It sets r.Remedies and r.Counterfactual. The searches
// have a small budget; [Explain] decides what that leaves open. It
// does nothing if r has no counterexample, or for a proof.
func AddRepairs(ctx context.Context, p *plan.Plan, r *report.Report) error {
	if r.Violation() == nil {
		return nil
	}

	ctx = budget.Shared(ctx, budget.AdviceWork+budget.ListWork)
	return extend(ctx, p, r, func(ctx context.Context, check *plan.Plan, r *report.Report) error {
		// The fix itself is discarded. Finding it first gives the likeliest repairs the longer searches.
		repairs := repair.New(check, r.Violation(), repair.Quick)
		if err := repairs.Fix(ctx, &report.Exposure{}); err != nil {
			return err
		}
		return repairs.AddRemedies(ctx, check, r)
	})
}

// addAdvice spends one budget on the fix, the warnings, the limits, one more client and the list of
// repairs, in that order.
func (b adviceBuilder) addAdvice(ctx context.Context) error {
	check, r := b.plan, b.report
	r.Renewal = caveat.Renewal(&check.Config)
	if r.Result.Verdict == checker.Incomplete {
		return nil
	}
	if err := addCause(ctx, check, r); err != nil {
		return err
	}

	budgeted := budget.Shared(ctx, budget.AdviceWork+budget.Work(r.Result))
	small, repairs, err := b.addExposureOfSmallest(budgeted, check, b.addExposure)
	if err != nil {
		return err
	}
	b.dropRepeatedRemark()
	if err := b.addSecondFlaw(ctx, small, repairs); err != nil {
		return err
	}
	b.addFollowUps()
	if err := b.addOtherRepair(ctx, repairs); err != nil {
		return err
	}
	if b.details.FixBesideSafe && repairs == nil && r.Exposure != nil {
		// It has a budget of its own, so that the other advice is the same in every format.
		if err := exposure.AddFix(budget.Shared(ctx, budget.AdviceWork), small, r.Exposure); err != nil {
			return err
		}
	}

	if err := b.addEnough(ctx, small); err != nil {
		return err
	}

	budget.Grant(budgeted, budget.LimitWork)
	figuresCtx := budgeted
	if b.decidesEverything() {
		figuresCtx = ctx
	}
	err = cmp.Or(
		AddMargin(figuresCtx, b.plan, r),
		b.addTimedAdvice(figuresCtx, small),
		limits.AddWorkLimit(budgeted, check, r),
		limits.AddSingleLimit(budgeted, small, r),
		b.addExtraClient(budgeted, check),
		cause.NoteUnexercised(ctx, check, r),
	)
	suggestCommand(b.plan, r.Single)
	if err != nil || b.details.Brief || repairs == nil {
		return err
	}

	budget.Grant(budgeted, budget.ListWork)
	if err := repairs.AddRemedies(budgeted, check, r); err != nil {
		return err
	}
	return b.addTimedRemedies(budgeted)
}

// addExtraClient warns of a harm that one more client causes in a SAFE check. If the verdict includes
// that client, such a harm is the verdict instead.
func (b adviceBuilder) addExtraClient(ctx context.Context, check *plan.Plan) (err error) {
	r := b.report
	if r.Result.Verdict != checker.Safe || r.Exposure == nil || plan.AnswersAnyClients(r.Result) || verdict.AnswersForThirdClient(b.plan) {
		return nil
	}
	r.Exposure.ExtraClient, err = exposure.WithExtraClient(ctx, check)
	return err
}

// dropRepeatedRemark removes the catalogue's note from a SAFE whose warnings name the faults that it suggests.
func (b adviceBuilder) dropRepeatedRemark() {
	entry, r := b.plan.Target.Facts(), b.report
	if entry.RemarkSuggests == nil || r.Exposure == nil {
		return
	}
	for _, kind := range entry.RemarkSuggests {
		if !report.EffectOf(r.Exposure.Faults, kind).Claim.Violated {
			return
		}
	}
	r.Notes = slices.DeleteFunc(r.Notes, func(note string) bool { return note == entry.Remark })
}

// completePlain is [Complete] for a result with plain tokens. A repair counts only if the model keeps
// the rules of its ordinals with it.
func completePlain(ctx context.Context, p *plan.Plan, r *report.Report, d Details) error {
	if d.Branches {
		if err := AddBranches(p, r); err != nil {
			return err
		}
	}
	asked := p.Request.AnyClients
	p = p.ExactPlan(r.Result)
	if !d.Repairs || p.Target.Resized {
		return nil
	}

	ctx, cancel := plan.WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	plain := p.Searcher(r.Result)
	if err := addCause(ctx, plain, r); err != nil {
		return err
	}

	if !p.Target.HasPlainTokens() {
		if _, err := (adviceBuilder{p, r, d}).addExposure(budget.Shared(ctx, budget.AdviceWork), p, r); err != nil {
			return err
		}
		noteAdviceSize(p, r.Exposure, asked)
		adviceBuilder{p, r, d}.addFollowUps()
	}
	return adviceBuilder{plain, r, d}.addSecondFlaw(ctx, p, repair.New(p, r.Violation(), repair.Quick))
}

// AddBranches sets r.Branches to the steps that the counterexample did not take.
// It does nothing if r has no counterexample.
func AddBranches(p *plan.Plan, r *report.Report) error {
	violation := r.Paced(r.Violation())
	if violation == nil {
		return nil
	}
	p, err := verdict.PlanOf(p, r).TracePlan(r.Result)
	if err != nil {
		return err
	}
	var branches [][]interpreter.RunStep
	run, err := engine.Replay(violation.Trace, p.Model, p.Ranks)
	if err == nil {
		branches, err = interpreter.Branches(p.Model, int(violation.Trace.StartInstance), run.Taken(), p.Ranks)
	}
	if err != nil {
		return &checker.InternalError{Model: p.Target.Name, Reason: err.Error()}
	}
	r.Branches = make(report.Branches, len(branches))
	for i, steps := range branches {
		for _, s := range steps {
			r.Branches[i] = append(r.Branches[i], s.String())
		}
	}
	return nil
}
