package recommend

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/availability"
	"lockcheck/checker/internal/advice/limits"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/timed/sweep"
)

// A judge decides whether a choice meets the requirements, and whether it keeps the margins.
type judge struct {
	*knobs
	ctx    context.Context
	before *report.Tolerances

	safety *limits.Survey
	// partition is nil if the lock need not be safe in a partition. It differs from safety if
	// a parameter has to change for that.
	partition *limits.Survey
	loops     *availability.Survey

	headroom *big.Rat      // the factor by which the requirements are exceeded
	outage   time.Duration // with headroom
	kinds    []report.OutageKind

	safe      map[string]sweep.Answer // by durations
	undecided bool                    // an answer that the search needed is missing
	limit     *checker.Limit
}

func newJudge(ctx context.Context, c subject.Check, survey *limits.Survey, t *report.Tolerances) (*judge, error) {
	j := &judge{
		knobs: newKnobs(c), ctx: ctx, before: t, safety: survey, loops: availability.NewSurvey(ctx, c),
		kinds: availability.Kinds(&c.Asked), safe: map[string]sweep.Answer{},
	}
	j.setHeadroom(true)
	// Calls that fail are retried, so they make the longest search. Another kind may decide first.
	slices.Reverse(j.kinds)
	if j.tuning.Partition || slices.Contains(t.Survived, "partition") {
		j.partition = survey
	}
	if params := c.Settings.Params; !maps.Equal(subject.Merged(params, j.tuning.PartitionNeeds), params) {
		repaired, err := c.With(subject.Change{Params: j.tuning.PartitionNeeds, Force: true})
		if err != nil {
			return nil, err
		}
		j.partition = limits.NewSurvey(ctx, repaired)
	}
	return j, nil
}

func (j *judge) setHeadroom(on bool) {
	if j.headroom, j.outage = big.NewRat(1, 1), parse(j.lock.Asked.Outage); on {
		j.headroom, j.outage = big.NewRat(100+report.HeadroomPercent, 100), subject.WithHeadroom(j.outage)
	}
	clear(j.safe)
}

func (j *judge) dropPartition() {
	j.partition = nil
	clear(j.safe)
}

// outcome returns what left the recommendation undecided.
func (j *judge) outcome() (limit *checker.Limit, err error) {
	for _, outcome := range []func() (*checker.Limit, error){j.safety.Outcome, cmp.Or(j.partition, j.safety).Outcome, j.loops.Outcome} {
		stopped, failed := outcome()
		limit, err = cmp.Or(limit, stopped), cmp.Or(err, failed)
	}
	if !j.undecided && j.ctx.Err() == nil { // a figure that nobody requires says so itself
		limit = nil
	}
	return cmp.Or(limit, j.limit), err
}

// A test decides one thing about a choice.
type test func(choice) sweep.Answer

// all returns the test that is Safe if each of some is. An invalid choice is Unsafe.
func (j *judge) all(tests ...test) test {
	return func(c choice) sweep.Answer {
		if !j.valid(c) {
			return sweep.Unsafe
		}
		for _, t := range tests {
			switch t(c) {
			case sweep.Open:
				j.undecided = true
				return sweep.Open
			case sweep.Unsafe, sweep.Refused:
				return sweep.Unsafe
			}
		}
		return sweep.Safe
	}
}

// outlasts tests the required outage.
func (j *judge) outlasts(c choice) sweep.Answer {
	if j.product == nil {
		return sweep.Safe
	}
	return j.productOutlasts(j.trial(c).product)
}

func (j *judge) productOutlasts(p *availability.Product) sweep.Answer {
	if j.kinds == nil { // the holder must at least keep the lock while the store is up
		return j.loops.Outlasts(p, 0, report.OutageHang)
	}
	for _, kind := range j.kinds {
		if a := j.loops.Outlasts(p, j.outage, kind); a != sweep.Safe {
			return a
		}
	}
	return sweep.Safe
}

// failsOver tests the required failover time.
func (j *judge) failsOver(c choice) sweep.Answer {
	if j.lock.Asked.MaxFailover == "" {
		return sweep.Safe
	}
	return j.loops.FailsOver(cmp.Or(j.trial(c).product, j.trial(c).takeover), parse(j.lock.Asked.MaxFailover))
}

// isSafe tests the required pause, delay and work, in a partition too if the lock can be safe in one.
func (j *judge) isSafe(c choice) sweep.Answer {
	key := fmt.Sprint(j.trial(c).values)
	if j.safe[key] == sweep.Unasked {
		values := j.stretched(c)
		a := j.safety.MeetsRequest(values, false)
		if a == sweep.Safe && j.partition != nil {
			a = j.stopsInTime(c)
		}
		if a == sweep.Safe && j.partition != nil && j.lock.Single() != nil {
			a = j.partition.MeetsRequest(values, true)
		}
		j.safe[key] = a
	}
	return j.safe[key]
}

// stretched returns the durations of a choice, and the given pause, delay and work with headroom.
func (j *judge) stretched(c choice) map[string]*big.Rat {
	values := maps.Clone(j.trial(c).values)
	lock, err := j.lock.WithDurations(values) // a formula, such as --work 2*ttl, follows the choice
	for _, role := range []string{"max-pause", "max-delay", "work"} {
		if d, ok := lock.Duration(role); ok && err == nil && j.lock.Given(d.Flag) {
			values[d.Flag] = new(big.Rat).Mul(d.Value, j.headroom)
		}
	}
	return values
}

// stopsInTime tests that the lease outlasts, with headroom, the time that a holder needs to stop
// in a partition. A drift d does that: it slows the holder by (1+d)/(1-d) against the lease.
func (j *judge) stopsInTime(c choice) sweep.Answer {
	if j.partition == nil {
		return sweep.Safe
	}
	values := j.stretched(c)
	if drift, ok := j.lock.Duration("drift"); ok {
		one := big.NewRat(1, 1)
		slower := new(big.Rat).Quo(new(big.Rat).Add(one, drift.Value), new(big.Rat).Sub(one, drift.Value))
		slower.Mul(slower, j.headroom)
		values[drift.Flag] = new(big.Rat).Quo(new(big.Rat).Sub(slower, one), new(big.Rat).Add(slower, one))
	}
	return j.partition.Survives(values, "partition")
}

// keepsOutages tests that the holder survives the outages that it survives now.
func (j *judge) keepsOutages(c choice) sweep.Answer {
	if j.product == nil {
		return sweep.Safe
	}
	for _, kind := range report.OutageKinds() {
		if last := j.before.Availability.Outage(kind).LastSafe; last != "" {
			if a := j.loops.Outlasts(j.trial(c).product, parse(last), kind); a != sweep.Safe {
				return a
			}
		}
	}
	return sweep.Safe
}

// keepsSafety tests that no figure about safety is worse than now.
func (j *judge) keepsSafety(c choice) sweep.Answer {
	values, figures := j.trial(c).values, slices.Clone(j.before.Limits)
	if j.before.WorkLimit != nil {
		figures = append(figures, *j.before.WorkLimit)
	}
	for _, l := range figures {
		if a := j.safety.KeepsLimit(values, l); a != sweep.Safe {
			return a
		}
	}
	for _, kind := range j.before.Survived {
		if a := j.safety.Survives(values, kind); a != sweep.Safe {
			return a
		}
	}
	return sweep.Safe
}
