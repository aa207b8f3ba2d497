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
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/availability"
	"lockcheck/checker/verdict/limits"
	"lockcheck/checker/verdict/sweep"
)

// An evaluator decides whether a choice meets the requirements, and whether it keeps the margins.
type evaluator struct {
	*knobs
	ctx context.Context
	// before has the tolerances with the present settings. If it is nil, findPresent supplies them to
	// [evaluator.margins], because they cost more than most searches for settings.
	before      *report.Tolerances
	findPresent func() *report.Tolerances

	safety *limits.Survey
	// partition is nil if the lock need not be safe in a partition. It differs from safety if
	// a parameter has to change for that.
	partition *limits.Survey
	loops     *availability.Survey

	headroom *big.Rat            // the factor by which the requirements are exceeded
	outage   time.Duration       // with headroom
	failover time.Duration       // the longest takeover to allow
	kinds    []report.OutageKind // of the required outage; nil if there is none

	safe      map[string]sweep.Answer // by durations
	undecided bool                    // an answer that the search needed is missing
	limit     *checker.Limit          // the first that stopped the new figures or the re-check
}

// newEvaluator returns the evaluator of a check, without its present tolerances.
func newEvaluator(ctx context.Context, check *plan.Plan, survey *limits.Survey, survivesPartition bool) (*evaluator, error) {
	e := &evaluator{
		knobs:  newKnobs(check),
		ctx:    ctx,
		safety: survey,
		loops:  availability.NewSurvey(ctx, check),
		kinds:  availability.Kinds(&check.Request),
		safe:   map[string]sweep.Answer{},
	}
	e.failover = parseDuration(check.Request.MaxFailover)
	e.setHeadroom(true)
	// Calls that fail are retried, so they make the longest search. Another kind may decide first.
	slices.Reverse(e.kinds)

	// New settings must be safe in a partition if the product can be, or the present ones are.
	if e.tuning.Partition || survivesPartition {
		e.partition = survey
	}
	// If that takes other parameters too, the durations must suffice once the user has set those.
	if !subject.Includes(check.Settings.Params, e.tuning.PartitionNeeds) {
		repaired, err := check.With(plan.Change{Params: e.tuning.PartitionNeeds, Force: true})
		if err != nil {
			return nil, err
		}
		e.partition = limits.NewSurvey(ctx, repaired)
	}
	return e, nil
}

// margins returns the tolerances with the present settings.
func (e *evaluator) margins() *report.Tolerances {
	if e.before == nil {
		e.before = e.findPresent()
	}
	return e.before
}

// setHeadroom says whether a choice must exceed the requirements by [report.HeadroomPercent], or
// only meet them. It forgets the cached results.
func (e *evaluator) setHeadroom(on bool) {
	e.headroom = big.NewRat(1, 1)
	e.outage = parseDuration(e.lock.Request.Outage)
	if on {
		e.headroom = big.NewRat(100+report.HeadroomPercent, 100)
		e.outage = subject.WithHeadroom(e.outage)
	}
	clear(e.safe)
}

// dropPartition stops requiring that the lock is safe in a partition.
func (e *evaluator) dropPartition() {
	e.partition = nil
	clear(e.safe)
}

// outcome returns the limit on resources that left the recommendation undecided, or nil, and the
// first error.
func (e *evaluator) outcome() (*checker.Limit, error) {
	safetyLimit, safetyErr := e.safety.Outcome()
	partitionLimit, partitionErr := cmp.Or(e.partition, e.safety).Outcome()
	loopLimit, loopErr := e.loops.Outcome()
	err := cmp.Or(safetyErr, partitionErr, loopErr)

	// If the search got all its results, a survey's limit only hit a figure that nobody requires.
	searchComplete := !e.undecided && e.ctx.Err() == nil
	if searchComplete {
		return e.limit, err
	}
	return cmp.Or(safetyLimit, partitionLimit, loopLimit, e.limit), err
}

// A test decides one thing about a choice.
type test func(choice) sweep.Answer

