package report

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report/words"
)

// NoDataLoss is the expectation that accepts a violation as long as no data is lost.
const NoDataLoss = "no-data-loss"

// AnyResult is the expectation of a check that only reports. Every search must still finish.
const AnyResult = "any"

// A Gate is the outcome of holding the cells of a table to an expectation or a baseline.
type Gate struct {
	// Comparison has a check for each cell, and then one for each that only the baseline has,
	// or for each model of the user's that has no cell.
	*Comparison
	Expect string   // a verdict, [NoDataLoss], or empty
	Notes  []string // the failures, for formats that have no other place for them
	Hint   string   // what to do about the undecided cells, in sentences, or empty
	// FailsAfterUpdate says that the gate would not pass even if its baseline had today's cells.
	FailsAfterUpdate bool
}

// Passes reports whether every cell is decided and as expected.
func (g *Gate) Passes() bool {
	tally := g.Tally()
	return tally.Differ == 0 && tally.Open == 0
}

// PassesWithDefaults is [Gate.Passes], except that it accepts a violation which a default hides.
func (g *Gate) PassesWithDefaults() bool {
	isOwnError := func(d Difference) bool { return d.Severity == Error && d.With == "" }
	return !slices.ContainsFunc(g.Checks, func(c Compared) bool {
		return slices.ContainsFunc(c.Differences, isOwnError) || c.Open() && !c.Failed()
	})
}

// GuardsData reports whether [NoDataLoss] needs a property to hold. It needs a model's own invariants
// and assertions too, because nothing says that their violation leaves the data intact.
func (r *Report) GuardsData(p checker.PropertyResult) bool { return r.Model.guardsData(p) }

// LosesData reports whether a property that [NoDataLoss] needs is violated.
func (r *Report) LosesData() bool {
	return Evidence{Model: r.Model, Own: r.Result}.DataDecision() == checker.Violated
}

// MeansStuck reports whether a violation of a property leaves the lock stuck for good. Nothing says that a
// goal of the user's own is less important than recoverable.
func (r *Report) MeansStuck(p checker.PropertyResult) bool {
	_, isLesserHarm := words.PropertyOf(r.Model.File, p.Name)
	return p.Name == words.Recoverable || p.Kind == "deadlock" || p.Kind == "liveness" && !isLesserHarm
}

// guardsData implements [Report.GuardsData].
func (m Model) guardsData(p checker.PropertyResult) bool {
	if words.LosesData(p.Name) {
		return true
	}
	if _, isLesserHarm := words.PropertyOf(m.File, p.Name); isLesserHarm {
		return false
	}

	// An assertion counts only once it fails. A search that stops at a lesser harm may leave it undecided.
	checksStep := p.Kind == "assert" || p.Kind == "run-time"
	stepFailed := checksStep && p.Decision == checker.Violated
	return p.Kind == "invariant" || stepFailed
}
