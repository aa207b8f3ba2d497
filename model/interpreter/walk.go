package interpreter

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/model"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Walk is a run in the making, step by step. [Walk.Run] tells it so far.
type Walk struct {
	run  *Run
	told *Printer // of the path; nil until it is needed
}

// NewWalk begins a walk in a start state; it is over at once if that fails.
func NewWalk(m *syntax.Model, start Step, ranks bool) (*Walk, error) {
	run := &Run{Machine: NewMachine(m, ranks)}
	first, err := run.fire(m.Starts, start, run.Machine.Undefined())
	if err != nil {
		return nil, fmt.Errorf("start state: %w", err)
	}
	run.Path = []Fired{first}
	return &Walk{run: run}, nil
}

// Run tells the walk as a run. It is not changed by later steps.
func (w *Walk) Run() *Run {
	run := &Run{Machine: w.run.Machine, Path: slices.Clone(w.run.Path), Failure: w.run.Failure}
	run.finish()
	return run
}

// Tail is like [Walk.Run], but describes only the last step, so its cost does
// not depend on the length of the walk. Its Start is the state before that step.
func (w *Walk) Tail() *Run {
	path := slices.Clone(w.run.Path[max(w.Len()-1, 0):])
	run := &Run{Machine: w.run.Machine, Printer: w.printer(), Path: path, Last: w.State(), Failure: w.run.Failure}
	if run.Failure != nil {
		run.failed = path[len(path)-1]
		run.trail = run.Printer.reads(run.failed.reads)
	}
	run.tell(run.Path)
	return run
}

// Len returns the number of steps taken.
func (w *Walk) Len() int { return len(w.run.Path) - 1 }

// Steps are the steps so far, for [Replay].
func (w *Walk) Steps() []Step { return w.run.Taken() }

// Taken returns the steps of a run in numbers.
func (run *Run) Taken() []Step {
	var all []Step
	for _, f := range run.Path[1:] {
		all = append(all, f.Step)
	}
	return all
}

// StartNumber is the number of the start state that a run begins in: see
// [StartStep].
func (run *Run) StartNumber() int {
	n := 0
	for _, rule := range run.Machine.Model.Starts {
		for _, args := range run.Machine.Instances(rule, run.Machine.Undefined()) {
			if CompareSteps(Step{rule.Index, args}, run.Path[0].Step) == 0 {
				return n
			}
			n++
		}
	}
	return -1
}

// State returns the state after the last step.
func (w *Walk) State() []Cell { return w.run.Path[len(w.run.Path)-1].After }

func (w *Walk) printer() *Printer {
	if w.told == nil {
		w.told = NewPrinter(w.run.Machine, w.run.Path)
	}
	return w.told
}

// Failed returns the run-time failure that ended the walk, or nil.
func (w *Walk) Failed() *murphi.Failure { return w.run.Failure }

// Enabled returns the steps that can be taken, in order: none after a failure.
// A step that an assume drops is not among them.
func (w *Walk) Enabled() []Step {
	if w.run.Failure != nil {
		return nil
	}
	x, state := w.run.Machine, w.State()
	var all []Step
	for _, rule := range x.Model.Rules {
		for _, args := range x.Instances(rule, state) {
			values, _ := x.Resolve(rule, args, state)
			if !x.Enabled(rule, values, x.Look(state)) {
				continue
			}
			if _, early := x.Fire(rule, values, x.Look(state)); early == nil || early.Failure != nil {
				all = append(all, Step{rule.Index, args})
			}
		}
	}
	return all
}

// Take takes a step.
func (w *Walk) Take(step Step) error {
	if w.run.Failure != nil {
		return fmt.Errorf("the run has failed: %s", w.run.Failure.Detail)
	}
	next, err := w.run.fire(w.run.Machine.Model.Rules, step, w.State())
	if err != nil {
		return err
	}
	w.run.Path = append(w.run.Path, next)
	if w.told != nil {
		w.told = w.told.with(next)
	}
	return nil
}

// Back takes steps back until n are left.
func (w *Walk) Back(n int) {
	if n < len(w.run.Path)-1 {
		w.run.Path, w.run.Failure, w.told = w.run.Path[:n+1], nil, nil
	}
}

