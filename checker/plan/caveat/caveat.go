// Package caveat says what a result rests on. It computes one list of caveats, which are warnings
// and assumptions, from the model, the request and the result, which every output format then shows.
//
// A gap is a reason why complete searches do not answer the request, which makes a SAFE INCOMPLETE. A hazard
// is a dangerous situation that the model names, such as a lease that expires under its holder. A SAFE whose
// search never reaches one has tested little.
package caveat

import (
	"context"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// check gives the configuration the methods of this package.
type check struct{ *subject.Config }

// Apply sets the caveats of a report that has a result.
func Apply(ctx context.Context, config *subject.Config, r *report.Report) {
	c := check{config}
	res := r.Result
	missedCover := res.Limit != nil && res.Limit.Kind == checker.LimitCovers
	switch {
	case res.Verdict == checker.Safe:
		c.qualifySafe(ctx, r)
	case res.Verdict == checker.Unsafe:
		setCaveats(r, c.unjudged(res), c.pitfalls(ctx, res), c.approximations(r.Violation()))
	case res.AwaitsProof() && !missedCover:
		c.qualifyImmunity(r)
	case missedCover && !c.Request.Strict:
		const text = "In plain Murphi a cover that is never reached is an error, as in Rumur. --property NAME checks one property and ignores covers."
		setCaveats(r, list(report.CaveatUntested, text))
	}
	c.addConditions(r)
	r.Notes = append(r.Notes, c.quorumNote()...)
	if !concernsQuorum(r) {
		r.Background = append(r.Background, c.quorumNote()...)
	}

	minor := c.ignored()
	switch {
	case res.WithoutStalls:
		minor = slices.Concat(minor, list(report.CaveatSliced, "States that differ only in who is paused, delayed or cut off are counted once. That cannot hide lost data."))
	case res.Sliced:
		minor = slices.Concat(minor, list(report.CaveatSliced, "States are counted without the variables that could no longer change the result."))
	}
	r.CaveatList = append(r.CaveatList, minor...)

	// Their texts matter less beside a counterexample, which needs the room.
	if res.Verdict == checker.Safe {
		r.Caveats = append(r.Caveats, minor.Texts()...)
	} else {
		r.Notes = append(r.Notes, minor.Of(report.CaveatSliced).Texts()...)
	}
}

// setCaveats replaces the caveats of a report, which holds them both as data and as texts.
func setCaveats(r *report.Report, lists ...report.CaveatList) {
	r.CaveatList = slices.Concat(lists...)
	r.Caveats = r.CaveatList.Texts()
}

// addCaveat appends a caveat to both forms of a report's list.
func addCaveat(r *report.Report, caveat report.Caveat) {
	r.CaveatList = append(r.CaveatList, caveat)
	r.Caveats = append(r.Caveats, caveat.Text)
}

// ApplyToFigures sets the caveats of a report that stands for many timed checks. unfired
// are the fault kinds that never fired in them, and fatal those that break the lock. A
// varied duration is not assumed.
func ApplyToFigures(ctx context.Context, config *subject.Config, r *report.Report, unfired, fatal []string, varied ...string) {
	// The conditions are those of what is called safe: without the fatal faults, and with each
	// varied duration counted as given.
	safePart := check{new(*config)}
	isFatal := func(f murphi.FaultBudget) bool { return slices.Contains(fatal, f.Kind) }
	safePart.Settings.Faults = slices.DeleteFunc(slices.Clone(config.Settings.Faults), isFatal)
	safePart.Request.Params = subject.Merged(config.Request.Params, nil)
	for _, flag := range varied {
		safePart.Request.Params[flag] = ""
	}

	// The figure for the failover uses the options of the loops, so those are not ignored.
	withoutLoopOptions := check{new(*config)}
	withoutLoopOptions.Request.LoopOptions = nil

	setCaveats(r, neverFired(unfired), check{config}.pitfalls(ctx, nil), safePart.conditions(), withoutLoopOptions.ignored())
	r.Qualifier = safePart.restricted()
	r.OtherConditions = safePart.ownAssumptions()
}

// qualifySafe adds to a SAFE report everything that limits it: faults that never fired,
// restrictions, likely mistakes in the model, assumptions, and whether it could have failed at all.
func (c check) qualifySafe(ctx context.Context, r *report.Report) {
	res := r.Result
	r.ReachedHazards = c.reachedHazards(res)
	untested := c.qualifyFaults(r)
	if r.Qualifier.Mark == report.NotApplicable { // there is no race to miss, and no fault to restrict
		setCaveats(r, c.assumptions())
		return
	}

	r.Qualifier = r.Qualifier.And(c.restricted())
	mistakes := c.findPitfalls(ctx, res)
	setCaveats(r, c.missedCovers(res), c.unjudged(res), neverFired(untested), c.warnings(mistakes, true), c.hiddenHangs(res), c.unreachableHazards(res), c.conditions())

	var about report.Topic
	r.Vacuous, about = c.vacuity(res, mistakes)
	if r.Vacuous != "" { // r.Caveats omits it, because text has it in the headline
		caveat := report.Labelled(report.CaveatVacuous, r.Vacuous+".")
		caveat.About = about
		r.CaveatList = slices.Insert(r.CaveatList, 0, caveat)
	}
}

// conditions returns the caveats of a SAFE verdict that are known before the search.
func (c check) conditions() (all report.CaveatList) {
	if q := c.restricted(); q.Mark != "" {
		all = labelled(report.CaveatRestricted, q.Why)
	}
	return slices.Concat(all, c.assumptions(), c.catalogueConditions(), c.omissions())
}

// FromCatalogue converts the caveats that an entry or its options declare.
func FromCatalogue(declared []specs.Caveat) (all report.CaveatList) {
	for _, d := range declared {
		c := report.Caveat{Kind: report.CaveatKind(d.Kind), Text: strings.TrimSpace(d.Text + " " + d.Fix), Brief: d.Brief}
		if d.Assumes != "" {
			c = report.Assumption(c.Kind, d.Assumes, strings.TrimSpace(d.More+" "+d.Fix))
		}
		c.Fix = d.Fix
		if d.NamesToken {
			c.About = report.AboutToken
		}
		all = append(all, c)
	}
	return all
}

// Ignored returns what the request's options imply, and its settings that have no effect.
func Ignored(config *subject.Config) report.CaveatList { return check{config}.ignored() }

// UseDurations records that the verdict of an untimed check is about its durations too. It removes
// the caveats that call those, or a parameter of the timed model, ignored, and reports whether the request had any such.
func UseDurations(untimed *subject.Config, r *report.Report) bool {
	withDurations := check{new(*untimed)}
	timed := new(*untimed)
	timed.Request.Timed = true
	for _, setting := range relevance.Settings(timed) {
		if setting.Matters(timed) {
			withDurations.Used = append(slices.Clip(withDurations.Used), setting.Flag)
		}
	}
	stillIgnored := withDurations.ignored()
	outdated := slices.DeleteFunc(Ignored(untimed), func(c report.Caveat) bool { return slices.Contains(stillIgnored, c) })

	r.CaveatList = slices.DeleteFunc(r.CaveatList, func(c report.Caveat) bool { return slices.Contains(outdated, c) })
	r.Caveats = slices.DeleteFunc(r.Caveats, func(text string) bool { return slices.Contains(outdated.Texts(), text) })
	return len(outdated) > 0
}

// ignored returns the caveats that the request's options bring with them, and one for each setting
// that has no effect.
func (c check) ignored() report.CaveatList {
	all := slices.Concat(c.Request.Caveats, c.clamped(), c.unsizedJump(), c.ignoredLoopOptions(), c.ignoredSettings())
	if c.Request.Prove { // a proof covers any number of clients
		if flag := subject.ClientsFlag(c.Model); c.Given(flag) {
			all = append(all, subject.NoEffect("--"+flag, "on a proof"))
		}
	}
	return all
}

// unsizedJump warns if --clock-jump enables a jump to which the model gives no size.
func (c check) unsizedJump() report.CaveatList {
	if c.Request.ClockJump == "" || c.Entry.Exempt(subject.ClockJump, c.Settings.Params) || relevance.SizeFlag(c.Config, subject.ClockJump) != "" {
		return nil
	}
	return report.CaveatList{subject.NoEffect("The size in --clock-jump "+c.Request.ClockJump, "here, so the check is for a jump of any size")}
}

// ignoredLoopOptions returns a caveat for each given option that only a check of availability would use.
func (c check) ignoredLoopOptions() (all report.CaveatList) {
	for _, name := range slices.Sorted(maps.Keys(c.Request.LoopOptions)) {
		options := c.Entry.Options()
		i := slices.IndexFunc(options, func(o specs.Option) bool { return o.Name == name && o.Loop })
		if i < 0 || slices.Contains(c.Used, name) {
			continue
		}

		// A deployed file has lenient options, which most checks do not need, whatever the check is about.
		fromFile := slices.ContainsFunc(c.Request.Sources, func(s report.Source) bool { return s.Option == name })
		if fromFile && options[i].Lenient {
			continue
		}
		unused := subject.NoEffect("--"+name, "without the --outage or --max-failover that it concerns")
		unused.About = report.AboutUnusedFlag
		all = append(all, unused)
	}
	return all
}

// ignoredSettings returns a caveat for each given parameter or duration that cannot change the verdict.
func (c check) ignoredSettings() (all report.CaveatList) {
	for _, setting := range relevance.Settings(c.Config) {
		var where string
		about := report.AboutUnusedFlag
		switch {
		case setting.Value == "":
			continue
		case setting.NeedsTiming(c.Config):
			where = "without --pause, --delay or --timing bounded"
			about = report.AboutUntimedDuration
		case setting.Matters(c.Config):
			continue
		case setting.Flag == request.JobTimeFlag && c.Library && c.JobTime() == nil:
			where = "on this model, whose job may take any time"
		default:
			where = "here, so the verdict is the same without it"
			if hints := setting.Exercisers(c.Config); hints != nil {
				where += ". It may matter with " + phrase.Or(hints)
			}
		}
		caveat := subject.NoEffect("--"+setting.Flag+" "+phrase.Quote(setting.Value), where)
		caveat.About = about
		caveat.ID = settingID(setting.Flag)
		all = append(all, caveat)
	}
	return all
}

// settingID returns the ID of the caveat that a flag has no effect.
func settingID(flag string) string { return "--" + flag }

// clamped returns a caveat for each duration that the product does not use as given.
func (c check) clamped() (all report.CaveatList) {
	if !c.Library || !c.Request.Timed {
		return nil
	}
	for _, note := range c.Settings.DurationNotes(c.Model) {
		all = append(all, report.Caveat{Kind: report.CaveatIgnored, Text: "Adjusted: " + note + ".", Brief: note, About: report.AboutAdjustment})
	}
	return all
}

// list returns a list of one caveat.
func list(kind report.CaveatKind, text string) report.CaveatList {
	return report.CaveatList{{Kind: kind, Text: text}}
}

// labelled returns a list of one caveat, whose text is the label of its kind and then a clause.
func labelled(kind report.CaveatKind, clause string) report.CaveatList {
	return report.CaveatList{report.Labelled(kind, clause+".")}
}

// faultKinds returns the enabled kinds of fault.
func (c check) faultKinds() (kinds []string) {
	for _, f := range c.Settings.Faults {
		kinds = append(kinds, f.Kind)
	}
	return kinds
}

// enables reports whether one of the fault kinds is enabled.
func (c check) enables(kinds []string) bool { return slices.ContainsFunc(kinds, c.Enables) }
