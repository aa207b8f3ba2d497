package verify

import (
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/resolve"
	"lockcheck/checker/verify/internal/subject"
)

// addFollowUps sets the commands that decide what the advice of a report has left undecided.
func (b adviceBuilder) addFollowUps() {
	p, r := b.plan, b.report
	common := *p // with the settings that explain and threshold take
	req := &common.meaning.Typed
	if req.Fair { // the named properties may need fairness
		req.Properties = nil
	}
	req.Fair, req.Prove = false, false
	req.Deadlock = nil
	req.AnyClients = ""
	r.ThresholdCommand = runner{&common}.Command(subject.Figures)

	req.Limits = Limits{}
	resolve.DropRequirements(req)
	if p.meaning.Implied {
		resolve.SelectImpliedCheck(req)
	}
	if kinds := undecidedKinds(r); kinds != nil { // explain tries only the faults that it is given
		req.Faults = strings.Join(kinds, ",")
	}
	r.ExplainCommand = common.command()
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
