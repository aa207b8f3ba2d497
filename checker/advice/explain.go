package advice

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"lockcheck/checker/advice/internal/cause"
	"lockcheck/checker/advice/internal/exposure"
	"lockcheck/checker/advice/internal/repair"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/assumption"
)

// Explain checks a plan, finds the minimal sets of faults that make it
// unsafe and, if it is unsafe, the minimal sets of repairs. It considers the
// request's faults, or all of the model's if the request leaves Faults empty.
//
// The timeout covers all searches together; the other limits apply to each. The
// Command of each fault set's report holds only the flags to append to the
// caller's command.
func Explain(ctx context.Context, p *plan.Plan) (*report.Explanation, error) {
	if err := p.RequireExactClients("explain"); err != nil {
		return nil, err
	}
	if err := request.RefuseRequirements(&p.Request, "explain"); err != nil {
		return nil, err
	}
	ctx, cancel := plan.WithTimeout(ctx, p.Request.Timeout)
	defer cancel()

	p, r, err := checkToExplain(ctx, p)
	if err != nil {
		return nil, err
	}

	// A user who gives durations wants the table of faults to say what those withstand.
	table := p
	if timed, _ := p.AsTimed(); timed != nil {
		table = timed
	}

	explanation := &report.Explanation{Report: r}
	var effects *report.Exposure
	var setsErr, effectsErr error
	subject.Together(&p.Config,
		func() { explanation.Sets, setsErr = cause.FaultSets(ctx, p) },
		func() { effects, effectsErr = findRepairsAndEffects(ctx, p, table, explanation) },
	)
	if err := cmp.Or(setsErr, effectsErr); err != nil {
		return nil, err
	}

	r.Renewal = caveat.Renewal(&table.Config)
	r.Exposure = effects
	if err := addTableCaveats(ctx, p, table, r); err != nil {
		return nil, err
	}
	return explanation, nil
}

// kindsToExplain returns the kinds of fault that the request lists. Without --faults it returns
// nil, which stands for all kinds.
func kindsToExplain(p *plan.Plan) []string {
	if p.Request.Faults == "" {
		return nil
	}
	kinds := noKinds()
	for _, fault := range p.Settings.Faults {
		kinds = append(kinds, fault.Kind)
	}
	return kinds
}

// findRepairsAndEffects sets e.Repairs if p has a violation, and returns what each fault does to
// the plan table, with and without the fix. Both use one search for repairs.
func findRepairsAndEffects(ctx context.Context, p *plan.Plan, table *plan.Plan, e *report.Explanation) (effects *report.Exposure, err error) {
	query := exposure.Query{Kinds: kindsToExplain(p), Reading: true, RepairOf: new(table), Thorough: true}
	if violation := e.Report.Violation(); violation != nil {
		query.Repairs = repair.New(p, violation, repair.Thorough)
		e.Repairs, err = query.Repairs.Minimal(ctx, e.Report)
		if err != nil {
			return nil, err
		}
	}
	return exposure.Survey(ctx, table, query)
}

// addTableCaveats adds to r the caveats of an explanation's table of faults. The verdict's own do
// not cover that table, which may be timed and have more faults.
func addTableCaveats(ctx context.Context, p *plan.Plan, table *plan.Plan, r *report.Report) (err error) {
	triesAll := p.Request.Faults == ""
	triesDelay := triesAll || slices.Contains(kindsToExplain(p), "delay")
	if table.Request.Timed && triesDelay {
		caveat.NoteDelayLimit(&table.Config, r)
	}

	effects := cmp.Or(r.Exposure, &report.Exposure{})
	addConditionsOfColumn(ctx, table, r, effects.Faults)
	if fix := effects.Fix; fix != nil {
		repaired, err := table.With(plan.Change{Params: fix.Params})
		if err != nil {
			return err
		}
		addConditionsOfColumn(ctx, repaired, r, fix.Faults)
	}

	if p.Target.Entry != nil { // only a user's model is searched for common mistakes
		return nil
	}
	for _, planned := range slices.Compact([]*plan.Plan{p, table}) {
		if triesAll {
			planned, err = planned.With(plan.Change{Faults: "all"})
			if err != nil {
				return err
			}
		}
		caveat.AddWarnings(ctx, &planned.Config, r)
	}
	return nil
}

// addConditionsOfColumn adds to r the conditions of the cells that call p safe, also up to some length.
func addConditionsOfColumn(ctx context.Context, p *plan.Plan, r *report.Report, column []report.FaultEffect) {
	var spared []string
	for _, effect := range column {
		if effect.Spares() || effect.From != "" {
			spared = append(spared, effect.Kind)
		}
	}
	if spared != nil {
		config := &p.Config
		config.Overrun = assumption.EffectOfOverrunUnder(ctx, p, spared)
		caveat.AddConditionsOfSafePart(config, r, spared...)
	}
}

// checkToExplain decides every property. It returns the verdict, and the check that has its violation:
// if the durations or a third client break the lock, it is they that need explaining.
func checkToExplain(ctx context.Context, asked *plan.Plan) (*plan.Plan, *report.Report, error) {
	p := new(*asked)
	p.Request.First, p.Request.Quick, p.Request.Selected = false, false, false
	p.Request.RunDir, p.Request.Resume = "", false
	p.Request.Shortcuts = false
	if p.Request.Faults == "" { // the explanation then tries every fault, which may use any flag
		p.Request.SharedFlags = slices.Sorted(maps.Keys(p.Request.Params))
	}

	final, err := verdict.Check(ctx, p, verdict.Question{WithoutJobTime: true})
	if err != nil {
		return nil, nil, err
	}
	r := final.Report()
	shown := verdict.PlanOf(p, r)
	if isOverturnedByDurations := shown != p && r.Result.Varied == nil; isOverturnedByDurations {
		return checkToExplain(ctx, shown) // its search has stopped at the first violation
	}
	return shown, r, nil
}
