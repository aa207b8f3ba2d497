// Package caveat says what a result rests on. It computes one list from the model, the
// request and the result, which every command and output format then shows.
package caveat

import (
	"context"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/proof"
	"lockcheck/checker/internal/advice/relevance"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// check gives the configuration the methods of this package.
type check struct{ *subject.Config }

// Apply sets the caveats of a report that has a result.
func Apply(ctx context.Context, config *subject.Config, r *report.Report) {
	c := check{config}
	switch res := r.Result; {
	case res.Verdict == checker.Safe:
		c.qualifySafe(ctx, r)
	case res.Verdict == checker.Unsafe:
		r.CaveatList = slices.Concat(c.pitfalls(ctx, res), c.approximations(r.Violation()))
		r.Caveats = r.CaveatList.Texts()
	case res.Limit != nil && res.Limit.Kind == checker.LimitCovers && !c.Asked.Strict:
		r.CaveatList = list(report.CaveatUntested, "In plain Murphi a cover that is never reached is an error, as in Rumur. --property NAME checks one property and ignores covers.")
		r.Caveats = r.CaveatList.Texts()
	}
	r.Notes = append(r.Notes, c.quorumNote()...)
	rest := c.ignored()
	if r.Result.Sliced {
		rest = slices.Concat(rest, list(report.CaveatSliced, "States are counted without the variables that could no longer change the result."))
	}
	// These matter less beside a counterexample, which needs the room.
	if r.CaveatList = append(r.CaveatList, rest...); r.Result.Verdict == checker.Safe {
		r.Caveats = append(r.Caveats, rest.Texts()...)
	} else {
		r.Notes = append(r.Notes, rest.Of(report.CaveatSliced).Texts()...)
	}
}

// ApplyToFigures sets the caveats of a report that stands for many timed checks. idle
// are the fault kinds that never fired in them, and fatal those that break the lock. A
// varied duration is not assumed.
func ApplyToFigures(ctx context.Context, config *subject.Config, r *report.Report, idle, fatal []string, varied ...string) {
	c := check{new(*config)}
	c.Settings.Faults = slices.DeleteFunc(slices.Clone(c.Settings.Faults), func(f murphi.FaultBudget) bool { return slices.Contains(fatal, f.Kind) })
	c.Asked.Params, c.Survey = subject.Merged(c.Asked.Params, nil), true
	for _, flag := range varied {
		c.Asked.Params[flag] = ""
	}
	given := check{new(*config)}
	given.Asked.LoopOptions = nil // the failover uses them
	r.CaveatList = slices.Concat(neverFired(idle), check{config}.pitfalls(ctx, nil), c.conditions(), given.ignored())
	r.Qualifier = c.restricted()
	r.Caveats = r.CaveatList.Texts()
}

func (c check) qualifySafe(ctx context.Context, r *report.Report) {
	r.ReachedHazards = c.reachedHazards(r.Result)
	untested := c.qualifyFaults(r)
	if r.Qualifier.Mark == report.NotApplicable { // there is no race to miss, and no fault to restrict
		r.CaveatList = c.assumptions()
		r.Caveats = r.CaveatList.Texts()
		return
	}
	r.Qualifier = r.Qualifier.And(c.restricted())
	found := c.findPitfalls(ctx, r.Result)
	r.CaveatList = slices.Concat(c.missedCovers(r.Result), neverFired(untested), c.warnings(found, true), c.unreachableHazards(r.Result), c.conditions())
	r.Caveats = r.CaveatList.Texts()
	// Hazards are about safety, and starvation needs no fault.
	if r.Vacuous = c.vacuity(r.Result, found.Unwritten != nil); c.Asked.Fair {
		r.Vacuous = ""
	} else if r.Vacuous != "" { // text has it in the headline
		r.CaveatList = slices.Concat(labelled(report.CaveatVacuous, r.Vacuous), r.CaveatList)
	}
}

// conditions returns the caveats of a SAFE verdict that are known before the search.
func (c check) conditions() (all report.CaveatList) {
	if q := c.restricted(); q.Mark != "" {
		all = labelled(report.CaveatRestricted, q.Why)
	}
	return slices.Concat(all, c.assumptions(), c.omissions())
}

// FromCatalogue converts the caveats that an entry or its options declare.
func FromCatalogue(declared []specs.Caveat) (all report.CaveatList) {
	for _, d := range declared {
		c := report.Caveat{Kind: report.CaveatKind(d.Kind), Text: strings.TrimSpace(d.Text + " " + d.Fix), Brief: d.Brief}
		if d.Assumes != "" {
			c = report.Assumption(c.Kind, d.Assumes, strings.TrimSpace(d.More+" "+d.Fix))
		}
		c.Fix = d.Fix
		all = append(all, c)
	}
	return all
}

// Ignored returns what the request's options imply, and its settings that have no effect.
func Ignored(config *subject.Config) report.CaveatList { return check{config}.ignored() }

// UseDurations records that the verdict of an untimed check is about its durations too. Those that
// a timed check uses no longer count as ignored. It reports whether the request has any.
func UseDurations(untimed *subject.Config, r *report.Report) bool {
	c := check{new(*untimed)}
	for _, d := range relevance.UsedDurations(untimed) {
		c.Used = append(slices.Clip(c.Used), d.Flag)
	}
	still := c.ignored()
	used := slices.DeleteFunc(Ignored(untimed), func(x report.Caveat) bool { return slices.Contains(still, x) })
	r.CaveatList = slices.DeleteFunc(r.CaveatList, func(x report.Caveat) bool { return slices.Contains(used, x) })
	r.Caveats = slices.DeleteFunc(r.Caveats, func(text string) bool { return slices.Contains(used.Texts(), text) })
	return len(used) > 0
}

// ignored returns a caveat for each setting of the request that has no effect.
func (c check) ignored() report.CaveatList {
	all := slices.Concat(c.Asked.Caveats, c.clamped())
	for _, name := range slices.Sorted(maps.Keys(c.Asked.LoopOptions)) {
		i := slices.IndexFunc(c.Entry.Options(), func(o specs.Option) bool { return o.Name == name && o.Loop })
		if i < 0 || slices.Contains(c.Used, name) {
			continue
		}
		// A deployed file has such options whatever the check is about.
		inFile := slices.ContainsFunc(c.Asked.Sources, func(s report.Source) bool { return s.Option == name })
		if !inFile || !c.Entry.Options()[i].Lenient {
			all = append(all, NoEffect("--"+name, "without the --outage or --max-failover that it concerns"))
		}
	}
	for _, s := range relevance.Settings(c.Config) {
		switch setting := "--" + s.Flag + " " + phrase.Quote(s.Value); {
		case s.Value == "":
		case s.Timed && !c.Asked.Timed:
			all = append(all, NoEffect(setting, "without --pause, --delay or --timing bounded"))
		case s.Matters(c.Config):
		case s.Flag == subject.JobTimeFlag && c.Library && c.JobTime() == nil:
			all = append(all, NoEffect(setting, "on this model, whose job may take any time"))
		default:
			all = append(all, NoEffect(setting, "here, so the verdict is the same without it"))
		}
	}
	if c.Asked.Prove {
		if flag := proof.ClientsFlag(c.Model); c.Given(flag) {
			all = append(all, NoEffect("--"+flag, "on a proof"))
		}
	}
	return all
}

// clamped returns a caveat for each duration that the product does not use as given.
func (c check) clamped() (all report.CaveatList) {
	if !c.Library || !c.Asked.Timed {
		return nil
	}
	for _, note := range c.Settings.DurationNotes(c.Model) {
		all = append(all, report.Caveat{Kind: report.CaveatIgnored, Text: "Adjusted: " + note + "."})
	}
	return all
}

// NoEffect is the caveat for a setting, such as "--ttl 10s", that changed nothing.
// where continues the sentence.
func NoEffect(setting, where string) report.Caveat {
	return report.Caveat{Kind: report.CaveatIgnored, Text: setting + " has no effect " + where + "."}
}

func list(kind report.CaveatKind, text string) report.CaveatList {
	return report.CaveatList{{Kind: kind, Text: text}}
}

func labelled(kind report.CaveatKind, clause string) report.CaveatList {
	return report.CaveatList{report.Labelled(kind, clause+".")}
}

func (c check) faultKinds() (kinds []string) {
	for _, f := range c.Settings.Faults {
		kinds = append(kinds, f.Kind)
	}
	return kinds
}

// enables reports whether one of the fault kinds is enabled.
func (c check) enables(kinds []string) bool {
	return slices.ContainsFunc(c.faultKinds(), func(kind string) bool { return slices.Contains(kinds, kind) })
}
