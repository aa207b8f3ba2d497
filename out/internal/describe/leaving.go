package describe

import (
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/model"
)

// leavingHint says what to change if a lock may be stuck only because a short model lets a client leave
// too soon. That is so if it leaves in another phase than it started in, or has not freed its lock: only
// the user knows whether a client rests there, or has steps still to take. Otherwise it returns "".
func leavingHint(q *checker.PropertyResult) string {
	if q.Kind != "liveness" && q.Kind != "deadlock" {
		return ""
	}
	if n := q.Trace.Why.LeftWithLock; n > 0 {
		return fmt.Sprintf("In step %d, %s leaves although it holds the lock, because the model has it in no wait or job there. ", n, q.Trace.Steps[n-1].Actor) +
			"If a real client always goes on from there, correct the model. " +
			"In a release, call `Expire` in the request that frees the lock, and `End` only in the last request."
	}
	for i, step := range q.Trace.Steps {
		isLastOfClient := slices.Contains(step.Calls, "note_leave") && !slices.Contains(step.Calls, "note_leave_early")
		if !isLastOfClient {
			continue
		}
		phase := valueOf("phase["+step.Actor+"]", step.State)
		isInStartPhase := phase == valueOf("phase["+step.Actor+"]", q.Trace.Start)
		if isInStartPhase && !endsJobWithLock(step.Actor, q.Trace.Steps[:i]) {
			continue
		}
		return fmt.Sprintf("In step %d, %s leaves in the phase `%s`, because the model has it in no wait or job there. ", i+1, step.Actor, phase) +
			"If a real client always goes on from that phase, correct the model. " +
			"In a release, call `note_expiry(c)` in the request that frees the lock, and `reset(c)` only in the last request. " +
			"In an acquire, call `note_request(c)` in the first step."
	}
	return ""
}

// endsJobWithLock reports whether a client's last step in a run is no fault and ends its job, and the
// client still holds the lock at the end of that run.
func endsJobWithLock(client string, run []checker.Step) bool {
	holds := model.Observation{Func: "holds", Arg: client, Value: "true"}
	inJob := func(step checker.Step) bool { return valueOf("job_stamp["+client+"].turn", step.State) != "0" }
	for i := len(run) - 1; i > 0; i-- {
		if run[i].Actor == client {
			endsJob := inJob(run[i-1]) && !inJob(run[i])
			return endsJob && run[i].Fault == "" && slices.Contains(run[len(run)-1].State.Observed, holds)
		}
	}
	return false
}

// valueOf returns the value of a variable, or "" if there is none.
func valueOf(path string, state model.State) string {
	for _, v := range state.Vars {
		if v.Path == path {
			return v.Value
		}
	}
	return ""
}
