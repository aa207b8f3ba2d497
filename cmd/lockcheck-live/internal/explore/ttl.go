package explore

import (
	"fmt"
	"maps"
	"slices"
	"time"
)

// A key that lasts longer than the lease breaks no hold, so no rival can show it. But it blocks
// the lock for longer after a crash, as when each renewal adds a lease to what is left.

// keyTTL is what was left of a key when a client had acquired or renewed.
type keyTTL struct {
	event *event
	node  int
	name  string
	left  time.Duration
}

// recordTTL keeps the longest TTL that the lock's own key has on any server. It counts from a time after
// the servers have responded, so load can only make a TTL seem shorter.
func (r *run) recordTTL(e *event, readAt time.Time, servers []map[string]time.Time) {
	var longest keyTTL
	for node, keys := range servers {
		name, found := r.ownKey(keys)
		if left := keys[name].Sub(readAt); found && left < persistent && left > longest.left {
			longest = keyTTL{e, node, name, left}
		}
	}
	if longest.event != nil {
		r.ttls = append(r.ttls, longest)
	}
}

// ownKey returns the shortest name among a lock's keys. The others, such as a queue or a note about the
// holder, add to that name, and may last longer without blocking anybody.
func (r *run) ownKey(keys map[string]time.Time) (name string, found bool) {
	outlivesRelease := func(name string) bool { return slices.Contains(r.traits.otherKeys, name) }
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(keys)), outlivesRelease)
	if len(names) == 0 {
		return "", false
	}
	return slices.MinFunc(names, func(a, b string) int { return len(a) - len(b) }), true
}

// checkTTLs finds a TTL above the lease. A library that takes whole seconds has to round it up.
func (r *run) checkTTLs(f *findings) {
	limit := (r.Lease + time.Second - 1).Truncate(time.Second)
	i := slices.IndexFunc(r.ttls, func(key keyTTL) bool { return key.left > limit+rounding })
	if i < 0 {
		return
	}

	key := r.ttls[i]
	e := key.event
	name := r.newWording().readable([]byte(key.name), shortText)
	text := fmt.Sprintf("the key %s on %s has a TTL of %s", name, r.ServerName(key.node), seconds(key.left))
	summary := fmt.Sprintf("%s after %s has %s, although the lease is %v", text, e.client, e.kind, r.Lease)
	r.violate(f, TTLWithinLease, summary, 0, e, &event{at: e.at, client: e.client, kind: expired, text: text})
}

// missingTTLs explains why no run has read the TTL of a key, or returns "".
func (t *tester) missingTTLs(trials []*trial) string {
	switch {
	case t.Servers == nil:
		return "it needs --target redis or redlock"
	case !t.traits.Validity:
		return "the command prints no validity"
	case !slices.ContainsFunc(trials, func(tr *trial) bool { return len(tr.run.ttls) > 0 }):
		return "no key of the lock was seen with a TTL"
	}
	return ""
}

// decideUnreadTTL is the finding of a test that could not read a TTL. It must not pass as required.
func (t *tester) decideUnreadTTL(reason string) Finding {
	if slices.Contains(t.Require, TTLWithinLease) {
		return Finding{Property: TTLWithinLease, Status: Undecided, Reason: fmt.Sprintf("%s is required, but %s", TTLWithinLease, reason)}
	}
	return Finding{Property: TTLWithinLease, Status: NotChecked, Reason: reason}
}
