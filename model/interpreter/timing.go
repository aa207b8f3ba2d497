package interpreter

import (
	"encoding/binary"
	"maps"
	"slices"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// ClockID is the clock of an instance of a rule. Instances that differ in
// ordinals only share one, so that it needs no other name when ordinals are
// reduced.
type ClockID struct {
	Rule *syntax.Rule
	args []int64 // of the parameters that are no ordinals
}

// ClockSet knows the clocks of a model. It numbers them as it meets them.
type ClockSet struct {
	*Machine
	number map[string]int // by rule and arguments
	Clocks []ClockID
	named  map[string]*syntax.Rule
}

// NewClockSet returns a set that has met no clock yet.
func NewClockSet(m *Machine) *ClockSet {
	t := &ClockSet{Machine: m, number: map[string]int{}, named: map[string]*syntax.Rule{}}
	for _, r := range m.Model.Rules {
		if r.Name != "" {
			t.named[r.Name] = r
		}
	}
	return t
}

// Number returns the number of an instance's clock; values are as given by
// resolve.
func (t *ClockSet) Number(rule *syntax.Rule, values []int64) int {
	var args []int64
	name := binary.AppendVarint(nil, int64(rule.Index))
	for i, q := range rule.Params {
		if !q.Type.Ordinal {
			args = append(args, values[i])
			name = binary.AppendVarint(name, values[i])
		}
	}
	if n, known := t.number[string(name)]; known {
		return n
	}
	n := len(t.Clocks)
	t.number[string(name)] = n
	t.Clocks = append(t.Clocks, ClockID{rule, args})
	return n
}

// Moment is what a state means for time, whatever the bounds of the delays.
type Moment struct {
	Running  []int      // clocks, ascending
	Tries    []TimedTry // of all instances whose guard holds
	Failures []*murphi.Failure
	Covered  []int // cover statements that held in guards
	TopBit   bool
}

// TimedTry is an attempt at a step whose guard holds.
type TimedTry struct {
	Try
	Clock    int
	Restarts []int // the clocks that are 0 after it, its own among them
	Covered  []int // cover statements that held in it
}

// Dropped reports whether an assume drops the step: it counts as not enabled.
func (t TimedTry) Dropped() bool { return t.Next == nil && t.Failure == nil }

// Moment evaluates all guards and all conditions of clocks in a state, and
// makes all steps. A guard or condition that fails counts as false. The states
// after the steps are not reduced.
func (t *ClockSet) Moment(cells []Cell) *Moment {
	m := &Moment{}
	running := map[int]bool{}
	look := t.Look(cells)
	note := func(f *murphi.Failure) {
		if f != nil {
			m.Failures = append(m.Failures, f)
		}
	}
	for _, rule := range t.Model.Rules {
		if rule.Off {
			continue
		}
		condition := while(rule)
		for _, args := range t.Instances(rule, cells) {
			values, _ := t.Resolve(rule, args, cells)
			n := t.Number(rule, values)
			if condition != nil {
				holds, failure := t.holds(condition, rule, values, cells)
				note(failure)
				running[n] = running[n] || holds
			}
			look.Failure = nil
			if !t.Enabled(rule, values, look) {
				note(look.Failure)
				continue
			}
			try := t.try(Step{rule.Index, args}, values, cells)
			m.Tries = append(m.Tries, try)
			if condition == nil && !try.Dropped() {
				running[n] = true
			}
		}
	}
	maps.DeleteFunc(running, func(_ int, runs bool) bool { return !runs })
	m.Running = slices.Sorted(maps.Keys(running))
	m.Covered, m.TopBit = slices.Sorted(maps.Keys(look.Covered)), look.TopBit
	return m
}

// while returns the condition under which the clocks of a rule run; nil means
// that the instance is enabled.
func while(rule *syntax.Rule) syntax.Expr {
	if rule.Ann.Delay == nil {
		return nil
	}
	return rule.Ann.Delay.While
}

// holds evaluates a condition in the scope of an instance.
func (t *ClockSet) holds(e syntax.Expr, rule *syntax.Rule, values []int64, cells []Cell) (holds bool, failure *murphi.Failure) {
	r := t.run(cells)
	early := attempt(func() {
		r.enter(rule, values)
		holds = r.truth(e)
	})
	if early != nil {
		return false, early.Failure
	}
	return holds, nil
}

func (t *ClockSet) try(step Step, values []int64, cells []Cell) TimedTry {
	rule := t.Model.Rules[step.Rule]
	look := t.Look(cells)
	next, early := t.Fire(rule, values, look)
	a := TimedTry{
		Try:      Try{Step: step},
		Clock:    t.Number(rule, values),
		Restarts: t.Restarts(rule, values, cells),
		Covered:  slices.Sorted(maps.Keys(look.Covered)),
	}
	if early == nil {
		a.Next = next
	} else {
		a.Failure = early.Failure
	}
	return a
}

// Restarts returns the clocks that an instance sets to 0 when it fires, its
// own first. An instance that does not exist has no clock to restart.
func (t *ClockSet) Restarts(rule *syntax.Rule, values []int64, cells []Cell) []int {
	all := []int{t.Number(rule, values)}
	for _, re := range rule.Ann.Restarts {
		var args []int64
		r := t.run(cells)
		early := attempt(func() {
			r.enter(rule, values)
			for _, a := range re.Args {
				args = append(args, r.value(a))
			}
		})
		if early == nil {
			all = append(all, t.Number(t.named[re.Rule], args))
		}
	}
	return all
}

// ClockArgs prints the arguments of a clock.
func (run *Run) ClockArgs(c ClockID) (args []string) {
	for _, q := range c.Rule.Params {
		if !q.Type.Ordinal {
			args = append(args, run.Printer.Value(q.Type, c.args[len(args)]))
		}
	}
	return args
}
