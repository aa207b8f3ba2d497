package conformance

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"k8s.io/klog/v2"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
)

// memoryLease is a Lease without latency that is unavailable from one time to another.
type memoryLease struct {
	sync.Mutex
	record   resourcelock.LeaderElectionRecord
	from, to time.Time
	hangs    bool
}

type candidate struct {
	*memoryLease
	name string
}

func (c candidate) reach(ctx context.Context) error {
	if now := time.Now(); now.Before(c.from) || !now.Before(c.to) {
		return nil
	} else if !c.hangs {
		return errors.New("connection refused")
	}
	select {
	case <-time.After(time.Until(c.to)):
	case <-ctx.Done():
	}
	return ctx.Err()
}

func (c candidate) Get(ctx context.Context) (*resourcelock.LeaderElectionRecord, []byte, error) {
	err := c.reach(ctx)
	c.Lock()
	defer c.Unlock()
	return new(c.record), fmt.Append(nil, c.record.HolderIdentity, c.record.RenewTime.Unix()), err
}

func (c candidate) Update(ctx context.Context, r resourcelock.LeaderElectionRecord) error {
	if err := c.reach(ctx); err != nil {
		return err
	}
	c.Lock()
	defer c.Unlock()
	c.record = r
	return nil
}

func (c candidate) Create(ctx context.Context, r resourcelock.LeaderElectionRecord) error {
	return c.Update(ctx, r)
}
func (c candidate) RecordEvent(string) {}
func (c candidate) Identity() string   { return c.name }
func (c candidate) Describe() string   { return c.name }

// elect runs client-go until stop is called, and closes the channels as it starts and stops leading.
func elect(t *testing.T, config leaderelection.LeaderElectionConfig, c candidate) (started, stopped chan struct{}, stop func()) {
	ctx, stop := context.WithCancel(klog.NewContext(t.Context(), klog.Logger{})) // which discards
	started, stopped = make(chan struct{}), make(chan struct{})
	config.Lock, config.Callbacks = c, leaderelection.LeaderCallbacks{
		OnStartedLeading: func(context.Context) { close(started) }, OnStoppedLeading: func() { close(stopped) },
	}
	go leaderelection.RunOrDie(ctx, config)
	return started, stopped, stop
}

func TestClientGoOutageAndFailover(t *testing.T) {
	const ms = time.Millisecond
	seconds := func(n int) time.Duration { return time.Duration(n) * time.Second }
	for _, s := range [][3]int{{15, 10, 2}, {60, 40, 10}, {137, 107, 26}} {
		config := leaderelection.LeaderElectionConfig{LeaseDuration: seconds(s[0]), RenewDeadline: seconds(s[1]), RetryPeriod: seconds(s[2])}
		target, err := plan.Open("k8s")
		if err != nil {
			t.Fatal(err)
		}
		p, err := verdict.Plan(target, verify.NewRequest(verify.Timed(), verify.Param("lease-duration", config.LeaseDuration),
			verify.Param("renew-deadline", config.RenewDeadline), verify.Param("retry-period", config.RetryPeriod)))
		if err != nil {
			t.Fatal(err)
		}
		found, err := advice.Tolerances(t.Context(), p)
		if err != nil {
			t.Fatal(err)
		}
		parse := func(text string) time.Duration {
			d, err := time.ParseDuration(text)
			if err != nil {
				t.Fatal(err)
			}
			return d
		}
		a := found.Availability

		// The outage starts just before a renewal. A retry at the deadline may win or lose.
		loses := func(outage time.Duration, hangs bool) (lost bool) {
			synctest.Test(t, func(t *testing.T) {
				from := time.Now().Add(config.RetryPeriod - ms)
				_, stopped, stop := elect(t, config, candidate{&memoryLease{from: from, to: from.Add(outage), hangs: hangs}, "A"})
				defer stop()
				select {
				case <-stopped:
					lost = true
				case <-time.After(3 * config.LeaseDuration):
				}
			})
			return lost
		}
		for hangs, limit := range map[bool]time.Duration{false: parse(a.Failing.FirstUnsafe), true: parse(a.Hanging.FirstUnsafe)} {
			lost := false
			for i := 0; i < 200 && !lost; i++ {
				lost = loses(limit+2*ms, hangs)
			}
			if !lost || loses(limit-ms, hangs) {
				t.Errorf("%v, hanging %t: client-go's limit is not %v", s, hangs, limit)
			}
		}

		const runs = 200
		shortest, longest := parse(a.Shortest), parse(a.Longest)
		least, most := longest, shortest
		for i := range time.Duration(runs) {
			synctest.Test(t, func(t *testing.T) {
				lease := &memoryLease{}
				leads, _, kill := elect(t, config, candidate{lease, "A"})
				<-leads
				takesOver, _, stop := elect(t, config, candidate{lease, "B"})
				defer stop()
				time.Sleep(5*config.RetryPeriod + config.RetryPeriod*i/runs + ms)
				kill()
				died := time.Now()
				<-takesOver
				least, most = min(least, time.Since(died)), max(most, time.Since(died))
			})
		}
		t.Logf("%v: failover %v to %v, model %v to %v", s, least, most, shortest, longest)
		if least < shortest || most > longest || most-least < (longest-shortest)/3 {
			t.Errorf("%v: client-go took %v to %v, the model says %v to %v", s, least, most, shortest, longest)
		}
	}
}
