package verdict

import (
	"cmp"
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
)

// A cell names one violation, and its search may stop there. So a lock that is granted twice by design
// would look the same after an edit that breaks the user's own invariant. For a baseline, this file
// decides the other properties of a user's Murphi model too. That changes nothing that the table shows.

// A decidedProperty is a property of a cell, with the check that has decided it.
type decidedProperty struct {
	name     string
	kind     string
	decision checker.Decision
	source   report.Compared
}

// recordProperties keeps what the cell's own search has decided, before other evidence replaces its report.
func (c *Cell) recordProperties() {
	// The other properties of a violation behind a default were decided without it.
	if c.Extent != EveryProperty || c.Result.Report == nil || c.Result.Report.Result.Varied != nil {
		return
	}
	for _, found := range c.Result.Report.Result.Properties {
		c.properties = append(c.properties, decidedProperty{found.Name, found.Kind, found.Decision, *c.Result})
	}
}

// Upheld returns the properties that are known to hold, if the cell's Extent is [EveryProperty].
func (c *Cell) Upheld() []string { return c.propertiesThatAre(checker.Holds) }

// HasRunTimeError reports whether a step fails, even if only after the violation that the cell shows.
func (c *Cell) HasRunTimeError() bool {
	return c.FailsStep || slices.Contains(c.propertiesThatAre(checker.Violated), report.RunTimeError)
}

// UnstoredViolations returns the violated properties of which the baseline says nothing.
func (c *Cell) UnstoredViolations() []string { return c.unstored(checker.Violated) }

// Broken returns the property that held when the cell was stored and is now violated, and the check that
// shows it. That is nil if there is none.
func (c *Cell) Broken() (name string, source *report.Compared) {
	broken := c.brokenProperty()
	if broken == nil {
		return "", nil
	}
	return broken.name, &broken.source
}

// learn decides the cell's undecided properties by a related check. If that has fewer runs, only its violations count.
func (c *Cell) learn(related *report.Compared, runs report.Runs) {
	if related.Report == nil {
		return
	}
	for _, found := range related.Report.Result.Properties {
		i := slices.IndexFunc(c.properties, func(p decidedProperty) bool { return p.name == found.Name })
		counts := found.Decision == checker.Violated || runs == report.SameRuns
		if i >= 0 && c.properties[i].decision == checker.Undecided && counts {
			c.properties[i] = decidedProperty{found.Name, found.Kind, found.Decision, *related}
		}
	}
}

func (c *Cell) propertiesThatAre(decision checker.Decision) (names []string) {
	for _, p := range c.properties {
		if p.decision == decision {
			names = append(names, p.name)
		}
	}
	return names
}

// unstored returns the properties with a decision in c of which the baseline says nothing.
func (c *Cell) unstored(decision checker.Decision) []string {
	return slices.DeleteFunc(c.propertiesThatAre(decision), func(name string) bool { return !slices.Contains(c.Stored.Unknown, name) })
}

// unconfirmed returns the undecided properties that held when the cell was stored.
func (c *Cell) unconfirmed() []string {
	return slices.DeleteFunc(c.propertiesThatAre(checker.Undecided), func(name string) bool { return !slices.Contains(c.Stored.Held, name) })
}

// fullRequest returns the check of a cell without the stop at its first violation. It selects no
// properties, because a request cannot name them all, such as one that needs a third client.
func (c *Cell) fullRequest() request.Request {
	req := c.Request
	req.SliceAfter = harmSlice
	req.Quick = false
	request.SetCell(&req, false)
	return req
}

// searchOtherProperties asks for a limited search for all that an UNSAFE cell has left undecided. It is the
// same search whether the baseline is stored or compared, so an unchanged model passes.
func (c *Cell) searchOtherProperties() []FollowUp {
	for _, subset := range c.Subsets {
		c.learn(subset.Result, report.FewerRuns)
	}

	if !c.needsOtherProperties() {
		return nil
	}
	if c.others != nil {
		c.recordOtherProperties(c.others)
		return nil
	}

	req := c.fullRequest()
	req.MaxStates = cmp.Or(c.GivenStates, budget.CellProperties.States)
	if isTimed := c.Result.Report.Result.Zones > 0; isTimed {
		req.MaxStates = cmp.Or(c.GivenStates, budget.CellProperties.Zones)
	}
	return c.followUp(req, c.recordOtherProperties)
}

