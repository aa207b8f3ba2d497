package interpreter

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"lockcheck/model/murphi/syntax"
)

// CheckLasso confirms that the run, with the steps after the first stem repeated
// forever, is weakly fair and violates "trigger leads to goal". The two properties
// have the same parameters. It returns the goal that is never reached.
func (run *Run) CheckLasso(stem int, trigger, goal *syntax.Rule) (Why, error) {
	x := run.Machine
	entry, last := slices.Clone(run.Path[stem].After), slices.Clone(run.Last)
	x.Reduce(entry)
	x.Reduce(last)
	if Key(entry) != Key(last) {
		return Why{}, errors.New("the loop does not return to its first state")
	}
	neglected := run.actionsAfter(stem)
	for i := stem + 1; i < len(run.Path); i++ {
		taken, enabled := x.action(run.Path[i].Step), run.actionsAfter(i)
		neglected = slices.DeleteFunc(neglected, func(a string) bool { return a == taken || !slices.Contains(enabled, a) })
	}
	if len(neglected) > 0 {
		return Why{}, fmt.Errorf("the loop is unfair to rule %s", neglected[0])
	}
	for _, t := range x.Model.Ordinals {
		if !run.repeatable(stem, t) {
			return Why{}, ErrFiniteLoop
		}
	}
	for _, args := range x.Instances(goal, run.Last) {
		holds := func(p *syntax.Rule, i int) bool {
			value, _ := x.Property(p, args, run.Path[i].After, x.Look(run.Path[i].After))
			return value
		}
		for i := len(run.Path) - 1; i >= 0 && !holds(goal, i); i-- {
			if i <= stem && holds(trigger, i) {
				b := run.blamer(goal, args)
				return Why{Expr: b.text(goal.Expr), Starved: b.awaitedHolder(goal.Expr)}, nil
			}
		}
	}
	return Why{}, errors.New("no trigger is left waiting for its goal")
}

// ErrFiniteLoop means that a loop returns to the same ranks but cannot repeat forever,
// because tokens are natural numbers.
var ErrFiniteLoop = errors.New("the loop runs out of tokens")

// repeatable reports false if each pass of the loop must lower a token of type t, or
// raise one that is below a token that stays.
func (run *Run) repeatable(stem int, t *syntax.Type) bool {
	x, loop := run.Machine, run.Path[stem+1:]
	chooses := func(q *syntax.Quantifier) bool { return q.Type == t && x.chooses(q) }
	if !slices.ContainsFunc(loop, func(f Fired) bool { return slices.ContainsFunc(f.Rule.Params, chooses) }) {
		return true // issuing and copying tokens is always possible
	}
	last, rises := x.run(run.Last).live(t), false
	for rank, first := range x.run(run.Path[stem].After).live(t) {
		// Once first is overwritten, only the live tokens around it relate it to new ones.
		below, above := first, first
		for _, f := range loop {
			live := slices.Concat([]int64{0}, x.run(f.After).live(t), []int64{math.MaxInt64})
			i, _ := slices.BinarySearch(live, below+1)
			j, _ := slices.BinarySearch(live, above)
			below, above = live[i-1], live[j]
		}
		if last[rank] <= below && (last[rank] < first || rises) {
			return false
		}
		rises = rises || last[rank] >= above && last[rank] > first
	}
	return true
}

// actionsAfter lists the actions that are enabled after n steps.
func (run *Run) actionsAfter(n int) []string {
	var actions []string
	w := Walk{run: &Run{Machine: run.Machine, Path: run.Path[:n+1]}}
	for _, step := range w.Enabled() {
		if run.Machine.Model.Rules[step.Rule].Reliable() {
			actions = append(actions, run.Machine.action(step))
		}
	}
	return actions
}

// action identifies a step apart from the ordinals that it chooses.
func (m *Machine) action(step Step) string {
	name := fmt.Sprint(step.Rule)
	for i, q := range m.Model.Rules[step.Rule].Params {
		if !q.Type.Ordinal {
			name += fmt.Sprint(" ", step.Args[i])
		}
	}
	return name
}

// awaitedHolder returns the client c of a goal whose first operand is believes(c), or "".
func (b *blamer) awaitedHolder(goal syntax.Expr) string {
	switch e := goal.(type) {
	case *syntax.Binary:
		return b.awaitedHolder(e.X)
	case *syntax.Call:
		if e.Name == "believes" && len(e.Args) == 1 {
			return b.text(e.Args[0])
		}
	}
	return ""
}
