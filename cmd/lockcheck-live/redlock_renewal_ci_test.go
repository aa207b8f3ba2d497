//go:build ci

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/go-redsync/redsync/v4"
	redsyncredis "github.com/go-redsync/redsync/v4/redis"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"

	"lockcheck/cmd/lockcheck-live/internal/server"
	"lockcheck/model/effort"
)

// These tests try the limits of Redlock's renewals with real clients. The durations are hours, and
// pass by steps of the servers' clocks, so that load does not matter.
const (
	redlockLease = 30 * time.Hour
	redlockWait  = redlockLease / 20 // the default of --max-wait
)

// redlockNodes are three Redis servers.
type redlockNodes struct {
	t       *testing.T
	servers []*server.Server
	addrs   []string
	clients []*redis.Client
}

func startRedlockNodes(t *testing.T, start func(*testing.T) *server.Server) *redlockNodes {
	n := &redlockNodes{t: t}
	for range 3 {
		n.add(start(t))
	}
	return n
}

func (n *redlockNodes) add(s *server.Server) {
	n.servers = append(n.servers, s)
	n.addrs = append(n.addrs, s.Addr)
	n.clients = append(n.clients, patientClient(n.t, s.Addr))
}

func plainRedis(t *testing.T) *server.Server { return startServer(t, server.Redis.Stock()) }

// patientClient has no timeout but that of a call's context.
func patientClient(t *testing.T, addr string) *redis.Client {
	client := redis.NewClient(&redis.Options{Addr: addr, ReadTimeout: -1, ContextTimeoutEnabled: true})
	t.Cleanup(func() { _ = client.Close() })
	return client
}

func redsyncMutex(clients []*redis.Client, options ...redsync.Option) *redsync.Mutex {
	var pools []redsyncredis.Pool
	for _, client := range clients {
		pools = append(pools, goredis.NewPool(client))
	}
	return redsync.New(pools...).NewMutex("lock", append(options, redsync.WithExpiry(redlockLease))...)
}

func (n *redlockNodes) pass(d time.Duration) {
	for _, s := range n.servers {
		noError(n.t, s.StepClock(d))
	}
}

func (n *redlockNodes) deleteKeys() {
	for node := range n.clients {
		n.deleteKey(node)
	}
}

func (n *redlockNodes) deleteKey(node int) {
	noError(n.t, n.clients[node].Del(n.t.Context(), "lock").Err())
}

// rivalAcquires leaves no key of the rival behind.
func (n *redlockNodes) rivalAcquires() bool {
	rival := redsyncMutex(n.clients)
	if rival.TryLock() != nil {
		return false
	}
	must(rival.Unlock())(n.t)
	return true
}

// A redlockHolder acquires the lock, and returns a function that reports whether an extension succeeds.
type redlockHolder func(*redlockNodes) (extend func() bool)

func holdWithRedsync(n *redlockNodes) func() bool {
	m := redsyncMutex(n.clients)
	noError(n.t, m.TryLock())
	return func() bool {
		extended, _ := m.Extend() // an error only explains a failure
		return extended
	}
}

// startNodeHolder runs testdata/redlock/holder.mjs until the test ends, and returns its input and output.
func startNodeHolder(n *redlockNodes, mode, settings string) (requests io.Writer, replies io.Reader) {
	script := filepath.Join(n.t.TempDir(), "holder.mjs")
	noError(n.t, os.WriteFile(script, []byte(readFile(n.t, "testdata/redlock", "holder.mjs")), 0o600))
	noError(n.t, os.Symlink(filepath.Join(node(n.t), "node_modules"), filepath.Join(filepath.Dir(script), "node_modules")))

	args := []string{script, mode, strconv.FormatInt(redlockLease.Milliseconds(), 10), settings}
	cmd := exec.CommandContext(n.t.Context(), "node", append(args, n.addrs...)...)
	cmd.Stderr = os.Stderr
	requests, replies = must(cmd.StdinPipe())(n.t), must(cmd.StdoutPipe())(n.t)
	noError(n.t, cmd.Start())
	n.t.Cleanup(func() { _ = cmd.Wait() }) // the test's context has killed it
	return requests, replies
}

