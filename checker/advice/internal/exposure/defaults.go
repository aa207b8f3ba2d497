package exposure

import (
	"context"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verdict"
	"lockcheck/model/murphi"
)

// behindDefaults returns the cell of a fault that spares the lock, or the worse harm that a check of that cell
// finds with a third client or with fenced reads. flags select the cell's faults.
func (t *table) behindDefaults(ctx context.Context, spared cell, flags string) cell {
	res, err := verdict.TryDefaults(ctx, spared.check, spared.answer.Result)
	t.recordBug(err)
	if err != nil || res.CutShort() {
		return undecided
	}
	if res.Varied == nil {
		return spared
	}

	harm := report.Classify(res, words.Severe(res.PropertyNames()))
	if harm.Outcome == spared.Outcome {
		return spared
	}
	varied := spared.check.Searcher(res)
	harm.Flags = flags + " " + res.Varied.Flags
	harm.Claim = varied.Claim(harm.Property, true, nil)
	return cell{FaultEffect: harm, check: varied}
}

// addOtherHarms holds a job that loses no update with a repair to every property of a user's model, as its
// check would. Fenced reads can lock the holder out, for example. job may be nil.
func (t *table) addOtherHarms(ctx context.Context, job *report.ReadingJob, repair params) {
	if !t.triesDefaults || t.check.Library || job == nil || job.Outcome != report.Harmless {
		return
	}

	changed := subject.Merged(repair, t.fencedReadsWith(repair))
	changed[t.check.FlagOf("workload")] = "rmw"
	ownFaults := plan.WithFaults(&t.check.Config, murphi.FaultList(t.check.Settings.Faults))
	effect := undecided
	if reading, ok := t.derive(ctx, scenario{repair: changed}, ownFaults); ok {
		effect = t.classify(ctx, reading, t.budget.Reading)
	}
	if effect.Spares() {
		effect = t.behindDefaults(ctx, effect, "")
	}
	if effect.Outcome != report.Harmless {
		job.Outcome, job.Claim = effect.Outcome, effect.Claim
	}
}
