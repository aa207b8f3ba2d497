package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"

	"lockcheck/cmd/lockcheck-live/internal/explore"
	"lockcheck/cmd/lockcheck-live/internal/render"
	"lockcheck/cmd/lockcheck-live/internal/server"
)

const (
	redlock      = "redlock"
	defaultNodes = 3
	targetNames  = "redis, redlock, etcd, zookeeper, postgres or consul"
)

var targets = map[string]*server.Product{
	"redis": server.Redis, redlock: server.Redis, "etcd": server.Etcd, "zookeeper": server.ZooKeeper, "postgres": server.Postgres, "consul": server.Consul,
}

// validateServers checks the flags that choose the servers and their faults.
func (f *testFlags) validateServers(nodesGiven bool) error {
	switch {
	case (f.target == "") == (f.upstream == ""):
		return errors.New("test needs either --target SERVER or --upstream HOST:PORT, before the command")
	case f.target != "" && targets[f.target] == nil:
		return fmt.Errorf("--target %s: choose %s; for another server, start it and use --upstream", f.target, targetNames)
	case nodesGiven && f.target != redlock:
		return errors.New("--nodes needs --target redlock")
	case f.nodes < 2 || f.nodes > explore.MaxNodes:
		return fmt.Errorf("--nodes must be between 2 and %d; for one server, use --target redis", explore.MaxNodes)
	case slices.Contains(f.Require, explore.TTLWithinLease) && targets[f.target] != server.Redis:
		return fmt.Errorf("--require %s needs --target redis or redlock", explore.TTLWithinLease)
	case f.target != redlock:
		f.nodes = 1
	}
	if f.upstream != "" {
		f.Upstreams = strings.Split(f.upstream, ",")
		f.nodes = len(f.Upstreams)
	}
	for i, addr := range f.Upstreams {
		if _, _, err := net.SplitHostPort(addr); err != nil {
			return errors.New("--upstream needs HOST:PORT, such as 127.0.0.1:3306")
		}
		if i == explore.MaxNodes || slices.Index(f.Upstreams, addr) < i {
			return fmt.Errorf("--upstream takes at most %d servers, all different", explore.MaxNodes)
		}
	}
	if f.Replay != nil && f.Replay.Nodes() > f.nodes {
		return fmt.Errorf("--replay %v needs at least %d servers, as with --target redlock --nodes %[2]d", f.Replay, f.Replay.Nodes())
	}
	return f.selectFaults()
}

func (f *testFlags) selectFaults() error {
	onRedis := slices.Concat(explore.DefaultFaults, explore.ServerFaults)
	defaults, available := explore.ClientFaults, explore.ClientFaults
	if targets[f.target] == server.Redis {
		defaults, available = explore.DefaultFaults, onRedis
	}
	groups := map[string][]string{"default": defaults, "all": available, "none": {}}
	flag, names := "--faults", f.faults
	if f.Replay != nil {
		flag, names = "--replay", append(f.Replay.Faults(), "none")
	}
	if len(names) == 0 {
		return errors.New("--faults is empty; for no fault, write --faults none")
	}
	for _, name := range names {
		switch {
		case groups[name] != nil:
			f.Faults = append(f.Faults, groups[name]...)
		case slices.Contains(available, name):
			f.Faults = append(f.Faults, name)
		case slices.Contains(onRedis, name):
			return fmt.Errorf("%s: the fault %s needs --target redis or redlock", flag, name)
		default:
			return fmt.Errorf("--faults %s: choose from %s, default, all or none", name, strings.Join(available, ", "))
		}
	}
	return nil
}

// nodes are the servers of a target.
type nodes []targetServer

type targetServer struct {
	*server.Server
	client *redis.Client // connects when it is first used, so only to Redis
}

func (n *nodes) close() {
	for _, node := range *n {
		_ = node.client.Close()
	}
}

// expiries returns the name and the expiry, in milliseconds since 1970, of each key that
// matches a pattern in any database. It reads the clock last, so it errs on the late side.
// A key without a TTL gets one of a year.
const expiries = `
local found = {}
for db = 0, 15 do
	redis.call('SELECT', db)
	for _, key in ipairs(redis.call('KEYS', ARGV[1])) do
		local ttl = redis.call('PTTL', key)
		local now = redis.call('TIME')
		if ttl == -1 then ttl = 365 * 86400000 end
		if ttl >= 0 then
			table.insert(found, key)
			table.insert(found, string.format('%.0f', now[1] * 1000 + now[2] / 1000 + ttl))
		end
	end
end
return found`

func (n nodes) Expiries(ctx context.Context, node int, lock string) (map[string]time.Time, error) {
	found, err := n[node].client.Eval(ctx, expiries, nil, "*"+lock+"*").StringSlice()
	keys := map[string]time.Time{}
	for pair := range slices.Chunk(found, 2) {
		ms, _ := strconv.ParseInt(pair[1], 10, 64)
		keys[pair[0]] = time.UnixMilli(ms)
	}
	return keys, err
}

// deletion deletes those of its arguments that are keys with a TTL, in any database.
const deletion = `
for db = 0, 15 do
	redis.call('SELECT', db)
	for _, key in ipairs(ARGV) do
		if redis.call('PTTL', key) >= 0 then redis.call('DEL', key) end
	end
end
return 0`

func (n nodes) Delete(ctx context.Context, node int, keys []string) error {
	return n[node].client.Eval(ctx, deletion, nil, keys).Err()
}

func (n nodes) StepClock(node int, by time.Duration) error { return n[node].StepClock(by) }

func (n nodes) Restart(node int) error { return n[node].Restart() }

// startTarget starts the servers of --target, and enters them in the options and the report.
func (f *testFlags) startTarget(group *server.Group, started *nodes, opt *explore.Options, report *render.Report) error {
	product := targets[f.target]
	for range f.nodes {
		s, err := group.Start(product)
		if err != nil {
			return err
		}
		if slices.Contains(f.Faults, explore.ClockJump) {
			if installed, err := s.UseSteppedClock(); err != nil {
				return err
			} else if !installed {
				return errors.New("the fault clock-jump needs the package libfaketime; restart shows the same race without it")
			}
		}
		client := redis.NewClient(&redis.Options{Addr: s.Addr, Protocol: 2, DisableIdentity: true, ReadTimeout: opt.Timeout})
		*started = append(*started, targetServer{s, client})
		opt.Upstreams = append(opt.Upstreams, s.Addr)
	}

	report.Server = (*started)[0].Version
	report.Flags = []string{"--target", f.target}
	opt.Server = f.target
	opt.Fractions = product != server.Etcd && product != server.Consul
	switch product {
	case server.Postgres:
		opt.Env, opt.ClientEnv = server.PostgresEnv(opt.Env)
	case server.Redis:
		opt.Server, opt.Servers = "redis", *started
	}
	if f.target == redlock {
		report.Flags = append(report.Flags, "--nodes", strconv.Itoa(f.nodes))
	}
	return nil
}

// checkUpstreams is like startTarget, for the user's own servers.
func (f *testFlags) checkUpstreams(ctx context.Context, opt *explore.Options, report *render.Report) error {
	for _, addr := range opt.Upstreams {
		conn, err := (&net.Dialer{Timeout: opt.Timeout}).DialContext(ctx, "tcp", addr)
		if err != nil {
			return fmt.Errorf("--upstream: %w", err)
		}
		_ = conn.Close()
	}

	report.Server = f.upstream
	report.Flags = []string{"--upstream", f.upstream}
	opt.Server = "server"
	return nil
}
