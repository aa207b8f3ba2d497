package verdict

import (
	"cmp"
	"slices"

	"lockcheck/checker/plan"
	"lockcheck/model/murphi/syntax"

	"lockcheck/checker"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
)

// A cell's search stops soon after any violation, so a mild one, such as a repeated write, could hide
// lost data. The harm of a cell is the worst that can happen in it. This file decides the harm of
// each UNSAFE cell, before any gate or format sees it.

// harmSlice is the number of states after which a search drops the variables that its properties do not need.
const harmSlice = 5_000

// HarmStates returns the [request.Limits.HarmStates] of a cell, whose own check tries that search
// before the exact ones in this file. Even a gate limits it, because forgetting stalls can add states.
func (e Extent) HarmStates() int64 {
	if e == FirstHarm {
		return 0
	}
	return budget.CellHarm.States
}

// harms returns the properties of the cell that decide its harm and have the given decision. Those
// are the properties about lost data, and the model's most severe one. It returns nil if the cell
// already loses data, since nothing is worse.
func (c *Cell) harms(decision checker.Decision) (names []string) {
	result := c.Result
	gateMayPass := result.Wanted.NoDataLoss && !result.Report.LosesData()
	for i, property := range result.Report.Result.Properties { // the most severe first
		aboutData := words.LosesData(property.Name)
		if aboutData && property.Decision == checker.Violated || report.WritesWithoutLock(property) {
			return nil
		}
		if property.Decision != decision {
			continue
		}

		gateNeedsIt := gateMayPass && result.Report.GuardsData(property)
		mostSevere := i == 0 && (property.Kind == "invariant" || HasSeverity(c.Target, property.Name))
		if aboutData || gateNeedsIt || mostSevere {
			names = append(names, property.Name)
		}
	}
	return names
}

// undecidedHarms returns the harms that an UNSAFE cell has yet to rule out.
func (c *Cell) undecidedHarms() []string {
	if !c.isUnsafe() {
		return nil
	}
	return c.harms(checker.Undecided)
}

// inheritHarm decides a cell's harm without a search, if a subset of its faults shows it. For
// example, if a pause alone causes a stale write, then all faults together do too.
func (c *Cell) inheritHarm() {
	undecided := c.undecidedHarms()
	if undecided == nil {
		return
	}

	worst := undecided[0]
	best := c.SubsetViolating(worst)
	settlesHarm := len(undecided) == 1 || words.LosesData(worst)
	if best >= 0 && settlesHarm {
		c.addEvidence(c.Subsets[best].Result, report.FewerRuns)
		c.InheritedFrom = c.Subsets[best].Faults
	}
}

// SubsetViolating returns the index of the subset that violates a property in the fewest steps, or -1.
func (c *Cell) SubsetViolating(property string) int {
	var reports []*report.Report
	for _, subset := range c.Subsets {
		reports = append(reports, subset.Result.Report)
	}
	return report.Witness(property, reports)
}

// harmRequest returns the check of a cell for its undecided harms. It reports false if none is needed.
func (c *Cell) harmRequest() (request.Request, bool) {
	req := c.Request
	req.Properties = c.undecidedHarms()
	req.SliceAfter = harmSlice
	req.Quick = false
	if !c.GatesHarm {
		req.MaxStates = cmp.Or(c.GivenStates, budget.CellHarm.States)
	}
	return req, c.Extent >= WorstHarm && req.Properties != nil && !c.lacksProof(req.Properties)
}

// searchHarmUntimed asks for an untimed search that may rule out the undecided harms of a timed cell,
// if its result would hold for all durations. It can be sliced, so it is far smaller than a timed
// search.
func (c *Cell) searchHarmUntimed() []FollowUp {
	own, needed := c.harmRequest()
	if !needed || !own.Timed {
		return nil
	}
	timed := c.planFor(own)
	if timed == nil { // the timed search reports why
		return nil
	}
	untimed := timed.ForAllDurations()
	if untimed == nil {
		return nil
	}

	req := untimed.Request
	req.Limits = own.Limits
	req.AnyClients = timed.Request.AnyClients
	return c.followUp(req, func(result *report.Compared) { c.addEvidence(result, report.MoreRuns) })
}

// searchHarm asks for a search of a cell for its undecided harms alone.
func (c *Cell) searchHarm() []FollowUp {
	req, needed := c.harmRequest()
	if !needed {
		return nil
	}
	if c.TimedTable && !c.GatesHarm {
		req.MaxStates = cmp.Or(c.GivenStates, budget.CellHarm.Zones)
	}

	return c.followUp(req, func(result *report.Compared) {
		c.addEvidence(result, report.SameRuns)
		c.learn(result, report.SameRuns)
		if c.undecidedHarms() != nil && endedEarly(result) {
			c.leaveHarmOpen("it is UNSAFE, and may also lose data: " + whyEnded(result))
		}
	})
}

// markUnprovedHarm says of an UNSAFE cell without a proof that more clients may do worse.
func (c *Cell) markUnprovedHarm() {
	if c.lacksProof(c.undecidedHarms()) {
		c.leaveHarmOpen("it is UNSAFE, and more clients may also lose data: " + whyEnded(c.Result))
	}
}

// leaveHarmOpen records why the cell's harm is undecided. A gate that depends on it then cannot pass.
func (c *Cell) leaveHarmOpen(why string) {
	c.OpenHarm = why
	if c.GatesHarm {
		c.Result.Pending = why
	}
}

// lacksProof reports whether the proof of one of these properties has failed, so that a further check of the cell would too.
func (c *Cell) lacksProof(properties []string) bool {
	return properties != nil && slices.ContainsFunc(c.Result.Report.Result.Properties, func(p checker.PropertyResult) bool {
		return p.Unproved && slices.Contains(properties, p.Name)
	})
}

// addEvidence decides a cell again, with the result of a related check. runs says whether that
// check allows fewer runs than the cell, the same or more.
func (c *Cell) addEvidence(related *report.Compared, runs report.Runs) {
	if related.Report == nil {
		return
	}

	own := c.Result.Unabridged().Report
	finding := report.Finding{Result: related.Report.Result, Runs: runs}
	decided, source := report.Decide(report.Evidence{Model: own.Model, Own: own.Result, Further: []report.Finding{finding}})

	showsRelatedViolation := source >= 0 // that counterexample is also a run of the cell
	if showsRelatedViolation {
		c.Result.Report = related.Report
		c.Result.Restore = related.Restore
		c.Result.Command = related.Command
		return
	}

	if runs == report.SameRuns { // its searches behind the defaults are those of the properties that it has decided
		isAboutJob := func(gap checker.Gap) bool { return gap.Kind == checker.GapJobTime }
		if i := slices.IndexFunc(related.Report.Result.Gaps, isAboutJob); i >= 0 {
			decided = report.WithGaps(decided, related.Report.Result.Gaps[i])
		}
	}
	decided.Shortfalls = slices.Concat(decided.Shortfalls, related.Report.Result.Shortfalls)
	c.Result.Report = new(*own) // a copy, because other cells may share the original
	c.Result.Report.Result = decided
	c.Result.Restore = nil
}

// HasSeverity reports whether the order of a model's properties says how severe this one is. A nil target
// stands for a Go model, which declares them in that order.
func HasSeverity(t *plan.Target, property string) (found bool) {
	if t == nil {
		return true
	}
	syntax.InspectRules(t.Peek().Items, nil, func(rule *syntax.Rule, _ []*syntax.Quantifier) {
		if rule.Name == property && rule.Ann.Severity > 0 {
			found = true
		}
	})
	return found
}
