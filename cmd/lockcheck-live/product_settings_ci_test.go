//go:build ci

package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-redsync/redsync/v4"
	redsyncredis "github.com/go-redsync/redsync/v4/redis"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"

	"lockcheck/model/effort"
)

// These tests try the settings that the catalogue says a product fixes, or warns of.

// expectStatus runs lockcheck.
func expectStatus(t *testing.T, want int, args string) {
	t.Helper()
	cmd := exec.Command(program, append(strings.Fields(args), "--quiet")...)
	output, _ := cmd.CombinedOutput() // the status says whether it has failed
	if got := cmd.ProcessState.ExitCode(); got != want {
		t.Errorf("%s: exit status %d, want %d\n%s", args, got, want, output)
	}
}

// Load can only lengthen the time between two renewals, so the test waits for one that is on time.
func TestRedissonRenewsAtAThirdOfItsLease(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	const lease = 9 * time.Second
	s, r := stockRedis(t)
	argv := example(t, "RedissonLock.java")
	holder := exec.CommandContext(t.Context(), argv[0], argv[1:]...)
	holder.Env = append(os.Environ(), "LOCK_ADDR="+s.Addr, "LOCK_NAME=job", fmt.Sprint("LOCK_TTL_MS=", lease.Milliseconds()))
	requests := must(holder.StdinPipe())(t)
	noError(t, holder.Start())
	t.Cleanup(func() { _ = holder.Wait() }) // the test's context has killed it
	must(fmt.Fprintln(requests, "acquire"))(t)

	var expiry int64
	var intervals []time.Duration
	await(t, func() bool {
		previous := expiry
		expiry = r.do("PEXPIRETIME", "job").(int64)
		if previous > 0 && expiry > previous {
			intervals = append(intervals, time.Duration(expiry-previous)*time.Millisecond)
		}
		return len(intervals) >= 2 && slices.Min(intervals) < lease*2/5
	})
	if slices.Min(intervals) < lease/3-10*time.Millisecond {
		t.Errorf("it renews after %v", intervals)
	}
	t.Logf("it renews after %v", intervals)

	const tick = 100 * time.Millisecond // of its timer
	check := fmt.Sprint("check redisson --renew 100ms --ttl ", lease, " --pause ")
	expectStatus(t, 0, fmt.Sprint(check, lease*2/3-tick-time.Millisecond))
	expectStatus(t, 1, fmt.Sprint(check, lease*2/3-tick))
}

// slowRelease is a Redis node at which the first release waits until arrives is closed.
type slowRelease struct {
	redsyncredis.Pool
	arrives, applied chan struct{}
	isDelayed        atomic.Bool
}

func (n *slowRelease) Get(context.Context) (redsyncredis.Conn, error) {
	conn, err := n.Pool.Get(context.Background()) // a request that is on its way ignores its sender's deadline
	return slowConn{conn, n}, err
}

type slowConn struct {
	redsyncredis.Conn
	node *slowRelease
}

func (c slowConn) Eval(script *redsyncredis.Script, args ...any) (any, error) {
	if c.node.isDelayed.CompareAndSwap(false, true) {
		<-c.node.arrives
		defer close(c.node.applied)
	}
	return c.Conn.Eval(script, args...)
}

// A's first attempt fails, and its release to one node is delayed. Its retry gets that node and one other.
func TestRedsyncFailFastRetriesBeforeItsRelease(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	n := startRedlockNodes(t, plainRedis)
	grantedTwice := func(failFast bool) bool {
		n.takeAllKeys()
		slow := &slowRelease{Pool: goredis.NewPool(n.clients[0]), arrives: make(chan struct{}), applied: make(chan struct{})}
		deliver := sync.OnceFunc(func() { close(slow.arrives) })
		if !failFast { // it waits for the release, however long that takes
			time.AfterFunc(300*time.Millisecond, deliver)
		}
		beforeRetry := func(attempts int) time.Duration {
			if attempts == 1 {
				n.deleteKey(0)
				n.deleteKey(1)
			}
			return 50 * time.Millisecond
		}

		nodes := redsync.New(slow, goredis.NewPool(n.clients[1]), goredis.NewPool(n.clients[2]))
		a := nodes.NewMutex("lock", redsync.WithExpiry(redlockLease), redsync.WithFailFast(failFast), redsync.WithRetryDelayFunc(beforeRetry))
		noError(t, a.Lock())
		deliver()
		<-slow.applied
		n.deleteKey(2)
		return n.rivalAcquires()
	}
	expectHarm(t, "WithFailFast", grantedTwice(true))
	expectNoHarm(t, "the default", grantedTwice(false))
}

func TestNodeRedlockExtendsALockOnlyOnce(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	n := startRedlockNodes(t, plainRedis)
	for mode, want := range map[string]string{"extend": "[true true true]", "extend-first": "[true true false]"} {
		n.deleteKeys()
		requests, replies := startNodeHolder(n, mode, `{"retryCount": 0}`)
		must(fmt.Fprint(requests, "\n\n"))(t)
		succeeded := make([]bool, 3) // the acquisition and two extensions
		must(fmt.Fscan(replies, &succeeded[0], &succeeded[1], &succeeded[2]))(t)
		if fmt.Sprint(succeeded) != want {
			t.Errorf("%s: got %v, want %s", mode, succeeded, want)
		}
	}
}

// A dead holder's keys have expired on only some of the nodes.
func TestNodeRedlockNeverReturnsFromATie(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	n := startRedlockNodes(t, plainRedis)
	hangs := func() bool {
		n.takeAllKeys()
		for node := 2; node < len(n.clients); node++ {
			n.deleteKey(node)
		}
		job := n.use("{}")
		return job.state == "waiting" && job.toTimer < 0
	}
	const check = "check node-redlock --job-time 1s --max-failover 15s --nodes "

	expectNoHarm(t, "three nodes", hangs())
	expectStatus(t, 0, check+"3")
	n.add(plainRedis(t))
	expectHarm(t, "four nodes", hangs())
	expectStatus(t, 2, check+"4")
}
