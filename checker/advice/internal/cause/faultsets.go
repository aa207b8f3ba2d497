package cause

import (
	"cmp"
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/advice/internal/faultsets"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/verdict/describe"
	"lockcheck/checker/verdict/durations"
	"lockcheck/model/murphi"
)

// FaultSets finds the minimal sets of faults that make the plan unsafe. Each set gets
// the verdict that a check with those faults would give, so the durations count too.
//
// The search relies on monotonicity: enabling a fault only adds behaviours, and
// can add a default property but never remove one.
func FaultSets(ctx context.Context, p *plan.Plan) (*report.FaultSets, error) {
	all, err := p.With(plan.WithFaults(&p.Config, considered(p)))
	if err != nil {
		return nil, err
	}
	o := &faultOracle{ctx: ctx, plan: all, witnesses: map[string]*checker.Result{}}
	top := make(faultsets.Vector, len(all.Settings.Faults))
	for i, b := range all.Settings.Faults {
		if top[i] = b.Max; b.Max == murphi.Unbounded {
			top[i] = faultsets.Any
		}
	}
	found := faultsets.Search(top, o.check)
	if o.err != nil {
		return nil, o.err
	}
	sets := &report.FaultSets{Properties: all.Properties, Asked: found.Asked, Limit: o.limit}
	sets.Kinds, _ = all.Faults()
	for _, s := range found.Minimal {
		r, err := o.report(s.Vector)
		if err != nil {
			return nil, err
		}
		sets.Minimal = append(sets.Minimal, report.FaultSet{Budgets: budgetsOf(s.Vector), Proved: s.Proved, Report: r})
	}
	for _, v := range found.Safe {
		sets.Safe = append(sets.Safe, budgetsOf(v))
	}
	for _, v := range found.Open {
		sets.Open = append(sets.Open, budgetsOf(v))
	}
	return sets, nil
}

// considered returns the faults that the request names, or else all. A timed check gets one of
// each, because any number of short ones add up to any length.
func considered(p *plan.Plan) string {
	switch {
	case p.Request.Faults != "":
		return murphi.FaultList(p.Settings.Faults)
	case !p.Request.Timed:
		return "all"
	}
	set := murphi.FaultSet{Mode: murphi.FaultsListed}
	for _, kind := range p.Model.FaultKinds() {
		set = subject.WithOne(p.Model, set, kind)
	}
	return set.String()
}

func budgetsOf(v faultsets.Vector) report.Budgets {
	b := make(report.Budgets, len(v))
	for i, n := range v {
		if b[i] = n; n == faultsets.Any {
			b[i] = report.AnyNumber
		}
	}
	return b
}

// faultOracle checks vectors of fault budgets, indexed like the plan's faults.
type faultOracle struct {
	ctx  context.Context
	plan *plan.Plan // with every fault under consideration

	witnesses map[string]*checker.Result // one violation each, by the faults it needs
	limit     *checker.Limit             // the first that stopped a search
	err       error                      // the first; nothing is checked after it
}

func (o *faultOracle) faultSet(v faultsets.Vector) murphi.FaultSet {
	set := murphi.FaultSet{Mode: murphi.FaultsListed}
	for i, n := range v {
		if n == faultsets.Any {
			n = murphi.Unbounded
		}
		if n != 0 {
			set.List = append(set.List, murphi.FaultBudget{Kind: o.plan.Settings.Faults[i].Kind, Max: n})
		}
	}
	return set
}

// search runs up to the first violation with the faults of v.
func (o *faultOracle) search(v faultsets.Vector) (*plan.Plan, *checker.Result, error) {
	list := o.faultSet(v).String()
	change := plan.Change{Task: "--faults " + list, Faults: list}
	answer := durations.Confirm(o.ctx, o.plan.Try(o.ctx, change, plan.Effort{First: true}))
	return answer.Plan, answer.Result, answer.Err
}

