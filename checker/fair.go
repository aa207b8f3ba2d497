package checker

import (
	"context"
	"errors"
	"slices"

	"lockcheck/checker/internal/search/fair"
	"lockcheck/checker/naive"
	"lockcheck/model"
	"lockcheck/model/murphi"
)

// KindLeadsTo is the [PropertyResult.Kind] of a [LeadsTo] property.
const KindLeadsTo = "leads-to"

// LimitLoop is the kind of [Limit] for a leads-to property, named by its Value, whose
// counterexample would need infinitely many tokens below a bound.
const LimitLoop = "loop"

// LeadsTo claims that whenever Trigger holds, Goal holds then or later. Both are
// covers in the same ruleset, and the claim is made for each of their instances.
type LeadsTo struct {
	Name          string
	Trigger, Goal *murphi.Rule
}

// CheckFair decides leads-to properties under weak fairness of the steps that are
// neither faults nor optional. sys must be compiled without symmetry, and [Check] must have searched
// it completely without a failing step. Of the options it uses Tree, Ranks,
// MaxStates, Memory and Progress. A limit says why results are missing or
// undecided. The error may be that of ctx.
func CheckFair(ctx context.Context, sys model.System, opt Options, claims []LeadsTo) (results []PropertyResult, limit *Limit, err error) {
	if sys.PermSize() > 0 {
		return nil, nil, errors.New("fairness cannot be checked with symmetry reduction")
	}
	limits := fair.Options{MaxStates: opt.MaxStates, Memory: opt.Memory}
	if opt.Progress != nil {
		limits.Progress = func(states, bytes int64) { opt.Progress(Progress{Phase: PhaseSearch, States: states, Memory: bytes}) }
	}
	err = withRoom(sys, &opt, func(sys model.System, _ int) error {
		g, err := fair.Build(ctx, sys, fair.MurphiActions(sys, opt.Tree), limits)
		switch {
		case err != nil:
			return err
		case g.Failure != nil:
			return &SpecError{Failure: murphi.Failure{At: *g.Failure, Detail: "run-time error in a leads-to property"}}
		case g.Limit != nil:
			limit = (*Limit)(g.Limit)
			return nil
		}
		for _, claim := range claims {
			r, err := claim.decide(ctx, g, sys, &opt)
			if err != nil {
				return err
			}
			if r.Decision == Undecided && limit == nil {
				limit = &Limit{Kind: LimitLoop, Value: r.Name, Depth: -1}
			}
			results = append(results, r)
		}
		return nil
	})
	return results, limit, err
}

// decide returns the lasso of the first violated instance, if there is one.
func (c LeadsTo) decide(ctx context.Context, g *fair.Graph, sys model.System, opt *Options) (PropertyResult, error) {
	r := PropertyResult{Name: c.Name, Kind: KindLeadsTo, Decision: Holds}
	trigger, n := valuesOf(sys, c.Trigger)
	goal, _ := valuesOf(sys, c.Goal)
	for i := range n {
		if err := ctx.Err(); err != nil {
			return PropertyResult{}, err
		}
		if lasso := g.Lasso(trigger+i, goal+i); lasso != nil {
			t, err := c.replay(lasso, sys, opt)
			if errors.Is(err, naive.ErrFiniteLoop) {
				r.Decision = Undecided // another loop may be real
				continue
			} else if err != nil {
				return PropertyResult{}, &InternalError{Model: modelName(opt.Tree), Reason: c.Name + ": " + err.Error()}
			}
			r.Decision, r.Depth, r.Trace = Violated, len(t.Steps), t
			break
		}
	}
	return r, nil
}

// replay has the reference interpreter confirm and describe a lasso.
func (c LeadsTo) replay(l *fair.Lasso, sys model.System, opt *Options) (*Trace, error) {
	t := &Trace{StartInstance: l.Start, Loop: new(len(l.Stem))}
	for _, id := range slices.Concat(l.Stem, l.Loop) {
		t.Instances = append(t.Instances, sys.Instance(id))
	}
	return c.Confirm(*t, opt.Tree, opt.Ranks)
}

// valuesOf locates the instances of a property in a [model.Evaluation].
func valuesOf(sys model.System, r *murphi.Rule) (offset, count int) {
	for _, p := range sys.Properties() {
		if p.Tree == r.Index {
			return offset, p.Instances
		}
		offset += p.Instances
	}
	panic("the system does not evaluate " + r.Title)
}
