package gosystem

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
)

// WarnOfIdleSteps qualifies r, a complete search by [System.Check], with the steps that played no part in it.
// Such a step usually has a wrong guard or effect. An optional step does not: a correct lock may never need it.
//
// The cell of a table gets a mark only for a fault that never occurred. A fix often leaves a step idle
// that its bug needs, and a mark would rank the fix below the bug.
func (s *System) WarnOfIdleSteps(r *report.Report, isCell bool) error {
	var idle []int
	occurred := map[string]bool{} // by kind of fault
	for i, st := range s.steps {
		if st.moved.Load() {
			occurred[st.fault] = true
		} else if !st.off && !st.optional {
			idle = append(idle, i)
		}
	}
	for _, f := range s.config.Faults {
		if !occurred[f.Kind] {
			r.IdleFaults = append(r.IdleFaults, f.Kind)
		}
	}

	needsOtherFaults, err := s.activeWithAllFaults(idle)
	if err != nil {
		return err
	}

	var neverFired, neverMoved []string
	for _, i := range idle {
		st := s.steps[i]
		// A timeout is rightly idle if no message can be lost. But a SAFE must not seem to
		// cover a kind of fault that never occurred, whatever the reason.
		if needsOtherFaults[i] && !slices.Contains(r.IdleFaults, st.fault) {
			continue
		}
		r.IdleSteps = append(r.IdleSteps, st.Name)
		if r.Result.Rules[i].Taken == 0 {
			neverFired = append(neverFired, strconv.Quote(st.Name))
		} else {
			neverMoved = append(neverMoved, strconv.Quote(st.Name))
		}
	}

	marks := !isCell || r.IdleFaults != nil
	warnOfSteps(r, neverFired, "never fired", marks)
	warnOfSteps(r, neverMoved, "never changed the state", marks)
	return nil
}

// activeWithAllFaults returns those of the steps that are seen to change a state if no fault is
// disabled or limited. A step that it misses only keeps its warning.
func (s *System) activeWithAllFaults(steps []int) (map[int]bool, error) {
	hasBudget := s.words > len(s.mask)
	restricted := hasBudget || s.config.FaultsOff != nil
	if len(steps) == 0 || !restricted {
		return nil, nil
	}

	all := New(s.Model)
	active := map[int]bool{}
	tryIn := func(state []uint64) {
		for _, i := range steps {
			next := all.take(all.steps[i], state)
			if next != nil && !slices.Equal(next, state) {
				active[i] = true
			}
		}
	}

	sample := all.sample()
	for _, v := range sample {
		tryIn(v.state)
	}
	all.explore(func(_, state []uint64) bool {
		tryIn(state)
		return len(active) < len(steps)
	})

	err := all.revisit(sample)
	if errors.Is(err, ErrPanic) { // it takes a fault that the user did not ask about
		return active, nil
	}
	return active, err
}

func warnOfSteps(r *report.Report, steps []string, problem string, marks bool) {
	if len(steps) == 0 {
		return
	}
	addUntested(r, phrase.And(steps)+" "+problem+".")
	if !marks {
		return
	}

	count := "1 step"
	if len(steps) > 1 {
		count = fmt.Sprint(len(steps), " steps")
	}
	markPartial(r, count+" "+problem)
}

// WarnOfUnreached qualifies a complete search with the Reachable conditions that it did not reach.
func WarnOfUnreached(r *report.Report) {
	for _, cover := range r.Result.Covers {
		if !cover.Reached {
			problem := strconv.Quote(cover.Name) + " is never reached"
			markPartial(r, problem)
			addUntested(r, problem+" under some of the faults.")
		}
	}
}

// markPartial gives a SAFE a clause for its headline.
func markPartial(r *report.Report, clause string) {
	if r.Result.Verdict == checker.Safe {
		r.Qualifier = r.Qualifier.And(report.Qualifier{Mark: report.Partial, Why: clause})
	}
}

func addUntested(r *report.Report, details string) {
	r.CaveatList = append(r.CaveatList, report.Labelled(report.CaveatUntested, details))
	r.Caveats = r.CaveatList.Texts()
}
