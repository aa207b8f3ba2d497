//go:build ci

package main

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/command"
	"lockcheck/cmd/lockcheck-live/internal/proxy"
	"lockcheck/cmd/lockcheck-live/internal/server"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// These tests hold the catalogue to the real libraries: a pause or a delay just below
// what lockcheck threshold prints must not give the lock to a second client.

const (
	productLease = 6 * time.Second
	margin       = 150 * time.Millisecond // below the threshold, which assumes no latency
	longWait     = 2 * time.Minute
)

type product struct {
	example, leaseFlag string
	server             *server.Product
	manifest, pin      string // where the version is pinned, and how; %s is the version
	version            string
	renews             bool
	renewalHas         string // tells a renewal from the holder's other requests
}

var products = map[string]product{
	"redis-py": {"redis_lock.py", "--ttl", server.Redis, "examples/python/requirements.txt", "redis==%s", "8.2.1", false, ""},
	"kazoo":    {"kazoo_lock.py", "--session-timeout", server.ZooKeeper, "examples/python/requirements.txt", "kazoo==%s", "2.11.0", true, ""},
	"bullmq":   {"bullmq_lock.js", "--ttl", server.Redis, "examples/node/package.json", `"bullmq": "%s"`, "6.9.0", true, "first"},
	"redisson": {"RedissonLock.java", "--ttl", server.Redis, "examples/java/pom.xml", "<version>%s<", "3.52.0", true, ""},
	"curator":  {"CuratorLock.java", "--session-timeout", server.ZooKeeper, "examples/java/pom.xml", "<version>%s<", "5.7.1", true, ""},
	"etcd-go":  {"etcd.go", "--ttl", server.Etcd, "go.mod", "etcd/client/v3 v%s", "3.7.3", true, ""},
}

func TestCatalogueNamesTheVersionsThatRun(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for name, p := range products {
		if pin := fmt.Sprintf(p.pin, p.version); !strings.Contains(readFile(t, ".", p.manifest), pin) {
			t.Errorf("%s lacks %s", p.manifest, pin)
		}
		if entry, _ := specs.Find(name); !strings.Contains(entry.RunAgainst, p.version) {
			t.Errorf("%s: run-against is %q, but the tests run %s", name, entry.RunAgainst, p.version)
		}
	}
}

// thresholds returns the last safe pause and delay that lockcheck prints.
func thresholds(t *testing.T, name string) map[string]time.Duration {
	text, err := exec.Command(program, "threshold", name, products[name].leaseFlag, productLease.String(), "--format", "json").Output()
	noError(t, err)
	var result struct {
		Limits []struct {
			Fault     string
			Partition bool
			LastSafe  string `json:"last_safe"`
		}
	}
	noError(t, json.Unmarshal(text, &result))
	limits := map[string]time.Duration{}
	for _, l := range result.Limits {
		if !l.Partition {
			limits[l.Fault], _ = time.ParseDuration(l.LastSafe)
		}
	}
	if limits["pause"] <= margin || limits["delay"] <= margin {
		t.Fatalf("threshold prints no limits to test:\n%s", text)
	}
	return limits
}

// disturbance is a fault that starts at a phase of the renewal cycle, from 0 to 1.
type disturbance struct {
	fault  string // pause, request or response; the last two are delayed
	phase  float64
	length time.Duration
}

func TestThresholdsHoldForRealLibraries(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	names := map[string]string{}
	for name := range products {
		names[name] = name
	}
	concurrently(t, 3, names, func(t *testing.T, name string) {
		p, limits := products[name], thresholds(t, name)
		e := experiment{p, example(t, p.example), startServer(t, p.server).Addr, productLease}
		phases := []float64{0.97} // the worst: just before a renewal
		if effort.Includes(t, effort.Exhaustive) {
			phases = append(phases, 0.01, 0.25, 0.5, 0.75, 0.9, 0.99)
		}
		faults := map[string]string{"pause": "pause", "request": "delay", "response": "delay"}
		if !p.renews { // a late acquire request lets the rival go first
			phases = []float64{0}
			delete(faults, "request")
		}
		trials := map[string]disturbance{"control": {"pause", 0, longWait}}
		for fault, limit := range faults {
			for _, phase := range phases {
				trials[fmt.Sprint(fault, " at ", phase)] = disturbance{fault, phase, limits[limit] - margin}
			}
		}
		t.Logf("threshold prints %v for a pause and %v for a delay", limits["pause"], limits["delay"])
		concurrently(t, 4, trials, e.check)
	})
}

type experiment struct {
	product
	argv     []string
	upstream string
	lease    time.Duration
}

