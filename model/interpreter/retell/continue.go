package retell

import (
	"slices"

	"lockcheck/model"
	"lockcheck/model/interpreter"
)

const maxContinuedSteps = 8

// maxDetourStates bounds the search for the steps that a hanging client waits for.
const maxDetourStates = 300

// Continue extends the run with one client's attempt to make progress, by reliable
// steps, until that client waits or is back in an earlier state. It picks the
// client that has done least so far. It returns nil if none can take a step, or if
// the attempt gets the lock.
func Continue(run *interpreter.Run) *interpreter.Run {
	x := run.Machine
	isAttempt := func(s interpreter.Step) bool {
		r := x.Model.Rules[s.Rule]
		return clientOf(x, s) != clientID{} && r.Reliable() && !r.Deferred() && (urgency(r) > 0 || r.HasRole("acquire"))
	}
	steps := slices.DeleteFunc(walkOn(run).Enabled(), func(s interpreter.Step) bool { return !isAttempt(s) })
	if len(steps) == 0 {
		return nil
	}
	done := map[clientID]int{}
	for _, s := range run.Taken() {
		done[clientOf(x, s)]++
	}
	client := clientOf(x, slices.MinFunc(steps, func(a, b interpreter.Step) int { return done[clientOf(x, a)] - done[clientOf(x, b)] }))

	longer := extend(x, walkOn(run), func(s interpreter.Step) bool { return isAttempt(s) && clientOf(x, s) == client })
	if longer == nil {
		return nil
	}
	acquired := model.Observation{Func: "believes", Arg: longer.Printer.Value(client.typ, client.value), Value: "true"}
	if slices.ContainsFunc(longer.Steps[len(run.Path)-1:], func(s interpreter.RunStep) bool { return slices.Contains(s.State.Observed, acquired) }) {
		return nil
	}
	return longer
}

// ContinueHang extends the run with the steps of the first hanging client that has any. If each of them
// waits for another client, it first adds the fewest steps that end such a wait, as a holder's release.
// It returns nil if that fails too. If the hang has no clients, it tries [Continue] first, and then
// the steps of any client, which show why the observer's goal is out of reach.
func ContinueHang(run *interpreter.Run, hang Hang) *interpreter.Run {
	x := run.Machine
	clients := hang.clients
	if len(clients) == 0 {
		if longer := Continue(run); longer != nil {
			return longer
		}
		clients = hang.candidates
	}
	if len(clients) == 0 {
		return nil
	}

	isStepOf := func(client clientID) func(interpreter.Step) bool {
		return func(s interpreter.Step) bool {
			r := x.Model.Rules[s.Rule]
			return concerns(x, s, client) && r.Reliable() && !r.HasRole("expire") && !r.HasRole("timer")
		}
	}

	// A breadth-first search for a state in which a hanging client can take a step.
	seen := map[string]bool{reducedKey(x, run.Last): true}
	for open := []*interpreter.Walk{walkOn(run)}; len(open) > 0 && len(seen) < maxDetourStates; open = open[1:] {
		for _, client := range clients {
			if longer := extend(x, open[0].Fork(), isStepOf(client)); longer != nil {
				return longer
			}
		}
		if open[0].Len()-(len(run.Path)-1) == maxContinuedSteps {
			continue
		}
		for _, step := range open[0].Enabled() {
			w := open[0].Fork()
			if !x.Model.Rules[step.Rule].Reliable() || w.Take(step) != nil || w.Failed() != nil {
				continue
			}
			if key := reducedKey(x, w.State()); !seen[key] {
				seen[key] = true
				open = append(open, w)
			}
		}
	}
	return nil
}

// extend keeps taking the first enabled step that is wanted, until the run is back in an earlier state.
// It returns nil if there is no such step, or if one fails.
func extend(x *interpreter.Machine, w *interpreter.Walk, wanted func(interpreter.Step) bool) *interpreter.Run {
	before := w.Len()
	seen := map[string]bool{}
	for len(seen) < maxContinuedSteps && !seen[reducedKey(x, w.State())] {
		seen[reducedKey(x, w.State())] = true
		steps := w.Enabled()
		i := slices.IndexFunc(steps, wanted)
		if i < 0 {
			break
		}
		if w.Take(steps[i]) != nil || w.Failed() != nil {
			return nil
		}
	}
	if w.Len() == before {
		return nil
	}
	return w.Run()
}

// walkOn returns a walk that continues a copy of the run.
func walkOn(run *interpreter.Run) *interpreter.Walk { return run.WalkFrom(len(run.Path) - 1) }
