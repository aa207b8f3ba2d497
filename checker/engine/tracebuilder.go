package engine

import (
	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/counterexample"
	"lockcheck/model"
	"lockcheck/model/interpreter"
	"lockcheck/model/interpreter/retell"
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
	return traceBuilder{sys, opt, modelName(opt.Tree), property.NewTable(sys, opt.Tree, opt.Deadlock != checker.DeadlockOff)}
}

// traceOf returns a trace that has only the numbers of a path.
func (s *traceBuilder) traceOf(p *counterexample.Path) *checker.Trace {
	t := &checker.Trace{Instances: make([]model.Instance, len(p.Steps)), StartInstance: p.Start}
	for i, id := range p.Steps {
		t.Instances[i] = s.sys.Instance(id)
	}
	return t
}

// traceOfRun describes a run of the interpreter. For aboutTokens, see [Trace.narrate].
func (s *traceBuilder) traceOfRun(run *interpreter.Run, aboutTokens bool) *checker.Trace {
	t := &checker.Trace{StartInstance: uint32(run.StartNumber())}
	for _, step := range run.Taken() {
		t.Instances = append(t.Instances, model.Instance(step))
	}
	fillTrace(t, run)
	narrate(t, s.opt.Tree, run, aboutTokens)
	return t
}

// replay completes t by running it on the reference interpreter, which is
// independent of the machine that found it. delay is nil unless t has times. A
// trace that does not replay, or does not violate the row, is an internal error.
func (s *traceBuilder) replay(row int, t *checker.Trace, delay func(*syntax.Rule) murphi.Delay) (*checker.Trace, error) {
	if s.opt.Tree == nil {
		s.nameSteps(t)
		return t, nil
	}
	run, err := Replay(t, s.opt.Tree, s.opt.Ranks)
	if err != nil {
		return nil, s.internalError(row, "trace does not replay: "+err.Error())
	}
	if delay != nil {
		if err := run.CheckTimes(delay, t.Times); err != nil {
			return nil, s.internalError(row, err.Error())
		}
	}
	fillTrace(t, run)
	if !s.explain(row, run, t) {
		return nil, s.internalError(row, "trace does not end in a violation")
	}
	return t, nil
}

// nameSteps gives a trace the little that a system without a tree says about its steps.
func (s *traceBuilder) nameSteps(t *checker.Trace) {
	rules := s.sys.Rules()
	for _, instance := range t.Instances {
		step := checker.Step{Rule: rules[instance.Rule].Name, Actor: "env"}
		if rules[instance.Rule].Fault {
			step.Fault = step.Rule
		}
		t.Steps = append(t.Steps, step)
	}
}

// explain completes t as a counterexample. It reports false if the run does not
// violate the row.
func (s *traceBuilder) explain(row int, run *interpreter.Run, t *checker.Trace) bool {
	why, ok := s.why(row, run)
	if !ok {
		return false
	}
	t.Why = newWhy(why)
	c := &s.table.Rows[row]
	aboutTokens := namesTokens(c.Name, why.Expr)
	narrate(t, s.opt.Tree, run, aboutTokens)
	if c.Kind == property.Liveness && t.Times == nil {
		hang := retell.FindHang(run, s.property(c), maxHangStates)
		t.Why.Clients = hang.Names
		if longer := retell.ContinueHang(run, hang); longer != nil {
			t.Continued = s.traceOfRun(longer, aboutTokens)
		}
	}
	if client := retell.FailedClient(run); client != "" {
		t.Why.Clients = []string{client}
	}
	if c.Kind != property.Liveness && c.Kind != property.Deadlock {
		t.Decisive = retell.Decisive(run, func(run *interpreter.Run) bool { _, ok := s.why(row, run); return ok })
	}
	return true
}

func (s *traceBuilder) internalError(row int, reason string) error {
	return &checker.InternalError{Model: s.name, Reason: reason + ": " + s.table.Rows[row].Name}
}

// Replay has the interpreter run a trace again, on its model.
func Replay(t *checker.Trace, m *syntax.Model, ranks bool) (*interpreter.Run, error) {
	return rerun(t, interpreter.Replay, m, ranks)
}

func rerun(t *checker.Trace, run func(*syntax.Model, interpreter.Step, []interpreter.Step, bool) (*interpreter.Run, error), m *syntax.Model, ranks bool) (*interpreter.Run, error) {
	start, err := interpreter.StartStep(m, int(t.StartInstance), ranks)
	if err != nil {
		return nil, err
	}
	steps := make([]interpreter.Step, len(t.Instances))
	for i, id := range t.Instances {
		steps[i] = interpreter.Step(id)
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
func (s *traceBuilder) why(row int, run *interpreter.Run) (interpreter.Why, bool) {
	switch c := &s.table.Rows[row]; c.Kind {
	case property.Invariant:
		return run.Why(s.property(c))
	case property.Liveness:
		why, ok := run.Why(s.property(c))
		return why, ok && run.Stuck(s.property(c), maxConfirmStates)
	case property.Deadlock:
		return interpreter.Why{}, run.Deadlocked(interpreter.Deadlock(s.opt.Deadlock))
	}
	return run.WhyFailed(func(f *murphi.Failure) bool { return s.table.FailureRow(f) == row })
}

func (s *traceBuilder) property(c *property.Row) *syntax.Rule {
	return s.opt.Tree.Properties[s.sys.Properties()[c.System].Tree]
}

// fillTrace copies the states and steps of a run.
func fillTrace(t *checker.Trace, run *interpreter.Run) {
	t.Start, t.StartRule, t.StartArgs = run.Start, run.StartRule, run.StartArgs
	for i := range run.Steps {
		t.Steps = append(t.Steps, StepOf(&run.Steps[i]))
	}
	if n := len(t.Steps); n > 0 {
		t.Steps[n-1].Failure = run.Failure
	}
	t.Flows = retell.Flows(run)
}

// StepOf converts a step of the interpreter.
func StepOf(n *interpreter.RunStep) checker.Step {
	return checker.Step{
		Rule: n.Rule, Args: n.Args, Actor: n.Actor, Fault: n.Fault,
		Line: n.Line, Roles: n.Roles, Say: n.Say, Subject: n.Subject, Calls: n.Calls, Changes: n.Changes, State: n.State,
	}
}

// defined is the value of a variable, nil when it is undefined.
func defined(v model.Var) *string {
	if !v.Defined {
		return nil
	}
	return &v.Value
}

func newWhy(n interpreter.Why) checker.Why {
	why := checker.Why{Expr: n.Expr, FalseConjunct: n.FalseConjunct, Failure: n.Failure, Starved: n.Starved}
	for _, v := range n.Values {
		why.Values = append(why.Values, model.Change{Path: v.Path, To: defined(v), Type: v.Type})
	}
	return why
}
