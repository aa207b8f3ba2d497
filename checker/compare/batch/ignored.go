package batch

import (
	"context"
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/compare/suite"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// Only the user may pin a failing value away. So each value that lockcheck would ignore by itself is tried
// first, and so is each that an earlier release may have ignored untried.

// A suspect is an ignored place with whose value a check fails, and which the user has not confirmed.
type suspect struct {
	report.Occurrence
	trial *report.PinTrial
}

func (s suspect) why() string {
	return fmt.Sprintf("%s:%d: no check reads %s %s, and %s", s.File, s.Line, s.Key, s.Value, s.trial)
}

// suspects returns those among today's places.
func (g *pinGroup) suspects(ctx context.Context, found []report.Occurrence) (all []suspect) {
	if g.gate.Pinned && g.pinsVersion() >= report.PinsTried {
		return nil
	}
	stored := g.stored()
	untried := slices.DeleteFunc(slices.Clone(found), func(place report.Occurrence) bool {
		isIgnored := !place.Read && (!g.gate.Pinned || stored[g.idOf(place)] == pinOf(place, false))
		// In a file of a check, a selector is the user's own choice, and only a pin hides a value from check.
		isGuess := !g.hasFile(place.File) && !place.IsLoaded || g.gate.Pinned && place.Selected
		return !isIgnored || !isGuess || !place.HasValue
	})

	asNew := *g
	asNew.gate.Pins, asNew.gate.PinsVersion = g.pinsWithout(untried), suite.PinsVersion
	trials := asNew.tryChanges(ctx, untried, len(untried))
	for _, place := range untried {
		if trial := trials[g.idOf(place)]; trial.Fails() && (trial.Check != nil || trial.Obstacle != notAnOption) {
			all = append(all, suspect{place, trial})
		}
	}
	return all
}

func (g *pinGroup) hasFile(name string) bool {
	isIt := func(f request.ConfigFile) bool { return g.relativePath(f.Name) == g.relativePath(name) }
	return slices.ContainsFunc(g.members, func(i int) bool { return slices.ContainsFunc(g.filesOf(i), isIt) })
}

// pinsWithout returns the suite's pins, except the group's pins of some places.
func (g *pinGroup) pinsWithout(places []report.Occurrence) []suite.Pin {
	isRemoved := map[pinID]bool{}
	for _, place := range places {
		isRemoved[g.idOf(place)] = true
	}
	return slices.DeleteFunc(slices.Clone(g.gate.Pins), func(pin suite.Pin) bool { return pin.Protocol == g.protocol && isRemoved[idOfPin(pin)] })
}

// doubtSuspects keeps the group's first check from being SAFE while its suite ignores a suspect.
func (g *pinGroup) doubtSuspects(suspects []suspect) {
	const fix = "if your program does not read it, confirm that with --update-pins=ignored, and otherwise use --update-pins=read"
	req := &g.checks[g.members[0]].Request
	for _, s := range suspects[:min(len(suspects), maxTrials)] {
		req.Gaps = append(slices.Clip(req.Gaps), checker.Gap{Kind: checker.GapConfig, Why: s.why(), Fix: fix, InSuite: fix})
	}
}

// unpin makes some suspects count as new places.
func (g *pinGroup) unpin(suspects []suspect) {
	var places []report.Occurrence
	for _, s := range suspects {
		places = append(places, s.Occurrence)
	}
	g.gate.Pins = g.pinsWithout(places)
}

// withSuspects adds a doubt for each suspect that has none yet. Its own pin settles that.
func withSuspects(doubts []report.Doubt, suspects []suspect) []report.Doubt {
	for _, s := range suspects {
		if !slices.ContainsFunc(doubts, func(d report.Doubt) bool { return d.IsAbout(s.Occurrence) }) {
			doubts = append(doubts, report.Doubt{Text: s.why(), Ignores: []report.Occurrence{s.Occurrence}})
		}
	}
	return doubts
}
