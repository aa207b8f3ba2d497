package retell

import (
	"slices"

	"lockcheck/model/interpreter"
	"lockcheck/model/murphi/syntax"
)

// Timer is the clock of a rule instance, from when it starts at 0 until it stops or restarts.
// Steps count from 1; 0 is the start state.
type Timer struct {
	Rule *syntax.Rule
	Args []string // as a run prints them, without ordinals

	From, To  int  // To is 0 if it still runs at the end
	Fired     bool // step To is the instance itself
	Restarted bool // it runs again from step To
	Enabled   bool // the guard holds in the last state in which it runs
	// EndsFault says that step From is a fault, and that the instance would overwrite a
	// variable which the fault set.
	EndsFault bool
}

// Timers returns the timers of a run in the order of their starts: those of the rules with
// a delay, and of any other rule that ends a fault.
func Timers(run *interpreter.Run) []Timer {
	t := interpreter.NewClockSet(run.Machine)
	var all []Timer
	open := map[int]int{} // by clock: its place in all
	var before []int      // the clocks that ran in the previous state
	for i, f := range run.Path {
		now := t.Moment(f.After)
		var restarted []int // the step's own clock first
		if i > 0 {
			restarted = t.Restarts(f.Rule, f.Values, f.Before)
		}
		for c, at := range open {
			if runs := slices.Contains(now.Running, c); !runs || slices.Contains(restarted, c) {
				all[at].To = i
				all[at].Fired = restarted[0] == c
				all[at].Restarted = runs
				delete(open, c)
			}
		}
		for _, c := range now.Running {
			j := slices.IndexFunc(now.Tries, func(try interpreter.TimedTry) bool { return try.Clock == c && !try.Dropped() })
			if _, ran := open[c]; !ran {
				rule, starts := t.Clocks[c].Rule, !slices.Contains(before, c) || slices.Contains(restarted, c)
				ends := i > 0 && f.Rule.Ann.Fault != nil && j >= 0 && starts && overwrites(now.Tries[j].Next, f)
				if rule.Ann.Fault != nil || rule.Ann.Delay == nil && !ends {
					continue
				}
				open[c] = len(all)
				all = append(all, Timer{Rule: rule, Args: run.ClockArgs(t.Clocks[c]), From: i, EndsFault: ends})
			}
			all[open[c]].Enabled = j >= 0
		}
		before = now.Running
	}
	return all
}

// overwrites reports whether a state that follows a step differs in a variable that the step set.
func overwrites(next []interpreter.Cell, f interpreter.Fired) bool {
	for i := range next {
		if f.Before[i] != f.After[i] && next[i] != f.After[i] {
			return true
		}
	}
	return false
}
