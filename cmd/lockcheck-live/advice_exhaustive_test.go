//go:build ci && linux

package main

import (
	"bufio"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/command"
	"lockcheck/cmd/lockcheck-live/internal/proxy"
	"lockcheck/cmd/lockcheck-live/internal/server"
	"lockcheck/model/effort"
)

var (
	dynamoDB = fixture("dynamodb", `cp testdata/advice/dynamodb/* "$OUT"
		cd "$OUT"
		mvn -q -B dependency:copy-dependencies
		javac -Xlint:all,-path -Werror -cp 'lib/*' *.java
		python3 -m venv venv
		venv/bin/pip install -q -r requirements.txt`)
	// bullMQ is the example, with a socket timeout if one is set.
	bullMQ = func(t *testing.T) []string {
		file := filepath.Join(node(t), "bullmq_"+rand.Text()+".js")
		source := strings.Replace(readFile(t, "examples/node", "bullmq_lock.js"), "{ host, port: Number(port) }",
			"{ host, port: Number(port), socketTimeout: Number(process.env.socketTimeout) || undefined }", 1)
		noError(t, os.WriteFile(file, []byte(source), 0o644))
		return []string{"node", file}
	}
)

func exampleOf(file string) func(*testing.T) []string {
	return func(t *testing.T) []string { return example(t, file) }
}

// redisson returns the example with Redisson's default pool, which the figures assume, and a
// further call on its configuration.
func redisson(call string) func(*testing.T) []string {
	return func(t *testing.T) []string {
		dir := t.TempDir()
		source := strings.Replace(readFile(t, "examples/java", "RedissonLock.java"), ".setConnectionMinimumIdleSize(1)", call, 1)
		noError(t, os.WriteFile(filepath.Join(dir, "RedissonLock.java"), []byte(source), 0o644))
		noError(t, runIn(dir, "javac", "-cp", java(t)+"/lib/*", "RedissonLock.java"))
		return []string{"java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", dir + ":" + java(t) + "/lib/*", "RedissonLock"}
	}
}

// etcdctl speaks as the examples do. It prints its key once it has the lock, and exits when it loses it.
func etcdctl(*testing.T) []string {
	return []string{"sh", "-c", `echo ready; read -r _
		etcdctl --endpoints "$LOCK_ADDR" lock --ttl $((LOCK_TTL_MS / 1000)) "$LOCK_NAME" | { read -r _ && echo acquired; cat >/dev/null; echo lost; }`}
}

// startMoto starts an emulator of DynamoDB.
func startMoto(t *testing.T) string {
	addr := freeAddr(t)
	host, port, _ := net.SplitHostPort(addr)
	cmd := exec.CommandContext(t.Context(), filepath.Join(dynamoDB(t), "venv/bin/moto_server"), "-H", host, "-p", port)
	cmd.Dir, cmd.SysProcAttr = t.TempDir(), &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	startLogged(t, cmd)
	awaitPage(t, "http://"+addr+"/moto-api/", "")
	return addr
}

func dynamoDBHolder(t *testing.T) []string {
	return []string{"java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", dynamoDB(t) + ":" + dynamoDB(t) + "/lib/*", "DynamoDBLock"}
}

