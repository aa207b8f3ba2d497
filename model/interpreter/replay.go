package interpreter

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/model"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Run is a run of a model, told in words. Ordinals are printed as numbers that
// count 1, 2, 3.
type Run struct {
	StartRule string
	StartArgs []model.Arg
	Start     model.State
	Steps     []RunStep
	// Failure is set when the last step, or without steps the start state,
	// ended in a run-time failure. The state after it is the one before it.
	Failure *murphi.Failure

	Machine *Machine
	Printer *Printer
	Path    []Fired     // the start state, then the steps
	Last    []Cell      // the state at the end
	failed  Fired       // the step that failed
	trail   []model.Var // what its last statement had read
}

// RunStep is a step of a run.
type RunStep struct {
	Rule    string
	Args    []model.Arg
	Actor   string // a client, or "env"
	Fault   string // the kind, or ""
	Line    string
	Roles   []string
	Say     string
	Subject string   // the value with which Say begins as a word of its own, such as a client, or ""
	Calls   []string // the procedures that the step has called
	Changes []model.Change
	State   model.State // after the step
}

// Fired is a step before it is told.
type Fired struct {
	Step          Step
	Rule          *syntax.Rule
	Values        []int64
	Before, After []Cell
	reads         *reads // of its last statement
}

// Replay runs m from a start state along the given steps. Ordinals are not
// reduced on the way. An error means that there is no such run: an instance
// that does not exist or is not enabled, a step that an assume drops, or a
// failure before the last step.
func Replay(m *syntax.Model, start Step, steps []Step, ranks bool) (*Run, error) {
	run, err := Rerun(m, start, steps, ranks)
	if err != nil {
		return nil, err
	}
	run.tell(run.Path)
	return run, nil
}

// Rerun is Replay without the words: the run has neither Start nor Steps. What
// it says of its end is the same.
func Rerun(m *syntax.Model, start Step, steps []Step, ranks bool) (*Run, error) {
	x := NewMachine(m, ranks)
	run := &Run{Machine: x}
	state := x.Undefined()
	first, err := run.fire(m.Starts, start, state)
	if err != nil {
		return nil, fmt.Errorf("start state: %w", err)
	}
	all := []Fired{first}
	for i, step := range steps {
		if run.Failure != nil {
			return nil, fmt.Errorf("step %d: the step before it failed: %s", i+1, run.Failure.Detail)
		}
		next, err := run.fire(m.Rules, step, all[i].After)
		if err != nil {
			return nil, fmt.Errorf("step %d: %w", i+1, err)
		}
		all = append(all, next)
	}
	run.Path = all
	run.arrive()
	return run, nil
}

// finish tells a run of which the path is complete.
func (run *Run) finish() {
	run.arrive()
	run.tell(run.Path)
}

// arrive notes where a run has ended.
func (run *Run) arrive() {
	all := run.Path
	run.Last = all[len(all)-1].After
	run.Printer = NewPrinter(run.Machine, all)
	if run.Failure != nil {
		run.failed = all[len(all)-1]
		run.trail = run.Printer.reads(run.failed.reads)
	}
	if run.Failure != nil && run.Failure.Kind == murphi.MintBelowLive {
		run.blameLowering()
	}
}

// fire takes one step of the run.
func (run *Run) fire(rules []*syntax.Rule, step Step, state []Cell) (Fired, error) {
	x := run.Machine
	if step.Rule < 0 || step.Rule >= len(rules) {
		return Fired{}, fmt.Errorf("there is no rule %d", step.Rule)
	}
	rule := rules[step.Rule]
	values, ok := x.Resolve(rule, step.Args, state)
	if !ok {
		return Fired{}, fmt.Errorf("rule %s has no instance %v here", rule.Title, step.Args)
	}
	look := x.Look(state)
	if rule.Kind == syntax.SimpleRule && !x.Enabled(rule, values, look) {
		if look.Failure != nil {
			return Fired{}, fmt.Errorf("the guard of rule %s fails: %s", rule.Title, look.Failure.Detail)
		}
		return Fired{}, fmt.Errorf("rule %s is not enabled", rule.Title)
	}
	look.reads = &reads{}
	next, early := x.Fire(rule, values, look)
	switch {
	case early == nil:
		return Fired{step, rule, values, state, next, look.reads}, nil
	case early.Failure != nil:
		run.Failure = early.Failure
	case rule.Kind == syntax.StartState:
		run.Failure = AssumeFailedAtStart(early.Assume)
	default:
		return Fired{}, fmt.Errorf("an assume drops the step %s", rule.Title)
	}
	return Fired{step, rule, values, state, state, look.reads}, nil
}

