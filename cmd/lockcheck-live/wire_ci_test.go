//go:build ci

package main

import (
	"os"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/command"
	"lockcheck/cmd/lockcheck-live/internal/proxy"
	"lockcheck/cmd/lockcheck-live/internal/server"
	"lockcheck/cmd/lockcheck-live/internal/wire"
	"lockcheck/model/effort"
)

// TestRealTrafficIsDecoded holds package wire to real clients and servers.
func TestRealTrafficIsDecoded(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	type trafficCase struct {
		example string
		server  *server.Product
		pattern string
	}
	concurrently(t, 3, map[string]trafficCase{
		"ZooKeeper": {"kazoo_lock.py", server.ZooKeeper,
			`create /job/\w+ \(ephemeral, sequential\) -> /job/\w+0000000000\ngetChildren /job -> \[\w+\].*delete /job/\w+ -> OK`},
		"etcd": {"etcd.go", server.Etcd,
			`LeaseGrant TTL=30s -> \w{16}, TTL=30s.*Txn if create\(job/\w+\) = 0 then \[Put job/\w+ "" with lease \w+, Range job/\*\] else .* -> true at revision 2.*DeleteRange job/\w+ -> deleted 1`},
		"PostgreSQL": {"postgres_lock.py", server.Postgres,
			`INSERT INTO leases .* RETURNING token \$1=job \$2=30000 -> INSERT 0 1 \[1\]\nUPDATE leases .* -> UPDATE 1`},
	}, func(t *testing.T, c trafficCase) {
		var mu sync.Mutex
		var lines []string
		decoders := map[*proxy.Conn]*wire.Decoder{}
		tap, err := proxy.NewTap(startServer(t, c.server).Addr, func(chunk proxy.Chunk) {
			if chunk.Err != nil {
				return
			}
			defer chunk.Forward()
			mu.Lock()
			defer mu.Unlock()
			if decoders[chunk.Conn] == nil {
				decoders[chunk.Conn] = wire.NewDecoder(&wire.Scripts{})
			}
			for _, part := range decoders[chunk.Conn].Decode(chunk.Request, chunk.Data) {
				if m := part.Message; m != nil && m.Request != nil && m.Request.Kind == wire.Operation {
					lines = append(lines, m.Request.Text+" -> "+m.Text)
				}
			}
		})
		noError(t, err)
		defer tap.Close()
		env, at := server.PostgresEnv(os.Environ())
		env = append(append(env, at(tap.Addr())...), "LOCK_ADDR="+tap.Addr(), "LOCK_NAME=job", "LOCK_TTL_MS=30000")
		exited := make(chan time.Time, 1)
		process, err := command.Start(example(t, c.example), env, func(out command.Output) {
			if out.Exit != "" {
				notify(exited)
			}
		})
		noError(t, err)
		defer process.Close()
		process.Tell(command.Acquire + "\n" + command.Release)
		expect(t, exited, "exit")
		mu.Lock()
		defer mu.Unlock()
		if text := strings.Join(lines, "\n"); !regexp.MustCompile("(?s)" + c.pattern).MatchString(text) {
			t.Errorf("want %s in:\n%s", c.pattern, text)
		}
	})
}
