package verdict

import (
	"cmp"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verdict/pretested"
)

// A cell's search stops soon after its violation. If the table accepts that violation, it must not pass
// because the search stopped before a stuck lock or a run-time error. This file looks for those.

// ConfirmPass runs the last searches of a table that would otherwise pass. run is as for [Pursue].
func ConfirmPass(cells []*Cell, run func([]FollowUp) error) error {
	// The cells with the most faults come first, because they usually answer for the others.
	isSubset := map[*Cell]bool{}
	for _, c := range cells {
		for _, subset := range c.Subsets {
			isSubset[subset] = true
		}
	}
	for _, takesSubsets := range []bool{false, true} {
		var searches []FollowUp
		for _, c := range cells {
			if isSubset[c] == takesSubsets {
				searches = slices.Concat(searches, c.searchRunTimeError(), c.searchStuckLock())
			}
		}
		if err := run(searches); err != nil {
			return err
		}
	}
	return nil
}

// recordOpenQuestions notes what the cell's own search leaves to [ConfirmPass], before other evidence replaces its report.
func (c *Cell) recordOpenQuestions() {
	if !c.isUnsafe() {
		return
	}
	r := c.Result.Report
	c.hasZones = r.Result.Zones > 0
	c.FailsStep = r.Result.Violates(report.RunTimeError)
	isOpenError := func(q checker.PropertyResult) bool {
		return q.Name == report.RunTimeError && q.Decision == checker.Undecided
	}
	c.mayFailStep = !r.Library && !r.GoModel && slices.ContainsFunc(r.Result.Properties, isOpenError)
	if !c.Result.Wanted.ByDefault || r.LosesData() {
		return
	}
	for _, q := range r.Result.Properties {
		if r.MeansStuck(q) && q.Decision != checker.Violated {
			c.goals = append(c.goals, q.Name)
		}
	}
	// A timed result lists no such property. Its check looks for a stuck lock if the caller needs that.
	c.mayGetStuck = c.goals != nil || c.hasZones
}

// searchRunTimeError asks for a limited search of a user's model for a run-time error behind the cell's violation.
func (c *Cell) searchRunTimeError() []FollowUp {
	if !c.mayFailStep || slices.Contains(c.Upheld(), report.RunTimeError) {
		return nil
	}
	req := c.fullRequest()
	req.MaxStates = cmp.Or(c.GivenStates, budget.CellProperties.For(c.hasZones))
	req.FailureStates = req.MaxStates
	return c.followUp(req, func(result *report.Compared) {
		switch {
		case result.Report == nil || result.Report.Result.CutShort() && !result.Report.Result.Violates(report.RunTimeError):
			c.Result.Pending = cmp.Or(c.Result.Pending, notDecided([]string{report.RunTimeError}, result))
		case result.Report.Result.Violates(report.RunTimeError):
			c.FailsStep = true
		case result.Report.Result.Holds(report.RunTimeError):
			for _, subset := range c.Subsets {
				subset.mayFailStep = false
			}
		default:
			c.ErrorUndecided = true
		}
	})
}

// searchStuckLock asks for the check of whether a cell with a lesser harm also gets stuck.
func (c *Cell) searchStuckLock() []FollowUp {
	if !c.mayGetStuck {
		return nil
	}
	req := c.Request // a timed search cannot find a stuck lock, so it may stop as early as before
	if c.goals != nil {
		req = c.fullRequest()
		req.Properties = c.goals
		req.Invariants = nil
		req.MaxStates = cmp.Or(c.GivenStates, budget.CellHarm.States)
	} else if p := c.planFor(req); p != nil && pretested.Covers(p) {
		return nil
	}
	req.MustRecover = true
	return c.followUp(req, func(result *report.Compared) {
		if result.Report == nil {
			c.Result.Pending = cmp.Or(c.Result.Pending, notDecided([]string{words.Recoverable}, result))
			return
		}
		r := result.Report
		for _, q := range r.Result.Properties {
			if r.MeansStuck(q) && q.Decision == checker.Violated {
				c.AlsoStuck, c.StuckCommand = q.Name, result.Command
				return
			}
		}

		isUndecided := func(name string) bool { return !r.Result.Holds(name) }
		stuckGap := slices.IndexFunc(r.Result.Gaps, func(gap checker.Gap) bool { return gap.Kind == checker.GapStuck })
		switch {
		case stuckGap >= 0:
			c.Result.Pending = cmp.Or(c.Result.Pending, r.Result.Gaps[stuckGap].String())
		case slices.ContainsFunc(c.goals, isUndecided) || r.Result.CutShort():
			c.Result.Pending = cmp.Or(c.Result.Pending, notDecided([]string{words.Recoverable}, result))
		}
	})
}
