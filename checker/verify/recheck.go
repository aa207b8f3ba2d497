package verify

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/caveat"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// An untimed model assumes that its durations fit together, such as that a restarted node stays
// away for a whole lease. This file tests that assumption when the durations are the user's.

// givesDurations reports whether an untimed request sets durations that a timed check could use.
func (p *Plan) givesDurations() bool {
	req := &p.Request
	given := func(d murphi.DurationSetting) bool { return req.Params[d.Flag] != "" }
	return !req.Timed && !req.Fair && slices.ContainsFunc(p.Settings.Durations, given)
}

// rechecks reports whether durations may overturn the plan's SAFE.
func (p *Plan) rechecks() bool { return p.givesDurations() || p.Target.IgnoresOwnTimers(&p.Request) }

// claimVerdict returns what res says of the claim that r makes. A SAFE claims every property, and
// an UNSAFE at most that no data is lost.
func claimVerdict(r *report.Report, res *checker.Result) checker.Verdict {
	some := func(d checker.Decision) bool {
		return slices.ContainsFunc(res.Properties, func(q checker.PropertyResult) bool { return q.Decision == d && r.GuardsData(q) })
	}
	switch {
	case r.Result.Verdict != checker.Unsafe:
		return res.Verdict
	case some(checker.Violated):
		return checker.Unsafe
	case some(checker.Undecided) || !some(checker.Holds):
		return checker.Incomplete
	}
	return checker.Safe
}

// recheck follows an untimed result that loses no data with a timed check, if the request or the
// user's model has durations. If they refute its claim, it returns that UNSAFE instead of r. Only a
// restricted result stands against the model's defaults; a SAFE then gains the timed result and a caveat.
func (p *Plan) recheck(ctx context.Context, r *report.Report) *report.Report {
	if claimVerdict(r, r.Result) != checker.Safe || p.Request.Cover != "" || !p.rechecks() {
		return r
	}
	timed, err := p.timedPlan(p.Request)
	if err != nil { // the model or the properties have no timed form
		return r
	}
	timed.task = "--timing bounded"
	res, err := timed.search(ctx, timed.quickLimits())
	safe := r.Result.Verdict == checker.Safe
	unsafe := false // with a subset of the faults
	if err == nil && claimVerdict(r, res) == checker.Incomplete {
		if unsafe = timed.hasUnsafeSubset(ctx, r); unsafe { // so the whole search has a violation to stop at
			l := timed.Request.Limits
			l.First, l.Headline, l.Quick, l.Strict = safe, true, false, false
			res, err = timed.search(ctx, l)
		}
	}
	if err != nil {
		r.Notes = append(r.Notes, "not checked with the durations: "+phrase.OneLine(err.Error()))
		return r
	}
	untested := func(text string) {
		c := report.Labelled(report.CaveatUntested, text)
		r.CaveatList, r.Caveats = slices.Insert(r.CaveatList, 0, c), slices.Insert(r.Caveats, 0, c.Text)
	}
	const unfinished = "a quick check with the durations did not finish; --timing bounded decides it"
	switch verdict := claimVerdict(r, res); {
	case verdict == checker.Incomplete && !unsafe && p.storageProtects():
		r.Notes = append(r.Notes, unfinished)
	case verdict == checker.Incomplete:
		untested(unfinished + ".")
		r.DurationsUndecided = unsafe || p.givesDurations()
	case verdict == checker.Safe:
		if safe && p.givesDurations() {
			caveat.ConfirmDurations(p.config(), timed.config(), r)
		}
	case p.givesDurations() || !p.restrictedUntimed():
		return timed.overturning(ctx, res)
	case safe:
		untested("this SAFE ignores the durations, and with them (--timing bounded) the lock is UNSAFE.")
		r.Bounded = timed.reportOf(ctx, res)
	}
	return r
}

