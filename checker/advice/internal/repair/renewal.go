package repair

import (
	"iter"
	"slices"

	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
)

// This file says when renewing the lease leads the search for a fix, and when it is left out.

func (s *Search) turnsOnRenewal(c candidate) bool {
	interval, canRenew := s.check.DurationOf(request.RenewFlag)
	if !canRenew {
		return false
	}
	feature := interval.Ann.Implies
	return feature.Value != "" && c.Params[feature.Flag] == feature.Value
}

// renewsInVain reports whether a set adds renewals that cannot protect the data. Pauses of any number and
// length stop them whenever the lease would have expired without, so the set is no better than its rest.
func (s *Search) renewsInVain(set []int) bool {
	isUnlimitedPause := func(f murphi.FaultBudget) bool { return f.Kind == "pause" && f.Max == murphi.Unbounded }
	check := s.check
	pausesAnywhere := check.Library && len(check.Restrictions(check.Settings.Params)) == 0
	pausesFreely := pausesAnywhere && !check.Request.Timed && slices.ContainsFunc(check.Settings.Faults, isUnlimitedPause)
	if !pausesFreely || s.renews || !words.LosesData(s.property) {
		return false
	}
	return slices.ContainsFunc(set, func(i int) bool {
		c := s.candidates[i]
		return !c.undoes && len(c.Params) == 1 && s.turnsOnRenewal(c)
	})
}

// PreferRenewal makes [Search.Fix] try the sets that renew the lease first, if the lock can do that. It
// is for a job that outlasts every lease that the requirements allow: with any other fix, that job
// can lose the lock at every run. Call it before any view.
func (s *Search) PreferRenewal() {
	i := slices.IndexFunc(s.candidates, s.turnsOnRenewal)
	if i < 0 {
		return
	}
	s.candidates = slices.Concat(s.candidates[i:i+1], s.candidates[:i], s.candidates[i+1:])
	s.renews = true
}

// onlyRenews reports whether a valid trial has just the preferred renewal. If it fails, it may need only another lease.
func (s *Search) onlyRenews(t *trial) bool {
	return s.renews && slices.Equal(t.set, []int{0}) && t.invalid == nil
}

// fixSets is [Search.sets] in the order in which to try them as a fix.
func (s *Search) fixSets() iter.Seq2[[]int, params] {
	if !s.renews {
		return s.sets(s.reach.Changes)
	}
	return func(yield func([]int, params) bool) {
		for _, withRenewal := range []bool{true, false} {
			for set, change := range s.sets(s.reach.Changes) {
				if slices.Contains(set, 0) == withRenewal && !yield(set, change) {
					return
				}
			}
		}
	}
}
