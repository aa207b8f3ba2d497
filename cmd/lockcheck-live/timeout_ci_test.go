//go:build ci

package main

import (
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"lockcheck/cmd/lockcheck-live/internal/server"
)

// The schedule of `check redis --delay 3s --write-timeout 1s`, without and with fencing. A's write
// waits in PostgreSQL for an advisory lock that the test holds, so no clock orders the events.
func TestTimedOutWriteLandsAfterTheRelease(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	locks := redis.NewClient(&redis.Options{Addr: startServer(t, server.Redis).Addr})
	defer func() { _ = locks.Close() }()
	db, err := server.OpenPostgres(startServer(t, server.Postgres).Addr)
	noError(t, err)
	defer func() { _ = db.Close() }()
	control, err := db.Conn(ctx)
	noError(t, err)
	defer func() { _ = control.Close() }()
	execute := func(sql string, args ...any) {
		t.Helper()
		_, err := control.ExecContext(ctx, sql, args...)
		noError(t, err)
	}
	acquire := func(client string) int {
		const script = "if redis.call('SET', 'lock', ARGV[1], 'NX', 'PX', ARGV[2]) then return redis.call('INCR', 'token') end"
		token, err := locks.Eval(ctx, script, nil, client, time.Hour.Milliseconds()).Int()
		noError(t, err)
		return token
	}
	release := func(client string) { // fails unless the lease is still the client's
		noError(t, locks.Eval(ctx, "if redis.call('GET', 'lock') == ARGV[1] then return redis.call('DEL', 'lock') end", nil, client).Err())
	}

	execute("CREATE TABLE record AS SELECT '' AS writer, 0 AS max_token")
	execute(`CREATE PROCEDURE store(client text, token int, fenced bool) LANGUAGE sql AS $$
		SELECT pg_advisory_xact_lock(1);
		UPDATE record SET writer = client, max_token = token WHERE NOT fenced OR max_token <= token $$`)
	const write = "CALL store($1, $2, $3)"
	for fenced, want := range map[bool]string{false: "A", true: "B"} {
		execute("SELECT pg_advisory_lock(1)")
		token, landed := acquire("A"), make(chan error, 1)
		go func() {
			_, err := db.ExecContext(ctx, write, "A", token, fenced)
			landed <- err
		}()
		noError(t, server.Poll(ctx, func() (blocked bool, err error) {
			err = control.QueryRowContext(ctx, "SELECT count(*) = 1 FROM pg_locks WHERE NOT granted").Scan(&blocked)
			return blocked || len(landed) > 0, err
		}))
		// A stops waiting. Like a client-side query timeout, that sends no cancel request.
		release("A")

		execute(write, "B", acquire("B"), fenced)
		release("B")

		execute("SELECT pg_advisory_unlock(1)")
		noError(t, <-landed)
		var got string
		noError(t, control.QueryRowContext(ctx, "SELECT writer FROM record").Scan(&got))
		if got != want {
			t.Errorf("fenced %t: the record has %s's data, want %s's", fenced, got, want)
		}
	}
}
