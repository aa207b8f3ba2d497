package verify

import (
	"errors"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/caveat"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// This file says how the durations bear on a plan, and makes its plans with and without them.

// givesDurations reports whether an untimed request sets durations that a timed check could use. Its
// SAFE must then hold with those durations too.
func (p *Plan) givesDurations() bool {
	req := &p.Request
	given := func(d murphi.DurationSetting) bool { return req.Params[d.Flag] != "" }
	return !req.Timed && !req.Fair && slices.ContainsFunc(p.Settings.Durations, given)
}

// durationNeed says how far the plan's verdict depends on durations that its own search ignores.
func (p *Plan) durationNeed() report.Need {
	switch {
	case p.Request.Cover != "":
		return report.NotNeeded
	case p.givesDurations():
		return report.Required
	case p.Target.IgnoresOwnTimers(&p.Request) && !p.restrictedUntimed():
		return report.BestEffort
	}
	return report.NotNeeded
}

// restrictedUntimed reports whether the model declares that its untimed check assumes what its
// durations need not ensure. Its default durations then only add a caveat, and cannot overturn a
// SAFE.
func (p *Plan) restrictedUntimed() bool {
	restrictions := p.config().Restrictions(p.Settings.Params)
	return slices.ContainsFunc(restrictions, func(r specs.Restriction) bool { return r.Untimed })
}

// Coverage says for which durations the properties that hold in the plan's untimed check hold too.
// r is the report of that check, or nil to ask before the search.
func (p *Plan) Coverage(r *report.Report) report.Coverage { return caveat.Coverage(p.config(), r) }

// ForAllDurations returns an untimed plan whose properties, if they hold, also hold for p with any
// durations. It returns nil if there is none.
func (p *Plan) ForAllDurations() *Plan {
	change := caveat.WorstTiming(p.config())
	change.Advisory = p.advisory
	q, err := p.with(change)
	if err != nil || q.Coverage(nil) != report.AllDurations {
		return nil
	}
	return q
}

// AsTimed returns the timed counterpart of an untimed plan whose request
// sets durations, and nil for any other plan.
func (p *Plan) AsTimed() (*Plan, error) {
	if !p.givesDurations() || p.Request.Prove {
		return nil, nil
	}
	return p.timedPlan(p.Request)
}

var errNoTimedProperty = errors.New("the requested properties are not checked in bounded time")

// timedPlan plans a variation of p's request, without what a timed check cannot do.
func (p *Plan) timedPlan(req Request) (*Plan, error) {
	req.Timed = true
	req.Deadlock = nil
	req.Outage = ""
	req.OutageKind = ""
	req.MaxFailover = ""
	req.RunDir = ""
	req.Resume = false
	req.AllShortest = false
	req.Next = 0
	req.Prove = false
	req.Properties = slices.DeleteFunc(slices.Clone(req.Properties), func(name string) bool {
		return slices.ContainsFunc(p.Model.Properties, func(r *murphi.Rule) bool {
			return r.Prop == murphi.Liveness && r.Title == respell(name, p.Properties)
		})
	})
	if len(req.Properties) == 0 && len(p.Request.Properties) > 0 {
		return nil, errNoTimedProperty
	}
	q, err := p.Target.Plan(req)
	if refused, ok := errors.AsType[*RequestError](err); ok && refused.Flag == "property" && slices.Contains(req.Properties, refused.Value) {
		// It has no timed form, like no-deadlock, but the other properties may.
		req.Properties = slices.DeleteFunc(req.Properties, func(name string) bool { return name == refused.Value })
		return p.timedPlan(req)
	}
	if err == nil {
		q.asked.Limits = p.asked.Limits
	}
	return q, err
}

// timedForVerdict returns the plan with its durations. The probes of several faults share one timed
// program, unless they name properties, of which [Plan.timedPlan] may have to drop some.
func (p *Plan) timedForVerdict() (*Plan, error) {
	if p.probe && p.varies && len(p.Request.Properties) == 0 {
		return p.with(subject.Change{Timed: true, Safety: true, Probe: true})
	}
	return p.timedPlan(p.Request)
}

// searcher returns the plan that found a result of [Plan.Check]: p, or p with plain tokens, with its
// durations or with an exact number of clients.
func (p *Plan) searcher(res *checker.Result) *Plan {
	p = p.exactPlan(res)
	if res != nil && len(res.PlainTypes) > len(p.Target.plainTypes) {
		if plain, err := p.withPlain(res.PlainTypes...); err == nil {
			plain.Target.tokenFault = tokenFault{res.PlainCause, res.PlainCounter}
			return plain
		}
	}
	if res == nil || res.Zones == 0 || p.durationNeed() == report.NotNeeded {
		return p
	}
	timed, err := p.timedPlan(p.Request)
	if err != nil {
		return p
	}
	return timed
}
