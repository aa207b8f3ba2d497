package checker

import (
	"lockcheck/checker/internal/search/counterexample"
	"lockcheck/checker/internal/search/property"
	"lockcheck/checker/naive"
	"lockcheck/model"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// traceBuilder turns paths into traces with names and values.
type traceBuilder struct {
	sys   model.System
	opt   *Options
	name  string // of the model, for reports
	table *property.Table
}

func newTraceBuilder(sys model.System, opt *Options) traceBuilder {
	return traceBuilder{sys, opt, modelName(opt.Tree), property.NewTable(sys, opt.Tree, opt.Deadlock != DeadlockOff)}
}

// traceOf returns a trace that has only the numbers of a path.
func (s *traceBuilder) traceOf(p *counterexample.Path) *Trace {
	t := &Trace{Instances: make([]model.Instance, len(p.Steps)), StartInstance: p.Start}
	for i, id := range p.Steps {
		t.Instances[i] = s.sys.Instance(id)
	}
	return t
}

// traceOfRun describes a run of the interpreter. For aboutTokens, see [Trace.narrate].
func (s *traceBuilder) traceOfRun(run *naive.Run, aboutTokens bool) *Trace {
	t := &Trace{StartInstance: uint32(run.StartNumber())}
	for _, step := range run.Taken() {
		t.Instances = append(t.Instances, model.Instance(step))
	}
	t.fill(run)
	t.narrate(s.opt.Tree, run, aboutTokens)
	return t
}

// replay completes t by running it on the reference interpreter, which is
// independent of the machine that found it. delay is nil unless t has times. A
// trace that does not replay, or does not violate the row, is an internal error.
func (s *traceBuilder) replay(row int, t *Trace, delay func(*syntax.Rule) murphi.Delay) (*Trace, error) {
	if s.opt.Tree == nil {
		s.nameSteps(t)
		return t, nil
	}
	run, err := t.Replay(s.opt.Tree, s.opt.Ranks)
	if err != nil {
		return nil, s.internalError(row, "trace does not replay: "+err.Error())
	}
	if delay != nil {
		if err := run.CheckTimes(delay, t.Times); err != nil {
			return nil, s.internalError(row, err.Error())
		}
	}
	t.fill(run)
	if !s.explain(row, run, t) {
		return nil, s.internalError(row, "trace does not end in a violation")
	}
	return t, nil
}

// nameSteps gives a trace the little that a system without a tree says about its steps.
func (s *traceBuilder) nameSteps(t *Trace) {
	rules := s.sys.Rules()
	for _, instance := range t.Instances {
		step := Step{Rule: rules[instance.Rule].Name, Actor: "env"}
		if rules[instance.Rule].Fault {
			step.Fault = step.Rule
		}
		t.Steps = append(t.Steps, step)
	}
}

// explain completes t as a counterexample. It reports false if the run does not
// violate the row.
func (s *traceBuilder) explain(row int, run *naive.Run, t *Trace) bool {
	why, ok := s.why(row, run)
	if !ok {
		return false
	}
	t.Why = newWhy(why)
	c := &s.table.Rows[row]
	aboutTokens := namesTokens(c.Name, why.Expr)
	t.narrate(s.opt.Tree, run, aboutTokens)
	if c.Kind == property.Liveness && t.Times == nil {
		hang := run.Hang(s.property(c), maxHangStates)
		t.Why.Clients = hang.Names
		if longer := run.ContinueHang(hang); longer != nil {
			t.Continued = s.traceOfRun(longer, aboutTokens)
		}
	}
	if client := run.FailedClient(); client != "" {
		t.Why.Clients = []string{client}
	}
	if c.Kind != property.Liveness && c.Kind != property.Deadlock {
		t.Decisive = run.Decisive(func(run *naive.Run) bool { _, ok := s.why(row, run); return ok })
	}
	return true
}

func (s *traceBuilder) internalError(row int, reason string) error {
	return &InternalError{Model: s.name, Reason: reason + ": " + s.table.Rows[row].Name}
}

// Replay has the interpreter run a trace again, on its model.
func (t *Trace) Replay(m *murphi.Model, ranks bool) (*naive.Run, error) {
	return t.rerun(naive.Replay, m, ranks)
}

func (t *Trace) rerun(run func(*syntax.Model, naive.Step, []naive.Step, bool) (*naive.Run, error), m *syntax.Model, ranks bool) (*naive.Run, error) {
	start, err := naive.StartStep(m, int(t.StartInstance), ranks)
	if err != nil {
		return nil, err
	}
	steps := make([]naive.Step, len(t.Instances))
	for i, id := range t.Instances {
		steps[i] = naive.Step(id)
	}
	return run(m, start, steps, ranks)
}

// maxConfirmStates bounds the interpreter's confirmation of a liveness
// violation.
const maxConfirmStates = 1000

// maxHangStates bounds the interpreter's search for the clients that are stuck.
const maxHangStates = 5000

// why asks the interpreter why the claim is broken at the end of run. It
// reports false if it is not.
func (s *traceBuilder) why(row int, run *naive.Run) (naive.Why, bool) {
	switch c := &s.table.Rows[row]; c.Kind {
	case property.Invariant:
		return run.Why(s.property(c))
	case property.Liveness:
		why, ok := run.Why(s.property(c))
		return why, ok && run.Stuck(s.property(c), maxConfirmStates)
	case property.Deadlock:
		return naive.Why{}, run.Deadlocked(naive.Deadlock(s.opt.Deadlock))
	}
	return run.WhyFailed(func(f *murphi.Failure) bool { return s.table.FailureRow(f) == row })
}

func (s *traceBuilder) property(c *property.Row) *murphi.Rule {
	return s.opt.Tree.Properties[s.sys.Properties()[c.System].Tree]
}

// fill copies the states and steps of a run.
func (t *Trace) fill(run *naive.Run) {
	t.Start, t.StartRule, t.StartArgs = run.Start, run.StartRule, run.StartArgs
	for i := range run.Steps {
		t.Steps = append(t.Steps, StepOf(&run.Steps[i]))
	}
	if n := len(t.Steps); n > 0 {
		t.Steps[n-1].Failure = run.Failure
	}
	t.Flows = run.Flows()
}

// StepOf converts a step of the interpreter.
func StepOf(n *naive.RunStep) Step {
	return Step{
		Rule: n.Rule, Args: n.Args, Actor: n.Actor, Fault: n.Fault,
		Line: n.Line, Roles: n.Roles, Say: n.Say, Subject: n.Subject, Calls: n.Calls, Changes: n.Changes, State: n.State,
	}
}

// defined is the value of a variable, nil when it is undefined.
func defined(v naive.Var) *string {
	if !v.Defined {
		return nil
	}
	return &v.Value
}

func newWhy(n naive.Why) Why {
	why := Why{Expr: n.Expr, FalseConjunct: n.FalseConjunct, Failure: n.Failure, Starved: n.Starved}
	for _, v := range n.Values {
		why.Values = append(why.Values, Change{Path: v.Path, To: defined(v), Type: v.Type})
	}
	return why
}
