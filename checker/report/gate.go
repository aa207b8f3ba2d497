package report

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report/words"
)

// NoDataLoss is the expectation that accepts a violation as long as no data is lost.
const NoDataLoss = "no-data-loss"

// A Gate is the outcome of holding the cells of a table to an expectation or a baseline.
type Gate struct {
	// Comparison has a check for each cell, and then one for each that only the baseline has.
	*Comparison
	Expect string   // a verdict, [NoDataLoss], or empty
	Notes  []string // the failures, for formats that have no other place for them
}

// GuardsData reports whether [NoDataLoss] needs a property to hold. It needs a model's own invariants
// and assertions too, because nothing says that their violation leaves the data intact.
func (r *Report) GuardsData(p checker.PropertyResult) bool {
	_, known := words.PropertyOf(r.Model.File, p.Name)
	failed := p.Decision == checker.Violated && (p.Kind == "assert" || p.Kind == "run-time")
	return words.LosesData(p.Name) || !known && (p.Kind == "invariant" || failed)
}

// wantNoDataLoss turns [NoDataLoss] into the properties that must hold.
func (c *Compared) wantNoDataLoss() {
	var all, violated []WantedProperty
	for _, p := range c.Report.Result.Properties {
		required := slices.ContainsFunc(c.Report.Requirements, func(q Requirement) bool { return q.Property == p.Name })
		if required || c.Report.GuardsData(p) {
			want := WantedProperty{Name: p.Name, Decision: checker.Holds.String(), At: c.At}
			if all = append(all, want); p.Decision == checker.Violated {
				violated = append(violated, want)
			}
		}
	}
	if c.Wanted.Properties = all; violated != nil { // the search may have stopped there
		c.Wanted.Properties, c.Untested = violated, ""
	}
}

// whyNoPass says why a result that contradicts no expectation does not pass either, or returns "".
// A baseline accepts what is Uncovered, because it records that in the cell's mark.
func (c *Compared) whyNoPass() string {
	w, safe := c.Wanted, c.Verdict() == checker.Safe.String()
	expects := w.Verdict != "" || w.NoDataLoss || w.Properties != nil
	switch {
	case expects && c.Uncovered != "":
		return c.Uncovered
	case w.NoDataLoss && !slices.ContainsFunc(w.Properties, func(p WantedProperty) bool { return words.LosesData(p.Name) }):
		return "no property about lost data, such as no-stale-write, is checked; select one, or expect safe"
	case (w.NoDataLoss || safe && expects) && c.Report.DurationsUndecided:
		return "a quick check with your durations did not finish; --timing bounded decides it"
	case w.NoDataLoss || safe && (expects || w.Baseline):
		return c.Report.cannotFail()
	}
	return ""
}

// cannotFail says why the check could not have found a violation, or returns "".
func (r *Report) cannotFail() string {
	switch inert := r.CaveatList.Of(CaveatVacuous).Warnings(); {
	case r.Vacuous == NoWrite:
		return NoWrite + ", so no write can be shown to survive"
	case len(inert) > 0:
		return "no rule can violate " + inert[0].Step
	case r.Clients == 1 && slices.ContainsFunc(r.Result.Properties, func(p checker.PropertyResult) bool { return p.Kind == "invariant" }):
		return OneClient
	}
	return ""
}