// check fails if the lock is lost twice in runs that were on time. Some losses depend on
// a library's random backoff, so one is followed by several more runs.
func (e experiment) check(t *testing.T, d disturbance) {
	lostAfter, late := e.run(t, d)
	if d.length == longWait {
		if t.Logf("lost after %v", lostAfter); lostAfter == 0 {
			t.Error("the rival did not get the lock of a paused holder, so the other trials show nothing")
		}
		return
	}
	if lostAfter == 0 {
		return
	}
	losses, kept := 0, 0
	for attempt := range 20 {
		if attempt > 0 {
			lostAfter, late = e.run(t, d)
		}
		t.Logf("%s of %v: lost after %v (0s: kept), with %v of scheduling delays", d.fault, d.length, lostAfter, late)
		switch {
		case lostAfter == 0:
			kept++
		case late < margin*2/3:
			losses++
		case attempt > 1:
			awaitCalm(t)
		}
		if losses == 2 {
			t.Fatal("a fault that lockcheck calls safe gave the lock to a second client")
		}
		if kept > 0 && losses == 0 || kept == 4 {
			return
		}
	}
	t.Fatal("the lock was lost again and again, but the machine was too busy to tell why")
}

// participant is a process of an example.
type participant struct {
	*command.Process
	ready, acquired chan time.Time
}

// startups keeps starting runtimes from taking the CPUs from running trials.
var startups = make(chan struct{}, 1)

func (e experiment) start(t *testing.T, addr, lock string) participant {
	startups <- struct{}{}
	defer func() { <-startups }()
	p := participant{ready: make(chan time.Time, 1), acquired: make(chan time.Time, 1)}
	env := append(os.Environ(), "LOCK_ADDR="+addr, "LOCK_NAME="+lock, fmt.Sprint("LOCK_TTL_MS=", e.lease.Milliseconds()), "PYTHONUNBUFFERED=1")
	var err error
	p.Process, err = command.Start(e.argv, env, func(out command.Output) {
		word, _, _ := strings.Cut(out.Line, " ")
		notify(map[string]chan time.Time{command.Ready: p.ready, command.Acquired: p.acquired}[word])
	})
	noError(t, err)
	t.Cleanup(p.Close)
	expect(t, p.ready, "ready")
	return p
}

// notify sends the time unless the channel is full or nil.
func notify(c chan time.Time) {
	select {
	case c <- time.Now():
	default:
	}
}

func expect(t *testing.T, c chan time.Time, what string) time.Time {
	t.Helper()
	select {
	case at := <-c:
		return at
	case <-time.After(longWait):
		t.Fatalf("no %s within %v", what, longWait)
		return time.Time{}
	}
}

// nextRenewal waits for the holder's next renewal, and returns its time.
func (e experiment) nextRenewal(t *testing.T, renewals chan time.Time) time.Time {
	time.Sleep(e.lease / 10) // skips the rest of a burst
	select {
	case <-renewals:
	default:
	}
	return expect(t, renewals, "renewal")
}

// run returns how long after the start of the fault the rival acquired, or 0 if it did
// not, and by how much load may have lengthened the fault.
func (e experiment) run(t *testing.T, d disturbance) (lostAfter, late time.Duration) {
	lock := "lock" + rand.Text()
	renewals, began := make(chan time.Time, 1), make(chan time.Time, 1)
	var armed, requested atomic.Bool
	tap, err := proxy.NewTap(e.upstream, func(c proxy.Chunk) {
		if c.Err != nil {
			return
		}
		if c.Request && bytes.Contains(c.Data, []byte(lock)) {
			requested.Store(true)
		}
		if c.Request && c.Data != nil && bytes.Contains(c.Data, []byte(e.renewalHas)) {
			notify(renewals)
		}
		if c.Data != nil && requested.Load() && c.Request == (d.fault == "request") && armed.CompareAndSwap(true, false) {
			notify(began)
			time.Sleep(d.length) // as with TCP, later messages wait behind it
		}
		c.Forward()
	})
	noError(t, err)
	defer tap.Close()
	holder, rival := e.start(t, tap.Addr(), lock), e.start(t, e.upstream, lock)
	defer holder.Close()
	defer rival.Close()

	start := time.Now() // of the lease, if it is not renewed
	armed.Store(!e.renews && d.fault != "pause")
	holder.Tell(command.Acquire)
	if e.renews || d.fault == "pause" {
		expect(t, holder.acquired, "grant")
	} else {
		expect(t, began, "response")
	}
	rival.Tell(command.Acquire)
	watch := d.length // an unrenewed lease expires right after the fault
	if e.renews {
		first, second := e.nextRenewal(t, renewals), e.nextRenewal(t, renewals)
		start, watch = second.Add(time.Duration(d.phase*float64(second.Sub(first)))), max(d.length, productLease+time.Second)
		time.Sleep(time.Until(start))
	}
	waited := holder.CPUWait()
	if d.fault == "pause" {
		holder.Signal(syscall.SIGSTOP)
		defer time.AfterFunc(time.Until(start.Add(d.length)), func() { holder.Signal(syscall.SIGCONT) }).Stop()
	} else if e.renews {
		armed.Store(true)
		start = expect(t, began, "message to delay")
	}
	const tick = 10 * time.Millisecond
	for lag := time.Duration(0); time.Since(start) < watch; {
		before := time.Now()
		select {
		case at := <-rival.acquired:
			if at.Before(start) { // the holder was starved before the fault
				return at.Sub(start).Abs(), productLease
			} else if at.Sub(start) < watch {
				return at.Sub(start), lag + holder.CPUWait() - waited
			}
		case <-time.After(tick):
			lag = max(lag, time.Since(before)-tick)
		}
	}
	return 0, 0
}
