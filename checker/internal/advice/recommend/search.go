package recommend

import (
	"cmp"
	"math"
	"slices"
	"time"

	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/timed/sweep"
)

// choose returns settings that meet the requirements. If fast is false, none meet the
// failover time too, and these come closest.
func choose(j *judge) (c choice, found, fast bool) {
	meets, failsOver := j.all(j.outlasts, j.isSafe), j.all(j.failsOver)
	c = j.present
	if c.deadline < j.cautious || meets(c) != sweep.Safe || j.enabled != nil && j.all(j.keepsOutages)(c) != sweep.Safe {
		if scaled, ok := scale(j); ok && failsOver(scaled) == sweep.Safe {
			return scaled, true, true
		}
		if c, found = grow(j, c); !found {
			return c, false, false
		}
	}
	if failsOver(c) == sweep.Safe {
		return c, true, true
	}
	if shorter, ok := shorten(j, c); ok {
		return shorter, true, true
	}
	if quickest, ok := fastest(j); ok {
		c = quickest
	}
	return c, true, failsOver(c) == sweep.Safe
}

var factors = []float64{1.5, 2, 2.5, 3, 4, 5, 6, 8, 10, 12, 15, 20, 25, 30, 40, 50, 60, 80, 100, 150, 200, 300, 500, 1000, 2000, 5000, 10000, 20000}

// scale multiplies all durations until they outlast the outage, which keeps the proportions
// that the user has chosen. It reports false if those are not worth keeping.
func scale(j *judge) (choice, bool) {
	if j.tuning.Interval == "" || j.all(j.outlasts)(j.present) != sweep.Unsafe || j.all(j.stopsInTime)(j.present) != sweep.Safe {
		return choice{}, false
	}
	times := func(i int) choice {
		by := func(d time.Duration) time.Duration {
			return wholeSeconds(time.Duration(min(float64(d)*factors[i], math.MaxInt64/2)))
		}
		return choice{by(j.present.lease), by(j.present.deadline), by(j.present.pace)}
	}
	c, ok := first(len(factors), times, j.all(j.outlasts, j.keepsOutages))
	if !ok {
		return c, false
	}
	return grow(j, c)
}

// grow raises the deadline and then the lease until they meet the requirements and keep the margins.
func grow(j *judge, c choice) (choice, bool) {
	c, ok := withLeastDeadline(j, c, j.all(j.outlasts, j.keepsOutages))
	if !ok {
		return c, false
	}
	// The margins take many checks, and the lease that meets the requirements usually keeps them.
	meets := j.all(j.outlasts, j.isSafe)
	if c, ok = withLeastLease(j, c, subject.RoundValues(), meets); !ok {
		return c, false
	}
	return withLeastLease(j, c, subject.RoundValues(), j.all(meets, j.keepsOutages, j.keepsSafety))
}

// shorten returns the choice nearest to the present one that is no longer than c and fails over
// in time. It prefers one that costs load to one that costs a margin.
func shorten(j *judge, c choice) (choice, bool) {
	var candidates []choice
	for _, pace := range j.paces() {
		shorter, ok := fit(j, choice{c.lease, c.deadline, pace})
		if ok {
			candidates = append(candidates, shorter)
		}
		if j.undecided || ok && shorter.lease == c.lease && shorter.deadline == c.deadline {
			break // a shorter interval would only be a larger change
		}
	}
	if candidates == nil {
		return c, false
	}
	slices.SortStableFunc(candidates, func(a, b choice) int { return cmp.Compare(distance(a, j.present), distance(b, j.present)) })
	keeps := j.all(j.keepsOutages, j.keepsSafety)
	return candidates[max(0, slices.IndexFunc(candidates, func(c choice) bool { return keeps(c) == sweep.Safe }))], true
}

// fit lowers the lease until it fails over in time, and then the deadline until it suits the lease.
func fit(j *judge, c choice) (choice, bool) {
	least := c
	if j.deadline != nil {
		least.deadline = j.deadline.floor
	}
	least, ok := withLeastDeadline(j, least, j.all(j.outlasts))
	if !ok {
		return c, false
	}
	n, at := downFrom(c.lease, j.lease.floor)
	withLease := func(i int) choice { return choice{at(i), least.deadline, c.pace} }
	fitted, ok := first(n, withLease, func(c choice) sweep.Answer {
		if !j.valid(c) { // too short, which the search must not take for too long
			return sweep.Safe
		}
		return j.all(j.failsOver)(c)
	})
	if !ok {
		return c, false
	}
	n, at = downFrom(max(c.deadline, least.deadline), least.deadline)
	return first(n, func(i int) choice { return choice{fitted.lease, at(i), c.pace} }, j.all(j.isSafe), j.all(j.outlasts, j.failsOver))
}

