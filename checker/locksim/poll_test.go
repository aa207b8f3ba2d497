package locksim_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"lockcheck/checker/locksim"
	"lockcheck/model/effort"
)

// readsBack returns a lock whose attempt sends these requests, of which the last is a GET that
// decides. A dot is a short sleep. With the bug, an error of that GET counts as success.
func readsBack(requests string, hasBug bool) func(*rowLock) {
	return func(l *rowLock) {
		l.Token = nil
		l.Acquire = func(ctx context.Context) (time.Time, error) {
			until := time.Now().Add(lease)
			l.id += "+" // or the row of an earlier attempt would count
			labels := strings.Fields(requests)
			for _, label := range labels[:len(labels)-1] {
				if err := l.prepare(ctx, label); networkError(err) {
					return time.Time{}, err
				}
			}
			_, err := l.update(ctx, "GET", l.id, func() {})
			if hasBug && networkError(err) {
				return until, nil
			}
			return until, err
		}
	}
}

func (l *rowLock) prepare(ctx context.Context, label string) (err error) {
	switch label {
	case ".":
		time.Sleep(lease / 1000)
	case "SET":
		_, err = l.update(ctx, label, "", l.grant)
	default:
		_, err = l.update(ctx, label, anyone, func() {})
	}
	return err
}

func TestRequestThatResemblesAnEarlierOneGetsFaults(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	o := locksim.Options{Lease: lease, Kinds: []locksim.Fault{locksim.Loss, locksim.Crash}, Allow: []locksim.Property{locksim.NoStaleWrite}}
	for _, requests := range []string{"GET SET GET", "GET SET . GET", "SET GET GET", "SET GET . GET", "SET GET SET GET"} {
		t.Run(requests, func(t *testing.T) {
			locksim.Check(t, o, setup(readsBack(requests, false)))
			r := locksim.Explore(t, o, setup(readsBack(requests, true)))
			wantText(t, r.String(), "mutual-exclusion is violated with 1 fault (loss)")
		})
	}
}

func TestPollingDoesNotMultiplyTheSchedules(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	schedules := func(interval time.Duration) int {
		o := locksim.Options{Lease: lease, Kinds: []locksim.Fault{locksim.Loss}}
		return locksim.Explore(t, o, setup(readsBack("GET SET GET", false), func(l *rowLock) {
			attempt := l.Acquire
			l.Acquire = func(ctx context.Context) (time.Time, error) {
				for ; ; time.Sleep(interval) {
					if until, err := attempt(ctx); !refused(err) {
						return until, err
					}
				}
			}
		})).Schedules
	}
	if slow, fast := schedules(lease/300), schedules(lease/900); slow != fast {
		t.Errorf("%d schedules, but %d with three times as many polls", slow, fast)
	}
}