// Name writes a step that could be taken now as a call. An ordinal that would
// be new is told by its place: "GrantAnew(A, between 1 and 2)".
func (w *Walk) Name(step Step) string {
	rule := w.run.Machine.Model.Rules[step.Rule]
	s := RunStep{Rule: rule.Title}
	for _, a := range w.names(rule, step.Args) {
		s.Args = append(s.Args, model.Arg{Value: a})
	}
	return s.String()
}

func (w *Walk) names(rule *syntax.Rule, args []int64) []string {
	x, state := w.run.Machine, w.State()
	values, ok := x.Resolve(rule, args, state)
	if !ok {
		return []string{fmt.Sprint(args)}
	}
	var all []string
	r, p := x.run(state), w.printer()
	for i, q := range rule.Params {
		text := p.Value(q.Type, values[i])
		if x.chooses(q) && args[i]%2 == 1 {
			below, _ := r.at(q.Type, args[i]-1)
			text = "above " + p.Value(q.Type, below)
			if above, ok := r.at(q.Type, args[i]+1); ok {
				text = "between " + p.Value(q.Type, below) + " and " + p.Value(q.Type, above)
			}
		}
		all = append(all, text)
		r.vars().set(q, holding(q.Type, values[i]))
	}
	return all
}

// Outlook tells a step that could be taken now as if it had been.
func (w *Walk) Outlook(step Step) (RunStep, error) {
	run := &Run{Machine: w.run.Machine}
	next, err := run.fire(run.Machine.Model.Rules, step, w.State())
	if err != nil {
		return RunStep{}, err
	}
	run.Printer = w.printer().with(next)
	run.tell([]Fired{w.run.Path[w.Len()], next})
	return run.Steps[0], nil
}

// Obstacle is why an instance of a rule is not enabled.
type Obstacle struct {
	Step   Step
	Name   string // of the instance, as a call
	Reason string // in one line
	Why    Why    // empty if it is no guard that forbids it
}

// Obstacles says of every instance of a rule that is not enabled now why that
// is so.
func (w *Walk) Obstacles(rule *syntax.Rule) []Obstacle {
	x, state := w.run.Machine, w.State()
	var all []Obstacle
	for _, args := range x.Instances(rule, state) {
		o := Obstacle{Step: Step{rule.Index, args}}
		values, _ := x.Resolve(rule, args, state)
		trial := &Run{Machine: x}
		_, err := trial.fire(x.Model.Rules, o.Step, state)
		switch {
		case w.run.Failure != nil:
			o.Reason = "the run has failed: " + w.run.Failure.Detail
		case err == nil:
			continue
		case rule.Off && rule.Ann.Fault != nil:
			o.Reason = "the fault " + rule.Ann.Fault.Kind + " is switched off"
		default:
			why, off := w.printer().whyNot(rule, values, state)
			if o.Reason = err.Error(); off {
				o.Why, o.Reason = why, why.sentence()
			}
		}
		o.Name = w.Name(o.Step)
		all = append(all, o)
	}
	return all
}

// Find returns the instances, enabled or not, that a call names: a rule's
// title, and values as they are printed for the first of its parameters or all
// of them. Upper and lower case are the same.
func (w *Walk) Find(title string, values []string) []Step {
	x := w.run.Machine
	var all []Step
	for _, rule := range x.Model.Rules {
		if !strings.EqualFold(rule.Title, title) {
			continue
		}
		for _, args := range x.Instances(rule, w.State()) {
			names := w.names(rule, args)
			if len(values) <= len(names) && slices.EqualFunc(values, names[:len(values)], strings.EqualFold) {
				all = append(all, Step{rule.Index, args})
			}
		}
	}
	return all
}

// WalkFrom returns a walk that continues a copy of the run's first n steps.
func (run *Run) WalkFrom(n int) *Walk {
	part := &Run{Machine: run.Machine, Path: slices.Clone(run.Path[:n+1])}
	if n == len(run.Path)-1 {
		part.Failure = run.Failure
	}
	return &Walk{run: part}
}

// Fork returns a copy of the walk, which can go on in another way.
func (w *Walk) Fork() *Walk { return w.run.WalkFrom(w.Len()) }
