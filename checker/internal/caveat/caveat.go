// Package caveat says what a result rests on. It computes one list from the model, the
// request and the result, which every command and output format then shows.
package caveat

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// Check is a model with a request applied.
type Check struct {
	Model    *murphi.Model
	Settings murphi.Settings
	Entry    specs.Entry // empty for a user's model

	Timed, Fair, Strict bool
	Properties          []string
	Immune              []string // requested fault kinds that cannot affect the lock and have no rule

	// Defaults returns the durations that the request does not set, and that a timed
	// check depends on.
	Defaults func() []murphi.DurationSetting
	// Ignored returns what the request sets to no effect.
	Ignored func() report.CaveatList
}

// Apply sets the caveats of a report that has a result.
func (c Check) Apply(r *report.Report) {
	switch res := r.Result; {
	case res.Verdict == checker.Safe:
		c.qualifySafe(r)
	case res.Verdict == checker.Unsafe:
		r.CaveatList = c.approximations(r.Violation())
		r.Caveats = r.CaveatList.Texts()
	case res.Limit != nil && res.Limit.Kind == checker.LimitCovers && !c.Strict:
		r.CaveatList = list(report.CaveatUntested, "In plain Murphi a cover that is never reached is an error, as in Rumur. --property NAME checks one property and ignores covers.")
		r.Caveats = r.CaveatList.Texts()
	}
	rest := c.Ignored()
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
// are the fault kinds that never fired in them.
func (c Check) ApplyToFigures(r *report.Report, idle []string) {
	r.CaveatList = slices.Concat(neverFired(idle), c.conditions(), c.Ignored())
	r.Qualifier = c.restricted()
	r.Caveats = r.CaveatList.Texts()
}

func (c Check) qualifySafe(r *report.Report) {
	untested := c.qualifyFaults(r)
	if r.Qualifier.Mark == report.NotApplicable { // there is no race to miss, and no fault to restrict
		r.CaveatList = c.assumptions()
		r.Caveats = r.CaveatList.Texts()
		return
	}
	r.Qualifier = r.Qualifier.And(c.restricted())
	r.CaveatList = slices.Concat(c.missedCovers(r.Result), neverFired(untested), c.conditions())
	r.Caveats = r.CaveatList.Texts()
	// Hazards are about safety, and starvation needs no fault.
	if r.Vacuous = c.vacuity(r.Result); c.Fair {
		r.Vacuous = ""
	} else if r.Vacuous != "" { // text has it in the headline
		r.CaveatList = slices.Concat(list(report.CaveatVacuous, "Vacuous: "+r.Vacuous+"."), r.CaveatList)
	}
}

// conditions returns the caveats of a SAFE verdict that are known before the search.
func (c Check) conditions() (all report.CaveatList) {
	if q := c.restricted(); q.Mark != "" {
		all = list(report.CaveatRestricted, "Restricted: "+q.Why+".")
	}
	return slices.Concat(all, c.assumptions(), c.omissions())
}

// FromCatalogue converts the caveats that an entry or its options declare.
func FromCatalogue(declared []specs.Caveat) (all report.CaveatList) {
	for _, d := range declared {
		all = append(all, report.Caveat{Kind: report.CaveatKind(d.Kind), Text: d.Text})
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

func (c Check) faultKinds() (kinds []string) {
	for _, f := range c.Settings.Faults {
		kinds = append(kinds, f.Kind)
	}
	return kinds
}

// enables reports whether one of the fault kinds is enabled.
func (c Check) enables(kinds []string) bool {
	return slices.ContainsFunc(c.faultKinds(), func(kind string) bool { return slices.Contains(kinds, kind) })
}
