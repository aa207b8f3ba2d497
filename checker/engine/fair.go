package engine

import (
	"context"
	"errors"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/engine/fair"
	"lockcheck/model"
	"lockcheck/model/interpreter"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// LeadsTo claims that whenever Trigger holds, Goal holds then or later. Both are
// covers in the same ruleset, and the claim is made for each of their instances.
type LeadsTo struct {
	Name          string
	Trigger, Goal *syntax.Rule
}

// CheckFair decides leads-to properties under weak fairness of the steps that are
// neither faults nor optional. sys must be compiled without symmetry, and [Check] must have searched
// it completely without a failing step. Of the options it uses Tree, Ranks,
// MaxStates, Memory and Progress. A limit says why results are missing or
// undecided. The error may be that of ctx.
func CheckFair(ctx context.Context, sys model.System, opt Options, claims []LeadsTo) (results []checker.PropertyResult, limit *checker.Limit, err error) {
	if sys.PermSize() > 0 {
		return nil, nil, errors.New("fairness cannot be checked with symmetry reduction")
	}
	limits := fair.Options{MaxStates: opt.MaxStates, Memory: opt.Memory}
	if opt.Progress != nil {
		limits.Progress = func(states, bytes int64) {
			opt.Progress(checker.Progress{Phase: checker.PhaseSearch, States: states, Memory: bytes})
		}
	}
	err = withRoom(sys, &opt, func(sys model.System, _ int) error {
		g, err := fair.Build(ctx, sys, fair.MurphiActions(sys, opt.Tree), limits)
		switch {
		case err != nil:
			return err
		case g.Failure != nil:
			return &checker.SpecError{Failure: murphi.Failure{At: *g.Failure, Detail: "run-time error in a leads-to property"}}
		case g.Limit != nil:
			limit = (*checker.Limit)(g.Limit)
			return nil
		}
		for _, claim := range claims {
			r, err := claim.decide(ctx, g, sys, &opt)
			if err != nil {
				return err
			}
			if r.Decision == checker.Undecided && limit == nil {
				limit = &checker.Limit{Kind: checker.LimitLoop, Value: r.Name, Depth: -1}
			}
			results = append(results, r)
		}
		return nil
	})
	return results, limit, err
}

// decide returns the lasso of the first violated instance, if there is one.
func (c LeadsTo) decide(ctx context.Context, g *fair.Graph, sys model.System, opt *Options) (checker.PropertyResult, error) {
	r := checker.PropertyResult{Name: c.Name, Kind: checker.KindLeadsTo, Decision: checker.Holds}
	trigger, n := valuesOf(sys, c.Trigger)
	goal, _ := valuesOf(sys, c.Goal)
	for i := range n {
		if err := ctx.Err(); err != nil {
			return checker.PropertyResult{}, err
		}
		if lasso := g.Lasso(trigger+i, goal+i); lasso != nil {
			t, err := c.replay(lasso, sys, opt)
			if errors.Is(err, interpreter.ErrFiniteLoop) {
				r.Decision = checker.Undecided // another loop may be real
				continue
			} else if err != nil {
				return checker.PropertyResult{}, &checker.InternalError{Model: modelName(opt.Tree), Reason: c.Name + ": " + err.Error()}
			}
			r.Decision, r.Depth, r.Trace = checker.Violated, len(t.Steps), t
			break
		}
	}
	return r, nil
}

// replay has the reference interpreter confirm and describe a lasso.
func (c LeadsTo) replay(l *fair.Lasso, sys model.System, opt *Options) (*checker.Trace, error) {
	t := &checker.Trace{StartInstance: l.Start, Loop: new(len(l.Stem))}
	for _, id := range slices.Concat(l.Stem, l.Loop) {
		t.Instances = append(t.Instances, sys.Instance(id))
	}
	return c.Confirm(*t, opt.Tree, opt.Ranks)
}

// valuesOf locates the instances of a property in a [model.Evaluation].
func valuesOf(sys model.System, r *syntax.Rule) (offset, count int) {
	for _, p := range sys.Properties() {
		if p.Tree == r.Index {
			return offset, p.Instances
		}
		offset += p.Instances
	}
	panic("the system does not evaluate " + r.Title)
}
