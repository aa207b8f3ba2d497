//go:build ci

package main

import (
	"fmt"
	"io"
	"testing"
	"time"

	"lockcheck/model/effort"
)

// These tests run node-redlock's using() on a simulated clock, which moves together with the nodes'.
// The library decides by its own clock, and the keys outlast that by 18 minutes, so load does not matter.
const (
	usingValidity    = redlockLease*99/100 - 2*time.Millisecond
	defaultThreshold = 500 * time.Millisecond
)

// A usingJob is an endless job in using().
type usingJob struct {
	*redlockNodes
	requests io.Writer
	replies  io.Reader

	state   string        // waiting, gave-up, working or aborted
	toTimer time.Duration // negative without a timer
}

func (n *redlockNodes) use(settings string) *usingJob {
	job := &usingJob{redlockNodes: n}
	job.requests, job.replies = startNodeHolder(n, "using", settings)
	job.readState()
	return job
}

func (j *usingJob) readState() {
	var ms int64
	must(fmt.Fscanln(j.replies, &j.state, &ms))(j.t)
	j.toTimer = time.Duration(ms) * time.Millisecond
}

// advance lets time pass, and only then fires the job's timer, if that is due.
func (j *usingJob) advance(d time.Duration) {
	j.pass(d)
	must(fmt.Fprintln(j.requests, d.Milliseconds()))(j.t)
	j.readState()
}

// pauseAtTimer stalls the event loop from the moment at which the timer is due.
func (j *usingJob) pauseAtTimer(pause time.Duration) { j.advance(j.toTimer + pause) }

// useAfterWaiting starts a job while another client has the lock, which it gets after some failed attempts.
// If using() gives up, the job's own loop sleeps and calls it again.
func (n *redlockNodes) useAfterWaiting(settings string, failures int, sleep time.Duration) *usingJob {
	if failures > 0 {
		n.takeAllKeys()
	}
	job := n.use(settings)
	for attempt := 1; attempt <= failures; attempt++ {
		if attempt == failures {
			n.deleteKeys()
		}
		if job.state == "gave-up" {
			n.pass(sleep)
			job = n.use(settings)
		} else {
			job.advance(job.toTimer)
		}
	}
	return job
}

func (n *redlockNodes) takeAllKeys() {
	for _, client := range n.clients {
		noError(n.t, client.Set(n.t.Context(), "lock", "another", 0).Err())
	}
}

// losesLock lets the job work for two more leases, and reports whether a rival acquires the lock meanwhile.
func (j *usingJob) losesLock() bool {
	defer j.deleteKeys()
	if j.state != "working" && j.state != "aborted" {
		j.t.Fatalf("the job has not started: %s", j.state)
	}
	for left := 2 * redlockLease; left > 0; {
		step := redlockLease / 4
		if j.toTimer >= 0 {
			step = min(step, j.toTimer)
		}
		j.advance(step)
		left -= step
		if j.rivalAcquires() {
			if j.state != "aborted" {
				j.t.Error("the lock is lost, but signal.aborted is not set")
			}
			return true
		}
	}
	return false
}

// usingSettings are the library's, with one sleep between all attempts.
func usingSettings(threshold time.Duration, retryCount int, sleep time.Duration) string {
	const format = `{"automaticExtensionThreshold": %d, "retryCount": %d, "retryDelay": %d, "retryJitter": 0}`
	return fmt.Sprintf(format, threshold.Milliseconds(), retryCount, sleep.Milliseconds())
}

// The catalogue gives this interval, and this time of the retries.
func TestNodeRedlockDefaults(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	n := startRedlockNodes(t, steppedRedis)

	n.takeAllKeys()
	var retries int
	var waited time.Duration
	for job := n.use("{}"); job.state == "waiting"; job.advance(job.toTimer) {
		retries++
		waited += job.toTimer
	}
	if retries != 10 || waited.Round(100*time.Millisecond) != 3*time.Second {
		t.Errorf("it gives up after %d retries in %v", retries, waited)
	}

	// The first interval counts from the first attempt, and each later one from the last renewal.
	const interval = usingValidity - defaultThreshold
	job := n.useAfterWaiting("{}", 10, 0)
	for _, want := range []time.Duration{interval - waited, interval, interval} {
		if job.toTimer != want {
			t.Errorf("it renews after %v, want %v", job.toTimer, want)
		}
		job.advance(job.toTimer)
	}
}

func TestNodeRedlockLongestSafePause(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	n := startRedlockNodes(t, steppedRedis)
	for name, c := range map[string]struct {
		threshold, sleep time.Duration
		retries          int
		room             time.Duration // between each trial and the limit
	}{
		"the default threshold":            {threshold: defaultThreshold, room: 50 * time.Millisecond},
		"a higher threshold":               {threshold: 10 * time.Hour, room: time.Second},
		"retries within the first renewal": {threshold: 10 * time.Hour, sleep: time.Hour, retries: 10, room: time.Second},
		"retries beyond the first renewal": {threshold: 20 * time.Hour, sleep: 2 * time.Hour, retries: 10, room: time.Second},
	} {
		// On the simulated clock, the nodes respond at once.
		flags := fmt.Sprint("--renew-from request --max-wait 0s --retry-time ", time.Duration(c.retries)*c.sleep)
		limit := firstUnsafePause(t, "node-redlock", usingValidity-c.threshold, flags)

		for pause, loses := range map[time.Duration]bool{limit - c.room: false, limit + c.room: true} {
			job := n.useAfterWaiting(usingSettings(c.threshold, c.retries, c.sleep), c.retries, c.sleep)
			job.pauseAtTimer(pause)
			if got := job.losesLock(); got != loses {
				t.Errorf("%s: a pause under %v is called safe; after one of %v, the lock is lost: %t", name, limit, pause, got)
			}
		}
	}
}

// tryUsing lets a job wait for longer than its lease, and pause before a renewal.
func tryUsing(t *testing.T) {
	n := startRedlockNodes(t, steppedRedis)
	const pause = time.Minute
	const raised = redlockLease * 2 / 3
	for _, c := range []struct {
		name         string
		threshold    time.Duration
		retryCount   int
		sleep, pause time.Duration
		loses        bool
	}{
		{name: "retries without a limit", threshold: raised, retryCount: -1, sleep: redlockLease / 3, loses: true},
		{name: "a retryCount of 10", threshold: defaultThreshold, retryCount: 10, sleep: redlockLease / 20},
		{name: "a retryCount of 0", threshold: defaultThreshold, sleep: redlockLease / 3},
		{name: "the default threshold", threshold: defaultThreshold, sleep: redlockLease / 3, pause: pause, loses: true},
		{name: "a higher threshold", threshold: raised, sleep: redlockLease / 3, pause: pause},
	} {
		failures := int(redlockLease / c.sleep)
		job := n.useAfterWaiting(usingSettings(c.threshold, c.retryCount, c.sleep), failures, c.sleep)
		job.pauseAtTimer(c.pause)
		if got := job.losesLock(); got != c.loses {
			t.Errorf("with %s, the lock is lost: %t", c.name, got)
		}

		flags := fmt.Sprint("--renew-from request --pause ", c.pause, " --retry-time ", time.Duration(max(0, c.retryCount))*c.sleep)
		if c.retryCount < 0 {
			flags += " --retries unlimited"
		}
		if got := isUnsafe(t, "node-redlock", usingValidity-c.threshold, flags); got != c.loses {
			t.Errorf("with %s, the check is unsafe: %t", c.name, got)
		}
	}
}
