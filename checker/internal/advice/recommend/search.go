package recommend

import (
	"cmp"
	"math"
	"slices"
	"time"

	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/timed/sweep"
)

// choose returns settings that meet the requirements. It first lengthens the present durations
// until they are safe and outlast the outage, and then shortens them to meet the failover time.
// If found is true and fast is false, no settings meet that time too, and these come closest.
func choose(j *judge) (c choice, found, fast bool) {
	c = j.present
	if needsLongerDurations(j) {
		scaled, ok := scale(j)
		if ok && j.passes(scaled, j.failsOver) {
			return scaled, true, true
		}
		c, ok = grow(j, c)
		if !ok {
			return c, false, false
		}
	}

	if j.passes(c, j.failsOver) {
		return c, true, true
	}
	if shorter, ok := shorten(j, c); ok {
		return shorter, true, true
	}
	if quickest, ok := fastest(j); ok {
		c = quickest
	}
	return c, true, j.passes(c, j.failsOver)
}

// passes reports whether a choice is valid, and known to pass all tests.
func (j *judge) passes(c choice, tests ...test) bool { return j.allOf(tests...)(c) == sweep.Safe }

// needsLongerDurations reports whether the present settings miss a requirement other than the
// failover time.
func needsLongerDurations(j *judge) bool {
	if j.present.deadline < j.cautious || !j.passes(j.present, j.outlasts, j.isSafe) {
		return true
	}
	// An option that is turned on for one kind of outage may cost the margin for another.
	return j.enabled != nil && !j.passes(j.present, j.keepsOutages)
}

// factors are the round numbers by which [scale] may multiply the durations.
var factors = []float64{1.5, 2, 2.5, 3, 4, 5, 6, 8, 10, 12, 15, 20, 25, 30, 40, 50, 60, 80, 100, 150, 200, 300, 500, 1000, 2000, 5000, 10000, 20000}

// scale multiplies all durations until they outlast the outage, which keeps the proportions that
// the user has chosen. It reports false if the outage is not the problem, or if those proportions
// are unsafe in a partition.
func scale(j *judge) (choice, bool) {
	if j.tuning.Interval == "" {
		return choice{}, false
	}
	outageTooLong := j.allOf(j.outlasts)(j.present) == sweep.Unsafe
	if !outageTooLong || !j.passes(j.present, j.stopsInTime) {
		return choice{}, false
	}

	scaledAt := func(i int) choice {
		multiply := func(d time.Duration) time.Duration {
			return wholeSeconds(time.Duration(min(float64(d)*factors[i], math.MaxInt64/2)))
		}
		return choice{multiply(j.present.lease), multiply(j.present.deadline), multiply(j.present.pace)}
	}
	c, ok := firstPassing(len(factors), scaledAt, j.allOf(j.outlasts, j.keepsOutages))
	if !ok {
		return c, false
	}
	return grow(j, c)
}

// grow raises the deadline and then the lease until they meet the requirements and keep the margins.
func grow(j *judge, c choice) (choice, bool) {
	c, ok := withLeastDeadline(j, c, j.allOf(j.outlasts, j.keepsOutages))
	if !ok {
		return c, false
	}

	// The margins take many checks, and the lease that meets the requirements usually keeps them.
	// So find that lease first.
	meetsRequirements := j.allOf(j.outlasts, j.isSafe)
	c, ok = withLeastLease(j, c, subject.RoundValues(), meetsRequirements)
	if !ok {
		return c, false
	}
	return withLeastLease(j, c, subject.RoundValues(), j.allOf(meetsRequirements, j.keepsOutages, j.keepsSafety))
}

// shorten returns the choice nearest to the present one that is no longer than c and fails over
// in time. It prefers one that keeps the present margins, even if that has to renew more often.
func shorten(j *judge, c choice) (choice, bool) {
	var candidates []choice
	for _, pace := range j.paces() {
		shorter, ok := fit(j, choice{c.lease, c.deadline, pace})
		if ok {
			candidates = append(candidates, shorter)
		}
		// If this pace alone suffices, a shorter one would only be a larger change.
		paceSuffices := ok && shorter.lease == c.lease && shorter.deadline == c.deadline
		if paceSuffices || j.undecided {
			break
		}
	}
	if candidates == nil {
		return c, false
	}

	slices.SortStableFunc(candidates, func(a, b choice) int { return cmp.Compare(distance(a, j.present), distance(b, j.present)) })
	for _, candidate := range candidates {
		if j.passes(candidate, j.keepsOutages, j.keepsSafety) {
			return candidate, true
		}
	}
	return candidates[0], true
}

