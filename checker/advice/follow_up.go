package advice

import (
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/advice/internal/cause"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// addFollowUps sets the commands that decide what the advice of a report has left undecided.
func (b adviceBuilder) addFollowUps() {
	p, r := b.plan, b.report
	common := *p // with the settings that explain and threshold take
	req := &common.Typed
	if req.Fair { // the named properties may need fairness
		req.Properties = nil
	}
	req.Fair, req.Prove = false, false
	req.Deadlock = nil
	req.AnyClients = ""
	r.ThresholdCommand = common.ThresholdCommand()
	if r.Exposure != nil && b.leavesTakeoverOpen() {
		r.Exposure.TakeoverCommand = takeoverCommand(&common)
	}

	req.Limits = request.Limits{}
	request.DropRequirements(req)
	if p.Implied {
		request.SelectImpliedCheck(req)
	}
	if kinds := undecidedKinds(r); kinds != nil { // explain tries only the faults that it is given
		req.Faults = strings.Join(kinds, ",")
	}
	r.ExplainCommand = common.Command()
}

// leavesTakeoverOpen reports whether the user names a crash but no limit for the takeover, and threshold
// has a figure for that. It has none for a lock that fails without any fault.
func (b adviceBuilder) leavesTakeoverOpen() bool {
	p, r := b.plan, b.report
	isCrash := func(fault string) bool {
		kind, _, _ := strings.Cut(fault, "=")
		return strings.TrimSpace(kind) == "crash"
	}
	namesCrash := slices.ContainsFunc(strings.Split(p.Typed.Faults, ","), isCrash)
	if !namesCrash || p.Request.MaxFailover != "" {
		return false
	}

	violation := r.Violation()
	needsNoFault := violation != nil && (r.Faultless.Violated || !cause.HasFault(violation.Trace))
	return !needsNoFault && subject.DeclaresTakeover(p.Entry, p.Model)
}

// takeoverCommand returns the arguments of "lockcheck threshold" for the plan's lock, without its faults.
func takeoverCommand(p *plan.Plan) string {
	faultless := *p
	faultless.Typed.Timed = false
	request.DropSizedFaults(&faultless.Typed)
	return faultless.ThresholdCommand()
}

// undecidedKinds returns the faults whose effect is the most important undecided question of a report, or nil.
func undecidedKinds(r *report.Report) (kinds []string) {
	e := r.Exposure
	if e == nil {
		return nil
	}
	hasFix := r.Result.Verdict == checker.Unsafe
	if hasFix && (e.Fix == nil || e.Fix.RestUndecided) {
		return nil
	}

	undecided := e.UndecidedFaults(hasFix)
	if len(undecided) > 0 && hasFix { // without these, it would find another fix
		for _, own := range r.Config.Faults {
			kinds = append(kinds, own.Kind)
		}
	}
	for _, effect := range undecided {
		if !slices.Contains(kinds, effect.Kind) {
			kinds = append(kinds, effect.Kind)
		}
	}
	return kinds
}
