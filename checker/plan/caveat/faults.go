package caveat

import (
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/plan/caveat/pitfall"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// qualifyFaults sets the qualifier of a SAFE report if some requested faults never fired. It
// returns those that were left untested. The others cannot affect the real lock, and get a note.
func (c check) qualifyFaults(r *report.Report) (untested []string) {
	fired := func(kind string) bool { return subject.Fired(c.Model, r.Result, kind) }
	unfired := slices.DeleteFunc(c.faultKinds(), fired)
	if c.HarmlessJump {
		unfired = slices.DeleteFunc(unfired, func(kind string) bool { return kind == subject.ClockJump })
	}
	someFired := len(unfired) < len(c.Settings.Faults)

	var exemptions []string
	for _, kind := range slices.Concat(unfired, c.Immune) {
		if !c.Entry.Exempt(kind, c.Settings.Params) {
			untested = append(untested, kind)
			continue
		}
		exemption := c.Entry.NotApplicable[kind]
		exemptions = append(exemptions, exemption.Reason)
		note := kind + " does not apply: " + exemption.Reason
		r.Notes = append(r.Notes, note)
		if exemption.Assumes != "" { // which says the same
			r.Background = append(r.Background, note)
			condition := report.Assumed(exemption.Assumes, exemption.More)
			condition.ExemptsFault, condition.NamesVersion = true, exemption.NamesVersion
			if !condition.IsAmong(r.OtherConditions) { // several faults may share it
				r.OtherConditions = append(r.OtherConditions, condition)
			}
		}
	}

	why := strings.Join(untested, ", ") + " never fired"
	switch {
	case untested != nil && someFired:
		r.Qualifier = report.Qualifier{Mark: report.Partial, Why: why}
	case untested != nil:
		r.Qualifier = report.Qualifier{Mark: report.Untested, Why: why}
	case exemptions != nil && !someFired:
		r.Qualifier = report.Qualifier{Mark: report.NotApplicable, Why: strings.Join(slices.Compact(exemptions), "; ")}
	}

	// A check that lists one of these faults cannot meet an expectation.
	r.IdleFaults = slices.DeleteFunc(slices.Clone(untested), func(kind string) bool { return c.waits(kind, r.Result) })
	return untested
}

// ExercisesAll reports whether the first levels of a search have done everything whose absence a
// SAFE would warn of: reached every cover, fired every fault that applies, and accepted a write.
// Later levels could then remove no warning. A fault that is declared not to apply keeps its note.
func ExercisesAll(config *subject.Config, soFar *checker.Result) bool {
	c := check{config}
	isMissed := func(cover checker.CoverResult) bool { return !cover.Reached }
	isUntested := func(kind string) bool {
		return !subject.Fired(c.Model, soFar, kind) && !c.Entry.Exempt(kind, c.Settings.Params)
	}
	faultsFired := c.challenged(soFar) && !slices.ContainsFunc(c.faultKinds(), isUntested)
	return faultsFired && !slices.ContainsFunc(soFar.Covers, isMissed) && !c.acceptsNoWrite(soFar)
}

// qualifyImmunity marks an unproved result if its faults cannot affect the lock, which is true of any
// number of clients.
func (c check) qualifyImmunity(r *report.Report) {
	asIfSafe := report.Report{Result: r.Result}
	c.qualifyFaults(&asIfSafe)
	if asIfSafe.Qualifier.Mark == report.NotApplicable {
		r.Qualifier = asIfSafe.Qualifier
		r.Notes = append(r.Notes, asIfSafe.Notes...)
		r.Background = append(r.Background, asIfSafe.Background...)
		r.OtherConditions = asIfSafe.OtherConditions
	}
}

// waits reports whether a fault that never occurred had its condition true, but not for as long as its
// delay. The durations have then made it harmless, as with a clock jump that is too small to end a lease.
func (c check) waits(kind string, res *checker.Result) bool {
	if kind == subject.ClockJump && c.ImpossibleJump {
		return false
	}
	for i, count := range res.Rules {
		if count.Waited && subject.IsFault(c.Model.Rules[i], kind) {
			return true
		}
	}
	return false
}

// neverFired returns the caveat for enabled kinds of fault that did not occur, or nil for none.
func neverFired(kinds []string) report.CaveatList {
	if len(kinds) == 0 {
		return nil
	}
	return labelled(report.CaveatUntested, strings.Join(kinds, ", ")+" never fired with these parameters")
}

// NotModelled is the caveat for fault kinds that were asked about and have no rule.
func NotModelled(kinds []string) report.Caveat {
	return report.Labelled(report.CaveatUntested, "the model has no "+phrase.Or(kinds)+" fault.")
}

// leftOut returns what the model leaves out of the enabled faults. A text that
// concerns nothing in particular may concern any check.
func (c check) leftOut() (texts []string) {
	for _, text := range c.Model.Head.LeavesOut {
		if kinds := subject.Concerns(c.Model, text); kinds == nil || c.enables(kinds) {
			texts = append(texts, text)
		}
	}
	return texts
}

// omissions returns the caveat for [check.leftOut], or nil.
func (c check) omissions() report.CaveatList {
	texts := c.leftOut()
	if texts == nil {
		return nil
	}
	text := "The model leaves out " + strings.Join(texts, "; ") + "."
	return report.CaveatList{{Kind: report.CaveatUntested, Text: text, About: report.AboutOmissions}}
}

// vacuity says why a SAFE check could not have failed, or returns "".
func (c check) vacuity(res *checker.Result, mistakes pitfall.Findings) (why string, about report.Topic) {
	switch {
	case c.Request.Fair: // hazards are about safety, and starvation needs no fault
		return "", 0
	case neverWrites(mistakes) || c.acceptsNoWrite(res):
		return report.NoWrite, report.AboutNoWrite
	case c.clients() == 1:
		return report.OneClient, 0
	case c.unjudged(res) != nil:
		return report.Unjudged, 0
	case c.wantsNoFault(): // no hazard is expected then
		return "", 0
	case c.challenged(res), c.HarmlessJump: // if a fault reaches no hazard, the protocol prevents it
		return "", 0
	}

	var missed []string
	for _, hazard := range murphi.Hazards(c.Model, c.Settings) {
		if hazard.Vacuous { // it does not apply with these parameters and faults
			continue
		}
		reached := slices.ContainsFunc(res.Covers, func(cover checker.CoverResult) bool { return cover.Name == hazard.Name && cover.Reached })
		if reached {
			return "", 0
		}
		missed = append(missed, strconv.Quote(hazard.Name))
	}
	if missed == nil {
		return "", 0
	}
	return "the search never reached " + phrase.Or(missed), 0
}

// neverWrites reports whether the search for mistakes has shown that no write changes storage. Of a
// sample of the states, only its warning speaks.
func neverWrites(mistakes pitfall.Findings) bool {
	return mistakes.Unwritten != nil && mistakes.States == 0
}

// acceptsNoWrite reports whether the model has rules by which storage accepts a write, and the
// search is known to have taken none of them. Such a lock is safe only because it gets no work done.
func (c check) acceptsNoWrite(res *checker.Result) bool {
	accepting := roles.Rules(c.Model, "accept")
	if !c.Model.Annotated() || accepting == nil {
		return false
	}
	for _, rule := range accepting {
		counted := res.Proof == nil && rule.Index < len(res.Rules)
		if !counted || res.Rules[rule.Index].Taken > 0 {
			return false
		}
	}
	return true
}

// wantsNoFault reports whether the request leaves out every fault on purpose. One that lists a
// fault with a budget of 0, as a script may, still looks like a test of that fault.
func (c check) wantsNoFault() bool {
	asked, _ := murphi.ParseFaultsFor(c.Model, c.Request.Faults) // fails only if empty
	_, off := c.Faults()
	return len(c.Settings.Faults) == 0 && len(off) > 0 && len(asked.List) == 0
}

// missedCovers names the covers of the user and of the observer that the search never reached. The
// library's others are for all configurations, and most checks miss some.
func (c check) missedCovers(res *checker.Result) report.CaveatList {
	names := c.coversOfAcceptedWrites()
	for _, property := range c.Model.Properties {
		// Hazards have a warning of their own.
		copiedFromLibrary := c.Catalogued() && property.Title == words.TwoBelievers
		judgesUsersCalls := !c.Library && property.Ann.WhenCalled != nil
		fromLibrary := copiedFromLibrary || c.inLibrary(property.Start) && !judgesUsersCalls
		if property.Ann.Hazard || property.SwitchedOff() || fromLibrary {
			continue
		}
		names = append(names, property.Title)
	}

	names = slices.DeleteFunc(names, func(name string) bool { return !misses(res, name) })
	if len(names) == 0 {
		return nil
	}
	return list(report.CaveatVacuous, "But never exercised: "+strings.Join(names, "; "))
}

// misses reports whether the search looked for a cover, and never reached it.
func misses(res *checker.Result, name string) bool {
	return slices.ContainsFunc(res.Covers, func(cover checker.CoverResult) bool { return cover.Name == name && !cover.Reached })
}

// challenged reports whether any fault occurred in the search. Only then does an unreached hazard
// show that the protocol prevents it.
func (c check) challenged(res *checker.Result) bool {
	for i, count := range res.Rules {
		if count.Taken > 0 && c.Model.Rules[i].Ann.Fault != nil {
			return true
		}
	}
	return false
}

// approximations says why a counterexample, which may be nil, could be a false alarm.
func (c check) approximations(violation *checker.PropertyResult) report.CaveatList {
	if violation == nil {
		return nil
	}

	count := map[string]int{}
	for _, step := range violation.Trace.Steps {
		count[step.Fault]++
	}

	// A timed model gives these faults more runs than a real system has. A single jump is exact.
	var exaggerated []string
	if c.Request.Timed && count["freeze"] > 0 {
		exaggerated = append(exaggerated, "freeze")
	}
	if c.Request.Timed && count[subject.ClockJump] > 1 {
		exaggerated = append(exaggerated, subject.ClockJump)
	}
	if exaggerated == nil {
		return c.voluntaryStarvation(violation)
	}
	rest := strings.Join(exaggerated, " and ") + ", so this may be a false alarm."
	return report.CaveatList{{Kind: report.CaveatApproximate, Text: "The model over-approximates " + rest, Brief: "The model exaggerates " + rest}}
}

// voluntaryStarvation warns if a client may starve only because it keeps giving up. Only the
// built-in starvation freedom counts such a client; a model's own property says who is waiting.
func (c check) voluntaryStarvation(violation *checker.PropertyResult) report.CaveatList {
	trace := violation.Trace
	isModelsOwn := slices.ContainsFunc(c.Model.Properties, func(r *syntax.Rule) bool { return r.Ann.LeadsTo != nil && r.Title == violation.Name })
	if trace.Loop == nil || isModelsOwn {
		return nil
	}

	for _, step := range trace.Instances[*trace.Loop:] {
		rule := c.Model.Rules[step.Rule]
		if rule.Deferred() || rule.Ann.Optional {
			const why = "A client that always gives up waiting counts as starved, even if the lock is fair."
			return list(report.CaveatApproximate, "The loop has the optional step "+rule.Title+". "+why)
		}
	}
	return nil
}
