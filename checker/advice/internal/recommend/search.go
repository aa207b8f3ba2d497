package recommend

import (
	"cmp"
	"math"
	"math/big"
	"slices"
	"time"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/sweep"
)

// choose is [meetRequirements], but new settings also leave the failover time its headroom, if both margins fit.
func choose(e *evaluator) (c choice, found, fast bool) {
	c, found, fast = meetRequirements(e)
	hasHeadroom := e.headroom.Cmp(big.NewRat(1, 1)) > 0
	hasNewSettings := c != e.present && !e.undecided
	if fast && hasNewSettings && hasHeadroom {
		c = withRoomForTakeover(e, c)
	}
	return c, found, fast
}

// withRoomForTakeover shortens a choice until it fails over with headroom. It returns c itself if the
// other requirements would lose theirs, or if only that room would cost some of the present margins.
func withRoomForTakeover(e *evaluator, c choice) choice {
	required := e.failover
	defer func() {
		e.failover = required
		e.undecided = false // c stands, even if these further searches are undecided
	}()

	e.failover = withRoom(required)
	if e.passes(c, e.failsOver) {
		return c
	}
	shorter, ok := shorten(e, c)
	if !ok || e.undecided {
		return c
	}
	if c.lease < e.present.lease { // it tolerates less anyway
		return shorter
	}
	if shorter.below(e.present) || !e.passes(shorter, e.keepsOutages, e.keepsSafety) {
		return c
	}
	return shorter
}

// withRoom returns the longest takeover that meets a required time with headroom.
func withRoom(required time.Duration) time.Duration {
	return required * 100 / (100 + report.HeadroomPercent)
}

// meetRequirements returns settings that meet the requirements. It first lengthens the present durations
// until they are safe and outlast the outage, and then shortens them to meet the failover time.
// If found is true and fast is false, no settings meet that time too, and these come closest.
func meetRequirements(e *evaluator) (c choice, found, fast bool) {
	c = e.present
	if needsLongerDurations(e) {
		scaled, ok := scale(e)
		if ok && e.passes(scaled, e.failsOver) {
			return scaled, true, true
		}
		c, ok = grow(e, c)
		if !ok {
			return c, false, false
		}
	}

	if e.passes(c, e.failsOver) {
		return c, true, true
	}
	if shorter, ok := shorten(e, c); ok {
		return shorter, true, true
	}
	if quickest, ok := fastest(e); ok {
		c = quickest
	}
	return c, true, e.passes(c, e.failsOver)
}

// passes reports whether a choice is valid, and known to pass all tests.
func (e *evaluator) passes(c choice, tests ...test) bool { return e.allOf(tests...)(c) == sweep.Safe }

// needsLongerDurations reports whether the present settings miss a requirement other than the
// failover time.
func needsLongerDurations(e *evaluator) bool {
	if e.present.deadline < e.cautious || !e.passes(e.present, e.outlasts, e.isSafe) {
		return true
	}
	// An option that is turned on for one kind of outage may cost the margin for another.
	return e.enabled != nil && !e.passes(e.present, e.keepsOutages)
}

// factors are the round numbers by which [scale] may multiply the durations.
var factors = []float64{1.5, 2, 2.5, 3, 4, 5, 6, 8, 10, 12, 15, 20, 25, 30, 40, 50, 60, 80, 100, 150, 200, 300, 500, 1000, 2000, 5000, 10000, 20000}

// scale multiplies all durations until they outlast the outage, which keeps the proportions that
// the user has chosen. It reports false if the outage is not the problem, or if those proportions
// are unsafe in a partition.
func scale(e *evaluator) (choice, bool) {
	if e.tuning.Interval == "" {
		return choice{}, false
	}
	outageTooLong := e.allOf(e.outlasts)(e.present) == sweep.Unsafe
	if !outageTooLong || !e.passes(e.present, e.stopsInTime) {
		return choice{}, false
	}

	scaledAt := func(i int) choice {
		multiply := func(d time.Duration) time.Duration {
			return wholeSeconds(time.Duration(min(float64(d)*factors[i], math.MaxInt64/2)))
		}
		return choice{multiply(e.present.lease), multiply(e.present.deadline), multiply(e.present.pace)}
	}
	c, ok := firstPassing(len(factors), scaledAt, e.allOf(e.outlasts, e.keepsOutages))
	if !ok {
		return c, false
	}
	return grow(e, c)
}

