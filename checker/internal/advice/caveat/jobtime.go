package caveat

import (
	"cmp"

	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
)

// jobTimeScope says what the job's time must include. The library's job has no messages for
// storage's responses, and a job time ends it however long its steps are.
func (c check) jobTimeScope() (all report.CaveatList) {
	total, params := c.JobTime(), c.Settings.Params
	if !c.Asked.Timed || total == nil {
		return nil
	}
	severalCalls := cmp.Or(params["workload"], "write") != "write" || cmp.Or(params["writes"], "1") != "1"
	if travel, ok := c.Duration("travel"); ok && travel.Value.Sign() > 0 && severalCalls && c.lateWriteMayHarm() {
		all = append(all, report.Assumption(report.CaveatAssumed, "the job's time includes its waits for storage (--job-time)", ""))
	}
	if step, ok := c.DurationOf("work"); ok && c.Given(step.Flag) && c.Given(subject.JobTimeFlag) && step.Value.Cmp(total) > 0 {
		all = append(all, report.Caveat{Kind: report.CaveatIgnored, Text: "--work " + step.Text + " does not extend the job beyond --job-time."})
	}
	return all
}
