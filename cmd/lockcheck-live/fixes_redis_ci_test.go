//go:build ci

package main

import (
	"context"
	"fmt"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/go-redsync/redsync/v4"
	redsyncredis "github.com/go-redsync/redsync/v4/redis"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"

	"lockcheck/cmd/lockcheck-live/internal/server"
)

const tokenIfHeld = "Get a token from a script that INCRs a counter only if the key still holds %s; a bare INCR is unsafe."

var redisFixes = []fixTrial{
	{"Redis: a token from a script", tryRedisToken, []string{
		"INCR a counter in the script that acquires the lock, and use it as the token.",
		"The library has no token, so replace it with the scripts of `lockcheck code ttl-fencing`.",
		fmt.Sprintf(tokenIfHeld, "job.token"),
		fmt.Sprintf(tokenIfHeld, "the token passed to acquire()"),
		fmt.Sprintf(tokenIfHeld, "Lock.Token()"),
		fmt.Sprintf(tokenIfHeld, "mutex.identifier"),
		fmt.Sprintf(tokenIfHeld, "$lock->owner()"),
	}},
	{"Redis: release and renewal", tryRedisOwnerCheck, []string{
		"compare and delete in one script",
		"release in one atomic step, which deletes the key only if it has this acquisition's value",
		"renew in one atomic step, which extends the lease only if it is still the holder's",
	}},
	{"Redis: a watchdog", tryWatchdog, []string{"a watchdog renews the holder's own lease"}},
	{"ShedLock on Redis", tryShedLock, []string{
		"turn on safeUpdate",
		"write your own LockProvider with the scripts of `lockcheck code ttl-fencing`, and let storage reject stale tokens",
		"ShedLock has no token, so write your own LockProvider with the scripts of `lockcheck code ttl-fencing`.",
	}},
	{"redsync: TryLock", tryRedsync, []string{
		"call TryLock in your own loop, so that each attempt has a new value",
	}},
	{"node-redlock: using", tryUsing, []string{
		"stop the job on signal.aborted, and set retryCount to 10 instead of -1",
		"stop the job on signal.aborted, set retryCount to 0, and retry in your own loop",
		"stop the job on signal.aborted, and set automaticExtensionThreshold to two thirds of the lease",
		"stop the job on signal.aborted, set automaticExtensionThreshold to two thirds of the lease and retryCount to 0, and retry in your own loop",
	}},
}

// redisLock is one connection, which runs the printed scripts on the keys "lock" and "counter".
type redisLock struct {
	t       *testing.T
	client  *redis.Client
	scripts string
}

func dialRedis(t *testing.T, addr string) *redisLock {
	client := redis.NewClient(&redis.Options{Addr: addr, ReadTimeout: recipePatience, PoolSize: 1})
	t.Cleanup(func() { _ = client.Close() })
	return &redisLock{t, client, generate(t, "ttl-fencing --renewal checked --part scripts")}
}

func stockRedis(t *testing.T, settings ...string) (*server.Server, *redisLock) {
	s := startServer(t, server.Redis.Stock(settings...))
	return s, dialRedis(t, s.Addr)
}

func (r *redisLock) do(command ...any) any {
	r.t.Helper()
	return must(r.client.Do(r.t.Context(), command...).Result())(r.t)
}

func (r *redisLock) eval(script, owner string) int64 {
	r.t.Helper()
	return must(r.client.Eval(r.t.Context(), script, []string{"lock", "counter"}, owner, time.Hour.Milliseconds()).Int64())(r.t)
}

func (r *redisLock) script(name string) string { return readFile(r.t, r.scripts, name+".lua") }

// acquire returns the token, or 0 if the lock is taken.
func (r *redisLock) acquire(owner string) int64 { return r.eval(r.script("acquire"), owner) }

// takeOver ends the lease, if there is one, and acquires the lock.
func (r *redisLock) takeOver(owner string) int64 {
	r.do("PEXPIRE", "lock", 0)
	return r.acquire(owner)
}

// A pauses just after its grant, and resumes when B has the lock and a token.
func tryRedisToken(t *testing.T) {
	_, r := stockRedis(t)
	expectNoHarm(t, "a token from the acquiring script", staleWriteLands(t, r.takeOver("A"), r.takeOver("B")))

	expectCure(t, "check of the key", func(fixed bool) bool {
		script := "return redis.call('INCR', KEYS[2])"
		if fixed {
			script = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end " + script
		}
		for _, owner := range []string{"A", "B"} {
			r.do("PEXPIRE", "lock", 0)
			r.do("SET", "lock", owner, "NX", "EX", 3600)
		}
		newToken := r.eval(script, "B")
		return staleWriteLands(t, r.eval(script, "A"), newToken)
	})
}

