package plan

import (
	"context"
	"errors"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/engine"
)

// runFair runs the ordinary search, and then decides the leads-to properties.
func (s search) runFair(ctx context.Context) (*checker.Result, error) {
	p := s.plan
	s.Quick, s.Selected = false, false
	res, err := s.runUntimed(ctx)
	if err != nil {
		return nil, err
	}
	// A step that fails or is cut off by a limit would look like the end of a run.
	partial := slices.ContainsFunc(res.Properties, func(q checker.PropertyResult) bool {
		return q.Decision != checker.Holds && (q.Kind == property.Assert || q.Kind == property.RunTime)
	})
	q, first := p.fairness.plan, len(res.Properties)
	for _, c := range p.fairness.claims {
		res.Properties = append(res.Properties, checker.PropertyResult{Name: c.Name, Kind: checker.KindLeadsTo})
	}
	if partial || res.Limit != nil && res.Limit.Kind != checker.LimitCovers {
		return res, nil
	}
	if err := q.Compile(); err != nil {
		return nil, err
	}
	q.Request.Progress = p.Request.Progress
	decided, limit, err := engine.CheckFair(ctx, q.System, q.search(within(s.Limits)).options(), p.fairness.claims)
	if err != nil && !errors.Is(err, ctx.Err()) {
		return nil, err
	} else if err != nil {
		limit = p.Interruption(ctx)
	}
	if checker.AnyHolds(decided) {
		if err := q.crossCheck(res.Transitions); err != nil {
			return nil, err
		}
	}
	copy(res.Properties[first:], decided)
	switch {
	case res.Verdict == checker.Unsafe || slices.ContainsFunc(decided, func(q checker.PropertyResult) bool { return q.Decision == checker.Violated }):
		res.Verdict, res.Limit = checker.Unsafe, limit
	case limit != nil:
		res.Verdict, res.Limit = checker.Incomplete, limit
	}
	return res, nil
}
