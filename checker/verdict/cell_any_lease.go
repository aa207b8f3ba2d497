package verdict

import (
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// searchAnyLease asks for a search that may make up for settings that a cell's model lacks. A model without
// --drift, for example, still covers that flag if it withstands pauses of any number and length: its lease
// can then end at any step, which is all that drift could cause.
func (c *Cell) searchAnyLease() []FollowUp {
	if c.Result.Report == nil || c.Unmodelled == "" || !c.canPause() {
		return nil
	}

	req := c.withUnlimitedPauses()
	if c.Result.Report.Result.SearchedVerdict() != checker.Safe {
		// Such a cell claims only that some harms do not occur, as in "granted twice, data safe".
		req.Properties = c.harms(checker.Holds)
		if req.Properties == nil {
			return nil
		}
	}

	return c.followUp(req, func(paused *report.Compared) {
		if paused.Verdict() == checker.Unsafe.String() {
			return
		}
		if report.Judge(paused).Unfinished {
			if paused.Wanted.Baseline { // it must not store a gap that a finished search might close
				c.Result.Pending = c.Unmodelled + ", and the check with pauses of any length did not finish: " + whyEnded(paused)
			}
			return
		}

		p := c.planFor(req)
		c.CoversAnyLease = p != nil && p.Coverage(paused.Report) >= report.AnyLease
	})
}

func (c *Cell) canPause() bool {
	return c.Target != nil && slices.Contains(c.Target.Peek().FaultKinds(), "pause")
}

// withUnlimitedPauses returns an untimed check of the cell, in which pauses and the cell's own
// faults can occur any number of times.
func (c *Cell) withUnlimitedPauses() request.Request {
	kinds := []string{"pause"}
	for _, fault := range c.Result.Unabridged().Report.Config.Faults {
		if fault.Kind != "pause" {
			kinds = append(kinds, fault.Kind)
		}
	}

	req := c.Request
	req.Faults = strings.Join(kinds, ",")
	req.Timed = false
	req.Untimed = true
	request.DropSizedFaults(&req)
	req.First = true // any violation leaves the settings uncovered
	return req
}