func TestAdviceForOtherLibraries(t *testing.T) {
	effort.SkipBelow(t, effort.Exhaustive)
	t.Parallel()
	const s = time.Second
	redis, zooKeeper, anything := serverOf(server.Redis), serverOf(server.ZooKeeper), containing("")
	concurrently(t, 4, map[string]client{
		"etcd-go":                  {"etcd-go --outage-kind all", 25 * s, serverOf(server.Etcd), goHolderOf("etcd"), isDataFrame, false},
		"etcdctl":                  {"etcdctl --outage-kind all", 8 * s, serverOf(server.Etcd), etcdctl, isDataFrame, false},
		"curator":                  {"curator --session-timeout 10s", 15 * s, zooKeeper, exampleOf("CuratorLock.java"), anything, true},
		"curator, all kinds":       {"curator --session-timeout 10s --outage-kind all", 10 * s, zooKeeper, exampleOf("CuratorLock.java"), anything, true},
		"curator, that steps down": {"curator --session-timeout 10s --suspended stops-in-time --outage-kind hang", 5 * s, zooKeeper, exampleOf("CuratorLock.java"), anything, false},
		"kazoo":                    {"kazoo --outage-kind all", 8 * s, zooKeeper, exampleOf("kazoo_lock.py"), anything, true},
		"consul-go":                {"consul-go", 3 * s, serverOf(server.Consul), goHolderOf("consul"), containing("/v1/session/renew"), false},
		"redisson":                 {"redisson", 8 * s, redis, redisson(""), containing("lock"), false},
		"redisson, all kinds":      {"redisson --outage-kind all", 8 * s, redis, redisson(""), containing("lock"), false},
		"redisson, more pings":     {"redisson --outage-kind silent --pingConnectionInterval 2000", 8 * s, redis, redisson(".setPingConnectionInterval(2000)"), containing("lock"), false},
		"bullmq":                   {"bullmq --stalledInterval 50", 15 * s, redis, bullMQ, containing("first"), false},
		"bullmq, all kinds":        {"bullmq --stalledInterval 50 --outage-kind all", 18 * s, redis, bullMQ, containing("first"), false},
		"dynamodb":                 {"dynamodb", 15 * s, startMoto, dynamoDBHolder, containing("UpdateItem"), false},
		"dynamodb, a long hang":    {"dynamodb --socketTimeout 60s", 40 * s, startMoto, func(t *testing.T) []string { return append(dynamoDBHolder(t), "60") }, containing("UpdateItem"), false},
		"dynamodb, never answered": {"dynamodb --outage-kind silent", 5 * s, startMoto, dynamoDBHolder, containing("UpdateItem"), false},
	}, func(t *testing.T, c client) {
		if program, needed := map[string]string{"etcdctl": "etcdctl", "consul-go": "consul"}[strings.Fields(c.request)[0]]; needed {
			if _, err := exec.LookPath(program); err != nil {
				t.Skip(err)
			}
		}
		followAdvice(t, c)
	})
}

// When etcd's leader dies silently, its clients keep their dead connections.
func TestAdviceWhenTheEtcdLeaderFreezes(t *testing.T) {
	effort.SkipBelow(t, effort.Exhaustive)
	t.Parallel()
	without, with := adviceFor(t, "etcd-go --ttl 10 --outage 5s"), adviceFor(t, "etcd-go --ttl 10 --outage 5s --outage-kind silent")
	argv := goHolderOf("etcd")(t)
	despiteLoad(t, func() error {
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		cluster := startEtcdCluster(ctx, t, func(addr string) string { return addr })
		var holders [2][]holderProcess
		for i := range 24 {
			holder := startHolder(t, argv, []advice{without, with}[i%2].env(t), strings.Join(cluster.addrs, ","), "lock"+rand.Text())
			defer holder.Close()
			holder.Tell(command.Acquire)
			expect(t, holder.acquired, "grant")
			holders[i%2] = append(holders[i%2], holder)
		}
		for i, addr := range cluster.addrs {
			if pageHas("http://"+addr+"/metrics", "\netcd_server_is_leader 1") {
				noError(t, cluster.processes[i].Signal(syscall.SIGSTOP))
				break
			}
		}
		time.Sleep(with.figure(t, "failover", "") + 5*time.Second)
		var lost [2]int
		for i, group := range holders {
			for _, holder := range group {
				lost[i] += len(holder.lost)
			}
		}
		t.Logf("of 12 holders each, %d lost the lock with %s, and %d with %s", lost[0], without.Options, lost[1], with.Options)
		if lost[1] > 0 { // how many of the others use the frozen member is chance
			return errors.New("lockcheck says that only the first settings can lose it")
		}
		return nil
	})
}

func TestAdviceForPatroniAtFullSize(t *testing.T) {
	effort.SkipBelow(t, effort.Exhaustive)
	t.Parallel()
	concurrently(t, 2, map[string]func() func(proxy.Chunk) bool{"at a renewal": atRenewal, "after a renewal": afterRenewal},
		func(t *testing.T, cutAt func() func(proxy.Chunk) bool) {
			followPatroniAdvice(t, "patroni --pause 5s", 15*time.Second, cutAt)
		})
}

// checkStatus returns the exit status of lockcheck check.
func checkStatus(t *testing.T, args string) int {
	cmd := exec.Command(program, strings.Fields("check --quiet "+args)...)
	if err := cmd.Run(); !errors.As(err, new(*exec.ExitError)) {
		noError(t, err)
	}
	return cmd.ProcessState.ExitCode()
}

// modelStopsAfter returns the longest time from Patroni's last renewal until it stops in a partition:
// the ttl, less the pause that is still safe in one.
func modelStopsAfter(t *testing.T, flags string) time.Duration {
	const ttl = 10 * time.Minute
	for _, f := range adviceFor(t, fmt.Sprintf("patroni --pause 1s --ttl %v %s", ttl, flags)).Figures {
		if f.Figure == "pause" && f.Partition {
			return ttl - durationOf(t, f.Before) // After is for the recommended ttl
		}
	}
	t.Fatal("lockcheck has no figure for a pause in a partition")
	return 0
}

