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
	before *report.Tolerances // with the present settings

	safety *limits.Survey
	// partition is nil if the lock need not be safe in a partition. It differs from safety if
	// a parameter has to change for that.
	partition *limits.Survey
	loops     *availability.Survey

	headroom *big.Rat            // the factor by which the requirements are exceeded
	outage   time.Duration       // with headroom
	kinds    []report.OutageKind // of the required outage; nil if there is none

	safe      map[string]sweep.Answer // by durations
	undecided bool                    // an answer that the search needed is missing
	limit     *checker.Limit          // the first that stopped the new figures or the re-check
}

// newJudge returns the judge of a check, whose present tolerances survey has found.
func newJudge(ctx context.Context, check subject.Check, survey *limits.Survey, present *report.Tolerances) (*judge, error) {
	j := &judge{
		knobs:  newKnobs(check),
		ctx:    ctx,
		before: present,
		safety: survey,
		loops:  availability.NewSurvey(ctx, check),
		kinds:  availability.Kinds(&check.Asked),
		safe:   map[string]sweep.Answer{},
	}
	j.setHeadroom(true)
	// Calls that fail are retried, so they make the longest search. Another kind may decide first.
	slices.Reverse(j.kinds)

	// New settings must be safe in a partition if the product can be, or the present ones are.
	if j.tuning.Partition || slices.Contains(present.Survived, "partition") {
		j.partition = survey
	}
	// If that takes other parameters too, the durations must suffice once the user has set those.
	if !subject.Includes(check.Settings.Params, j.tuning.PartitionNeeds) {
		repaired, err := check.With(subject.Change{Params: j.tuning.PartitionNeeds, Force: true})
		if err != nil {
			return nil, err
		}
		j.partition = limits.NewSurvey(ctx, repaired)
	}
	return j, nil
}

// setHeadroom says whether a choice must exceed the requirements by [report.HeadroomPercent], or
// only meet them. It forgets the cached results.
func (j *judge) setHeadroom(on bool) {
	j.headroom = big.NewRat(1, 1)
	j.outage = parseDuration(j.lock.Asked.Outage)
	if on {
		j.headroom = big.NewRat(100+report.HeadroomPercent, 100)
		j.outage = subject.WithHeadroom(j.outage)
	}
	clear(j.safe)
}

// dropPartition stops requiring that the lock is safe in a partition.
func (j *judge) dropPartition() {
	j.partition = nil
	clear(j.safe)
}

// outcome returns the limit on resources that left the recommendation undecided, or nil, and the
// first error.
func (j *judge) outcome() (*checker.Limit, error) {
	safetyLimit, safetyErr := j.safety.Outcome()
	partitionLimit, partitionErr := cmp.Or(j.partition, j.safety).Outcome()
	loopLimit, loopErr := j.loops.Outcome()
	err := cmp.Or(safetyErr, partitionErr, loopErr)

	// If the search got all its results, a survey's limit only hit a figure that nobody requires.
	searchComplete := !j.undecided && j.ctx.Err() == nil
	if searchComplete {
		return j.limit, err
	}
	return cmp.Or(safetyLimit, partitionLimit, loopLimit, j.limit), err
}

// A test decides one thing about a choice.
type test func(choice) sweep.Answer

