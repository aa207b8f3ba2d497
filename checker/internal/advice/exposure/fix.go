package exposure

import (
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
)

// offer sets the repairs of e: the lock's own (c, which may be nil) and the version check. broken
// is what the lock suffers as it is. The violated property is empty beside a SAFE.
func (t *table) offer(e *report.Exposure, c *choice, violated string, broken []report.FaultEffect) {
	t.addVersion(e, c, broken)
	if c != nil {
		// The table of explain shows the second repair if the version check has no column.
		shown := !e.VersionFirst || t.budget == thoroughBudget && e.Version.Faults == nil
		e.Fix = t.fix(c, violated, shown || !t.p.Asked.ShortAdvice)
	}
}

// effectsWith checks a repair under every fault, because it can open a hole of its own.
func (t *table) effectsWith(c *choice) []report.FaultEffect {
	repair := t.forJob(c.params())
	// If the repair fails under the check's own faults, those would be blamed on every other.
	effects := t.column(scenario{repair: t.unrestricted(repair), beside: t.beside && c.works() && t.restrictions(repair) == nil}, t.kinds)
	for i, f := range effects {
		if slices.Contains(c.NotFor, f.Kind) && f.Outcome != report.Breaks && f.Outcome != report.Immune {
			effects[i] = report.FaultEffect{Kind: f.Kind, Outcome: report.NotDecided}
		}
	}
	return effects
}

// fix describes a repair: what each fault does with it, and the command that verifies it.
func (t *table) fix(c *choice, violated string, tryReading bool) *report.Fix {
	fix := &report.Fix{Flags: c.Flags, Params: c.params(), Title: c.Title, NeedsFault: c.NeedsFault, Faults: t.effectsWith(c)}
	repair := t.forJob(c.params())
	protectsData := violated == "" || words.LosesData(violated) || !t.guarded(nil) || t.p.Reads()
	reads := t.fencedReads(c.params())
	if kinds := t.claimed(c, fix.Faults, violated); tryReading && protectsData && kinds != nil {
		fix.Reading = t.reading(subject.Merged(repair, reads), kinds)
	}
	var properties []string
	switch {
	case !c.works():
		properties = t.narrow(fix, c, violated)
	case fix.Reading != nil && fix.Reading.Outcome == report.Harmless:
		repair, properties, _ = t.verifyReading(subject.Merged(repair, reads))
	}
	if fix.Reading != nil && fix.Reading.Outcome == report.Harmless || t.p.Reads() && fix.Reading != nil {
		fix.Reading.Flags = phrase.Flags(reads)
	}
	t.spell(fix, c, repair, properties)
	return fix
}

// claimed returns the faults under which the description of a repair is taken to cover a job
// that reads: the check's own, and each that the repair withstands.
func (t *table) claimed(c *choice, effects []report.FaultEffect, violated string) []string {
	switch {
	case !c.works():
		return spared(effects)
	case violated == "" && t.beside:
		return append(t.besideSafe(subject.Merged(c.params(), t.fencedReads(c.params()))), spared(effects)...)
	}
	return append([]string{ownFaults}, spared(effects)...)
}

// verifyReading adds a job that reads to a repair, if the whole check is SAFE with it. It also
// returns the properties to select, if the check's own omit a lost update.
func (t *table) verifyReading(repair params) (verified params, properties []string, safe bool) {
	reading := subject.Merged(repair, params{t.p.FlagOf("workload"): "rmw"})
	q, err := advice.WithRepair(t.p, reading)
	if err == nil && !slices.Contains(q.Properties, lostUpdate) {
		properties = append(slices.Clip(q.Properties), lostUpdate)
		q, err = t.p.With(subject.Change{Params: reading, Properties: properties})
	}
	if err != nil || !t.safe(q) {
		return repair, nil, false
	}
	return reading, properties, true
}

func (t *table) safe(q subject.Check) bool { return t.verdict(q) == checker.Safe }

func (t *table) verdict(q subject.Check) checker.Verdict {
	a, err := probe.Decide(t.ctx, q, subject.Effort{States: advice.BestRepairStates, First: true, Sliced: comparesVersion(q)})
	t.note(err)
	return a.Verdict
}

// narrow records what a repair leaves of the check, and returns the property that it restores, if any.
func (t *table) narrow(fix *report.Fix, c *choice, violated string) []string {
	if others := slices.DeleteFunc(c.answer.Violated(), func(name string) bool { return name == violated }); len(others) > 0 {
		fix.Leaves = others[0]
	}
	if fix.Unverified = !c.answer.Holds(violated) || !slices.Contains(t.p.Properties, violated); fix.Unverified {
		return nil
	}
	return []string{violated}
}

// spell sets the flags and the command of a repair, in the terms that its users know.
func (t *table) spell(fix *report.Fix, c *choice, repair params, properties []string) {
	p := t.p
	guard := p.FlagOf("guard")
	_, fixed := p.Entry.Fixed(guard)
	addsToken := len(c.Params) == 1 && p.Fenced(c.Params) && !p.Fenced(p.Settings.Params) // a larger repair describes its own
	if addsToken {
		fix.Token = p.Entry.Token
	}
	fix.Fencing = addsToken && c.Params[guard] == p.FencingGuard() && !fixed && !p.Given(guard)
	if fix.Command = p.CommandWith(repair, properties...); fix.Fencing { // its users know that flag, not the guard's value
		fix.Flags = "--fencing"
		given, added := params{}, maps.Clone(repair)
		delete(added, guard)
		for flag, value := range added {
			if p.Given(flag) {
				given[flag] = value
				delete(added, flag)
			}
		}
		fix.Command = strings.TrimSpace(p.CommandWith(given, properties...) + " --fencing " + phrase.Flags(added))
	}
	if fix.Reading != nil && fix.Reading.Flags != "" {
		fix.Flags += " " + fix.Reading.Flags
	}
	if c.after != nil {
		fix.After, fix.Flags = c.after.Title, fix.Flags+" "+c.after.Flags
	}
}
