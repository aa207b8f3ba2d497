package explore

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// A client's until claims that its key lasts that long. This file asks the servers whether
// it does, which needs no rival. Both times are wall-clock times of one machine, so load
// does not move them.

// rounding covers the whole milliseconds in which clients and servers count.
const rounding = 3 * time.Millisecond

// persistent is more than any lease. A lock whose key lasts longer keeps its deadline
// elsewhere, such as in the key's value.
const persistent = 30 * 24 * time.Hour

// claim is a validity that was compared with the servers.
type claim struct {
	event *event
	// By how much it outlasts the key on each server; 0 where there is no key.
	excess []time.Duration
}

// lockMark stands for the lock's name in that of a key.
const lockMark = "<lock>"

// keys returns the expiry of a lock's keys on each server, by names that are the same for all locks.
func (r *run) keys(lock string) ([]map[string]time.Time, error) {
	all := make([]map[string]time.Time, len(r.Upstreams))
	for node := range all {
		keys, err := r.Servers.Expiries(r.ctx, node, lock)
		if err != nil {
			return nil, fmt.Errorf("%s does not say when the lock expires: %w", r.ServerName(node), err)
		}
		all[node] = map[string]time.Time{}
		for name, expiry := range keys {
			all[node][strings.ReplaceAll(name, lock, lockMark)] = expiry
		}
	}
	return all, nil
}

// learnOtherKeys finds the keys that outlive a release on every server, such as a counter
// of tokens. They are not the lock.
func (r *run) learnOtherKeys(c *client) error {
	servers, err := r.keys(c.lock)
	if err != nil {
		return err
	}
	for name := range servers[0] {
		if !slices.ContainsFunc(servers, func(keys map[string]time.Time) bool { return keys[name].IsZero() }) {
			r.otherKeys = append(r.otherKeys, name)
		}
	}
	return nil
}

// checkClaim compares the validity that a client has just printed with the servers. A key
// that is missing proves nothing, because a fault or another client may have removed it.
func (r *run) checkClaim(c *client, e *event, until time.Time) {
	canCompare := r.Servers != nil && !until.IsZero()
	exemptRun := r.schedule.workload == solo || r.schedule.ServerFault() != "" || r.schedule.Reaps()
	if !canCompare || exemptRun {
		return
	}
	go func() {
		servers, err := r.keys(c.lock)
		readAt := time.Now()
		r.post(func() {
			if err != nil {
				r.fail(err)
			} else if c.holds() && !c.lost && c.until == e.until { // else the keys may belong to a later state
				r.recordClaim(e, until, servers)
				r.recordTTL(e, readAt, servers)
			}
		})
	}()
}

func (r *run) recordClaim(e *event, until time.Time, servers []map[string]time.Time) {
	excess, found := make([]time.Duration, len(servers)), false
	for node, keys := range servers {
		var latest time.Time
		for name, expiry := range keys {
			if expiry.After(latest) && !slices.Contains(r.traits.otherKeys, name) {
				latest = expiry
			}
		}
		if !latest.IsZero() && latest.Sub(until) < persistent {
			excess[node], found = until.Sub(latest), true
		}
	}
	if found {
		r.claims = append(r.claims, claim{e, excess})
	}
}

// checkClaims finds a validity that ends after the key has expired on so many servers
// that no majority is left.
func (r *run) checkClaims(f *findings) {
	for _, c := range r.claims {
		excess := slices.Sorted(slices.Values(c.excess))[len(c.excess)/2]
		if excess <= rounding || f.violations[MutualExclusion] != nil {
			continue
		}
		var nodes nodeSet
		for node, d := range c.excess {
			if d >= excess {
				nodes |= 1 << node
			}
		}
		name, key := c.event.client, "key"
		if len(c.excess) > 1 {
			key = "majority"
		}
		text := fmt.Sprintf("%s's key on %s expires at least %s before that", name, r.serverNames(nodes), seconds(excess))
		r.violate(f, MutualExclusion, fmt.Sprintf("%s claims the lock until %s after its %s expires, so a rival can acquire while %[1]s relies on it", name, seconds(excess), key),
			0, c.event, &event{at: c.event.at, client: name, kind: expired, text: text})
		f.violations[MutualExclusion].excess = excess
	}
}
