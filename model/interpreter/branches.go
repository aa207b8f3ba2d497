package interpreter

import (
	"fmt"

	"lockcheck/model/murphi/syntax"
)

// Bare tells who does what in a step, and no more.
func (p *Printer) Bare(step Step, cells []Cell) RunStep {
	rule := p.Model.Rules[step.Rule]
	values, _ := p.Resolve(rule, step.Args, cells)
	s := RunStep{Rule: rule.Title, Args: p.args(Fired{Rule: rule, Values: values}), Actor: "env", Line: rule.Ann.Line}
	if i := rule.ActorParam(); i >= 0 {
		s.Actor = s.Args[i].Value
	}
	if rule.Ann.Fault != nil {
		s.Fault = rule.Ann.Fault.Kind
	}
	return s
}

// Branches returns what else was possible along a run: for the start state and
// then after each step, the enabled instances other than the one that the run
// takes. start counts the instances of the start states in file order.
func Branches(m *syntax.Model, start int, steps []Step, ranks bool) ([][]RunStep, error) {
	run := &Run{Machine: NewMachine(m, ranks)}
	x := run.Machine
	first, err := x.startStep(start)
	if err != nil {
		return nil, err
	}
	f, err := run.fire(m.Starts, first, x.Undefined())
	if err != nil {
		return nil, fmt.Errorf("start state: %w", err)
	}
	p := NewPrinter(x, nil)
	var all [][]RunStep
	for i := 0; ; i++ {
		var others []RunStep
		for _, rule := range m.Rules {
			for _, args := range x.Instances(rule, f.After) {
				step := Step{rule.Index, args}
				values, _ := x.Resolve(rule, args, f.After)
				taken := i < len(steps) && CompareSteps(step, steps[i]) == 0
				if !taken && x.Enabled(rule, values, x.Look(f.After)) {
					others = append(others, p.Bare(step, f.After))
				}
			}
		}
		all = append(all, others)
		if i == len(steps) || run.Failure != nil {
			return all, nil
		}
		if f, err = run.fire(m.Rules, steps[i], f.After); err != nil {
			return nil, fmt.Errorf("step %d: %w", i+1, err)
		}
	}
}
