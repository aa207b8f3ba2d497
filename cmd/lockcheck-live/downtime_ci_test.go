//go:build ci

package main

import (
	"context"
	"database/sql"
	"errors"
	"io"
	"log"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"

	"lockcheck/cmd/lockcheck-live/internal/server"
	"lockcheck/model/effort"
)

// These tests run the catalogue's claims about what a fault of the server does to a holder.

func ownServer(t *testing.T, product *server.Product) (*server.Server, context.Context) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	t.Cleanup(cancel)
	group, ctx := server.NewGroup(ctx, 2*time.Minute)
	t.Cleanup(group.Close)
	s, err := group.Start(product)
	if errors.Is(err, server.ErrNotInstalled) {
		t.Skip(err)
	}
	noError(t, err)
	return s, ctx
}

func etcdClientOf(t *testing.T, s *server.Server) *clientv3.Client {
	t.Helper()
	c, err := clientv3.New(clientv3.Config{Endpoints: []string{s.Addr}})
	noError(t, err)
	t.Cleanup(func() { _ = c.Close() })
	return c
}

func TestRestartOfEtcdGivesASecondHolder(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	s, ctx := ownServer(t, server.Etcd)
	acquire := func() (session *concurrency.Session, token int64) {
		c := etcdClientOf(t, s)
		session, err := concurrency.NewSession(c, concurrency.WithTTL(5), concurrency.WithContext(ctx))
		noError(t, err)
		mutex := concurrency.NewMutex(session, "/lock")
		noError(t, mutex.Lock(ctx))
		key, err := c.Get(ctx, mutex.Key())
		noError(t, err)
		if len(key.Kvs) != 1 {
			t.Fatal("the holder has no key")
		}
		return session, key.Kvs[0].CreateRevision
	}
	session, older := acquire()
	// A lock like python-etcd3's, which is never renewed.
	unrenewed, err := session.Client().Grant(ctx, 600)
	noError(t, err)

	s.Stop()
	<-session.Done() // the client has given up its keep-alives, but nothing stops the holder's work
	noError(t, s.Restart())
	rival, newer := acquire() // the first holder has not released

	left, err := rival.Client().TimeToLive(ctx, unrenewed.ID)
	noError(t, err)
	if left.TTL < 300 {
		t.Errorf("a lease that needs no renewal has %ds left, so the restart lost or shortened it", left.TTL)
	}

	db, err := sql.Open("sqlite", ":memory:")
	noError(t, err)
	t.Cleanup(func() { _ = db.Close() })
	db.SetMaxOpenConns(1) // each connection would be its own database
	_, err = db.ExecContext(ctx, "CREATE TABLE data (token BIGINT); INSERT INTO data VALUES (0)")
	noError(t, err)
	accepted := func(token int64) bool {
		result, err := db.ExecContext(ctx, "UPDATE data SET token = $1 WHERE token <= $1", token)
		noError(t, err)
		rows, err := result.RowsAffected()
		noError(t, err)
		return rows == 1
	}
	if !accepted(older) || !accepted(newer) || accepted(older) {
		t.Errorf("with the tokens %d and %d, storage must reject just the old holder's second write", older, newer)
	}
}

func TestClockJumpDoesNotExpireAZooKeeperSession(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	s, ctx := ownServer(t, server.ZooKeeper)
	stepped, err := s.UseSteppedClock()
	if noError(t, err); !stepped {
		t.Skip("libfaketime is not installed")
	}
	conn, _, err := zk.Connect([]string{s.Addr}, time.Minute, zk.WithLogger(log.New(io.Discard, "", 0)))
	noError(t, err)
	t.Cleanup(conn.Close)
	noError(t, server.Poll(ctx, func() (bool, error) { return conn.State() == zk.StateHasSession, nil }))
	create := func(path string) time.Time {
		_, err := conn.Create(path, nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll))
		noError(t, err)
		_, stat, err := conn.Get(path)
		noError(t, err)
		return time.UnixMilli(stat.Ctime)
	}
	before := create("/lock")
	noError(t, s.StepClock(time.Hour))
	time.Sleep(time.Second) // the server looks for expired sessions ten times
	if jump := create("/later").Sub(before); jump < time.Hour {
		t.Fatalf("the server's clock moved by only %v", jump)
	}
	if held, _, err := conn.Exists("/lock"); err != nil || !held {
		t.Errorf("the lock is gone (%v)", err)
	}
}

func TestClockJumpDoesNotFreeAnAdvisoryLock(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	s, ctx := ownServer(t, server.Postgres)
	stepped, err := s.UseSteppedClock()
	if noError(t, err); !stepped {
		t.Skip("libfaketime is not installed")
	}
	tryLock := func() (acquired bool, at time.Time) {
		db, err := server.OpenPostgres(s.Addr)
		noError(t, err)
		t.Cleanup(func() { _ = db.Close() })
		noError(t, db.QueryRowContext(ctx, "SELECT pg_try_advisory_lock(1), now()").Scan(&acquired, &at))
		return acquired, at
	}
	first, before := tryLock()
	noError(t, s.StepClock(24*time.Hour))
	if second, after := tryLock(); !first || second || after.Sub(before) < 24*time.Hour {
		t.Errorf("acquired: %v, and %v later: %v; want only the first, and a day between them", first, after.Sub(before), second)
	}
}
