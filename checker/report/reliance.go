package report

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report/words"
)

// A gate must not pass because of something that could not have failed. This file decides what a
// gate relies on.

// expectsSomething reports whether the user gave an expectation, as opposed to only a baseline or
// none.
func (w Wanted) expectsSomething() bool {
	return w.Verdict != "" || w.NoDataLoss || w.Properties != nil
}

func (w Wanted) isGate() bool { return w.expectsSomething() || w.Baseline }

// expectsToHold reports whether the user expects that of a property by name.
func (w Wanted) expectsToHold(property string) bool {
	isExpected := func(p WantedProperty) bool { return p.Name == property && p.Decision == words.Holds }
	// With NoDataLoss, lockcheck fills in the expected properties itself.
	return !w.NoDataLoss && slices.ContainsFunc(w.Properties, isExpected)
}

// IsEssential reports whether an invariant is about lost data, or the user has selected it. Any other
// may be a placeholder.
func (w Wanted) IsEssential(invariant string) bool {
	return words.LosesData(invariant) || slices.Contains(w.Selected, invariant)
}

// reliesOnSafety reports whether a gate would pass because the search found no violation. It must
// then not pass if the search could not have found one.
func (c *Compared) reliesOnSafety() bool {
	if c.Wanted.NoDataLoss { // even beside an UNSAFE, it relies on the properties that guard data
		return true
	}
	return c.Wanted.isGate() && c.searchedVerdict() == checker.Safe
}

// cannotFail says why the check could not have found a violation that its gate relies on, or returns "".
func (c *Compared) cannotFail() string {
	claimsSafety := c.reliesOnSafety()
	constant := c.ConstantsReliedOn()
	switch {
	case claimsSafety && c.Report.AcceptsNoWrite():
		return NoWrite + ", so no write can be shown to survive"
	case len(constant) > 0:
		return "no rule can violate " + constant[0]
	case claimsSafety && c.Report.Clients == 1 && len(c.Report.invariants()) > 0:
		return OneClient
	}
	return ""
}

// ConstantsReliedOn returns the constant invariants that keep a gate from passing: those that it
// expects to hold, and the essential ones if it relies on safety. Any other only gets a warning,
// unless the gate would then pass without a single real invariant.
func (c *Compared) ConstantsReliedOn() []string {
	if !c.Wanted.isGate() {
		return nil
	}

	constant := c.ConstantInvariants()
	isReal := func(invariant string) bool { return !slices.Contains(constant, invariant) }
	if c.reliesOnSafety() && !slices.ContainsFunc(c.Report.invariants(), isReal) {
		return constant
	}
	return slices.DeleteFunc(constant, func(invariant string) bool {
		reliedOn := c.Wanted.expectsToHold(invariant) || c.reliesOnSafety() && c.Wanted.IsEssential(invariant)
		return !reliedOn
	})
}

// ConstantInvariants returns, sorted, the checked invariants that no rule can violate. It reads both
// lists of caveats, because a cell may show the report of a search for only some of its properties.
func (c *Compared) ConstantInvariants() (names []string) {
	for _, caveat := range slices.Concat(c.Caveats, c.Report.CaveatList) {
		if caveat.About == AboutConstantInvariant {
			names = append(names, caveat.Step)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func (r *Report) invariants() (names []string) {
	for _, property := range r.Result.Properties {
		if property.Kind == "invariant" {
			names = append(names, property.Name)
		}
	}
	return names
}

// AcceptsNoWrite reports whether the lock is safe only because it gets no work done.
func (r *Report) AcceptsNoWrite() bool {
	return slices.ContainsFunc(r.CaveatList, func(c Caveat) bool { return c.About == AboutNoWrite })
}
