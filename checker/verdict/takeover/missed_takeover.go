package takeover

import (
	"errors"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/internal/subject"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/model/murphi/syntax"
)

// This file lets a result show the run of a user's model that misses --max-failover. The model lacks the
// property fails-over, so the run belongs to a derived check that has it.

// A MissedTakeover is a result that violates fails-over, and the check on whose model its trace runs.
type MissedTakeover struct {
	Check  *plan.Plan
	Result *checker.Result
}

// TakeoverCheck returns the check of a [MissedTakeover] again, from what a report or a recording keeps of
// it: its durations, by flag. A late run is timed, and a stuck one has none.
func TakeoverCheck(c *plan.Plan, durations map[string]string) (*plan.Plan, error) {
	if deadline, isLate := durations[deadlineFlag]; isLate {
		return lateCheck(c, deadline, durations[requiredFlag])
	}
	if overdue, isSlow := durations[overdueFlag]; isSlow {
		return slowRivalCheck(c, overdue, durations[requiredFlag])
	}
	return stuckCheck(c, OneCrash)
}

const requiredFlag = "max-failover"

// errOwnProperty says that a violation of fails-over is about the model's own property.
var errOwnProperty = errors.New("the model has its own property " + subject.FailsOver)

func hasProperty(m *syntax.Model, name string) bool {
	return slices.ContainsFunc(m.Properties, func(r *syntax.Rule) bool { return r.Title == name && !r.Uncalled })
}

// lateCheck returns a check with the rules that a [Hold] searches. It violates fails-over if a crashed
// holder's lock stands at the deadline. Its steps do not report to the observer, since a trace would show that.
func lateCheck(c *plan.Plan, deadline, required string) (*plan.Plan, error) {
	if hasProperty(c.Model, subject.FailsOver) {
		return c, errOwnProperty
	}
	believes := subject.Believes(c.Model)
	if believes == nil {
		return c, errors.New("the model lacks the observe function `believes`")
	}

	client := believes.Params[0].Type.String()
	return c.With(plan.Change{
		Timed:      true,
		Faults:     OneCrash,
		Properties: []string{subject.FailsOver},
		Durations:  map[string]string{deadlineFlag: deadline, requiredFlag: required},
		Extend: func(m *syntax.Model) error {
			addHoldObserver(m, client)
			shown := subject.ParseObserver(holdShown, client)
			m.Head.Durations = append(m.Head.Durations, shown.Head.Durations...)
			m.Items = append(m.Items, shown.Items...)
			return nil
		},
	})
}

// Run returns a run that shows an overrun which was found. It returns nil if a limit prevents that, or
// the check has no --max-failover to miss.
func (h *Hold) Run(found Overrun) *MissedTakeover {
	required := h.check.Request.MaxFailover
	if required == "" {
		return nil
	}
	h.oracle.Left = budget.TakeoverRun
	searched, res, _ := h.oracle.Result(found.deadline)
	if res == nil {
		return nil
	}
	evidence := propertyOf(res, found.evidence).Trace
	if evidence == nil {
		return nil
	}

	deadline, _ := searched.DurationOf(deadlineFlag)
	shown, err := lateCheck(h.check, deadline.Text, required)
	if err != nil {
		return nil
	}
	run := untilDeadline(evidence)
	missed := *res
	missed.Limit = nil // the violation is decided, whatever ended the search
	missed.Covers = nil
	missed.Properties = []checker.PropertyResult{{
		Name: subject.FailsOver, Kind: "invariant", Decision: checker.Violated, Depth: len(run.Instances), Trace: run,
	}}
	missed.Properties = append(missed.Properties, propertyOf(res, report.RunTimeError)) // undecided past the budget
	if engine.NewRunJudge(shown.Properties, shown.TraceOptions()).AgainAll(&missed, shown.Settings.Delay) != nil {
		return nil
	}
	return &MissedTakeover{Check: shown, Result: &missed}
}

// propertyOf returns what a result says about a property, which is undecided if it lacks that.
func propertyOf(res *checker.Result, name string) checker.PropertyResult {
	for _, p := range res.Properties {
		if p.Name == name {
			return p
		}
	}
	return checker.PropertyResult{Name: name, Decision: checker.Undecided}
}

// untilDeadline returns the numbers and times of a late run's steps, up to the one that passes the deadline.
func untilDeadline(run *checker.Trace) *checker.Trace {
	end := 1 + slices.IndexFunc(run.Steps, func(step checker.Step) bool { return step.Rule == "TakeoverDeadline" })
	return &checker.Trace{StartInstance: run.StartInstance, Instances: run.Instances[:end], Times: run.Times[:end]}
}
