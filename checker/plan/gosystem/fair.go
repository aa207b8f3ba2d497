package gosystem

import (
	"context"
	"errors"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/engine/fair"
	"lockcheck/checker/report"
	"lockcheck/model/murphi/syntax"
)

// RequireFairGoals changes res, the result of the search within [System.Check], so that a goal holds
// only if every weakly fair run keeps reaching it. Of the options it uses MaxStates, Memory and Progress.
//
// A goal that is out of reach keeps its counterexample, which says more than a loop would.
func (s *System) RequireFairGoals(ctx context.Context, res *checker.Result, opt engine.Options) error {
	s.config.Fair = s.HasGoal()
	var goals []*checker.PropertyResult
	for i, p := range res.Properties {
		if s.goalIndex(p.Name) >= 0 && p.Decision == checker.Holds {
			goals = append(goals, &res.Properties[i])
		}
	}
	if goals == nil {
		return nil
	}
	if slices.ContainsFunc(res.Properties, report.WritesWithoutLock) { // that step would look like the end of a run
		leaveUndecided(res, goals, res.Limit)
		return nil
	}

	graph, limit, err := s.fairGraph(ctx, opt)
	if err != nil {
		return err
	}
	if limit != nil {
		s.loopsUndecided = true
		leaveUndecided(res, goals, limit)
		return nil
	}

	for _, goal := range goals {
		lasso := graph.Lasso(fair.Always, s.goalIndex(goal.Name))
		if lasso == nil {
			continue
		}
		goal.Decision = checker.Violated
		goal.Trace = s.traceOfLasso(lasso)
		goal.Depth = len(goal.Trace.Instances)
		res.Verdict = checker.Unsafe
		res.Limit = nil // an unreached Reachable only rules out a SAFE
	}
	return nil
}

// LoopsUndecided reports whether a limit has ended [System.RequireFairGoals].
func (s *System) LoopsUndecided() bool { return s.loopsUndecided }

// goalIndex returns the position of a Recoverable among the conditions, or -1.
func (s *System) goalIndex(name string) int {
	return slices.IndexFunc(s.conditions, func(c condition) bool { return c.kind == syntax.Liveness && c.Name == name })
}

// fairGraph returns the whole state graph, or else the limit that it has met.
func (s *System) fairGraph(ctx context.Context, opt engine.Options) (*fair.Graph, *checker.Limit, error) {
	limits := fair.Options{MaxStates: opt.MaxStates, Memory: opt.Memory}
	if opt.Progress != nil {
		limits.Progress = func(states, bytes int64) {
			opt.Progress(checker.Progress{Phase: checker.PhaseSearch, States: states, Memory: bytes})
		}
	}
	actionOf := func(rule uint32) int32 {
		if !s.steps[rule].isReliable() {
			return fair.NoAction
		}
		return int32(rule)
	}

	graph, err := fair.Build(ctx, s.widest, actionOf, limits)
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		return nil, &checker.Limit{Kind: checker.LimitTime, Depth: -1}, nil
	case errors.Is(err, context.Canceled):
		return nil, &checker.Limit{Kind: checker.LimitInterrupt, Depth: -1}, nil
	case err != nil:
		return nil, nil, err
	case graph.Failure != nil || s.widest.DroppedStates(): // the first search saw every state, and met neither
		return nil, nil, &checker.InternalError{Model: s.Name, Reason: "a second search found other states"}
	}
	return graph, (*checker.Limit)(graph.Limit), nil
}

func leaveUndecided(res *checker.Result, goals []*checker.PropertyResult, limit *checker.Limit) {
	for _, goal := range goals {
		goal.Decision = checker.Undecided
	}
	res.Limit = limit
	if res.Verdict == checker.Safe {
		res.Verdict = checker.Incomplete
	}
}

func (s *System) traceOfLasso(lasso *fair.Lasso) *checker.Trace {
	t := &checker.Trace{StartInstance: lasso.Start, Loop: new(len(lasso.Stem))}
	for _, rule := range slices.Concat(lasso.Stem, lasso.Loop) {
		t.Instances = append(t.Instances, s.widest.Instance(rule))
	}
	return t
}
