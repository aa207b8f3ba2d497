package scene

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker"
)

// Explained is [Scene.Caption] with the facts that a picture needs to show a cause: the
// tokens that storage compares, a token that falls, and the watches that start or fire.
func (s *Scene) Explained(step *Step) string {
	if reason := s.comparison(step); reason != "" {
		return s.caption(step, "") + ": " + reason
	}
	return s.Caption(step) + s.fallingToken(step) + s.watches(step)
}

// comparison says why storage rejects a write, or why a token lets a stale write pass.
func (s *Scene) comparison(step *Step) string {
	for _, w := range s.writes() {
		switch {
		case w.Step != step.Index || w.Token == "":
		case !w.Accepted:
			return w.Reason
		case w.Stale && w.Highest != "":
			return fmt.Sprintf("it has token %s, and the highest so far was %s", w.Token, w.Highest)
		}
	}
	return ""
}

// fallingToken explains a time-based id that is lower than an earlier one.
func (s *Scene) fallingToken(step *Step) string {
	client, id := s.generated(step)
	for i := range s.Steps[:step.Index-1] {
		owner, earlier := s.generated(&s.Steps[i])
		if client == "" || earlier <= id {
			continue
		}
		reason := "ids from the same clock tick can come in any order"
		if slices.ContainsFunc(s.Steps[:step.Index], func(jump Step) bool {
			return jump.Fault == "clock-jump" && slices.ContainsFunc(jump.Args, func(a checker.Arg) bool {
				return a.Value != client && slices.Contains(step.Args, a)
			})
		}) {
			reason = "its clock jumped back"
		}
		return fmt.Sprintf(", below %s's earlier id %d: %s", owner, earlier, reason)
	}
	return ""
}

// generated returns the client to which a step gives a time-based id, or "".
func (s *Scene) generated(step *Step) (client string, id int) {
	for _, a := range step.Args {
		if id, err := strconv.Atoi(s.Belief.Tokens[step.Index][a.Value]); err == nil && slices.Contains(step.Roles, "time-id") {
			return a.Value, id
		}
	}
	return "", 0
}

// watches says whom a client starts to watch in a step, and which waiters the step wakes.
func (s *Scene) watches(step *Step) (text string) {
	var woken []string
	for _, c := range s.Belief.Clients {
		before, after := s.watched(c, step.Index-1), s.watched(c, step.Index)
		switch {
		case after != "" && after != before:
			text += "; " + c + " now watches " + after
		case before != "" && after == "" && !slices.ContainsFunc(step.Args, func(a checker.Arg) bool { return a.Value == c }):
			woken = append(woken, c)
		}
	}
	if woken != nil {
		text += "; this wakes " + strings.Join(woken, " and ")
	}
	return text
}

// watched names what a client watches after a step, or returns "". By the convention of
// watch_of, a client's own entry stands for the queue's parent.
func (s *Scene) watched(client string, step int) string {
	for _, o := range stateAfter(s.Trace, step).Observed {
		isOwnWatch := o.Func == "watch_of" && o.Arg == client
		isSet := o.Value != "" && o.Value != "0"
		if !isOwnWatch || !isSet || s.Queues == nil {
			continue
		}
		for _, w := range s.waiters[step] {
			if w.number == o.Value && w.client == client {
				return "the whole queue"
			} else if w.number == o.Value {
				return w.client
			}
		}
		return "a deleted entry"
	}
	return ""
}
