package gosystem

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi/syntax"
)

// HasGoal reports whether a Recoverable is among the selected properties.
func (s *System) HasGoal() bool {
	return slices.ContainsFunc(s.conditions, func(c condition) bool { return c.kind == syntax.Liveness })
}

// NoteOnGoals returns what the reader of a result must know about its Recoverable goals, or "".
func (s *System) NoteOnGoals(r *report.Report) string {
	if r.Result.Verdict == checker.Safe && s.HasGoal() {
		return words.NoteOnSafeGoal(s.config.Fair)
	}

	shown := r.Violation()
	if shown == nil || s.goalIndex(shown.Name) < 0 {
		return ""
	}
	if shown.Trace.Loop != nil {
		return s.noteOnLoop(shown.Trace)
	}
	return s.noteOnStuckState(s.lastState(shown.Trace))
}

// noteOnLoop points out a fault that repeats forever, which keeps almost any lock from its goal.
func (s *System) noteOnLoop(t *checker.Trace) string {
	for _, step := range t.Steps[*t.Loop:] {
		if step.Fault != "" {
			return fmt.Sprintf("The loop repeats a fault. To limit that, use verify.Faults(%q).", s.faultsWithOne(step.Fault))
		}
	}
	return ""
}

// faultsWithOne lists the faults of this check, with a budget of 1 for one kind.
func (s *System) faultsWithOne(kind string) string {
	var list []string
	for _, fault := range s.config.Faults {
		switch {
		case fault.Kind == kind:
			list = append(list, kind+"=1")
		case fault.Budget != nil:
			list = append(list, fmt.Sprint(fault.Kind, "=", *fault.Budget))
		default:
			list = append(list, fault.Kind)
		}
	}
	return strings.Join(list, ",")
}

// lastState returns the state in which a replayed trace ends, including its continuation.
func (s *System) lastState(t *checker.Trace) []uint64 {
	if t.Continued != nil {
		t = t.Continued
	}
	state := s.starts()[t.StartInstance]
	for _, instance := range t.Instances {
		state = s.successor(s.steps[instance.Rule], state)
	}
	return state
}

// noteOnStuckState names the optional steps that are left, or says that no step is.
func (s *System) noteOnStuckState(state []uint64) string {
	var optional []string
	anyReliable := false
	for _, i := range s.enabledSteps(state) {
		st := s.steps[i]
		anyReliable = anyReliable || st.isReliable()
		if st.optional {
			optional = append(optional, strconv.Quote(st.Name))
		}
	}

	switch {
	case len(optional) > 0:
		return "At the end of this run, " + phrase.And(optional) + " can still happen, but no goal may rely on an optional step."
	case !anyReliable:
		return "No step is enabled at the end of this run."
	}
	return ""
}
