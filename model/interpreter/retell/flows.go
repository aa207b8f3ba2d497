package retell

import (
	"slices"

	"lockcheck/model"
	"lockcheck/model/interpreter"
	"lockcheck/model/murphi/syntax"
)

// Flows returns the flows of a run, by later step and then by earlier one. There
// is one if the later step would not have been enabled, or would have given
// another value to a variable that it changed, had the variables that the
// earlier one changed kept their values. Of effects, history does not count, and
// neither does how high an ordinal is.
//
// Several steps of one rule may stand in for each other, as four answers do
// where three are enough: what they changed is taken back together, and if the
// later step is not enabled then, there is a flow from each of them that its
// guard reads. A step that fails has flows to it as any other. A fault depends on
// what it takes in any case: it could have struck something else, but has not.
func Flows(run *interpreter.Run) []model.Flow {
	var all []model.Flow
	last := make([]int, len(run.Last)) // by cell: the step that changed it last
	for to := 1; to < len(run.Path); to++ {
		flows := enabling(run, to, last)
		for _, from := range shaping(run, to, last) {
			if !slices.ContainsFunc(flows, func(f model.Flow) bool { return f.From == from }) {
				flows = append(flows, model.Flow{From: from, To: to})
			}
		}
		slices.SortFunc(flows, func(a, b model.Flow) int { return a.From - b.From })
		all = append(all, flows...)
		f := &run.Path[to]
		for i := range last {
			if f.Before[i] != f.After[i] {
				last[i] = to
			}
		}
	}
	return all
}

// enabling returns the flows by which a step is enabled.
func enabling(run *interpreter.Run, to int, last []int) []model.Flow {
	f := &run.Path[to]
	read := run.Machine.GuardReads(f)
	groups := map[*syntax.Rule][]int{}
	var order []*syntax.Rule
	for _, from := range sources(read, last) {
		rule := run.Path[from].Rule
		if groups[rule] == nil {
			order = append(order, rule)
		}
		groups[rule] = append(groups[rule], from)
	}
	var flows []model.Flow
	for _, rule := range order {
		needed := !run.Machine.Enabled(f.Rule, f.Values, run.Machine.Look(without(run, f.Before, last, groups[rule])))
		for _, from := range groups[rule] {
			if w := flow(run, from, to, read, last); needed || w.Taken && f.Rule.Ann.Fault != nil {
				flows = append(flows, w)
			}
		}
	}
	return flows
}

// shaping returns the steps without which a step would have had another effect.
func shaping(run *interpreter.Run, to int, last []int) []int {
	f := &run.Path[to]
	read, isComplete := run.Machine.EffectReads(f)
	if !isComplete {
		return nil
	}
	var steps []int
	for _, from := range sources(read, last) {
		next, early := run.Machine.Fire(f.Rule, f.Values, run.Machine.Look(without(run, f.Before, last, []int{from})))
		differs := early != nil
		for i := 0; !differs && i < len(next); i++ {
			_, typ, isHistory := run.Printer.Variable(i)
			differs = f.Before[i] != f.After[i] && next[i] != f.After[i] && !typ.Ordinal && !isHistory
		}
		if differs {
			steps = append(steps, from)
		}
	}
	return steps
}

// sources returns the steps that changed some of the cells last, in order.
func sources(cells, last []int) []int {
	var steps []int
	for _, i := range cells {
		if last[i] > 0 {
			steps = append(steps, last[i])
		}
	}
	slices.Sort(steps)
	return slices.Compact(steps)
}

func flow(run *interpreter.Run, from, to int, read, last []int) model.Flow {
	w := model.Flow{From: from, To: to}
	f := &run.Path[to]
	for _, i := range read {
		if last[i] == from {
			path, _, _ := run.Printer.Variable(i)
			w.Paths = append(w.Paths, path)
			w.Taken = w.Taken || f.Before[i] != f.After[i]
		}
	}
	return w
}

// without returns a state in which what some steps changed last has the value
// that it had before them.
func without(run *interpreter.Run, state []interpreter.Cell, last, steps []int) []interpreter.Cell {
	state = slices.Clone(state)
	for i, step := range last {
		if slices.Contains(steps, step) {
			state[i] = run.Path[step].Before[i]
		}
	}
	return state
}

// Decisive returns the steps without which the last one would have done no
// harm: had the variables that such a step changed kept their values, and the
// last step been taken all the same, harm would not see what it sees now. Steps
// count from 1; the last one is not among them.
func Decisive(run *interpreter.Run, harm func(*interpreter.Run) bool) []int {
	n := len(run.Path) - 1
	if n < 1 || !harm(run) {
		return nil
	}
	last := make([]int, len(run.Last))
	for step := 1; step < n; step++ {
		for i := range last {
			if run.Path[step].Before[i] != run.Path[step].After[i] {
				last[i] = step
			}
		}
	}
	var steps []int
	f := run.Path[n]
	for step := 1; step < n; step++ {
		if !slices.Contains(last, step) {
			continue
		}
		if !harm(run.WithLastStepFrom(without(run, f.Before, last, []int{step}))) {
			steps = append(steps, step)
		}
	}
	return steps
}