// fastest returns the choice with the shortest failover that meets the other requirements.
func fastest(j *judge) (choice, bool) {
	paces := j.paces()
	c := choice{lease: j.lease.floor, pace: paces[len(paces)-1]}
	if j.deadline != nil {
		c.deadline = j.deadline.floor
	}
	c, ok := withLeastDeadline(j, c, j.all(j.outlasts))
	if !ok {
		return c, false
	}
	return withLeastLease(j, c, subject.FineValues(), j.all(j.outlasts, j.isSafe))
}

// distance adds up the relative changes between two choices.
func distance(a, b choice) float64 {
	change := func(x, y time.Duration) float64 {
		return math.Abs(math.Log(float64(max(x, time.Millisecond)) / float64(max(y, time.Millisecond))))
	}
	return change(a.lease, b.lease) + change(a.deadline, b.deadline) + change(a.pace, b.pace)
}

// withLeastDeadline raises the deadline, if there is one, until it passes a test with a lease
// that is no obstacle.
func withLeastDeadline(j *judge, c choice, passes test) (choice, bool) {
	if j.deadline == nil {
		return c, true
	}
	at := func(i int) choice {
		return choice{c.lease, wholeSeconds(max(c.deadline, j.cautious)) + time.Duration(i)*time.Second, c.pace}
	}
	return first(int((j.longestDeadline()+c.pace*2)/time.Second), at, func(c choice) sweep.Answer { return passes(j.withAmpleLease(c)) })
}

// withLeastLease raises the lease through some values until it passes a test.
func withLeastLease(j *judge, c choice, values []time.Duration, passes test) (choice, bool) {
	leases := j.leases(c, values)
	return first(len(leases), func(i int) choice { return choice{leases[i], c.deadline, c.pace} }, passes)
}

// first returns the first of n choices that passes a test, if all later ones do, provided that
// it also passes the further tests. It tries the last one last, because a long lease makes a
// deep search.
func first(n int, at func(int) choice, passes test, further ...test) (choice, bool) {
	f := sweep.NearFirst.Search(0, n-1, 0, false, func(i int) sweep.Answer { return passes(at(i)) })
	if f.Open || !f.HasSafe {
		return choice{}, false
	}
	c := at(f.Safe)
	return c, !slices.ContainsFunc(further, func(t test) bool { return t(c) != sweep.Safe })
}

// downFrom returns the values from one down to another: the first as it is, then whole seconds.
func downFrom(from, to time.Duration) (n int, at func(int) time.Duration) {
	return max(1, int((wholeSeconds(from)-to)/time.Second)+1), func(i int) time.Duration {
		return min(from, wholeSeconds(from)-time.Duration(i)*time.Second)
	}
}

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

// leases returns the lease of a choice, and then those of some values that are worth trying.
func (j *judge) leases(c choice, values []time.Duration) []time.Duration {
	most := max(day, 10*max(c.lease, c.deadline, j.outage, parse(j.lock.Asked.Pause), parse(j.lock.Asked.Delay)))
	if work, ok := j.lock.Duration("work"); ok {
		most = max(most, 10*parse(work.Text))
	}
	from, _ := slices.BinarySearch(values, c.lease+1)
	to, _ := slices.BinarySearch(values, most+1)
	all := slices.Concat([]time.Duration{c.lease}, values[from:max(from, to)])
	if valid := func(i int) bool { return j.valid(choice{all[i], c.deadline, c.pace}) }; !valid(len(all) - 1) { // the product has a maximum
		for i := range all {
			if valid(i) {
				_, last := sweep.Ends(i, len(all)-1, i, valid)
				return all[:last+1]
			}
		}
	}
	return all
}

// paces returns the present interval or wait, and then shorter ones.
func (j *judge) paces() []time.Duration {
	all := []time.Duration{j.present.pace}
	for _, d := range slices.Backward(subject.FineValues()) {
		if j.pace != nil && d < j.present.pace && d >= j.pace.floor && (d <= time.Minute || slices.Contains(subject.RoundValues(), d)) {
			all = append(all, d)
		}
	}
	return all
}