// AssumeFailedAtStart returns the failure of a start state that breaks an assumption.
func AssumeFailedAtStart(assume syntax.Expr) *murphi.Failure {
	return &murphi.Failure{
		Kind: murphi.AssumeFailedAtStart, At: assume.Place(), Assert: -1,
		Detail: "the start state breaks the assumption " + syntax.PrintExpr(assume),
	}
}

// tell fills in the words.
func (run *Run) tell(all []Fired) {
	p := run.Printer
	run.StartRule, run.StartArgs = all[0].Rule.Title, p.args(all[0])
	run.Start = p.State(all[0].After)
	for _, f := range all[1:] {
		s := RunStep{
			Rule:    f.Rule.Title,
			Args:    p.args(f),
			Actor:   "env",
			Line:    f.Rule.Ann.Line,
			Roles:   f.Rule.Ann.Roles,
			Say:     p.say(f),
			Subject: p.subject(f),
			Calls:   p.procedures(f),
			Changes: p.changes(f.Before, f.After),
			State:   p.State(f.After),
		}
		if i := f.Rule.ActorParam(); i >= 0 {
			s.Actor = s.Args[i].Value
		}
		if fault := f.Rule.Ann.Fault; fault != nil {
			s.Fault = fault.Kind
		}
		run.Steps = append(run.Steps, s)
	}
}

func (p *Printer) args(f Fired) []model.Arg {
	var args []model.Arg
	for i, q := range f.Rule.Params {
		args = append(args, model.Arg{Name: q.Name, Value: p.Value(q.Type, f.Values[i])})
	}
	return args
}

// State prints a state.
func (p *Printer) State(cells []Cell) model.State {
	s := model.State{Observed: p.observe(cells)}
	s.Vars = slices.Grow(s.Vars, len(cells))
	for i, c := range cells {
		if !p.hidden[i] {
			s.Vars = append(s.Vars, p.variable(i, c))
		}
	}
	return s
}

// variable prints the i-th simple variable of a state.
func (p *Printer) variable(i int, c Cell) model.Var {
	v := model.Var{Path: p.paths[i], Defined: c.defined, Type: traceType(p.types[i])}
	if c.defined {
		v.Value = p.Value(p.types[i], c.n)
	}
	return v
}

func (p *Printer) changes(before, after []Cell) []model.Change {
	var all []model.Change
	for i, from := range before {
		to := after[i]
		if differs := from.defined != to.defined || from.n != to.n; differs && !p.hidden[i] {
			all = append(all, model.Change{Path: p.paths[i], From: p.optional(i, from), To: p.optional(i, to), Type: traceType(p.types[i])})
		}
	}
	return all
}

func (p *Printer) optional(i int, c Cell) *string {
	if !c.defined {
		return nil
	}
	text := p.Value(p.types[i], c.n)
	return &text
}

// observe calls the observe functions, those of the given names or all, for
// every argument.
func (p *Printer) observe(cells []Cell, names ...string) []model.Observation {
	var all []model.Observation
	for _, f := range p.Model.Funcs {
		if !f.Observe || len(names) > 0 && !slices.Contains(names, f.Name) {
			continue
		}
		if len(f.Params) == 0 {
			all = append(all, model.Observation{Func: f.Name, Value: p.Call(f, nil, cells)})
			continue
		}
		t := f.Params[0].Type
		lo, hi := t.Bounds()
		for n := lo; n <= hi; n++ {
			arg := &syntax.Ident{Decl: &syntax.EnumMember{Index: n, Type: t}}
			all = append(all, model.Observation{Func: f.Name, Arg: p.Value(t, n), Value: p.Call(f, []syntax.Expr{arg}, cells)})
		}
	}
	return all
}

