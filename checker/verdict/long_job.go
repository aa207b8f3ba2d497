package verdict

import (
	"context"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/fallback"
	"lockcheck/checker/verdict/limits"
)

// searchLongJob returns the gap of a promise that a long job breaks. Such a job may not be the user's, so
// its violation is not the verdict.
func searchLongJob(ctx context.Context, p *plan.Plan, open promise) (finding, error) {
	timed := p
	if !p.Request.Timed {
		if p.Coverage(nil) == report.AllDurations { // it has the runs of any job already
			return finding{}, nil
		}
		// The check with the durations has reported any error.
		if timed, _ = p.InTime(true); timed == nil {
			return finding{}, nil
		}
	}

	job, err := limits.TryLongJob(ctx, timed, open.forJob(p))
	if err != nil || !job.RanOut {
		return findingOfJob(job), err
	}

	var complete []string
	for _, faults := range fallback.Sets(timed) {
		few, err := timed.With(plan.WithFaults(&timed.Config, faults))
		if err != nil {
			continue
		}
		if job, err = limits.TryLongJob(ctx, few, open.forJob(p)); err != nil || job.Breaks || job.Limit != nil {
			job.Bound = "" // the other faults may lower it
			return findingOfJob(job), err
		}
		if !job.RanOut {
			complete = append(complete, faults)
		}
	}
	return finding{shortfall: shortfallOf(timed, "a long job", complete)}, nil
}

func findingOfJob(job limits.LongJob) finding {
	if !job.Breaks {
		return finding{stopped: job.Limit}
	}
	return finding{gaps: []checker.Gap{caveat.JobGap(job.Bound)}}
}