// allOf returns a test that runs some tests in order, and is Safe if each of them is. A choice that
// the product refuses is Unsafe. An undecided test marks the whole search as undecided.
func (e *evaluator) allOf(tests ...test) test {
	return func(c choice) sweep.Answer {
		if !e.valid(c) {
			return sweep.Unsafe
		}
		for _, t := range tests {
			switch t(c) {
			case sweep.Open:
				e.undecided = true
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
func (e *evaluator) outlasts(c choice) sweep.Answer {
	if e.product == nil {
		return sweep.Safe
	}
	return e.productOutlasts(e.trial(c).product)
}

// productOutlasts tests that a configured product keeps the lock through each required kind of outage.
func (e *evaluator) productOutlasts(p *availability.Product) sweep.Answer {
	if e.kinds == nil { // the holder must at least keep the lock while the store is up
		return e.loops.Outlasts(p, 0, report.OutageHang)
	}
	for _, kind := range e.kinds {
		if a := e.loops.Outlasts(p, e.outage, kind); a != sweep.Safe {
			return a
		}
	}
	return sweep.Safe
}

// failsOver tests that another client takes over within --max-failover, if that is given.
func (e *evaluator) failsOver(c choice) sweep.Answer {
	if e.lock.Request.MaxFailover == "" {
		return sweep.Safe
	}
	settings := e.trial(c)
	return e.loops.FailsOver(cmp.Or(settings.product, settings.takeover), e.failover)
}

// isSafe is [evaluator.decideSafety] with a cache.
func (e *evaluator) isSafe(c choice) sweep.Answer {
	key := fmt.Sprint(e.trial(c).values)
	if e.safe[key] == sweep.Unasked {
		e.safe[key] = e.decideSafety(c)
	}
	return e.safe[key]
}

// decideSafety tests that the lock survives the required pause, delay and work. If it has to be
// safe in a partition, it must also survive one alone, and then one with that pause or delay.
func (e *evaluator) decideSafety(c choice) sweep.Answer {
	values := e.stretched(c)
	answer := e.safety.MeetsRequest(values, false)
	if answer != sweep.Safe || e.partition == nil {
		return answer
	}

	answer = e.stopsInTime(c)
	if answer != sweep.Safe || e.lock.SingleFaults() == nil {
		return answer
	}
	return e.partition.MeetsRequest(values, true)
}

// stretched returns the durations of a choice, and the given faults and work with headroom.
func (e *evaluator) stretched(c choice) map[string]*big.Rat {
	values := maps.Clone(e.trial(c).values)
	lock, err := e.lock.WithDurations(values) // a formula, such as --work 2*ttl, follows the choice
	if err != nil {
		return values
	}

	for _, role := range subject.DemandRoles {
		required, exists := lock.Duration(role)
		if exists && e.lock.Given(required.Flag) {
			values[required.Flag] = new(big.Rat).Mul(required.Value, e.headroom)
		}
	}
	return values
}

// stopsInTime tests that the lease outlasts, with headroom, the time that a holder needs to stop
// in a partition. That time is no single duration, so a larger clock drift supplies the headroom.
func (e *evaluator) stopsInTime(c choice) sweep.Answer {
	if e.partition == nil {
		return sweep.Safe
	}
	values := e.stretched(c)
	if drift, ok := e.lock.Duration("drift"); ok {
		values[drift.Flag] = slowerDrift(drift.Value, e.headroom)
	}
	return e.partition.Survives(values, "partition")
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
func (e *evaluator) keepsOutages(c choice) sweep.Answer {
	if e.product == nil {
		return sweep.Safe
	}
	for _, kind := range report.OutageKinds() {
		survived := e.margins().Availability.Outage(kind).LastSafe
		if survived == "" {
			continue
		}
		answer := e.loops.Outlasts(e.trial(c).product, parseDuration(survived), kind)
		if answer != sweep.Safe {
			return answer
		}
	}
	return sweep.Safe
}

// keepsSafety tests that no figure about safety is worse than now.
func (e *evaluator) keepsSafety(c choice) sweep.Answer {
	values := e.trial(c).values
	for _, limit := range limitsOf(e.margins()) {
		if answer := e.safety.KeepsLimit(values, limit); answer != sweep.Safe {
			return answer
		}
	}
	for _, kind := range e.margins().Survived {
		if answer := e.safety.Survives(values, kind); answer != sweep.Safe {
			return answer
		}
	}
	return sweep.Safe
}