// Call prints the result of a function; "" if it fails.
func (p *Printer) Call(f *syntax.Func, args []syntax.Expr, cells []Cell) (text string) {
	attempt(func() {
		if c := p.run(slices.Clone(cells)).call(f, args).cells[0]; c.defined {
			text = p.Value(f.ResultType, c.n)
		}
	})
	return text
}

// say tells a step in the words of its annotation; without one, its name and
// arguments.
func (p *Printer) say(f Fired) string {
	if f.Rule.Ann.Say == nil {
		var values []string
		for _, a := range p.args(f) {
			values = append(values, a.Value)
		}
		if values == nil {
			return f.Rule.Title
		}
		return f.Rule.Title + "(" + strings.Join(values, ", ") + ")"
	}
	text := ""
	for _, piece := range f.Rule.Ann.Say.Pieces {
		switch {
		case piece.Choice != nil && slices.Contains(p.procedures(f), piece.Choice.Procedure):
			text += piece.Choice.Then
		case piece.Choice != nil:
			text += piece.Choice.Else
		case piece.Expr == nil:
			text += piece.Text
		case piece.Old:
			text += p.evaluated(piece.Expr, f, f.Before)
		default:
			text += p.evaluated(piece.Expr, f, f.After)
		}
	}
	return text
}

// procedures names those that a step calls, directly or not, until it ends or fails.
func (p *Printer) procedures(f Fired) (names []string) {
	r := p.run(slices.Clone(f.Before))
	r.calls = func(callee *syntax.Func) {
		if callee.ResultType == nil && !slices.Contains(names, callee.Name) {
			names = append(names, callee.Name)
		}
	}
	r.repeat(f)
	return names
}

// evaluated prints the value of an expression in the scope of a rule.
func (p *Printer) evaluated(e syntax.Expr, f Fired, cells []Cell) string {
	text := "undefined"
	attempt(func() {
		r := p.run(slices.Clone(cells))
		r.enter(f.Rule, f.Values)
		text = p.Value(e.Of(), r.value(e))
	})
	return text
}

// subject returns [RunStep.Subject]: c in "{c} lists the znodes", but not in "{c}'s lease expires".
func (p *Printer) subject(f Fired) string {
	say := f.Rule.Ann.Say
	if say == nil || len(say.Pieces) < 2 || say.Pieces[0].Expr == nil || !strings.HasPrefix(say.Pieces[1].Text, " ") {
		return ""
	}
	if say.Pieces[0].Old {
		return p.evaluated(say.Pieces[0].Expr, f, f.Before)
	}
	return p.evaluated(say.Pieces[0].Expr, f, f.After)
}

// String writes a step as a call: "Acquire(c1)".
func (s RunStep) String() string {
	var values []string
	for _, a := range s.Args {
		values = append(values, a.Value)
	}
	if values == nil {
		return s.Rule
	}
	return s.Rule + "(" + strings.Join(values, ", ") + ")"
}

// Take takes one step from a state. The failure is set if the step ends in one, and the error if the
// step cannot be taken.
func (m *Machine) Take(rules []*syntax.Rule, step Step, state []Cell) (Fired, *murphi.Failure, error) {
	trial := &Run{Machine: m}
	f, err := trial.fire(rules, step, state)
	return f, trial.Failure, err
}

// RunOf returns the run along steps that were taken, without the words, like [Rerun].
func (m *Machine) RunOf(path []Fired, failure *murphi.Failure) *Run {
	run := &Run{Machine: m, Path: path, Failure: failure}
	run.arrive()
	return run
}

// WithLastStepFrom returns the end of the run as it would be if its last step were taken from another
// state, whether or not it is enabled there.
func (run *Run) WithLastStepFrom(state []Cell) *Run {
	f := run.Path[len(run.Path)-1]
	next, early := run.Machine.Fire(f.Rule, f.Values, run.Machine.Look(state))

	other := *run
	other.Failure = nil
	other.Last = next
	if early != nil {
		other.Failure, other.Last = early.Failure, state
		other.failed, other.trail = f, nil
	}
	return &other
}
