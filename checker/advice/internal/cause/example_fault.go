package cause

import (
	"context"
	_ "embed"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/model/interpreter/retell"
	"lockcheck/model/murphi/syntax"
)

// The parts of the observer that finds a run with a fault and a handover.
var (
	//go:embed observer/fault-variables.murphi
	faultVariables string
	//go:embed observer/fault-invariants.murphi
	faultInvariants string
)

// A goal is a kind of run: one that violates an invariant of an observer.
type goal struct{ invariant, name string }

// missingGoals returns the runs that would illustrate a timed check better than example, the best first.
// example may be nil.
func missingGoals(check *plan.Plan, r *report.Report, example *checker.PropertyResult) []goal {
	isFault := func(step checker.Step) bool { return step.Fault != "" }
	if !check.Request.Timed || example != nil && slices.ContainsFunc(example.Trace.Steps, isFault) {
		return nil
	}
	fired := func(kind string) bool { return subject.Fired(check.Model, r.Result, kind) }
	if slices.ContainsFunc(check.Model.FaultKinds(), fired) {
		return []goal{
			{"example-fault-and-handover", "after the fault, the next client acquires the lock"},
			{"example-fault", "the fault does no harm"},
		}
	}

	// A model takes the step of a clock jump only if that ends a lease. The timeline shows a smaller one.
	if r.HarmlessJump != "" && (example == nil || !hasRivals(example.Trace)) {
		return []goal{{"example-handover", "the holder releases or renews before a clock jump of " + r.HarmlessJump + " could end its lease"}}
	}
	return nil
}

// runToGoal returns a shortest run to the first of an observer's goals that it can reach, or nil.
func runToGoal(ctx context.Context, check *plan.Plan, addObserver func(m *syntax.Model, client string), goals []goal, effort plan.Effort) (*checker.PropertyResult, error) {
	believes := subject.Believes(check.Model)
	if believes == nil {
		return nil, nil
	}
	extend := func(m *syntax.Model) error {
		addObserver(m, believes.Params[0].Type.String())
		return nil
	}

	for _, goal := range goals {
		answer := check.Try(ctx, plan.Change{Task: "an example", Properties: []string{goal.invariant}, Extend: extend, Advisory: true}, effort)
		if answer.Outcome() == plan.Refused { // the model has one of the observer's names
			return nil, answer.Bug()
		}

		res := answer.Result
		found := (&report.Report{Result: res}).Violation()
		if found == nil || found.Name != goal.invariant {
			continue
		}

		run, err := engine.Replay(found.Trace, check.Model, check.Ranks)
		if err != nil {
			return nil, err
		}
		times := found.Trace.Times
		if times != nil {
			if slow := retell.SlowTimes(run, check.Settings.Delay); slow != nil {
				times = slow
			}
		}
		trace := engine.NewRunJudge(check.Properties, check.TraceOptions()).Tell(run, times)
		return &checker.PropertyResult{Name: goal.name, Kind: report.Example, Depth: len(trace.Steps), Trace: trace}, nil
	}
	return nil, nil
}

// addFaultObserver adds the observer to an unchecked model. client names its type of clients.
func addFaultObserver(m *syntax.Model, client string) {
	syntax.InspectRules(m.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
		switch {
		case r.Kind != syntax.SimpleRule:
		case r.Ann.Fault != nil:
			r.Body = slices.Insert(r.Body, 0, subject.Call("example_fault"))
		default:
			r.Body = slices.Insert(r.Body, 0, subject.Call("example_step"))
		}
	})
	declarations, rules := subject.SplitRules(m)
	m.Items = slices.Concat(declarations, subject.ParseObserver(faultVariables, client).Items, rules, subject.ParseObserver(faultInvariants, client).Items)
}
