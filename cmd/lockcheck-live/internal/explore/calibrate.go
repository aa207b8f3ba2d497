package explore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/bits"
	"slices"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/wire"
)

// calibrate learns the command's traits from a run on its own, and rejects a command
// that cannot be tested.
func (t *tester) calibrate(ctx context.Context) (undecided string, err error) {
	for range attempts {
		r := t.execute(ctx, Schedule{workload: solo}, byGuess, make(chan struct{}, 1))
		var hung *hang
		if r.err != nil || errors.As(r.failure, &hung) {
			return "", cmp.Or(r.err, r.failure)
		}
		undecided, err = "", r.failure
		if r.disturbed() {
			undecided, err = r.overload(), nil
		}
		if undecided != "" || err != nil {
			continue
		}

		a, b := r.clients[0], r.clients[1]
		learned := &lexicon{}
		learned.learn(a)
		learned.learn(b)

		// Runs at the same time would share the lock, and blame it for their own faults.
		release := r.find("A", toldRelease)
		seemsShared := !learned.nameVisible && release != nil && b.grant.at > release.at
		if seemsShared && r.slowCall(a) == "" {
			err = errors.New("the command does not seem to use LOCK_NAME: one lock had to wait for another")
			continue
		}
		undecided = cmp.Or(r.slowCall(a), r.slowCall(b))
		if undecided != "" {
			continue
		}

		t.lexicon = learned
		t.traits = r.soloTraits(a)
		t.traits.printDelay = min(t.traits.printDelay, r.soloTraits(b).printDelay)
		return "", nil
	}
	return undecided, err
}

// playSolo checks that the command follows the protocol, and fills the server's caches.
func (r *run) playSolo(a, b *client) {
	r.acquire(a, acquiring)
	if !r.await(r.Timeout, func() bool { return a.grant != nil }) {
		r.fail(&hang{fmt.Sprintf("the command did not print acquired within %v, although the lock is free", r.Timeout)})
		return
	}
	variable := "LOCK_ADDR"
	if len(r.Upstreams) > 1 {
		variable += "S"
	}
	if len(a.exchanges) == 0 {
		r.err = fmt.Errorf("the command printed acquired without sending anything to %s", variable)
		return
	}
	if !slices.ContainsFunc(a.exchanges, (*exchange).acquires) {
		r.err = fmt.Errorf("the client bypassed the proxy: it acquired without a request to %s, so no fault can reach it. "+
			"A cluster client connects to the addresses that the server announces; use a client for a single server", variable)
		return
	}
	r.acquire(b, acquiring)
	if !r.await(r.Timeout+r.Lease, func() bool { return a.phase == finished && b.phase == finished }) && !r.aborted() {
		late := r.clients[slices.IndexFunc(r.clients, func(c *client) bool { return c.phase != finished })]
		r.fail(&hang{fmt.Sprintf("the command did not print %s within %v", late.expected(), r.Timeout)})
	}
	if r.Servers != nil && !r.aborted() {
		r.operate(func() error { return r.learnOtherKeys(a) })
	}
}

func (x *exchange) acquires() bool { return x.phase == acquiring && x.kind == wire.Operation }

const warmUp = "warm up before printing ready, for example by acquiring and releasing another lock, or use a longer --lease"

// slowCall explains why a client's call on a free lock leaves no time to test it, or
// returns "". A rival would need as long while the holder's lease runs.
func (r *run) slowCall(c *client) string {
	took := c.grant.at - r.find(c.name, toldAcquire).at
	expired := c.grant.until <= c.grant.at
	switch {
	case took > r.leases(0.7) && (expired || !c.traits.Background):
		return fmt.Sprintf("the command's first call took %s on a free lock, with a lease of %v; %s", seconds(took), r.Lease, warmUp)
	case expired:
		return "the command's validity had ended when it acquired a free lock; until is the time just before the request, plus LOCK_TTL_MS"
	}
	return ""
}

func (r *run) soloTraits(c *client) Traits {
	traits := c.traits
	traits.otherKeys = r.otherKeys
	if traits.Validity {
		traits.TTL = (c.grant.until - c.grant.at).Round(100 * time.Millisecond)
	}
	var nodes nodeSet
	for _, x := range c.exchanges {
		if x.phase != holding && x.phase != releasing {
			traits.TTL = max(traits.TTL, x.ttl)
		}
		if x.acquires() {
			nodes |= 1 << x.node
		}
		if x.acquires() && x.response != nil && x.answered < c.grant.at {
			traits.printDelay = c.grant.at - x.answered
		}
	}
	traits.Nodes = bits.OnesCount(uint(nodes))
	return traits
}

// expiryTime returns how long B had to wait in a run of holderCrash.
func (r *run) expiryTime() time.Duration {
	if grant := r.find("B", acquired); grant != nil {
		return grant.at - r.network.began.at
	}
	return never
}

// ErrIgnoresTTL is wrapped by the error for a command whose TTL invalidates the runs so far.
var ErrIgnoresTTL = errors.New("the command ignores LOCK_TTL_MS")

// checkTTL rejects a command whose lock outlasts every fault because it asks for a longer
// TTL than it was given. Its lock would seem stuck, or its bugs would not show.
func (t *tester) checkTTL(tr *trial) error {
	if tr.schedule != holderCrash || tr.problem != "" {
		return nil
	}
	outlastsFaults := t.traits.TTL >= t.leases(2) && tr.run.expiryTime() >= t.leases(takeoverLeases)
	if !outlastsFaults {
		return nil
	}
	return fmt.Errorf("%w, which is %d: its lock has a TTL of %v. Use the variable, or pass --lease %[3]v", ErrIgnoresTTL, t.Lease.Milliseconds(), t.traits.TTL)
}
