package naive

import (
	"errors"
	"fmt"
	"slices"

	"lockcheck/model/murphi"
)

// CheckLasso confirms that the run, with the steps after the first stem repeated
// forever, is weakly fair and violates "trigger leads to goal". The two properties
// have the same parameters. It returns the goal that is never reached.
func (run *Run) CheckLasso(stem int, trigger, goal *murphi.Rule) (Why, error) {
	x := run.machine
	entry, last := slices.Clone(run.path[stem].after), slices.Clone(run.last)
	x.reduce(entry)
	x.reduce(last)
	if key(entry) != key(last) {
		return Why{}, errors.New("the loop does not return to its first state")
	}
	neglected := run.actionsAfter(stem)
	for i := stem + 1; i < len(run.path); i++ {
		taken, enabled := x.action(run.path[i].step), run.actionsAfter(i)
		neglected = slices.DeleteFunc(neglected, func(a string) bool { return a == taken || !slices.Contains(enabled, a) })
	}
	if len(neglected) > 0 {
		return Why{}, fmt.Errorf("the loop is unfair to rule %s", neglected[0])
	}
	for _, args := range x.instances(goal, run.last) {
		holds := func(p *murphi.Rule, i int) bool {
			value, _ := x.property(p, args, run.path[i].after, x.look(run.path[i].after))
			return value
		}
		for i := len(run.path) - 1; i >= 0 && !holds(goal, i); i-- {
			if i <= stem && holds(trigger, i) {
				return Why{Expr: run.blamer(goal, args).text(goal.Expr)}, nil
			}
		}
	}
	return Why{}, errors.New("no trigger is left waiting for its goal")
}

// actionsAfter lists the actions that are enabled after n steps.
func (run *Run) actionsAfter(n int) []string {
	var actions []string
	w := Walk{run: &Run{machine: run.machine, path: run.path[:n+1]}}
	for _, step := range w.Enabled() {
		if run.machine.model.Rules[step.Rule].Ann.Fault == nil {
			actions = append(actions, run.machine.action(step))
		}
	}
	return actions
}

// action identifies a step apart from the ordinals that it chooses.
func (m *machine) action(step Step) string {
	name := fmt.Sprint(step.Rule)
	for i, q := range m.model.Rules[step.Rule].Params {
		if !q.Type.Ordinal {
			name += fmt.Sprint(" ", step.Args[i])
		}
	}
	return name
}
