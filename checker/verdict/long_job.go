package verdict

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verdict/fallback"
	"lockcheck/checker/verdict/limits"
)

// searchLongJob returns the gap of a promise that a long job breaks. Such a job may not be the user's, so
// its violation is not the verdict.
func searchLongJob(ctx context.Context, p *plan.Plan, open promise) (finding, error) {
	if !open.all {
		mayPass := p.Request.MustKeepData || p.Request.MustHold != nil || !p.Library
		if !mayPass {
			return finding{}, nil
		}
		return searchJobFor(ctx, p, open.properties)
	}

	found, err := searchJobFor(ctx, p, nil)
	acceptsLesserHarm := p.Library && p.Request.MustKeepData && slices.ContainsFunc(open.properties, words.LosesData)
	if err != nil || found.gaps == nil || !acceptsLesserHarm {
		return found, err
	}

	// A gate on the data of a library lock does not ask for the job's time only because of a lesser harm.
	loss, err := searchJobFor(ctx, p, open.properties)
	if err != nil || loss.gaps != nil || loss.stopped != nil {
		return loss, err
	}
	found.gaps[0].KeepsData = true
	found.shortfall = loss.shortfall
	return found, nil
}

// searchJobFor is [searchLongJob] for some properties, or with nil for all.
func searchJobFor(ctx context.Context, p *plan.Plan, properties []string) (finding, error) {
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

	job, err := limits.TryLongJob(ctx, timed, properties)
	if err != nil || !job.RanOut {
		return findingOfJob(job), err
	}

	var complete []string
	for _, faults := range fallback.Sets(timed) {
		few, err := timed.With(plan.WithFaults(&timed.Config, faults))
		if err != nil {
			continue
		}
		if job, err = limits.TryLongJob(ctx, few, properties); err != nil || job.Breaks || job.Limit != nil {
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