// fit lowers the lease until it fails over in time, and then the deadline until it suits the lease.
func fit(j *judge, c choice) (choice, bool) {
	// The shortest deadline that outlasts the outage leaves the lease the most room to shrink.
	least := c
	if j.deadline != nil {
		least.deadline = j.deadline.floor
	}
	least, ok := withLeastDeadline(j, least, j.allOf(j.outlasts))
	if !ok {
		return c, false
	}

	// Find the longest lease that fails over in time.
	leases, leaseAt := downFrom(c.lease, j.lease.floor)
	withLease := func(i int) choice { return choice{leaseAt(i), least.deadline, c.pace} }
	fitted, ok := firstPassing(leases, withLease, func(c choice) sweep.Answer {
		if !j.valid(c) { // too short, which the search must not take for too long
			return sweep.Safe
		}
		return j.allOf(j.failsOver)(c)
	})
	if !ok {
		return c, false
	}

	// Find the longest deadline that is safe with that lease.
	deadlines, deadlineAt := downFrom(max(c.deadline, least.deadline), least.deadline)
	withDeadline := func(i int) choice { return choice{fitted.lease, deadlineAt(i), c.pace} }
	result, ok := firstPassing(deadlines, withDeadline, j.allOf(j.isSafe))
	return result, ok && j.passes(result, j.outlasts, j.failsOver)
}

// fastest returns the choice with the shortest failover that meets the other requirements.
func fastest(j *judge) (choice, bool) {
	paces := j.paces()
	c := choice{lease: j.lease.floor, pace: paces[len(paces)-1]}
	if j.deadline != nil {
		c.deadline = j.deadline.floor
	}
	c, ok := withLeastDeadline(j, c, j.allOf(j.outlasts))
	if !ok {
		return c, false
	}
	return withLeastLease(j, c, subject.FineValues(), j.allOf(j.outlasts, j.isSafe))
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
func withLeastDeadline(j *judge, c choice, passes test) (choice, bool) {
	if j.deadline == nil {
		return c, true
	}
	lowest := wholeSeconds(max(c.deadline, j.cautious))
	count := int((j.longestDeadline() + 2*c.pace) / time.Second)
	withDeadline := func(i int) choice { return choice{c.lease, lowest + time.Duration(i)*time.Second, c.pace} }
	return firstPassing(count, withDeadline, func(c choice) sweep.Answer { return passes(j.withAmpleLease(c)) })
}

// withLeastLease raises the lease through some values until it passes a test.
func withLeastLease(j *judge, c choice, values []time.Duration, passes test) (choice, bool) {
	leases := j.leases(c, values)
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
func (j *judge) longestDeadline() time.Duration {
	return wholeSeconds(2*max(j.outage, j.present.deadline) + 10*time.Minute)
}

// withAmpleLease returns the choice with a lease that ends long after the deadline.
func (j *judge) withAmpleLease(c choice) choice {
	c.lease = wholeSeconds(max(c.lease, j.present.lease) + 4*(c.deadline+c.pace+j.outage) + time.Minute)
	if !j.valid(c) {
		c.lease = min(c.lease, day)
	}
	return c
}

// leases returns the leases to try: that of a choice, and then the longer ones among some sorted
// values. They end at a day or ten times the longest requirement, or at the product's maximum.
func (j *judge) leases(c choice, values []time.Duration) []time.Duration {
	longest := max(c.lease, c.deadline, j.outage, parseDuration(j.lock.Asked.Pause), parseDuration(j.lock.Asked.Delay))
	if work, ok := j.lock.Duration("work"); ok {
		longest = max(longest, parseDuration(work.Text))
	}
	from, _ := slices.BinarySearch(values, c.lease+1)
	to, _ := slices.BinarySearch(values, max(day, 10*longest)+1)
	all := slices.Concat([]time.Duration{c.lease}, values[from:max(from, to)])

	valid := func(i int) bool { return j.valid(choice{all[i], c.deadline, c.pace}) }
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
func (j *judge) paces() []time.Duration {
	all := []time.Duration{j.present.pace}
	if j.pace == nil {
		return all
	}
	for _, pace := range slices.Backward(subject.FineValues()) {
		if pace >= j.present.pace || pace < j.pace.floor {
			continue
		}
		if pace <= time.Minute || slices.Contains(subject.RoundValues(), pace) {
			all = append(all, pace)
		}
	}
	return all
}