// needsOtherProperties reports whether a baseline depends on a property that an UNSAFE cell has left undecided.
func (c *Cell) needsOtherProperties() bool {
	needed := c.Stores || len(c.unconfirmed()) > 0 || len(c.unstored(checker.Undecided)) > 0
	return needed && c.propertiesThatAre(checker.Undecided) != nil && c.isUnsafe()
}

func (c *Cell) recordOtherProperties(result *report.Compared) {
	c.learn(result, report.SameRuns)
	left := c.propertiesThatAre(checker.Undecided)
	if !c.Stores || left == nil {
		return
	}
	if result.Report == nil || result.Report.Result.CutShort() {
		c.Result.Pending = cmp.Or(c.Result.Pending, notDecided(left, result))
		return
	}
	c.Unwatched = fmt.Sprintf("The baseline does not watch %s in %s: %s.", phrase.Or(left), c.Result.Name, whyEnded(result))
}

// searchHarmAmongOthers asks early for the search of [Cell.searchOtherProperties], which may spare the one
// for the cell's harms. That has no limit, and after their violations it visits every state only to show
// that no step fails. It is skipped only if this one decides all that it would, so the baseline is the same.
func (c *Cell) searchHarmAmongOthers() []FollowUp {
	harm, needed := c.harmRequest()
	if !needed || !c.needsOtherProperties() {
		return nil
	}
	isTimed := c.Result.Report.Result.Zones > 0
	if isTimed || c.GivenStates > 0 || c.Request.AnyClients != "" {
		return nil
	}

	req := c.fullRequest()
	req.MaxStates = budget.CellProperties.States
	req.FailureStates = budget.CellHarm.States
	leavesOpen := func(q checker.PropertyResult) bool {
		return q.Decision == checker.Undecided && (isFailure(q.Kind) || slices.Contains(harm.Properties, q.Name))
	}
	return c.followUp(req, func(result *report.Compared) {
		c.others = result
		if result.Report != nil && !slices.ContainsFunc(result.Report.Result.Properties, leavesOpen) {
			c.addEvidence(result, report.SameRuns)
			c.learn(result, report.SameRuns)
		}
	})
}

// confirmStoredProperties asks for a search, with only the user's limits, for the stored properties
// that are still undecided because the model has grown.
func (c *Cell) confirmStoredProperties() []FollowUp {
	if len(c.unconfirmed()) == 0 || !c.isUnsafe() {
		return nil
	}
	// A cell that was SAFE fails whatever else it violates, and a bug can multiply the states.
	if c.Stored.WasSafe && c.brokenProperty() != nil {
		return nil
	}
	return c.followUp(c.fullRequest(), func(result *report.Compared) {
		c.learn(result, report.SameRuns)
		if left := c.unconfirmed(); len(left) > 0 && c.brokenProperty() == nil {
			c.Result.Pending = cmp.Or(c.Result.Pending, notDecided(left, result))
		}
	})
}

func notDecided(properties []string, result *report.Compared) string {
	return "it is UNSAFE, and may also violate " + phrase.Or(properties) + ": " + whyEnded(result)
}

// brokenProperty returns the most severe property that held when the cell was stored and is now violated, or nil.
// A liveness property comes last, because a run that ends at a failed assertion also looks stuck.
func (c *Cell) brokenProperty() (broken *decidedProperty) {
	for i, p := range c.properties {
		if p.decision != checker.Violated || !slices.Contains(c.Stored.Held, p.name) {
			continue
		}
		if p.kind != "liveness" {
			return &c.properties[i]
		}
		broken = cmp.Or(broken, &c.properties[i])
	}
	return broken
}