// grow raises the deadline and then the lease until they meet the requirements and keep the margins.
func grow(e *evaluator, c choice) (choice, bool) {
	c, ok := withLeastDeadline(e, c, e.allOf(e.outlasts, e.keepsOutages))
	if !ok {
		return c, false
	}

	// The margins take many checks, and the lease that meets the requirements usually keeps them.
	// So find that lease first.
	meetsRequirements := e.allOf(e.outlasts, e.isSafe)
	c, ok = withLeastLease(e, c, subject.RoundValues(), meetsRequirements)
	if !ok {
		return c, false
	}
	return withLeastLease(e, c, subject.RoundValues(), e.allOf(meetsRequirements, e.keepsOutages, e.keepsSafety))
}

// shorten returns the choice nearest to the present one that is no longer than c and fails over
// in time. It prefers one that keeps the present margins, even if that has to renew more often.
func shorten(e *evaluator, c choice) (choice, bool) {
	var candidates []choice
	for _, pace := range e.paces() {
		shorter, ok := fit(e, choice{c.lease, c.deadline, pace})
		if ok {
			candidates = append(candidates, shorter)
		}
		// If this pace alone suffices, a shorter one would only be a larger change.
		paceSuffices := ok && shorter.lease == c.lease && shorter.deadline == c.deadline
		if paceSuffices || e.undecided {
			break
		}
	}
	switch len(candidates) {
	case 0:
		return c, false
	case 1:
		return candidates[0], true
	}

	slices.SortStableFunc(candidates, func(a, b choice) int { return cmp.Compare(distance(a, e.present), distance(b, e.present)) })
	for _, candidate := range candidates {
		if e.passes(candidate, e.keepsOutages, e.keepsSafety) {
			return candidate, true
		}
	}
	return candidates[0], true
}

// fit lowers the lease until it fails over in time, and then the deadline until it suits the lease.
func fit(e *evaluator, c choice) (choice, bool) {
	// The shortest deadline that outlasts the outage leaves the lease the most room to shrink.
	least := c
	if e.deadline != nil {
		least.deadline = e.deadline.floor
	}
	least, ok := withLeastDeadline(e, least, e.allOf(e.outlasts))
	if !ok {
		return c, false
	}

	// Find the longest lease that fails over in time.
	leases, leaseAt := downFrom(c.lease, e.lease.floor)
	withLease := func(i int) choice { return choice{leaseAt(i), least.deadline, c.pace} }
	fitted, ok := firstPassing(leases, withLease, func(c choice) sweep.Answer {
		if !e.valid(c) { // too short, which the search must not take for too long
			return sweep.Safe
		}
		return e.allOf(e.failsOver)(c)
	})
	if !ok {
		return c, false
	}

	// Find the longest deadline that is safe with that lease.
	deadlines, deadlineAt := downFrom(max(c.deadline, least.deadline), least.deadline)
	withDeadline := func(i int) choice { return choice{fitted.lease, deadlineAt(i), c.pace} }
	result, ok := firstPassing(deadlines, withDeadline, e.allOf(e.isSafe))
	return result, ok && e.passes(result, e.outlasts, e.failsOver)
}

// fastest returns the choice with the shortest failover that meets the other requirements.
func fastest(e *evaluator) (choice, bool) {
	paces := e.paces()
	c := choice{lease: e.lease.floor, pace: paces[len(paces)-1]}
	if e.deadline != nil {
		c.deadline = e.deadline.floor
	}
	c, ok := withLeastDeadline(e, c, e.allOf(e.outlasts))
	if !ok {
		return c, false
	}
	return withLeastLease(e, c, subject.FineValues(), e.allOf(e.outlasts, e.isSafe))
}

// distance adds up the relative changes between two choices. Halving a value counts as much as
// doubling it.
func distance(a, b choice) float64 {
	change := func(x, y time.Duration) float64 {
		return math.Abs(math.Log(float64(max(x, time.Millisecond)) / float64(max(y, time.Millisecond))))
	}
	return change(a.lease, b.lease) + change(a.deadline, b.deadline) + change(a.pace, b.pace)
}