func holdWithNodeRedlock(n *redlockNodes) func() bool {
	requests, replies := startNodeHolder(n, "extend", `{"retryCount": 0}`)
	reply := func() (succeeded bool) {
		must(fmt.Fscanln(replies, &succeeded))(n.t)
		return succeeded
	}
	reply()
	return func() bool {
		must(fmt.Fprintln(requests))(n.t)
		return reply()
	}
}

// holdBareMajority leaves the holder the keys of the first two nodes, which is the model's worst case.
func (n *redlockNodes) holdBareMajority(hold redlockHolder) (extend func() bool) {
	n.deleteKey(0)
	n.deleteKey(1)
	noError(n.t, n.clients[2].Set(n.t.Context(), "lock", "another", time.Minute).Err())
	extend = hold(n)
	n.pass(time.Minute)
	return extend
}

// isUnsafe returns the verdict on a product with these nodes, and a job that may take any time.
func isUnsafe(t *testing.T, product string, renew time.Duration, faults string) bool {
	args := fmt.Sprintf("check %s --nodes 3 --ttl %v --renew %v --brief %s", product, redlockLease, renew, faults)
	cmd := exec.Command(program, strings.Fields(args)...)
	output, _ := cmd.CombinedOutput() // UNSAFE is exit status 1
	status := cmd.ProcessState.ExitCode()
	if status != 0 && status != 1 {
		t.Fatalf("%s: exit status %d:\n%s", args, status, output)
	}
	return status == 1
}

// firstUnsafePause returns the figure below which a check with further flags calls a pause safe.
func firstUnsafePause(t *testing.T, product string, renew time.Duration, flags string) time.Duration {
	args := fmt.Sprintf("check %s --nodes 3 --ttl %v --renew %v --pause 1ms --json %s", product, redlockLease, renew, flags)
	var result struct {
		Margin struct {
			FirstUnsafe string `json:"first_unsafe"`
		}
	}
	noError(t, json.Unmarshal(must(exec.Command(program, strings.Fields(args)...).Output())(t), &result))
	return must(time.ParseDuration(result.Margin.FirstUnsafe))(t)
}

func TestRedsyncLongestSafePause(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	const renew = 10 * time.Hour
	// The servers' clocks also run by themselves, so this part of a slow call is left to the real one.
	const realTime = 10 * time.Minute
	n := startRedlockNodes(t, steppedRedis)
	limit := firstUnsafePause(t, "redsync", renew, "")

	for pause, loses := range map[time.Duration]bool{limit - time.Second: false, limit + 2*realTime: true} {
		extend := n.holdBareMajority(holdWithRedsync)
		extend()
		n.pass(redlockWait - realTime + renew + pause)
		extend()
		n.pass(renew)
		if got := n.rivalAcquires(); got != loses {
			t.Errorf("a pause under %v is called safe; after one of %v, a rival acquires: %t", limit, pause, got)
		}
	}
}

