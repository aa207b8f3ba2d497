package locksim_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"lockcheck/checker/locksim"
)

// replacement puts a waiter's value in the place of an expired one.
type replacement func(ctx context.Context, l *rowLock, old, value string) error

// swap stores a value if the row has the old one.
func (l *rowLock) swap(ctx context.Context, label, old, value string) error {
	_, err := l.update(ctx, label, old, func() { l.row.Value = value })
	return err
}

// expiryInValue is a lock whose row the server never removes.
func expiryInValue(replace replacement) locksim.Setup {
	return setup(func(l *rowLock) {
		var value string
		l.timeout = lease / 100 // less than a waiter sleeps
		l.Renew, l.Token = nil, nil
		l.Release = func(ctx context.Context) error { return l.swap(ctx, "DELETE", value, "") }
		l.Acquire = func(ctx context.Context) (time.Time, error) {
			until := time.Now().Add(lease)
			value = fmt.Sprint(until.UnixNano(), " ", l.id)
			if err := l.swap(ctx, "SETNX", "", value); !refused(err) {
				return until, err
			}
			old, _ := locksim.Call(ctx, l.client, l.row.node, "GET", func() (string, error) { return l.row.Value, nil })
			var expiry int64
			if _, err := fmt.Sscan(old, &expiry); err != nil || time.Now().UnixNano() < expiry {
				return until, errTaken
			}
			return until, replace(ctx, l, old, value)
		}
	})
}

func overwrite(ctx context.Context, l *rowLock, _, value string) error {
	return l.swap(ctx, "SET", anyone, value)
}

// overwriteLikeAPoll sends no request whose label is new.
func overwriteLikeAPoll(ctx context.Context, l *rowLock, _, value string) error {
	return l.swap(ctx, "SETNX", anyone, value)
}

func compareAndSet(ctx context.Context, l *rowLock, old, value string) error {
	return l.swap(ctx, "CAS", old, value)
}

func compareAndDelete(ctx context.Context, l *rowLock, old, value string) error {
	if err := l.swap(ctx, "DELETE", old, ""); err != nil {
		return err
	}
	return l.swap(ctx, "SETNX", "", value)
}

func deleteBlindly(ctx context.Context, l *rowLock, _, value string) error {
	return compareAndDelete(ctx, l, anyone, value)
}

// getAndSet lets only one waiter win, but the loser replaces the winner's expiry time.
func getAndSet(ctx context.Context, l *rowLock, old, value string) error {
	var replaced string
	_, err := l.update(ctx, "GETSET", anyone, func() { replaced, l.row.Value = l.row.Value, value })
	if err == nil && replaced != old {
		return errTaken
	}
	return err
}

func unfencedOptions() locksim.Options {
	return locksim.Options{Lease: lease, Allow: []locksim.Property{locksim.NoStaleWrite}}
}

func TestTwoWaitersTakeOver(t *testing.T) {
	for name, c := range map[string]struct {
		replace replacement
		want    locksim.Property
	}{
		"overwrite":  {overwrite, locksim.MutualExclusion},
		"same label": {overwriteLikeAPoll, locksim.MutualExclusion},
		"delete":     {deleteBlindly, locksim.NoWrongRelease},
	} {
		t.Run(name, func(t *testing.T) {
			o := unfencedOptions()
			r := locksim.Explore(t, o, expiryInValue(c.replace))
			if r.Violations[c.want] == nil || r.Violations[locksim.MutualExclusion] == nil {
				t.Fatalf("want a violation of %s, got:\n%s", c.want, r)
			}
			o.Replay = r.Violations[locksim.MutualExclusion].Replay
			replayed := locksim.Explore(t, o, expiryInValue(c.replace))
			wantText(t, replayed.String(), string(c.want)+" is violated with 2 faults (crash, delay)",
				"C crashes with the lock", "A's Acquire succeeds", "B's Acquire succeeds")
		})
	}
}

func TestAtomicTakeoverPasses(t *testing.T) {
	for _, replace := range []replacement{compareAndSet, compareAndDelete} {
		r := locksim.Explore(t, unfencedOptions(), expiryInValue(replace))
		wantText(t, r.String(), "PASSED", "two waiters for a crashed holder's lock, with at most 1 delay")
	}
}

func TestTakeoverKeepsToTheOptions(t *testing.T) {
	oneFault, noCrash := unfencedOptions(), unfencedOptions()
	oneFault.Faults, oneFault.Kinds = 1, []locksim.Fault{locksim.Crash, locksim.Delay}
	noCrash.Kinds = []locksim.Fault{locksim.Delay}

	wantText(t, locksim.Explore(t, oneFault, expiryInValue(overwrite)).String(), "PASSED", "crashed holder's lock, without a delay")
	if text := locksim.Explore(t, noCrash, expiryInValue(overwrite)).String(); strings.Contains(text, "crash") {
		t.Errorf("a holder crashes:\n%s", text)
	}
}

// guardedTakeover lets one waiter at a time take over. The guard stays if its request times out.
func guardedTakeover(guardTTL time.Duration) replacement {
	return func(ctx context.Context, l *rowLock, old, value string) error {
		guardEnd := &l.row.counter
		entered := false
		_, err := l.update(ctx, "GUARD", anyone, func() {
			entered = time.Now().UnixNano() >= *guardEnd
			if entered {
				*guardEnd = time.Now().Add(guardTTL).UnixNano()
			}
		})
		if err != nil || !entered {
			return errTaken
		}
		err = compareAndSet(ctx, l, old, value)
		_, _ = l.update(ctx, "UNGUARD", anyone, func() { *guardEnd = 0 })
		return err
	}
}

func TestTakeoverMustRecover(t *testing.T) {
	o := unfencedOptions()
	o.Kinds = []locksim.Fault{locksim.Crash, locksim.Delay}
	wantText(t, locksim.Explore(t, o, expiryInValue(guardedTakeover(1000*lease))).String(),
		"recoverable is violated with 2 faults (crash, delay)", "keeps trying")
	wantText(t, locksim.Explore(t, o, expiryInValue(guardedTakeover(7*lease))).String(), "PASSED")
}

func TestRaceWithoutATakeoverIsNoted(t *testing.T) {
	sleepsThroughExpiry := setup(func(l *rowLock) {
		l.Acquire = func(ctx context.Context) (time.Time, error) {
			if l.row.holder() == "C" {
				<-ctx.Done()
			}
			return l.acquire(ctx)
		}
	})
	o := locksim.Options{Lease: lease, Kinds: []locksim.Fault{locksim.Crash}}
	wantText(t, locksim.Explore(t, o, sleepsThroughExpiry).String(), "PASSED", "only partly checked: neither waiter acquired")
}

func TestLateGetSet(t *testing.T) {
	// With the expiry time from before its GET, a late response makes the loser's time an old one.
	wantText(t, locksim.Explore(t, unfencedOptions(), expiryInValue(getAndSet)).String(), "mutual-exclusion is violated with 2 faults (crash, delay)")

	// With a fresh one, both waiters have the same time in every schedule.
	freshTime := func(ctx context.Context, l *rowLock, old, _ string) error {
		return getAndSet(ctx, l, old, fmt.Sprint(time.Now().Add(lease).UnixNano(), " ", l.id))
	}
	const limit = "Untried a late request that shortens"
	wantText(t, locksim.Explore(t, unfencedOptions(), expiryInValue(freshTime)).String(), "PASSED", limit)

	if text := locksim.Explore(t, unfencedOptions(), setup()).String(); strings.Contains(text, limit) {
		t.Errorf("the limit is stated for a lease that the server ends:\n%s", text)
	}
}