// withLeastDeadline raises the deadline, if there is one, in whole seconds until it passes a test.
// The test gets an ample lease, so that only the deadline can fail it.
func withLeastDeadline(e *evaluator, c choice, passes test) (choice, bool) {
	if e.deadline == nil {
		return c, true
	}
	lowest := wholeSeconds(max(c.deadline, e.cautious))
	count := int((e.longestDeadline() + 2*c.pace) / time.Second)
	withDeadline := func(i int) choice { return choice{c.lease, lowest + time.Duration(i)*time.Second, c.pace} }
	return firstPassing(count, withDeadline, func(c choice) sweep.Answer { return passes(e.withAmpleLease(c)) })
}

// withLeastLease raises the lease through some values until it passes a test.
func withLeastLease(e *evaluator, c choice, values []time.Duration, passes test) (choice, bool) {
	leases := e.leases(c, values)
	return firstPassing(len(leases), func(i int) choice { return choice{leases[i], c.deadline, c.pace} }, passes)
}

// firstPassing returns the first of n choices that passes a test. It bisects, so all later choices
// must pass too. It tries the early ones first, because a long lease makes a deep search.
func firstPassing(n int, at func(int) choice, passes test) (choice, bool) {
	boundary := sweep.NearFirst.Search(0, n-1, 0, false, func(i int) sweep.Answer { return passes(at(i)) })
	if boundary.Open || !boundary.HasSafe {
		return choice{}, false
	}
	return at(boundary.Safe), true
}

// downFrom returns a descending sequence as its length and a function of the index. It has the
// first value as it is, and then whole seconds: 3.5s, 3s, 2s.
func downFrom(from, to time.Duration) (n int, at func(int) time.Duration) {
	top := wholeSeconds(from)
	n = max(1, int((top-to)/time.Second)+1)
	at = func(i int) time.Duration { return min(from, top-time.Duration(i)*time.Second) }
	return n, at
}

// wholeSeconds rounds a duration up.
func wholeSeconds(d time.Duration) time.Duration { return (d + time.Second - 1).Truncate(time.Second) }

const day = 24 * time.Hour

// longestDeadline is more than any outage needs: a call can wait for a third of the deadline,
// and a dead connection last for a minute.
func (e *evaluator) longestDeadline() time.Duration {
	return wholeSeconds(2*max(e.outage, e.present.deadline) + 10*time.Minute)
}

// withAmpleLease returns the choice with a lease that ends long after the deadline.
func (e *evaluator) withAmpleLease(c choice) choice {
	c.lease = wholeSeconds(max(c.lease, e.present.lease) + 4*(c.deadline+c.pace+e.outage) + time.Minute)
	if !e.valid(c) {
		c.lease = min(c.lease, day)
	}
	return c
}

// leases returns the leases to try: that of a choice, and then the longer ones among some sorted
// values. They end at a day or ten times the longest requirement, or at the product's maximum.
func (e *evaluator) leases(c choice, values []time.Duration) []time.Duration {
	longest := max(c.lease, c.deadline, e.outage, parseDuration(e.lock.Request.Pause), parseDuration(e.lock.Request.Delay), parseDuration(e.lock.Request.ClockJump))
	if work, ok := e.lock.Duration("work"); ok {
		longest = max(longest, parseDuration(work.Text))
	}
	from, _ := slices.BinarySearch(values, c.lease+1)
	to, _ := slices.BinarySearch(values, max(day, 10*longest)+1)
	all := slices.Concat([]time.Duration{c.lease}, values[from:max(from, to)])

	valid := func(i int) bool { return e.valid(choice{all[i], c.deadline, c.pace}) }
	if valid(len(all) - 1) {
		return all
	}
	// The product has a maximum. Find it by searching upwards from the first valid lease.
	for i := range all {
		if valid(i) {
			_, lastValid := sweep.Ends(i, len(all)-1, i, valid)
			return all[:lastValid+1]
		}
	}
	return all
}

// paces returns the present interval or wait, and then the shorter ones to try, in descending
// order: round values above a minute, and every second below.
func (e *evaluator) paces() []time.Duration {
	all := []time.Duration{e.present.pace}
	if e.pace == nil {
		return all
	}
	for _, pace := range slices.Backward(subject.FineValues()) {
		if pace >= e.present.pace || pace < e.pace.floor {
			continue
		}
		if pace <= time.Minute || slices.Contains(subject.RoundValues(), pace) {
			all = append(all, pace)
		}
	}
	return all
}