func (o *faultOracle) check(v faultsets.Vector) faultsets.Answer {
	if o.err != nil || o.ctx.Err() != nil {
		o.limit = cmp.Or(o.limit, o.plan.Interruption(o.ctx))
		return faultsets.Answer{Verdict: faultsets.Open}
	}
	_, res, err := o.search(v)
	switch {
	case err != nil:
		o.err = err
	case res.Verdict == checker.Safe:
		return faultsets.Answer{Verdict: faultsets.Safe}
	case res.Verdict == checker.Unsafe:
		return faultsets.Answer{Verdict: faultsets.Unsafe, Faults: o.fewestFaults(res, v)}
	default:
		o.limit = cmp.Or(o.limit, res.Limit)
	}
	return faultsets.Answer{Verdict: faultsets.Open}
}

// fewestFaults returns the faults of the violation that needs fewest, and keeps
// that violation as their witness.
func (o *faultOracle) fewestFaults(res *checker.Result, allowed faultsets.Vector) faultsets.Vector {
	var fewest faultsets.Vector
	least, witness := 0, *res
	for i, q := range res.Properties {
		if q.Trace == nil {
			continue
		}
		if v, total := o.needed(q, allowed); fewest == nil || total < least {
			fewest, least, witness.Properties = v, total, res.Properties[i:i+1]
		}
	}
	o.witnesses[o.faultSet(fewest).String()] = &witness
	return fewest
}

// needed counts the faults in a counterexample. It adds one if the property is
// checked only when that kind is enabled.
func (o *faultOracle) needed(q checker.PropertyResult, allowed faultsets.Vector) (v faultsets.Vector, total int) {
	v = make(faultsets.Vector, len(allowed))
	for i, b := range o.plan.Settings.Faults {
		for _, s := range q.Trace.Steps {
			if s.Fault == b.Kind && v[i] < allowed[i] { // a trace may use a per-hold budget repeatedly
				v[i]++
				total++
			}
		}
	}
	if !o.plan.Skips(q.Name, o.faultSet(v).List) {
		return v, total
	}
	for i := range v {
		more := slices.Clone(v)
		more[i] = 1
		if v[i] == 0 && allowed[i] > 0 && !o.plan.Skips(q.Name, o.faultSet(more).List) {
			return more, total + 1
		}
	}
	return v, total
}

// report checks a minimal vector far enough to know its most severe violation.
// If a limit comes first, it falls back on the vector's witness.
func (o *faultOracle) report(v faultsets.Vector) (*report.Report, error) {
	p, res, err := o.search(v)
	if err == nil && (len(p.Properties) == 0 || !res.Violates(p.Properties[0])) {
		whole := durations.Confirm(o.ctx, p.Try(o.ctx, plan.Change{}, plan.Effort{}))
		res, err = whole.Result, whole.Err
	}
	if err != nil {
		return nil, err
	}
	r := describe.Variant(p, nil)
	r.Result, r.Command = res, ""
	if hasFaults := len(p.Model.FaultKinds()) > 0; hasFaults {
		r.Command = " --faults " + p.Request.Faults
	}
	if res.Verdict != checker.Unsafe || res.Limit != nil {
		r.Result = o.witnesses[p.Request.Faults]
		r.Command += " --first"
		if len(p.Request.Properties) == 0 {
			r.Command += " --property " + phrase.Shell(r.Result.Properties[0].Name)
		}
	}
	return asTimedIfNeeded(p, r), nil
}

// asTimedIfNeeded returns r, a report of p. If only the durations break an untimed p, the trace is a
// timed one, so it returns the same result as a report of the timed check.
func asTimedIfNeeded(p *plan.Plan, r *report.Report) *report.Report {
	if p.Request.Timed || r.Result.Zones == 0 {
		return r
	}
	timed, err := p.With(plan.Change{Timed: true})
	if err != nil { // the request also names a property without a timed form
		return r
	}

	about := describe.Variant(timed, nil)
	about.Result = r.Result
	about.Command = r.Command
	return about
}
