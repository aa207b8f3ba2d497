package explore

import (
	"fmt"
	"slices"
	"time"
)

// Unstarted returns the result of a test that was interrupted before its first run.
func Unstarted(opt Options) *Result {
	t := &tester{Options: opt, ledger: &ledger{}}
	return t.partialResult(time.Now())
}

// partialResult sums up the runs that have finished. It passes no property, because any of
// the remaining runs could violate it.
func (t *tester) partialResult(started time.Time) *Result {
	result := &Result{Options: t.Options, Traits: t.traits, Retries: t.retries, Started: started, Elapsed: time.Since(started), Interrupted: true}
	trials := t.distinctTrials()
	if t.Replay != nil { // its runs without a fault only prepare it
		trials = slices.DeleteFunc(trials, func(tr *trial) bool { return tr.schedule != *t.Replay && !tr.suspected() })
	}

	// A schedule that was to be repeated may still have reached its fault.
	unfinished := func(tr *trial) bool { return tr.run == nil || tr.problem != "" && t.needsAnotherRun(tr, trials) }
	t.listSchedules(result, slices.DeleteFunc(slices.Clone(trials), unfinished))
	result.Planned = len(trials)
	for _, tr := range trials {
		result.NotRun += count(unfinished(tr))
	}

	for _, p := range Properties {
		f := Finding{Property: p, Status: Undecided, Reason: "the test was interrupted"}
		if suspects := t.suspects(p, trials); len(suspects) > 0 {
			f = t.violationFinding(p, suspects)
		}
		if f.Status == Undecided && f.Violation != nil {
			f.Reason = fmt.Sprintf("schedule %v violated %s once, which was unconfirmed when the test was interrupted", f.Violation.Schedule, p)
		}
		result.Findings = append(result.Findings, f)
	}
	return result
}

// distinctTrials returns one trial for each schedule that has been planned, with all its runs.
func (t *tester) distinctTrials() []*trial {
	var distinct []*trial
	for _, tr := range t.trials {
		if tr.absorbed {
			continue
		}
		if i := slices.IndexFunc(distinct, func(first *trial) bool { return first.schedule == tr.schedule }); i >= 0 {
			distinct[i].absorb(tr)
		} else {
			distinct = append(distinct, tr)
		}
	}
	return distinct
}
