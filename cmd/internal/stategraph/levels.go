package stategraph

import (
	"context"
	"math"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
)

// Search returns the levels of the search down to the violation q, or all if q is nil.
// With dots, each level that is narrow enough lists its states.
func Search(ctx context.Context, p *plan.Plan, q *checker.PropertyResult, dots bool) (*report.SearchTree, error) {
	depth := math.MaxInt
	if q != nil {
		depth = len(q.Trace.Steps)
	}
	s, err := explore(ctx, p, depth)
	if err != nil {
		return nil, err
	}
	tree := &report.SearchTree{Shown: q, Bounded: s.TopBit, Partial: s.Partial}
	parents := make([]int, len(s.Levels))
	for _, step := range slices.Backward(s.Steps) { // the first step to a state discovered it
		if step.To >= 0 {
			parents[step.To] = step.From
		}
	}
	place := make([]int, len(s.Levels)) // within its level
	for i, level := range s.Levels {
		if level == len(tree.Levels) {
			tree.Levels = append(tree.Levels, report.SearchLevel{})
		}
		l := &tree.Levels[level]
		place[i] = l.States
		l.States++
		if dots && l.States <= maxDots {
			l.Parents = append(l.Parents, place[parents[i]])
		} else {
			l.Parents = nil
		}
	}
	if q != nil {
		for level, state := range s.Follow(q.Trace) {
			if s.Levels[state] != level {
				break
			}
			tree.Path = append(tree.Path, place[state])
		}
	}
	return tree, nil
}
