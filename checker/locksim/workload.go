package locksim

import (
	"cmp"
	"fmt"
	"time"
)

// workload is the timing of the clients. Replay strings name it, so the behaviour
// of an existing one must not change.
type workload string

const (
	// A and B start together, and work for Options.Hold.
	standard workload = ""
	// B starts just after A, which exposes leases that are counted from a read.
	lateRival workload = "late"
	// Also, responses to A take a moment, which exposes leases counted from a response.
	lateAndSlow workload = "slow"
	// A holder renews just before its validity ends, and relies on all of the next.
	longHold workload = "long"
	// A holder releases almost at once, so that a short delay spans a whole hold.
	briefHold workload = "brief"
	// C acquires and crashes before A and B start, so that both take over.
	deadHolder workload = "dead"
)

var workloads = []workload{standard, lateRival, lateAndSlow, longHold, briefHold, deadHolder}

var workloadNames = map[workload]string{
	lateRival: "a late rival", lateAndSlow: "a late rival", longHold: "a hold to the end of its validity", briefHold: "a brief hold",
	deadHolder: "a race of two waiters for a crashed holder's lock",
}

const longestHoldLeases = 3 // the most that longHold relies on one validity

// extraWorkloads lists those that run after the standard one. Durations or a Hold
// that the user has set are bounds, which latency or another hold would exceed.
func (o settings) extraWorkloads(hasValidity bool) []workload {
	loads := []workload{lateRival}
	if o.defaultDurations {
		loads[0] = lateAndSlow
	}
	if o.Hold != 0 {
		return loads
	}
	if hasValidity {
		loads = append(loads, longHold)
	}
	return append(loads, briefHold)
}

// describe says how w's workload differs from the standard one.
func (w *World) describe() string {
	switch w.schedule.workload {
	case lateRival:
		return fmt.Sprintf("B starts %v late", w.clients[1].startDelay())
	case lateAndSlow:
		return fmt.Sprintf("B starts %v late and responses to A take %v", w.clients[1].startDelay(), w.clients[0].latency())
	case longHold:
		return "holders use all of their validity"
	case briefHold:
		return "holders release at once"
	}
	return ""
}

func (c *Client) startDelay() time.Duration {
	if c.world.schedule.workload == deadHolder && c.index < rivals {
		return 100 * maxDuration // until C has crashed
	}
	if l := c.world.schedule.workload; (l == lateRival || l == lateAndSlow) && c.index == 1 {
		return c.world.options.Lease / 100
	}
	return 0
}

// latency is how long a node's response to c takes without a fault.
func (c *Client) latency() time.Duration {
	if c.world.schedule.workload == lateAndSlow && c.index == 0 {
		return c.world.options.Lease / 10_000
	}
	return 0
}

// justUnder returns a duration that ends just before d does.
func justUnder(d time.Duration) time.Duration { return d - min(time.Millisecond, d/100) }

// perform is what a holder does between its first write and Release.
func (c *Client) perform(l Lock) {
	o := c.world.options
	validity := func() time.Duration { return max(0, min(time.Until(c.until), longestHoldLeases*o.Lease)) }
	switch c.world.schedule.workload {
	case briefHold:
		c.work(l, o.Lease/100)
	case longHold:
		// There is no last write: so close to the expiry, any delay would make it stale.
		if c.work(l, justUnder(validity())) && c.renew(l) {
			c.work(l, validity())
		}
	default:
		hold := cmp.Or(o.Hold, o.Lease*6/10)
		if l.Lost != nil {
			hold = cmp.Or(o.Hold, 2*o.Lease)
		}
		if c.work(l, hold/2) && c.renew(l) && c.work(l, hold/2) {
			c.write(l)
		}
	}
}
