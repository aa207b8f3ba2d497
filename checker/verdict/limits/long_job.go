package limits

import (
	"context"
	"math/big"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/sweep"
	"lockcheck/model/murphi"
)

// longJob is the job that a lock must survive unless the user gives a time. A longer one would
// reject locks that suit nearly everyone, such as MySQL's, whose session ends after eight idle hours.
const longJob = time.Hour

// A LongJob is what such a job does to a timed check that is SAFE with its default one.
type LongJob struct {
	Breaks bool
	RanOut bool           // the search has spent its budget before it found a violation
	Bound  string         // the time under which the job is safe; it may be empty if that is undecided
	Limit  *checker.Limit // the user's limit or signal that has ended the search, or nil
}

// TryLongJob checks some properties, or else all, with a job of [LongJobTime].
func TryLongJob(ctx context.Context, check *plan.Plan, properties []string) (LongJob, error) {
	stated := map[string]string{request.JobTimeFlag: murphi.TimeSpan.Text(check.JobTime())}
	job, err := check.With(plan.Change{Task: "a long job", Durations: stated, Safety: true, Advisory: true, Probe: true})
	if err != nil { // the model takes no --job-time
		return LongJob{}, checker.Bug(err)
	}
	o, err := newOracle(ctx, job, budget.QuickLimit, "a long job")
	if err != nil {
		return LongJob{}, checker.Bug(err)
	}
	o.properties = properties

	d, _ := job.DurationOf(request.JobTimeFlag)
	l, _ := o.lineOf(d)
	present, _ := l.index(d.Value)
	long, _ := l.index(LongJobTime(check))
	_, long = sweep.Ends(0, max(long, present), present, l.valid)

	var outcome LongJob
	answer := l.verdict(long)
	outcome.RanOut = answer == sweep.Open
	if outcome.Breaks = answer == sweep.Unsafe; outcome.Breaks {
		l.remember(long, sweep.Unsafe)
		outcome.Bound = l.boundUpTo(long)
	}
	limit, err := o.Outcome()
	spentBudget := o.Stopped() && ctx.Err() == nil // the oracle calls that an interrupt, but it ends every run alike
	if limit != nil && !spentBudget && (&checker.Result{Limit: limit}).CutShort() {
		return LongJob{Limit: limit}, checker.Bug(err)
	}
	return outcome, checker.Bug(err)
}

// LongJobTime returns an hour, or twice the lease that the user gave if that is longer.
func LongJobTime(check *plan.Plan) *big.Rat {
	long := big.NewRat(int64(longJob), 1)
	if lease, hasLease := check.Duration("lease"); hasLease && check.Given(lease.Flag) {
		if twice := new(big.Rat).Add(lease.Value, lease.Value); twice.Cmp(long) > 0 {
			return twice
		}
	}
	return long
}

// boundUpTo returns the time under which the line's values are safe, given the index of an unsafe one.
func (l *line) boundUpTo(unsafe int) string {
	near := unsafe / 2
	if lease, hasLease := l.Duration("lease"); hasLease { // most limits are near it
		near, _ = l.index(lease.Value)
	}
	found := l.find(sweep.RoundFirst, 0, min(near, unsafe), unsafe, true, false)
	if found.Open {
		return ""
	}
	var margin report.Margin
	l.fill(&margin, found, func(i int) string { return murphi.TimeSpan.Text(l.value(i)) })
	return margin.Below
}
