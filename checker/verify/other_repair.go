package verify

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/internal/advice"
	"lockcheck/checker/verify/internal/advice/repair"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/subject/probe"
)

// otherRepairStates limits the search that tries another repair under the user's faults.
const otherRepairStates = 100_000

// addOtherRepair sets [report.Exposure.Other]. repairs has found the fix, or is nil.
func (b adviceBuilder) addOtherRepair(ctx context.Context, repairs *repair.Search) error {
	e := b.report.Exposure
	if e == nil || repairs == nil {
		return nil
	}
	other := repairs.Other(e.Fix)
	if other == nil {
		return nil
	}

	lock := b.plan.forOtherRepair(other)
	typed := &lock.meaning.Typed
	if typed.Faults == "" && !typed.Timed && !request.HasSizedFault(typed) { // every such repair withstands the default faults
		other.Command = lock.commandOfOther(other, b.plan.mayHaveOtherFlaws())
		e.Other = other
		return nil
	}

	trial, err := lock.with(subject.Change{Params: other.Params, Force: true, Advisory: true, Task: "another repair"})
	if err != nil { // the repair does not suit the user's faults
		return probe.Bug(err)
	}
	effort := subject.Effort{States: otherRepairStates, NoTraces: true, Until: []string{other.Property}}
	answer, err := probe.Decide(probe.WithBudget(ctx, adviceWork), trial.subject(), effort)
	if err != nil || slices.ContainsFunc(answer.Violated(), words.LosesData) {
		return probe.Bug(err)
	}
	if answer.Holds(other.Property) {
		other.Command = lock.commandOfOther(other, answer.Verdict != checker.Safe)
	}
	e.Other = other
	return nil
}

// forOtherRepair returns a copy of p to which a repair can be added. It keeps the user's faults, and has the
// default properties, since the repair may change the job.
func (p *Plan) forOtherRepair(other *report.OtherRepair) *Plan {
	lock := *p
	lock.meaning.Implied = false
	for _, req := range []*request.Request{&lock.Request, &lock.meaning.Typed} {
		req.Properties, req.Invariants = nil, nil
		req.Fair = false
		req.Prove = false
		req.Deadlock = nil

		req.Params = subject.Merged(req.Params, nil)
		if other.Kind == report.VersionCheckRepair { // it checks no token, and Redlock refuses one that nothing checks
			delete(req.Params, p.Target.FlagOf("token"))
			delete(req.Params, p.Target.FlagOf("reads"))
			delete(req.Params, "counter")
		}
	}
	return &lock
}

// commandOfOther returns the arguments of "lockcheck check" for the user's lock with a repair. If the lock
// has other flaws, they select the property that the repair is for.
func (p *Plan) commandOfOther(other *report.OtherRepair, hasOtherFlaws bool) string {
	if hasOtherFlaws {
		return runner{p}.CommandToPass(other.Params, false, other.Property)
	}
	return runner{p}.CommandToPass(other.Params, false)
}

// mayHaveOtherFlaws reports whether the default properties may fail even if the data is protected, as they
// do for a lock that can get stuck.
func (p *Plan) mayHaveOtherFlaws() bool {
	config := p.config()
	changesLock := func(flag string) bool { return flag != "--"+config.FlagOf("workload")+" rmw" }
	showsOneBug := config.Entry.Base == "" && config.Entry.Faults != "" // its own faults are those that show it
	return showsOneBug || slices.ContainsFunc(advice.Suspects(config), changesLock)
}
