package verify

import (
	"slices"

	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/caveat"
	"lockcheck/specs"
)

// Source code may use a feature that the model does not cover, such as a retry delay. Most checks
// hold whatever that feature does, so this file warns only those that it affects.

// A takeoverScope says whether a result states a takeover time even without --max-failover.
type takeoverScope bool

const (
	withTakeoverTime    takeoverScope = true
	withoutTakeoverTime takeoverScope = false
)

// withOmissions returns req with the warnings for its check.
func (a *configAlternatives) withOmissions(req Request, scope takeoverScope) Request {
	if a.noTakeoverTime != nil {
		req.NoTakeoverTime = a.noTakeoverTime.Error()
	}
	if a.omissions == nil {
		return req
	}
	p, err := a.target.Plan(req)
	if err != nil { // the check reports it
		return req
	}

	hasTakeoverTime := scope == withTakeoverTime || req.MaxFailover != ""
	var warnings []specs.Caveat
	for _, omission := range a.omissions {
		isAsked := omission.Affects == specs.TakeoverTime && hasTakeoverTime || p.searchesFor(omission.Affects)
		if isAsked && !p.models(omission.Uncovered) {
			warnings = append(warnings, omission.Caveat)
		}
	}
	req.Caveats = slices.Concat(req.Caveats, caveat.FromCatalogue(warnings))
	return req
}

// searchesFor reports whether the user's check has a property of a guarantee. The takeover time is none.
func (p *Plan) searchesFor(guarantee specs.Guarantee) bool {
	isSafety := func(name string) bool { return name != "recoverable" && name != report.RunTimeError }
	switch guarantee {
	case specs.Safety:
		return !p.implied && slices.ContainsFunc(p.Properties, isSafety)
	case specs.Recovery:
		return slices.Contains(p.Properties, "recoverable")
	}
	return false
}

// models reports whether the check has the flag that stands for a feature.
func (p *Plan) models(feature *specs.Uncovered) bool {
	if feature.Value != "" {
		return p.Settings.Params[feature.Flag] == feature.Value
	}
	return feature.Flag != "" && p.Request.Params[feature.Flag] != ""
}
