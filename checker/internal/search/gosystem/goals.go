package gosystem

import (
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
)

// NoteOnSafeGoal qualifies a SAFE of a model that has a Recoverable goal.
const NoteOnSafeGoal = "A goal may rely on any step without m.Optional(), even a timeout."

// NoteOnGoals returns what the reader of a result must know about its Recoverable goals, or "".
func (s *System) NoteOnGoals(r *report.Report) string {
	isGoal := func(c condition) bool { return c.kind == murphi.Liveness }
	if r.Result.Verdict == checker.Safe && slices.ContainsFunc(s.conditions, isGoal) {
		return NoteOnSafeGoal
	}

	shown := r.Violation()
	isShownGoal := func(c condition) bool { return isGoal(c) && c.Name == shown.Name }
	if shown == nil || !slices.ContainsFunc(s.conditions, isShownGoal) {
		return ""
	}
	return s.noteOnStuckState(s.lastState(shown.Trace))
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

// noteOnStuckState names the optional steps that are left. If no step at all is left, the model
// may only have used up a counter, which a trace does not show.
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
		return "No step is enabled at the end of this run. If a bound in a guard is the cause, " +
			"choose a goal that can still be true once that bound is reached."
	}
	return ""
}
