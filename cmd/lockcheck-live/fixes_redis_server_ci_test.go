//go:build ci

package main

import (
	"fmt"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"lockcheck/cmd/lockcheck-live/internal/proxy"
	"lockcheck/model/effort"
)

var redisServerFixes = []fixTrial{
	{"Redis: persistence", tryRedisPersistence, []string{
		"persist the token's counter: set appendonly yes and appendfsync always, first with CONFIG SET and then in redis.conf",
	}},
	{"Redis: eviction", tryRedisEviction, []string{
		"Redis can evict a lock when full. Set maxmemory-policy noeviction.",
	}},
}

func (r *redisLock) awaitInfo(lines ...string) {
	r.t.Helper()
	for _, line := range lines {
		await(r.t, func() bool { return strings.Contains(must(r.client.Info(r.t.Context()).Result())(r.t), line) })
	}
}

// Redis is killed while A holds the lock. That leaves the page cache, so no trial can tell
// appendfsync always from its default.
func tryRedisPersistence(t *testing.T) {
	race := func(settings ...string) (stale, grantedTwice bool) {
		s, r := stockRedis(t)
		var config []string
		for _, setting := range settings {
			name, value, _ := strings.Cut(setting, " ")
			r.do("CONFIG", "SET", name, value)
			config = append(config, "--"+name, value)
		}
		r.awaitInfo("aof_rewrite_scheduled:0", "aof_rewrite_in_progress:0")
		oldToken := r.acquire("A")
		noError(t, s.RestartWith(config...))
		grantedTwice = r.do("EXISTS", "lock") == int64(0)
		return staleWriteLands(t, oldToken, r.takeOver("B")), grantedTwice
	}
	stale, grantedTwice := race()
	expectHarm(t, "the defaults", stale && grantedTwice)
	stale, _ = race("appendfsync always")
	expectHarm(t, "appendfsync alone", stale)
	stale, grantedTwice = race("appendonly yes", "appendfsync always")
	expectNoHarm(t, "both settings", stale || grantedTwice)

	// Redis ignores its snapshot if it starts with appendonly yes.
	s, r := stockRedis(t)
	oldToken := r.acquire("A")
	r.do("SAVE")
	noError(t, s.RestartWith("--appendonly", "yes", "--appendfsync", "always"))
	expectHarm(t, "a restart in place of CONFIG SET", staleWriteLands(t, oldToken, r.takeOver("B")))
}

// Redis is over its memory limit while A holds the lock, and evicts all that it may.
func tryRedisEviction(t *testing.T) {
	race := func(policy string) (stale, grantedTwice bool) {
		_, r := stockRedis(t, "--maxmemory-policy", policy)
		oldToken := r.acquire("A")
		r.do("CONFIG", "SET", "maxmemory", 1)
		await(t, func() bool { return redis.HasErrorPrefix(r.client.Set(t.Context(), "cached", 1, 0).Err(), "OOM") })
		r.do("CONFIG", "SET", "maxmemory", 0)
		grantedTwice = r.do("EXISTS", "lock") == int64(0)
		return staleWriteLands(t, oldToken, r.takeOver("B")), grantedTwice
	}
	stale, _ := race("allkeys-lru")
	expectHarm(t, "allkeys-lru", stale)
	stale, grantedTwice := race("volatile-lru")
	expectHarm(t, "volatile-lru, for the lock", grantedTwice)
	expectNoHarm(t, "volatile-lru, for the counter", stale)
	stale, grantedTwice = race("noeviction")
	expectNoHarm(t, "noeviction", stale || grantedTwice)
}

// replicationLink returns a proxy for a primary, with its host and port.
func replicationLink(t *testing.T, primary string) (link *proxy.Proxy, host, port string) {
	link = must(proxy.New(primary))(t)
	t.Cleanup(func() { _ = link.Close() })
	host, port, _ = net.SplitHostPort(link.Addr())
	return link, host, port
}

// TestRedisFailover runs the table of docs/catalogue/fixes.md. One of two replicas is cut
// off, A acquires the lock, and a replica is promoted.
func TestRedisFailover(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	type setup struct {
		config        []any
		wait          int
		promotesOther bool
	}
	page := readFile(t, "../../docs/catalogue", "fixes.md")
	concurrently(t, 3, map[string]setup{
		"persistence": {config: []any{"appendonly", "yes", "appendfsync", "always"}},
		// The long lag keeps load from ending the window.
		"`min-replicas-to-write 2`": {config: []any{"min-replicas-to-write", 2, "min-replicas-max-lag", 3600}},
		"`WAIT 1`":                  {wait: 1},
		"`WAIT 1`, if the other replica is promoted": {wait: 1, promotesOther: true},
		"`WAIT 2`": {wait: 2},
	}, func(t *testing.T, c setup) {
		s, primary := stockRedis(t)
		follow := func() (*redisLock, *proxy.Proxy) {
			link, host, port := replicationLink(t, s.Addr)
			_, replica := stockRedis(t, "--replicaof", host, port)
			return replica, link
		}
		promoted, link := follow()
		other, _ := follow()
		primary.do("SET", "counter", 0)
		await(t, func() bool { return primary.do("WAIT", 2, 100) == int64(2) })
		if c.config != nil {
			primary.do(append([]any{"CONFIG", "SET"}, c.config...)...)
		}

		link.Hold(true)
		oldToken := primary.acquire("A")
		primary.do("WAIT", 1, recipePatience.Milliseconds()) // the other replica keeps up
		confirmed := must(primary.client.Wait(t.Context(), c.wait, time.Second).Result())(t)
		s.Stop()
		if c.promotesOther {
			promoted = other
		}
		promoted.do("REPLICAOF", "NO", "ONE")

		outcome := "A's stale write is rejected"
		if confirmed < int64(c.wait) {
			outcome = "A does not start"
		} else if staleWriteLands(t, oldToken, promoted.takeOver("B")) {
			outcome = "**A's stale write lands**"
		}
		_, name, _ := strings.Cut(strings.ReplaceAll(t.Name(), "_", " "), "/")
		if row := fmt.Sprintf("| %s | %s |", name, outcome); !strings.Contains(page, row) {
			t.Errorf("the manual has no row %s", row)
		}
	})
}
