package pacing

import (
	"cmp"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/report"
	"lockcheck/model/interpreter"
	"lockcheck/model/interpreter/retell"
)

// A search takes each step as early as it can, so two timers of one length often end together. The
// run then seems to need that coincidence, and looks the same before and after the real bug is fixed.

// tieFinder returns the finder for a trace that violates a property, or nil if it is not of this model.
func (c check) tieFinder(property string, t *checker.Trace) *retell.TieFinder {
	run, err := engine.Replay(t, c.Model, c.Ranks)
	if err != nil {
		return nil
	}
	violates := func(other *interpreter.Run) bool {
		judge := c.newJudge()
		return slices.Contains(judge.Broken(other), judge.Row(property))
	}
	return &retell.TieFinder{Run: run, Delay: c.Settings.Delay, Violates: violates}
}

// withoutTies returns a counterexample with times that need no tie, or nil if it finds none.
func (c check) withoutTies(property string, t *checker.Trace) *checker.Trace {
	finder := c.tieFinder(property, t)
	if finder == nil {
		return nil
	}
	untied := *t
	untied.Times = finder.Avoid(t.Times)
	if untied.Times == nil {
		return nil
	}
	return &untied
}

func (c check) tieOf(violation *checker.PropertyResult) *retell.Tie {
	finder := c.tieFinder(violation.Name, violation.Trace)
	if finder == nil {
		return nil
	}
	return finder.Essential(violation.Trace.Times)
}

// noteTie names a tie that remains in the run that a report shows.
func (c check) noteTie(r *report.Report) {
	violation := r.Violation()
	if violation == nil || !canPace(violation.Trace) || c.Request.Cover != "" || c.Request.HasRequirements() {
		return
	}
	if c.tieOf(violation) == nil { // pacing costs more, and adds no tie
		return
	}
	tie := c.tieOf(r.Paced(violation))
	if tie == nil {
		return
	}

	name := func(s interpreter.RunStep) string { return `"` + cmp.Or(s.Say, s.String()) + `"` }
	r.Tie = name(tie.Winner) + " and " + name(tie.Loser) + " are due at the same moment."
	note := r.Tie + " Either can come first, and this run needs them in that order."
	sharesDelay := tie.Winner.Rule == tie.Loser.Rule
	if !r.Library && !sharesDelay {
		note += " To rule it out, give " + tie.Loser.Rule + " a shorter delay."
	}
	r.Notes = append(r.Notes, note)
}
