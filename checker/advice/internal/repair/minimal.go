package repair

import (
	"cmp"
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
)

// Minimal returns the minimal sets that make the check of r SAFE, and what each candidate
// achieves. It returns nil for a user's model that has nothing to list.
func (s *Search) Minimal(ctx context.Context, r *report.Report) (*report.Repairs, error) {
	tried := s.tryAll(ctx)
	found := &report.Repairs{Property: s.property, Most: s.reach.Changes, Limit: tried.limit}

	unrepaired := r.Result
	position := map[int]int{} // of each listed candidate in found.Changes
	for _, single := range tried.singles {
		remedy := s.remedy(ctx, single)
		use, listed := s.useOf(single, remedy, tried)
		if !listed {
			continue
		}

		change := report.Change{Remedy: remedy, Use: use}
		for _, property := range remedy.Others {
			if !unrepaired.Violates(property) { // the change may be what violates it
				change.Opened = append(change.Opened, property)
			}
		}
		position[single.set[0]] = len(found.Changes)
		found.Changes = append(found.Changes, change)
	}

	for _, t := range tried.working {
		found.Sets = append(found.Sets, s.describeSet(t, position, r.Violation().Trace))
	}

	expectsRepairs := s.check.Library || len(s.check.Repairs()) > 0
	if found.Changes == nil && !expectsRepairs {
		return nil, s.err
	}
	return found, s.err
}

// trialGroups classifies the trials of an explanation. A trial can be in two groups.
type trialGroups struct {
	singles   []*trial       // of one candidate
	working   []*trial       // SAFE, and without a smaller set that is
	undecided []*trial       // their searches ended early
	limit     *checker.Limit // the first that left a trial undecided
}

// tryAll tries every set within reach, except those that contain a smaller set that works.
func (s *Search) tryAll(ctx context.Context) (tried trialGroups) {
	for set, change := range s.sets(s.reach.Changes) {
		redundant := slices.ContainsFunc(tried.working, func(smaller *trial) bool { return isSubset(smaller.set, set) })
		if redundant {
			continue
		}

		t := s.try(ctx, set, change)
		if len(set) == 1 {
			tried.singles = append(tried.singles, t)
		}
		switch {
		case t.works():
			tried.working = append(tried.working, t)
		case t.undecided():
			tried.undecided = append(tried.undecided, t)
			tried.limit = cmp.Or(tried.limit, t.answer.Limit, s.check.Interruption(ctx))
		}
	}
	return tried
}

func isSubset(part, whole []int) bool {
	for _, i := range part {
		if !slices.Contains(whole, i) {
			return false
		}
	}
	return true
}

// useOf classifies the candidate of a single trial. One that does not help is listed only if it is
// a valid repair that the model or the catalogue names, because only then do users expect it to help.
func (s *Search) useOf(single *trial, remedy report.Remedy, tried trialGroups) (use report.Use, listed bool) {
	index := single.set[0]
	hasCandidate := func(t *trial) bool { return slices.Contains(t.set, index) }
	helpsInASet := slices.ContainsFunc(tried.working, hasCandidate)
	leavesAnotherViolation := remedy.Verdict == checker.Unsafe && remedy.Property == checker.Holds

	switch {
	case single.works():
		return report.Enough, true
	case helpsInASet && single.undecided():
		return report.Unclear, true // it may be enough by itself
	case helpsInASet:
		return report.Part, true
	case leavesAnotherViolation || remedy.NeedsFault:
		return report.Mends, true
	case !s.candidates[index].declared || single.invalid != nil:
		return "", false
	case remedy.Property == checker.Undecided || slices.ContainsFunc(tried.undecided, hasCandidate):
		return report.Unclear, true // it is useless only if every set with it was decided
	}
	return report.Useless, true
}

// describeSet returns a working trial as a repair set, with the step at which it stops the
// counterexample. position maps a candidate to its index among the listed changes.
func (s *Search) describeSet(t *trial, position map[int]int, trace *checker.Trace) report.RepairSet {
	replay, err := counterfactual(s.check, trace, report.Remedy{Params: t.params})
	s.recordError(err)

	set := report.RepairSet{
		Flags:   phrase.Flags(t.params),
		States:  t.answer.States,
		Instead: divergence(trace, replay),
		Claim:   t.check.Claim("", false, nil),
	}
	for _, i := range t.set {
		set.Changes = append(set.Changes, position[i])
	}
	return set
}
