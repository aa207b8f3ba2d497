package takeover

import (
	"cmp"
	_ "embed"
	"errors"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/model"
	"lockcheck/model/murphi/syntax"
)

// This file lets a result show the run of a user's model that misses --max-failover. The model lacks the
// property fails-over, so the run belongs to a derived check that has it. That check hurries nothing, so a
// trace has only the model's own rules, and a recording does not depend on how its run was found.

//go:embed observer/shown.murphi
var shownPart string

const requiredFlag = "max-failover"

// A MissedTakeover is a result that violates fails-over, and the check on whose model its trace runs.
type MissedTakeover struct {
	Check  *plan.Plan
	Result *checker.Result
}

// ShownCheck returns the check of a [MissedTakeover] again, from what a report or a recording keeps of it:
// its durations, by flag. params replace those of c, and may be nil.
func ShownCheck(c *plan.Plan, params, durations map[string]string) (*plan.Plan, error) {
	if durations[waitFlag] == "" {
		return oldRunCheck(c, durations)
	}
	return shownCheck(c, params, durations[waitFlag], durations[requiredFlag], newObserver)
}

// shownCheck is [ShownCheck] with the observer that observe returns.
func shownCheck(c *plan.Plan, params map[string]string, deadline, required string, observe func(*syntax.Model, *plan.Plan) *observer) (*plan.Plan, error) {
	if hasProperty(c.Model, subject.FailsOver) {
		return nil, errors.New("the model has its own property " + subject.FailsOver)
	}
	if lack := lackForTakeover(c); lack != nil {
		return nil, errors.New(lack.Why)
	}
	return c.With(plan.Change{
		Timed:      true,
		Safety:     true,
		Faults:     oneCrash,
		Params:     params,
		Properties: []string{subject.FailsOver},
		Durations:  map[string]string{waitFlag: deadline, requiredFlag: required},
		Extend:     func(m *syntax.Model) error { return observe(m, c).finish(shownPart) },
	})
}

// show moves the late run of a search with the observer o to its [ShownCheck]. It returns nil if that fails.
func (r *Rival) show(found plan.Answer, o *observer, deadline time.Duration) *MissedTakeover {
	required := cmp.Or(r.check.Request.MaxFailover, deadline.String())
	shown, err := ShownCheck(r.check, r.params(), map[string]string{waitFlag: deadline.String(), requiredFlag: required})
	if err != nil {
		return nil
	}

	originals := o.originalsOf(found.Plan.Model.Rules)
	late := propertyOf(found.Result, isLate)
	run := &checker.Trace{StartInstance: late.Trace.StartInstance, Times: late.Trace.Times}
	for _, taken := range late.Trace.Instances {
		run.Instances = append(run.Instances, model.Instance{Rule: originals[taken.Rule], Args: taken.Args})
	}
	late.Name = subject.FailsOver
	late.Trace = run

	missed := new(*found.Result)
	missed.Limit = nil // the violation is decided, whatever ended the search
	missed.Covers = nil
	missed.Rules = o.countsOfOriginals(found.Rules)
	missed.Properties = []checker.PropertyResult{late}
	if noError := propertyOf(found.Result, report.RunTimeError); noError.Trace == nil {
		missed.Properties = append(missed.Properties, noError)
	}
	if engine.NewRunJudge(shown.Properties, shown.TraceOptions()).AgainAll(missed, shown.Settings.Delay) != nil {
		return nil
	}
	return &MissedTakeover{Check: shown, Result: missed}
}

// originalsOf returns for each rule the number that it has without the hurried copies. A copy follows its
// original, and gets that number.
func (o *observer) originalsOf(rules []*syntax.Rule) (numbers []int) {
	last := -1
	for _, rule := range rules {
		if _, isCopy := o.addedAs(rule.Name); !isCopy {
			last++
		}
		numbers = append(numbers, last)
	}
	return numbers
}

// countsOfOriginals adds the counts of each hurried copy to those of its original.
func (o *observer) countsOfOriginals(counts []checker.RuleCount) (merged []checker.RuleCount) {
	for _, count := range counts {
		if _, isCopy := o.addedAs(count.Name); !isCopy {
			merged = append(merged, count)
			continue
		}
		original := &merged[len(merged)-1]
		original.Enabled += count.Enabled
		original.Taken += count.Taken
	}
	return merged
}
