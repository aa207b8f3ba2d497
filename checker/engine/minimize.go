package engine

import (
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/model"
	"lockcheck/model/interpreter"
)

// maxMinimizedSteps is the longest trace that is minimised step by step, and
// maxReplays bounds the attempts.
const (
	maxMinimizedSteps = 300
	maxReplays        = 3000
)

// traceMinimizer finds steps that a counterexample does not need. It verifies
// each removal by replaying the remaining steps.
type traceMinimizer struct {
	*traceBuilder
	row     int
	trace   *checker.Trace
	removed []bool // by step, from 1
	tries   int
}

// idle returns the removable steps. It tries those on which the last step does
// not depend, then each client's loops, then single steps. It skips timed
// traces, where other steps would become late, and deadlock and liveness
// violations, which no single step causes.
func (s *traceBuilder) idle(row int, t *checker.Trace) []int {
	n := len(t.Steps)
	if c := &s.table.Rows[row]; t.Times != nil || s.opt.Tree == nil || c.Kind == property.Liveness || c.Kind == property.Deadlock {
		return nil
	}
	x := &traceMinimizer{traceBuilder: s, row: row, trace: t, removed: make([]bool, n+1)}
	var outside []int
	for step, in := range checker.Upstream(t) {
		if step > 0 && !in {
			outside = append(outside, step)
		}
	}
	x.tryRemove(outside)
	if n <= maxMinimizedSteps {
		for _, name := range actors(t) {
			x.removeLoops(name)
		}
		for step := n - 1; step > 0; step-- {
			x.tryRemove([]int{step})
		}
	}
	var idle []int
	for step, is := range x.removed {
		if is {
			idle = append(idle, step)
		}
	}
	return idle
}

// actors are those who take steps, in order of their first one.
func actors(t *checker.Trace) []string {
	var names []string
	for i := range t.Steps {
		if a := t.Steps[i].Actor; a != "env" && !slices.Contains(names, a) {
			names = append(names, a)
		}
	}
	return names
}

// removeLoops tries to remove a client's steps between two points at which its
// state is the same.
func (x *traceMinimizer) removeLoops(name string) {
	var mine []int
	states := []string{x.stateOf(name, 0)}
	for i := range x.trace.Steps {
		if slices.ContainsFunc(x.trace.Steps[i].Args, func(a model.Arg) bool { return a.Value == name }) {
			mine = append(mine, i+1)
		}
		states = append(states, x.stateOf(name, i+1))
	}
	for i := 0; i < len(mine); i++ {
		for j := len(mine) - 1; j > i; j-- {
			if states[mine[i]-1] == states[mine[j]] && x.tryRemove(mine[i:j+1]) {
				i = j
				break
			}
		}
	}
}

// stateOf returns a client's variables after a step, except numbers, which grow
// with each round.
func (x *traceMinimizer) stateOf(name string, step int) string {
	vars := x.trace.Start.Vars
	if step > 0 {
		vars = x.trace.Steps[step-1].State.Vars
	}
	var b strings.Builder
	for _, v := range vars {
		if kind := v.Type.Kind; v.Defined && kind != model.Int && kind != model.Ordinal && v.Ref().HasIndex(name) {
			b.WriteString(v.Value + " ")
		}
	}
	return b.String()
}

// tryRemove removes steps if the violation remains. The last step always stays.
func (x *traceMinimizer) tryRemove(steps []int) bool {
	steps = slices.DeleteFunc(slices.Clone(steps), func(step int) bool { return x.removed[step] })
	if len(steps) == 0 || slices.Contains(steps, len(x.trace.Steps)) || x.tries >= maxReplays {
		return false
	}
	x.tries++
	for _, step := range steps {
		x.removed[step] = true
	}
	if x.violates() {
		return true
	}
	for _, step := range steps {
		x.removed[step] = false
	}
	return false
}

// violates replays the remaining steps and reports whether they violate the
// row.
func (x *traceMinimizer) violates() bool {
	t := x.trace
	start, err := interpreter.StartStep(x.opt.Tree, int(t.StartInstance), x.opt.Ranks)
	if err != nil {
		return false
	}
	var steps []interpreter.Step
	for i, inst := range t.Instances {
		if !x.removed[i+1] {
			steps = append(steps, interpreter.Step(inst))
		}
	}
	run, err := interpreter.Rerun(x.opt.Tree, start, steps, x.opt.Ranks)
	if err != nil {
		return false
	}
	_, bad := x.why(x.row, run)
	return bad
}