// A's request arrives when B has the lock.
func tryRedisOwnerCheck(t *testing.T) {
	_, r := stockRedis(t)
	changesLease := func(request string) bool {
		r.takeOver("A")
		r.takeOver("B")
		r.do("EXPIRE", "lock", 600)
		r.eval(request, "A")
		left := r.do("TTL", "lock").(int64)
		return left < 0 || left > 600
	}
	expectHarm(t, "DEL", changesLease("return redis.call('DEL', KEYS[1])"))
	expectNoHarm(t, "the release script", changesLease(r.script("release")))
	expectHarm(t, "PEXPIRE", changesLease("return redis.call('PEXPIRE', KEYS[1], ARGV[2])"))
	expectNoHarm(t, "the renewal script", changesLease(r.script("renewal")))
}

// steppedRedis starts a Redis whose wall clock the test can move.
func steppedRedis(t *testing.T) *server.Server {
	s := startServer(t, server.Redis.Stock())
	if !must(s.UseSteppedClock())(t) {
		t.Skip("libfaketime is not installed")
	}
	return s
}

// The clock jumps just before a renewal is due. The durations are long, and the clock is stepped
// to that moment too, so that load does not matter.
func tryWatchdog(t *testing.T) {
	const ttl, jump = 8000 * time.Second, 5000 * time.Second
	check := fmt.Sprintf("check redis --ttl %v --job-time 3100s --clock-jump %v --brief", ttl, jump)
	output, _ := exec.Command(program, strings.Fields(check)...).Output() // UNSAFE is exit status 1
	stated := regexp.MustCompile(`(\S+)\s+for\s+the\s+interval\s+between\s+renewals`).FindSubmatch(output)
	if stated == nil {
		t.Fatalf("the fix states no interval:\n%s", output)
	}

	s := steppedRedis(t)
	r := dialRedis(t, s.Addr)
	grantedTwice := func(interval time.Duration) bool {
		r.do("SET", "lock", "A", "PX", ttl.Milliseconds())
		noError(t, s.StepClock(interval+jump))
		return r.acquire("B") != 0
	}
	expectHarm(t, "a renewal at half the TTL", grantedTwice(ttl/2))
	expectNoHarm(t, "the stated interval", grantedTwice(must(time.ParseDuration(string(stated[1])))(t)))
}

var javaFixes = fixture("fixes", `cp testdata/fixes/pom.xml testdata/fixes/*.java "$OUT"
	cd "$OUT"
	mvn -q -B dependency:copy-dependencies
	javac -Xlint:all -cp 'lib/*' *.java`)

func tryShedLock(t *testing.T) {
	s, r := stockRedis(t)
	dir := javaFixes(t)
	race := func(provider string) (freed, stale bool) {
		r.do("FLUSHALL")
		cmd := exec.Command("java", "-cp", dir+":"+dir+"/lib/*", "LateUnlock", s.Addr, provider, r.script("acquire"), r.script("release"))
		var oldToken, newToken int64
		must(fmt.Sscan(string(must(cmd.Output())(t)), &freed, &oldToken, &newToken))(t)
		return freed, newToken == 0 || staleWriteLands(t, oldToken, newToken)
	}
	freed, _ := race("default")
	expectHarm(t, "ShedLock's defaults", freed)
	freed, _ = race("safeUpdate")
	expectNoHarm(t, "safeUpdate", freed)
	freed, stale := race("own")
	expectNoHarm(t, "a provider with the scripts", freed || stale)
}

// lateRelease is a Redis node at which a release is delayed until the test delivers it.
type lateRelease struct {
	redsyncredis.Conn
	meanwhile func()
	deliver   func() (any, error)
}

func (n *lateRelease) Get(context.Context) (redsyncredis.Conn, error) {
	return lateConn{n.Conn, n}, nil
}

type lateConn struct {
	redsyncredis.Conn
	node *lateRelease
}

func (c lateConn) Eval(script *redsyncredis.Script, args ...any) (any, error) {
	c.node.deliver = func() (any, error) { return c.Conn.Eval(script, args...) }
	c.node.meanwhile()
	return nil, context.DeadlineExceeded
}

// A's first attempt fails, and its release arrives after the second has succeeded.
func tryRedsync(t *testing.T) {
	_, r := stockRedis(t)
	expectCure(t, "TryLock", func(fixed bool) bool {
		r.takeOver("B")
		node := &lateRelease{Conn: must(goredis.NewPool(r.client).Get(t.Context()))(t)}
		node.meanwhile = func() { r.client.Del(t.Context(), "lock") }
		a := redsync.New(node).NewMutex("lock", redsync.WithExpiry(time.Hour))
		if fixed {
			await(t, func() bool { return a.TryLock() == nil })
		} else {
			noError(t, a.Lock())
		}
		must(node.deliver())(t)
		return r.acquire("C") != 0
	})
}
