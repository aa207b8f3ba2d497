package explore

import (
	"cmp"
	"context"
	"slices"

	"lockcheck/cmd/lockcheck-live/internal/wire"
)

// Some locks have code that runs only when a waiter finds a dead holder's lease, so no run
// without a fault shows its requests. This file learns them, and plans their schedules.

// firstTakeover delays the first such request, before it has changed anything.
var firstTakeover = Schedule{phase: takingOver, exchange: 1, fault: delayRequest}

// triesTakeovers reports whether the options ask for a schedule of a takeover.
func (t *tester) triesTakeovers() bool {
	if t.Replay != nil {
		return t.Replay.inTakeover()
	}
	return t.selects(firstTakeover)
}

// learnTakeover repeats the trial of holderCrash, because it takes two locks to tell the
// words of a new request from its random values.
func (t *tester) learnTakeover(ctx context.Context, plain, contended, handover *run, crash *trial) error {
	if crash.run.find("B", acquired) == nil { // that trial is violated or inconclusive
		return nil
	}
	trials, err := t.try(ctx, holderCrash)
	if err != nil {
		return err
	}
	again := trials[0]
	crash.absorb(again)
	if again.run.find("B", acquired) == nil {
		crash.problem = cmp.Or(again.problem, "B got the dead holder's lock in only one of two runs")
		return nil
	}
	t.learnTakeoverPoints(plain, contended, handover, crash.run, again.run)
	return nil
}

// learnTakeoverPoints numbers the requests that a waiter sends only after a crash. They get
// their own lexicon, because new words could renumber the exchanges of the other schedules.
func (t *tester) learnTakeoverPoints(plain, contended, handover, crash, secondCrash *run) {
	own := *t
	own.lexicon = detailedLexicon(plain, contended, handover, crash, secondCrash)
	own.learnPoints(plain, contended, handover)
	own.learnPromptShapes(plain, contended, handover, crash, secondCrash)

	// Load can add a request to one run: a clean-up after a timeout, or even a takeover.
	usual := own.lexicon.commonAttempts(plain.client("B"), contended.client("A"))
	var fresh []point
	for _, shape := range own.lexicon.commonAttempts(crash.client("B"), secondCrash.client("B")) {
		if !slices.Contains(usual, shape) {
			fresh = append(fresh, point{shape: shape, control: own.lexicon.isControl(crash.client("B"), shape)})
		}
	}
	own.reference[takingOver] = withControlLast(fresh)
	own.reference[takingOverJointly] = own.reference[takingOver]
	own.reference[takingOverLate] = own.reference[takingOver]
	own.recurrences = map[phase][]recurrence{
		takingOver: own.findRecurrences(takingOver, crash, crash.client("B"), secondCrash.client("B")),
	}
	t.forTakeovers = &own
}

// attemptShapes lists the requests with which a client tried to acquire.
func (l *lexicon) attemptShapes(c *client) []string {
	var shapes []string
	for _, x := range l.reclassify(c) {
		if x.novel() && x.phase.call() == acquiring {
			shapes = append(shapes, x.shape)
		}
	}
	return shapes
}

// isControl reports whether a client's requests of a shape are of the kind [wire.Control].
func (l *lexicon) isControl(c *client, shape string) bool {
	return slices.ContainsFunc(l.reclassify(c), func(x *exchange) bool { return x.shape == shape && x.kind == wire.Control })
}

// commonAttempts lists the distinct requests with which both clients tried to acquire.
func (l *lexicon) commonAttempts(first, second *client) []string {
	var common []string
	others := l.attemptShapes(second)
	for _, shape := range l.attemptShapes(first) {
		if slices.Contains(others, shape) && !slices.Contains(common, shape) {
			common = append(common, shape)
		}
	}
	return common
}

// planTakeovers lets C in before and after each new request. The request that follows may
// be a usual one, which has no such schedule of its own.
func (t *tester) planTakeovers(p phase) []Schedule {
	if t.forTakeovers == nil {
		return nil
	}
	var points []Schedule
	for i := range t.forTakeovers.reference[p] {
		points = append(points, Schedule{phase: p, exchange: i + 1})
	}
	for _, x := range t.forTakeovers.recurrences[takingOver] {
		points = append(points, x.schedule(p))
	}

	var all []Schedule
	for _, at := range points {
		all = append(all, at.with(delayRequest, 0))
		if p != takingOverLate { // a late response changes nothing on the server
			all = append(all, at.with(delayResponse, 0))
		}
	}
	return all
}

// planJointTakeovers lists the schedules for a lock whose waiter takes over only after it
// has watched the lease for a while. A new arrival is no rival there.
func (t *tester) planJointTakeovers(trials []*trial) []Schedule {
	for _, tr := range trials {
		if tr.schedule == firstTakeover && tr.run.rival == rivalWaits {
			return t.planTakeovers(takingOverJointly)
		}
	}
	return nil
}

// collidedByChance reports whether two waiters took over in a run that did not order them.
func (t *tester) collidedByChance(r *run) bool {
	own := t.forTakeovers
	if own == nil || r.schedule.inTakeover() {
		return false
	}
	isNew := func(shape string) bool { return hasShape(own.reference[takingOver], shape) }
	takers := 0
	for _, c := range r.clients {
		takers += count(slices.ContainsFunc(own.lexicon.attemptShapes(c), isNew))
	}
	return takers > 1
}