// allOf returns a test that runs some tests in order, and is Safe if each of them is. A choice that
// the product refuses is Unsafe. An undecided test marks the whole search as undecided.
func (j *judge) allOf(tests ...test) test {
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

// outlasts tests that the holder keeps the lock through the required outage. It passes if the
// product's loops are not modelled.
func (j *judge) outlasts(c choice) sweep.Answer {
	if j.product == nil {
		return sweep.Safe
	}
	return j.productOutlasts(j.trial(c).product)
}

// productOutlasts tests that a configured product keeps the lock through each required kind of outage.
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

// failsOver tests that another client takes over within --max-failover, if that is given.
func (j *judge) failsOver(c choice) sweep.Answer {
	if j.lock.Asked.MaxFailover == "" {
		return sweep.Safe
	}
	settings := j.trial(c)
	return j.loops.FailsOver(cmp.Or(settings.product, settings.takeover), parseDuration(j.lock.Asked.MaxFailover))
}

// isSafe is [judge.decideSafety] with a cache.
func (j *judge) isSafe(c choice) sweep.Answer {
	key := fmt.Sprint(j.trial(c).values)
	if j.safe[key] == sweep.Unasked {
		j.safe[key] = j.decideSafety(c)
	}
	return j.safe[key]
}

// decideSafety tests that the lock survives the required pause, delay and work. If it has to be
// safe in a partition, it must also survive one alone, and then one with that pause or delay.
func (j *judge) decideSafety(c choice) sweep.Answer {
	values := j.stretched(c)
	answer := j.safety.MeetsRequest(values, false)
	if answer != sweep.Safe || j.partition == nil {
		return answer
	}

	answer = j.stopsInTime(c)
	if answer != sweep.Safe || j.lock.PauseAndDelay() == nil {
		return answer
	}
	return j.partition.MeetsRequest(values, true)
}

// stretched returns the durations of a choice, and the given pause, delay and work with headroom.
func (j *judge) stretched(c choice) map[string]*big.Rat {
	values := maps.Clone(j.trial(c).values)
	lock, err := j.lock.WithDurations(values) // a formula, such as --work 2*ttl, follows the choice
	if err != nil {
		return values
	}

	for _, role := range []string{"max-pause", "max-delay", "work"} {
		required, exists := lock.Duration(role)
		if exists && j.lock.Given(required.Flag) {
			values[required.Flag] = new(big.Rat).Mul(required.Value, j.headroom)
		}
	}
	return values
}

// stopsInTime tests that the lease outlasts, with headroom, the time that a holder needs to stop
// in a partition. That time is no single duration, so a larger clock drift supplies the headroom.
func (j *judge) stopsInTime(c choice) sweep.Answer {
	if j.partition == nil {
		return sweep.Safe
	}
	values := j.stretched(c)
	if drift, ok := j.lock.Duration("drift"); ok {
		values[drift.Flag] = slowerDrift(drift.Value, j.headroom)
	}
	return j.partition.Survives(values, "partition")
}

// slowerDrift returns the drift that slows a holder by a further factor. A drift d slows it by
// s = (1+d)/(1-d) against the lease, so d = (s-1)/(s+1).
func slowerDrift(drift, factor *big.Rat) *big.Rat {
	one := big.NewRat(1, 1)
	slowdown := new(big.Rat).Quo(new(big.Rat).Add(one, drift), new(big.Rat).Sub(one, drift))
	slowdown.Mul(slowdown, factor)
	return new(big.Rat).Quo(new(big.Rat).Sub(slowdown, one), new(big.Rat).Add(slowdown, one))
}

// keepsOutages tests that the holder survives the outages that it survives now.
func (j *judge) keepsOutages(c choice) sweep.Answer {
	if j.product == nil {
		return sweep.Safe
	}
	for _, kind := range report.OutageKinds() {
		survived := j.before.Availability.Outage(kind).LastSafe
		if survived == "" {
			continue
		}
		answer := j.loops.Outlasts(j.trial(c).product, parseDuration(survived), kind)
		if answer != sweep.Safe {
			return answer
		}
	}
	return sweep.Safe
}

// keepsSafety tests that no figure about safety is worse than now.
func (j *judge) keepsSafety(c choice) sweep.Answer {
	values := j.trial(c).values
	for _, limit := range limitsOf(j.before) {
		if answer := j.safety.KeepsLimit(values, limit); answer != sweep.Safe {
			return answer
		}
	}
	for _, kind := range j.before.Survived {
		if answer := j.safety.Survives(values, kind); answer != sweep.Safe {
			return answer
		}
	}
	return sweep.Safe
}