// The model's time until an isolated primary stops is an upper bound, which Patroni nearly reaches.
// The worst case needs its member list to expire just after a renewal.
func TestPatroniStopsWhenTheModelSays(t *testing.T) {
	effort.SkipBelow(t, effort.Exhaustive)
	t.Parallel()
	const ttl, retryTimeout = 20 * time.Second, 6 * time.Second
	type setting struct {
		flags        string
		listExpires  bool
		stopsAtLeast time.Duration
	}
	concurrently(t, 3, map[string]setting{
		"the member list expires": {listExpires: true, stopsAtLeast: 5 * retryTimeout},
		"it does not":             {stopsAtLeast: 3 * retryTimeout},
		"use_proxies":             {flags: "--use_proxies true", stopsAtLeast: 2 * retryTimeout},
	}, func(t *testing.T, s setting) {
		despiteLoad(t, func() error {
			var listed atomic.Int64
			o := newOutage()
			expiry := func() time.Time { return time.Unix(0, listed.Load()).Add(10 * ttl) }
			o.watch = func(c proxy.Chunk) {
				if !c.Request && containing(`"members"`)(c.Data) {
					listed.Store(time.Now().UnixNano())
				} else if left := time.Until(expiry()); s.listExpires && !c.Request && containing(`"TTL"`)(c.Data) && left < 1300*time.Millisecond {
					time.Sleep(left + 200*time.Millisecond) // a slow response to the last renewal
				}
			}
			trigger := afterRenewal()
			if s.listExpires {
				trigger = func(c proxy.Chunk) bool { return c.Request && containing("/cluster/member/list")(c.Data) }
			}
			own := map[string]any{"use_proxies": s.flags != ""}
			c := startPatroni(t, o, map[string]any{"ttl": ttl.Seconds(), "loop_wait": 1, "retry_timeout": retryTimeout.Seconds()}, map[string]any{"etcd3": own})
			defer c.stop()
			stopped, _ := c.cutOff(trigger, ttl)
			if bound := modelStopsAfter(t, fmt.Sprintf("--loop_wait 1 --retry_timeout %v %s", retryTimeout, s.flags)); stopped < s.stopsAtLeast || stopped > bound+time.Second {
				return fmt.Errorf("the primary stopped after %v, and the model's bound is %v", stopped, bound)
			}
			return nil
		})
	})
}

// With safety_margin -1, a hang of 6s starves the watchdog and one of 4s does not.
func TestPatroniWatchdogInAHang(t *testing.T) {
	effort.SkipBelow(t, effort.Exhaustive)
	t.Parallel()
	const timeout = 15 * time.Second // half the ttl
	despiteLoad(t, func() error {
		device := filepath.Join(patroni(t), "watchdog"+rand.Text()) // where Patroni's user can reach it
		noError(t, errors.Join(syscall.Mkfifo(device, 0o600), os.Chmod(device, 0o622)))
		pipe, err := os.OpenFile(device, os.O_RDWR, 0)
		noError(t, err)
		defer func() { noError(t, pipe.Close()) }()
		pings := make(chan time.Time, 1000)
		go func() {
			for in := bufio.NewReader(pipe); ; notify(pings) {
				if _, err := in.ReadByte(); err != nil {
					return
				}
			}
		}()
		c := startPatroni(t, newOutage(), nil, map[string]any{"watchdog": map[string]any{"mode": "required", "driver": "testing", "device": device, "safety_margin": -1}})
		defer c.stop()
		for _, hang := range []time.Duration{4 * time.Second, 6 * time.Second} {
			c.outage.begin(t, "hang", 0, atRenewal())
			time.Sleep(2 * time.Second)
			began := c.outage.begin(t, "hang", hang, atRenewal())
			var before, after time.Time
			for !after.After(began) {
				before, after = after, expect(t, pings, "ping")
			}
			status := checkStatus(t, "patroni --watchdog on --safety_margin -1 --outage-kind hang --outage "+hang.String())
			t.Logf("in a hang of %v, the watchdog went without a ping for %v; lockcheck exits with %d", hang, after.Sub(before).Round(100*time.Millisecond), status)
			if fires := after.Sub(before) > timeout; fires != (status == 1) {
				return errors.New("that contradicts lockcheck")
			}
		}
		return nil
	})
}
