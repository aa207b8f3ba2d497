package caveat

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi"
)

// addConditions adds the conditions that no gate should reject: those beside an UNSAFE, which has no SAFE
// to qualify, and those that the user has written in their own model.
func (c check) addConditions(r *report.Report) {
	res := r.Result
	losesData := slices.ContainsFunc(res.Violated(), words.LosesData)
	if losesData || r.Qualifier.Mark == report.NotApplicable {
		return
	}

	// The data is safe beside a lesser harm only under the conditions that a SAFE would have.
	if res.Verdict == checker.Unsafe {
		r.OtherConditions = append(r.OtherConditions, asConditions(c.conditions())...)
	}
	r.OtherConditions = append(r.OtherConditions, c.ownAssumptions()...)
	r.Omissions = c.leftOut()
}

// AddConditionsOfSafePart is for a report that calls some kinds of fault safe beside its verdict, or safe
// up to some length. It adds the conditions that a SAFE with those faults would have.
func AddConditionsOfSafePart(config *subject.Config, r *report.Report, kinds ...string) {
	safePart := check{new(*config)}
	safePart.Settings.Faults = slices.Clone(config.Settings.Faults)
	safePart.Request.Params = subject.Merged(config.Request.Params, nil)
	for _, kind := range kinds {
		if !safePart.Enables(kind) {
			safePart.Settings.Faults = append(safePart.Settings.Faults, murphi.FaultBudget{Kind: kind, Max: 1})
		}
		for _, flag := range subject.SizeFlags(config.Model, kind) {
			if !config.Given(flag) { // it was varied, so its default is not assumed
				safePart.Request.Params[flag] = ""
			}
		}
	}

	caveats := safePart.conditions()
	listsDefaults := func(c report.Caveat) bool { return c.About == report.AboutDefaultDurations }
	if slices.ContainsFunc(r.CaveatList, listsDefaults) {
		caveats = slices.DeleteFunc(caveats, listsDefaults)
	}
	r.OtherConditions = slices.Concat(r.OtherConditions, asConditions(caveats), safePart.ownAssumptions())
	for _, text := range safePart.leftOut() {
		if !slices.Contains(r.Omissions, text) {
			r.Omissions = append(r.Omissions, text)
		}
	}
}

// asConditions returns the caveats that are conditions, in a form that no gate rejects.
func asConditions(caveats report.CaveatList) (all []report.Condition) {
	for _, caveat := range caveats {
		if caveat.Kind.IsCondition() && !caveats.Restates(caveat) {
			condition := caveat.AsCondition()
			condition.Kind = ""
			all = append(all, condition)
		}
	}
	return all
}

// catalogueConditions returns what the catalogue says that the user of a library lock, or of its copy, must ensure.
func (c check) catalogueConditions() (all report.CaveatList) {
	hasOwnToken := slices.ContainsFunc(c.assumptions(), func(caveat report.Caveat) bool { return caveat.About == report.AboutToken })
	for _, condition := range c.Entry.ConditionsFor(c.Settings.Params, c.faultKinds(), c.Properties, c.Request.Timed) {
		if condition.NamesToken && hasOwnToken || !c.givesFlagsOf(condition) {
			continue
		}
		caveat := report.Assumption(report.CaveatPrecondition, condition.Assumes, condition.Text)
		if condition.IsRestriction {
			caveat.About = report.AboutRestriction
		}
		all = append(all, caveat)
	}
	return all
}

// ownAssumptions returns those that a user's model declares.
func (c check) ownAssumptions() (all []report.Condition) {
	if c.Library {
		return nil
	}
	for _, clause := range c.Model.Head.Assumes {
		all = append(all, report.Assumed(clause, ""))
	}
	if c.Request.Timed {
		return all
	}
	for _, clause := range c.Model.Head.Untimed {
		condition := report.Assumed(clause, "")
		condition.BoundsWork = true
		all = append(all, condition)
	}
	return all
}