func TestRedlockRenewalLimits(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	const beyond = time.Hour // the distance of each trial from its limit
	const renew = 10 * time.Hour
	const longestPause = redlockLease - redlockWait - renew
	const longestRenew = redlockLease - redlockWait

	for product, hold := range map[string]redlockHolder{"redsync": holdWithRedsync, "node-redlock": holdWithNodeRedlock} {
		t.Run(product, func(t *testing.T) {
			n := startRedlockNodes(t, steppedRedis)
			for _, c := range []struct {
				name         string
				renew, pause time.Duration
				misses       int // renewals that do not arrive
				unsafe       bool
			}{
				{name: "a short pause", renew: renew, pause: longestPause - beyond},
				{name: "a long pause", renew: renew, pause: longestPause + beyond, unsafe: true},
				{name: "renewals just in time", renew: longestRenew - beyond},
				{name: "renewals too late", renew: longestRenew + beyond, unsafe: true},
				{name: "a lost renewal", renew: redlockLease/2 - redlockWait - beyond, misses: 1},
				{name: "a lost renewal of a slow loop", renew: redlockLease/2 - redlockWait + beyond, misses: 1, unsafe: true},
			} {
				faults := "--timing bounded --faults none"
				switch {
				case c.pause > 0:
					faults = fmt.Sprint("--pause ", c.pause)
				case c.misses > 0:
					faults = fmt.Sprint("--timing bounded --faults loss=", c.misses)
				}
				if got := isUnsafe(t, product, c.renew, faults); got != c.unsafe {
					t.Errorf("%s: the check is unsafe: %t", c.name, got)
				}

				// The job outlasts the lease before the fault hits.
				extend := n.holdBareMajority(hold)
				for range 4 {
					n.pass(renew)
					if n.rivalAcquires() || !extend() {
						t.Fatalf("%s: the lock is lost although it is renewed in time", c.name)
					}
				}
				n.pass(time.Duration(1+c.misses)*(redlockWait+c.renew) + c.pause)
				if got := n.rivalAcquires(); got != c.unsafe {
					t.Errorf("%s: a rival acquires: %t", c.name, got)
				}
				if got := extend(); got == c.unsafe {
					t.Errorf("%s: the next extension succeeds: %t", c.name, got)
				}
			}

			// A node restarts without its key, and stays down for a whole lease.
			extend := n.holdBareMajority(hold)
			n.deleteKey(1)
			for range 4 {
				n.pass(renew)
				if extend() {
					t.Error("the extension of a minority succeeds")
				}
			}
			expectHarm(t, "a minority that is extended", n.rivalAcquires())
			if !isUnsafe(t, product, renew, "--timing bounded --faults restart=1 --restart delayed") {
				t.Error("the check misses that a renewed job outlasts a delayed restart")
			}
		})
	}
}

// A SAFE states that each call returns in time. Neither redsync's own timeout nor a deadline alone ensures that.
func TestRedsyncExtendWaitsForEveryNode(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	n := startRedlockNodes(t, plainRedis)
	holder := redsyncMutex(n.clients)
	noError(t, holder.TryLock())

	link, _, _ := replicationLink(t, n.addrs[2])
	extend := func(ctx context.Context, hung *redis.Client, options ...redsync.Option) <-chan bool {
		clients := []*redis.Client{n.clients[0], n.clients[1], hung}
		mutex := redsyncMutex(clients, append(options, redsync.WithValue(holder.Value()))...)
		done := make(chan bool, 1)
		go func() {
			extended, _ := mutex.ExtendContext(ctx)
			done <- extended
		}()
		return done
	}
	// This client is go-redis's default, apart from the read timeout that would end its wait after seconds.
	ignoresDeadlines := redis.NewClient(&redis.Options{Addr: link.Addr(), ReadTimeout: -1})
	defer func() { _ = ignoresDeadlines.Close() }()
	obeysDeadlines := patientClient(t, link.Addr())
	noError(t, ignoresDeadlines.Ping(t.Context()).Err()) // so that its call need not connect first
	link.Hold(true)

	deadline := func(d time.Duration) context.Context {
		ctx, cancel := context.WithTimeout(t.Context(), d)
		t.Cleanup(cancel)
		return ctx
	}
	// A call that load has kept from starting before its deadline returns at once, so one is tried until it waits.
	var withDeadline <-chan bool
	await(t, func() bool {
		ctx := deadline(200 * time.Millisecond)
		withDeadline = extend(ctx, ignoresDeadlines)
		<-ctx.Done()
		await(t, func() bool {
			pool := ignoresDeadlines.PoolStats()
			return len(withDeadline) > 0 || pool.IdleConns < pool.TotalConns
		})
		return len(withDeadline) == 0
	})
	withTimeout := extend(t.Context(), obeysDeadlines, redsync.WithTimeoutFactor(float64(time.Millisecond)/float64(redlockLease)))

	await(t, func() bool { return <-extend(deadline(500*time.Millisecond), obeysDeadlines) })

	select {
	case <-withDeadline:
		t.Fatal("a deadline has ended Extend without ContextTimeoutEnabled")
	case <-withTimeout:
		t.Fatal("redsync's own timeout has ended Extend")
	default:
	}
	link.Hold(false)
	<-withDeadline
	if !<-withTimeout {
		t.Error("Extend fails after all nodes have answered")
	}
}
