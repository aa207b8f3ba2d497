package verify

import (
	"slices"

	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/internal/advice"
	"lockcheck/checker/verify/internal/advice/repair"
	"lockcheck/checker/verify/internal/subject"
)

// addOtherRepair sets [report.Exposure.Other], without a search. repairs has found the fix, or is nil.
func (b adviceBuilder) addOtherRepair(repairs *repair.Search) {
	e := b.report.Exposure
	if e == nil || repairs == nil {
		return
	}
	e.Other = repairs.Other(e.Fix)
	if e.Other != nil {
		e.Other.Command = b.plan.commandOfOther(e.Other)
	}
}

// commandOfOther returns the arguments of "lockcheck check" for the user's lock with a repair. They have
// the default faults, because no search has tried the user's, which may take hours or do a lesser harm.
func (p *Plan) commandOfOther(other *report.OtherRepair) string {
	usual := *p
	usual.meaning.Implied = false
	req := &usual.meaning.Typed
	req.Faults = ""
	req.Properties, req.Invariants = nil, nil
	req.Timed = false
	req.Fair = false
	req.Prove = false
	req.Deadlock = nil
	request.DropSizedFaults(req)

	req.Params = subject.Merged(req.Params, nil)
	for _, kind := range p.Model.FaultKinds() {
		for _, flag := range subject.SizeFlags(p.Model, kind) {
			delete(req.Params, flag)
		}
	}
	if other.Kind == report.VersionCheckRepair { // it checks no token, and Redlock refuses one that nothing checks
		delete(req.Params, p.Target.FlagOf("token"))
		delete(req.Params, p.Target.FlagOf("reads"))
		delete(req.Params, "counter")
	}

	if p.mayHaveOtherFlaws() {
		return runner{&usual}.CommandWith(other.Params, other.Property)
	}
	return runner{&usual}.CommandWith(other.Params)
}

// mayHaveOtherFlaws reports whether the default properties may fail even if the data is protected, as they
// do for a lock that can get stuck.
func (p *Plan) mayHaveOtherFlaws() bool {
	config := p.config()
	changesLock := func(flag string) bool { return flag != "--"+config.FlagOf("workload")+" rmw" }
	showsOneBug := config.Entry.Base == "" && config.Entry.Faults != "" // its own faults are those that show it
	return showsOneBug || slices.ContainsFunc(advice.Suspects(config), changesLock)
}