// recheckAnswer is [Plan.recheck] for the SAFE of a search for advice. Without it, the durations
// could overturn the command that the advice prints.
func (p *Plan) recheckAnswer(ctx context.Context, untimed *checker.Result) *checker.Result {
	if !p.rechecks() || !p.givesDurations() && p.restrictedUntimed() {
		return untimed
	}
	timed, err := p.timedPlan(p.Request)
	if err != nil {
		return untimed
	}
	timed.task, timed.noTraces, timed.advisory = p.task, true, true
	res, err := timed.search(ctx, timed.quickLimits())
	switch {
	case err != nil:
		return untimed
	case res.Verdict == checker.Unsafe, res.Verdict == checker.Incomplete && !p.Fenced() && timed.hasUnsafeSubset(ctx, &report.Report{Result: untimed}):
		res.Rules = untimed.Rules // callers number them by p's model
		return res
	}
	untimed.Zones = res.Zones // they count as work
	return untimed
}

// storageProtects reports whether tokens or versions protect the data, so that durations do not have to.
func (p *Plan) storageProtects() bool {
	return p.Fenced() || p.Settings.Params[p.Target.FlagOf("guard")] == "compare-version"
}

// restrictedUntimed reports whether the model declares that its untimed check assumes what its
// durations need not ensure.
func (p *Plan) restrictedUntimed() bool {
	differs := func(v syntax.ParamValue) bool { return p.Settings.Params[v.Flag] != v.Value }
	return slices.ContainsFunc(p.Model.Head.Restrictions, func(r *syntax.RestrictionAnn) bool { return r.Untimed && !slices.ContainsFunc(r.Params, differs) })
}

// hasUnsafeSubset reports whether a quick search of a timed plan refutes r with none or only one of
// its faults. Otherwise more faults could hide a violation, by making the search too large.
func (p *Plan) hasUnsafeSubset(ctx context.Context, r *report.Report) bool {
	subsets := []string{"none"}
	for _, f := range p.Settings.Faults {
		if len(p.Settings.Faults) > 1 {
			subsets = append(subsets, f.String())
		}
	}
	l := p.quickLimits()
	l.First = r.Result.Verdict == checker.Safe
	for _, faults := range subsets {
		if q, err := p.SwitchFaults(faults); err == nil {
			if res, err := q.search(ctx, l); err == nil && claimVerdict(r, res) == checker.Unsafe {
				return true
			}
		}
	}
	return false
}

// quickLimits are the plan's limits for a timed search that the user did not ask for.
func (p *Plan) quickLimits() Limits {
	l := p.Request.Limits
	l.MaxStates, l.Strict = min(cmp.Or(l.MaxStates, quickZones), quickZones), false
	return l
}

// verdictWith returns the verdict of a timed plan if its request gave only these durations.
func (p *Plan) verdictWith(ctx context.Context, durations map[string]string) checker.Verdict {
	l := p.quickLimits()
	l.First = true
	if q, err := p.Retime(durations); err == nil {
		if res, err := q.search(ctx, l); err == nil {
			return res.Verdict
		}
	}
	return checker.Incomplete
}

// overturning returns the report of a timed UNSAFE that takes the place of an untimed result. It
// names the last duration whose default would be safe, because models declare the lease first.
func (p *Plan) overturning(ctx context.Context, res *checker.Result) *report.Report {
	given, note := map[string]string{}, "the durations cause this: a check that ignores them misses it"
	for _, d := range p.Settings.Durations {
		if value := p.Request.Params[d.Flag]; value != "" {
			given[d.Flag] = value
		}
	}
	for _, d := range slices.Backward(p.Settings.Durations) {
		others := maps.Clone(given)
		if delete(others, d.Flag); len(others) < len(given) && p.verdictWith(ctx, others) == checker.Safe {
			note = "your durations cause this: it is SAFE without --" + d.Flag + " " + phrase.Quote(given[d.Flag])
			break
		}
	}
	r := p.reportOf(ctx, res)
	r.Notes = slices.Insert(r.Notes, 0, note)
	return r
}

// searcher returns the plan that found a result of [Plan.Check]: p, or that of [Plan.recheck].
func (p *Plan) searcher(res *checker.Result) *Plan {
	if res != nil && res.Zones > 0 && p.rechecks() {
		if timed, _ := p.timedPlan(p.Request); timed != nil {
			return timed
		}
	}
	return p
}
