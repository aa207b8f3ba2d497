package explore

import (
	"slices"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/wire"
)

// isTarget reports whether the fault starts at a request of A. It hits the same request
// on each of its servers.
func (r *run) isTarget(x *exchange) bool {
	n, s := &r.network, r.schedule
	inFaultPhase := s.exchange != 0 && !x.handshake && x.phase == s.phase
	serverAwaitsFault := s.nodes.has(x.node) && n.targets[x.node] == nil
	if !inFaultPhase || !serverAwaitsFault {
		return false
	}
	if n.shape != "" {
		return x.shape == n.shape
	}
	return r.pointNumber(x) == s.exchange
}

// pointNumber returns which point of its phase a request of A is, from 1, or 0 for none.
func (r *run) pointNumber(x *exchange) int {
	if i := slices.IndexFunc(r.reference[x.phase], func(p point) bool { return p.shape == x.shape }); i >= 0 {
		return i + 1
	}
	if x.kind != wire.Operation || r.isStray(x.phase, x.shape) {
		return 0
	}

	// A shape can vary between runs, so go by the position. hitWrongRequest checks that guess.
	number := 0
	for _, shape := range r.clients[0].classifier.shapes[x.phase][:x.number] {
		if !r.isStray(x.phase, shape) {
			number++
		}
	}
	return number
}

// isStray reports whether a request is known only from other phases, like a background
// renewal that leaves just after A is told to release.
func (t *tester) isStray(sentIn phase, shape string) bool {
	knownIn := func(p phase) bool { return hasShape(t.reference[p], shape) }
	return !knownIn(sentIn) && slices.ContainsFunc(exchangePhases, knownIn)
}

// hitWrongRequest reports whether the fault hit an unknown request, and A then sent the intended one.
func (r *run) hitWrongRequest() bool {
	s := r.schedule
	if !r.network.hit() || s.exchange == 0 || s.exchange > len(r.reference[s.phase]) {
		return false
	}
	intended := r.reference[s.phase][s.exchange-1].shape
	return r.network.shape != intended && slices.Contains(r.clients[0].classifier.shapes[s.phase], intended)
}

// betweenRenewals reports whether a holder's last background renewal is over, and the next is
// not due soon. A renewal can have the shape of the release, so only time tells them apart.
func (c *client) betweenRenewals(now time.Duration) bool {
	last := c.grant.at
	var interval time.Duration
	for _, x := range c.exchanges {
		if x.phase == holding {
			interval = max(interval, x.sent-last)
			last = x.sent
		}
	}
	quiet := now - last
	return interval/5 <= quiet && quiet <= interval*3/5
}
