package caveat

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verify/internal/subject/probe"
)

// addConditions adds the conditions that are no caveats, because a released gate passes with them.
func (c check) addConditions(r *report.Report) {
	res := r.Result
	losesData := slices.ContainsFunc(probe.Answer{Result: res}.Violated(), words.LosesData)
	if losesData || r.Qualifier.Mark == report.NotApplicable {
		return
	}

	// The data is safe beside a lesser harm only under the conditions that a SAFE would have.
	if res.Verdict == checker.Unsafe {
		for _, caveat := range c.conditions() {
			if caveat.Kind.IsCondition() {
				condition := caveat.AsCondition()
				condition.Kind = ""
				r.OtherConditions = append(r.OtherConditions, condition)
			}
		}
	}
	r.OtherConditions = append(r.OtherConditions, c.markedConditions()...)
	r.Omissions = c.leftOut()
}

// markedConditions returns the catalogue's conditions for a library lock, or else the model's own assumptions.
func (c check) markedConditions() (all []report.Condition) {
	if c.Library {
		hasOwnToken := slices.ContainsFunc(c.assumptions(), func(caveat report.Caveat) bool { return caveat.About == report.AboutToken })
		for _, marked := range c.Entry.ConditionsFor(c.Settings.Params, c.faultKinds(), c.Properties, c.Asked.Timed) {
			if marked.NamesToken && hasOwnToken {
				continue
			}
			all = append(all, report.Assumed(marked.Assumes, marked.Text))
		}
		return all
	}

	clauses := c.Model.Head.Assumes
	if !c.Asked.Timed {
		clauses = slices.Concat(clauses, c.Model.Head.Untimed)
	}
	for _, clause := range clauses {
		all = append(all, report.Assumed(clause, ""))
	}
	return all
}
