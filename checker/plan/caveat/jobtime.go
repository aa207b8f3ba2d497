package caveat

import (
	"cmp"
	"slices"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// jobTimeScope returns the caveats about what the job's time includes in a timed check.
func (c check) jobTimeScope() (all report.CaveatList) {
	total := c.JobTime()
	if !c.Request.Timed || total == nil {
		return nil
	}

	if equalShares := subject.EqualShares(c.Model); slices.Contains(c.Model.Head.Assumes, equalShares) {
		all = append(all, report.Assumption(report.CaveatAssumed, equalShares, ""))
	}

	// The library's job has no messages for storage's responses. So if it makes several calls,
	// the latency between them is not added to its time.
	params := c.Settings.Params
	severalCalls := cmp.Or(params["workload"], "write") != "write" || cmp.Or(params["writes"], "1") != "1"
	if severalCalls && c.hasLatency() && c.lateWriteMayHarm() {
		all = append(all, report.Assumption(report.CaveatAssumed, "the job's time includes its waits for storage (--job-time)", ""))
	}

	// --job-time ends the job however long --work makes each of its steps.
	step, hasWork := c.DurationOf("work")
	givesBoth := hasWork && c.Given(step.Flag) && c.Given(request.JobTimeFlag)
	if givesBoth && step.Value.Cmp(total) > 0 {
		all = append(all, report.Caveat{Kind: report.CaveatIgnored, Text: "--work " + step.Text + " does not extend the job beyond --job-time."})
	}
	return all
}

// hasLatency reports whether a message takes time even without a fault.
func (c check) hasLatency() bool {
	travel, exists := c.Duration("travel")
	return exists && travel.Value.Sign() > 0
}
