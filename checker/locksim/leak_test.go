package locksim_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"lockcheck/checker/locksim"
)

// reportingRenewer renews in the background, and sends its first error to a channel with that buffer.
// Nobody reads the channel, so without a buffer the renewer hangs and never reports the loss.
func reportingRenewer(buffer int) func(*rowLock) {
	return func(l *rowLock) {
		held, stop := context.WithCancel(context.Background())
		l.world.Cleanup(stop)
		l.timeout = time.Second
		l.Renew, l.Lost = nil, held.Done
		l.Release = func(ctx context.Context) error { stop(); return l.release(ctx) }
		renew := func() {
			defer stop()
			for failures := make(chan error, buffer); len(failures) == 0; {
				select {
				case <-held.Done():
					return
				case <-time.After(lease / 3):
				}
				if _, err := l.renew(context.Background()); err != nil {
					failures <- err
				}
			}
		}
		l.Acquire = func(ctx context.Context) (time.Time, error) {
			_, err := l.acquire(ctx)
			if err == nil {
				go renew()
			}
			return time.Time{}, err
		}
	}
}

func TestRenewerThatHangsViolatesMutualExclusion(t *testing.T) {
	o := locksim.Options{Lease: lease, Kinds: []locksim.Fault{locksim.Partition}}
	locksim.Check(t, o, setup(reportingRenewer(1)))

	r := locksim.Explore(t, o, setup(reportingRenewer(0)))
	violation := r.Violations[locksim.MutualExclusion]
	if violation == nil || !strings.HasPrefix(r.String(), "VIOLATED") {
		t.Fatalf("the two holders were not found:\n%s", r)
	}
	wantText(t, r.String(), "a lease or more", "leak_test.go:") // the stack shows where the renewer hangs

	o.Replay = violation.Replay
	wantText(t, locksim.Explore(t, o, setup(reportingRenewer(0))).String(), "mutual-exclusion VIOLATED")
}

func TestLeakWithoutViolationIsIncomplete(t *testing.T) {
	leaks := func(l *rowLock) {
		if l.client.Name == "B" {
			go func() { select {} }()
		}
	}
	hangsInA := func(l *rowLock) {
		if l.client.Name == "A" {
			beforeRelease(func(*rowLock) { select {} })(l)
		}
	}
	o := locksim.Options{Lease: lease, Kinds: []locksim.Fault{locksim.Crash}, Allow: []locksim.Property{locksim.CallsReturn}}
	for name, lock := range map[string]locksim.Setup{"alone": setup(leaks), "beside an allowed hang": setup(leaks, hangsInA)} {
		t.Run(name, func(t *testing.T) {
			r := locksim.Explore(t, o, lock)
			wantText(t, r.String(), "INCOMPLETE: leaked goroutines: stop them in Release or World.Cleanup (deadlock", "leak_test.go:", "LOCKSIM_REPLAY=1")
			if !strings.HasPrefix(r.String(), "INCOMPLETE") {
				t.Errorf("want INCOMPLETE:\n%s", r)
			}
		})
	}
}
