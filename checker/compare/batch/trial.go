package batch

import (
	"context"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker/compare/suite"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
)

// A gate fails on a place that is new or has changed, but its checks do not read that. This file runs
// them as if they did, so that the user sees what accepting the change means.

// maxTrials bounds the extra searches of a gate in which many places differ.
const maxTrials = 20

// A change is the places of one file that differ from their pins and have a value, with the checks that would read them.
type change struct {
	placer
	places     []report.Occurrence
	placements []placement
	err        error // why some have none
}

// changes returns one for each file with such places.
func (g *pinGroup) changes(found []report.Occurrence) (all []*change) {
	stored := g.stored()
	for _, place := range found {
		if place.Template || g.predatesPlace(place) || changeOf(place, stored[g.idOf(place)]) == "" {
			continue
		}
		i := slices.IndexFunc(all, func(c *change) bool { return c.file == place.File })
		if i < 0 {
			i = len(all)
			all = append(all, &change{placer: placer{g, place.File, map[pinID]bool{}}})
			maps.Copy(all[i].read, g.read)
		}
		all[i].places = append(all[i].places, place)
		all[i].read[g.idOf(place)] = true
	}

	for _, c := range all {
		// A place that no check selects is new to the one that then does.
		for _, place := range found {
			if id := g.idOf(place); place.File == c.file && strings.HasSuffix(stored[id], outsideChecks) {
				c.read[id] = true
			}
		}
		c.placements, c.err = c.placer.placements(c.places)
	}
	return all
}

// tryChanges returns the trial of each place that has a new or changed value. left bounds their searches.
func (g *pinGroup) tryChanges(ctx context.Context, found []report.Occurrence, left int) map[pinID]*report.PinTrial {
	trials := map[pinID]*report.PinTrial{}
	for _, c := range g.changes(found) {
		isRead := c.readPlaces(ctx)
		var together *report.Compared
		for _, place := range c.places {
			trial := &report.PinTrial{Obstacle: c.obstacle(place, isRead)}
			trials[g.idOf(place)] = trial
			switch {
			case !place.IsLock && together != nil:
				trial.Check = together
			case left == 0:
				trial.Check = &report.Compared{Skipped: "too many places have changed"}
			case place.IsLock: // each is a lock of its own, and must not get the verdict of another
				trial.Check = c.try(ctx, c.readingOnly(place, found))
				left--
			default:
				together = c.try(ctx, c.read)
				trial.Check = together
				left--
			}

			saysNothing := trial.Obstacle != "" && c.err == nil && !place.IsDoubt && !trial.Fails()
			if saysNothing { // the check has passed without the value
				trial.Check = nil
			}
		}
	}
	return trials
}

// readingOnly returns the pins with which no other lock of the file counts, unless it does today.
func (c *change) readingOnly(lock report.Occurrence, found []report.Occurrence) map[pinID]bool {
	read := maps.Clone(c.read)
	for _, place := range found {
		if id := c.idOf(place); place.IsLock && place.File == c.file && id != c.idOf(lock) {
			read[id] = c.pinGroup.read[id]
		}
	}
	return read
}

// readPlaces returns the places whose values reach one of the placements.
func (c *change) readPlaces(ctx context.Context) map[pinID]bool {
	var requests []request.Request
	for _, p := range c.placements {
		requests = append(requests, c.requestOf(p, c.read))
	}
	target, _ := c.planner.target(&c.checks[c.members[0]]) // the search for places has opened it
	skipAll := func(string) bool { return true }
	places, _, _ := verify.SearchOptions(ctx, target, "", nil, skipAll, requests...) // after an error, none is read

	isRead := map[pinID]bool{}
	for _, place := range places {
		isRead[c.idOf(place)] = place.Read
	}
	return isRead
}

const notAnOption = "lockcheck cannot read it as an option of this lock"

// obstacle says why no check can read a place, or returns "".
func (c *change) obstacle(place report.Occurrence, isRead map[pinID]bool) string {
	switch {
	case c.err != nil:
		return phrase.OneLine(suiteText(&c.checks[c.members[0]], c.err))
	case !isRead[c.idOf(place)]:
		return notAnOption
	}
	return ""
}

// try runs the checks that would read the places, and returns the worst result, or nil if there is none.
func (c *change) try(ctx context.Context, read map[pinID]bool) (worst *report.Compared) {
	trial := &suite.Suite{}
	for _, p := range c.placements {
		check := c.checks[p.member]
		check.Request, check.Caveats = c.requestOf(p, read), nil
		check.Request.Gaps = nil // those about other ignored values
		trial.Checks = append(trial.Checks, check)
	}

	// A baseline has no row for a trial, so a check without an expectation must keep the data.
	opt := c.given
	opt.Progress, opt.Baseline = nil, false
	b := New(trial, opt)
	b.planner, b.searches = c.planner, c.searches
	if b.Run(ctx, nil) != nil {
		return nil
	}
	for i := range b.Comparison.Checks {
		if check := &b.Comparison.Checks[i]; worst == nil || severity(check) > severity(worst) {
			worst = check
		}
	}
	return worst
}

func severity(c *report.Compared) int {
	switch {
	case c.Failed():
		return 2
	case c.Open():
		return 1
	}
	return 0
}
