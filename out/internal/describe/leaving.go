package describe

import (
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/trace"
)

// LeavingHint says what to change if a lock may be stuck only because a short model lets a client leave
// too soon. That is so if it leaves in another phase than it started in: only the user knows whether
// a client rests there, or has steps still to take. Otherwise it returns "".
func LeavingHint(q *checker.PropertyResult) string {
	if q.Kind != "liveness" && q.Kind != "deadlock" {
		return ""
	}
	for i, step := range q.Trace.Steps {
		isLastOfClient := slices.Contains(step.Calls, "note_leave") && !slices.Contains(step.Calls, "note_leave_early")
		phase := phaseOf(step.Actor, step.State)
		if !isLastOfClient || phase == phaseOf(step.Actor, q.Trace.Start) {
			continue
		}
		return fmt.Sprintf("In step %d, %s leaves in the phase `%s`, because the model has it in no wait or job there. ", i+1, step.Actor, phase) +
			"If a real client always goes on from that phase, correct the model. " +
			"In a release, call `note_expiry(c)` in the request that frees the lock, and `reset(c)` only in the last request. " +
			"In an acquire, call `note_request(c)` in the first step."
	}
	return ""
}

// phaseOf returns the value of a short model's variable phase for a client, or "" if there is none.
func phaseOf(client string, state trace.State) string {
	for _, v := range state.Vars {
		if v.Path == "phase["+client+"]" {
			return v.Value
		}
	}
	return ""
}
