package caveat

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan/caveat/pitfall"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi/syntax"
)

// This file turns the flaws that lockcheck recognises in a user's model into gaps.

// ModelGap returns the gap for the first flaw of a user's model that voids a SAFE, or nil. safe is nil for figures.
func ModelGap(ctx context.Context, config *subject.Config, safe *checker.Result) []checker.Gap {
	c := check{config}
	if !c.mayHaveModelGap() {
		return nil
	}
	if gap := c.mistakeGap(c.findPitfalls(ctx, safe)); gap != nil || safe == nil {
		return gap
	}
	if hazards := c.unreachableHazards(safe); hazards != nil && c.choseItsHazards() {
		return []checker.Gap{gapOfFlaw(hazards[0])}
	}
	return nil
}

// GapsBesideViolation returns the gaps of an UNSAFE whose other properties a gate relies on. A mistake that
// hides runs voids those as it would a SAFE. It returns a limit instead if that has ended the search for mistakes.
func GapsBesideViolation(ctx context.Context, config *subject.Config) ([]checker.Gap, *checker.Limit) {
	c := check{config}
	if !c.mayHaveModelGap() {
		return RequestGaps(config), nil
	}
	mistakes := c.findPitfalls(ctx, nil)
	if mistakes.Interrupted {
		return nil, c.Interruption(ctx)
	}
	mistakes.Inert = nil // the gate knows which invariants it relies on, and rejects a constant one itself
	return append(c.mistakeGap(mistakes), RequestGaps(config)...), nil
}

// mayHaveModelGap reports whether the model is a user's lock. A plain Murphi model gets the verdict that other
// checkers give.
func (c check) mayHaveModelGap() bool { return !c.Library && c.Model.Annotated() }

// mistakeGap returns the gap for the most serious mistake that can hide a violation, or nil. The others stay
// warnings until it is corrected.
func (c check) mistakeGap(mistakes pitfall.Findings) []checker.Gap {
	mistakes.Inert = slices.DeleteFunc(slices.Clone(mistakes.Inert), c.hidesNothing)

	for _, warning := range c.warnings(mistakes, true) {
		// A precondition may be meant, and an approximation only adds runs.
		hidesRuns := warning.Kind == report.CaveatUntested || warning.Kind == report.CaveatVacuous
		hasOwnGap := warning.About == report.AboutNoWrite || warning.Unfinished
		if hidesRuns && !hasOwnGap {
			return []checker.Gap{gapOfFlaw(warning)}
		}
	}
	return nil
}

// hidesNothing reports whether the lock does not rely on an invariant that cannot fail.
func (c check) hidesNothing(x pitfall.Inert) bool {
	isPlaceholder := x.Uncalled == nil && x.Variable == nil && !words.LosesData(x.Property.Title) // as in `invariant "todo" true`
	ordersUnusedTokens := x.Property.Title == "tokens-increase" && !c.Fenced(c.Settings.Params)
	return isPlaceholder || ordersUnusedTokens
}

// HazardsInDoubt returns the model's own hazards that a SAFE has missed, if further faults might reach them.
func HazardsInDoubt(config *subject.Config, safe *checker.Result) (titles []string) {
	c := check{config}
	if _, disabled := c.Faults(); len(disabled) == 0 || !c.asksForRace() || !c.choseItsHazards() {
		return nil
	}
	for _, hazard := range c.missedOwnHazards(safe) {
		titles = append(titles, hazard.Title)
	}
	return titles
}

// choseItsHazards reports whether a model's hazards are meant for its lock. A whole copy of a library model has
// those of all its variants, and some variants prevent them.
func (c check) choseItsHazards() bool {
	isWholeCopy := c.Model.Head.BasedOn != nil && c.procedure(noteAccept) == nil
	return !isWholeCopy
}

// GapOfHazard returns the gap for one of [HazardsInDoubt] that no fault can reach.
func GapOfHazard(config *subject.Config, title string) checker.Gap {
	c := check{config}
	i := slices.IndexFunc(c.Model.Properties, func(r *syntax.Rule) bool { return r.Title == title })
	return gapOfFlaw(c.unreachable(c.Model.Properties[i]))
}
