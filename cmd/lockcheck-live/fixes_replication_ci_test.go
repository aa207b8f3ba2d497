//go:build ci

package main

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"lockcheck/cmd/lockcheck-live/internal/server"
)

var replicationFixes = []fixTrial{
	{"PostgreSQL: a synchronous standby", trySynchronousStandby, []string{
		"fail over only to a synchronous standby",
	}},
	{"MySQL and MariaDB: semi-synchronous replication", trySemiSync, []string{
		"turn on semi-synchronous replication with the largest timeout, and fail over only to a replica that has applied every acknowledged commit",
		"Semi-synchronous replication stops waiting after 10s. Raise rpl_semi_sync_source_timeout (MariaDB: rpl_semi_sync_master_timeout).",
	}},
}

// The standby is cut off during the second of two commits, and is then promoted.
func trySynchronousStandby(t *testing.T) {
	const waiting = " FROM pg_stat_activity WHERE wait_event = 'SyncRep'"
	losesCommit := func(standbyNames string, cancel bool) bool {
		primary := postgresDialect.start(t, "-c", "synchronous_standby_names="+standbyNames)
		link, _, _ := replicationLink(t, primary.server.Addr)
		follower := startServer(t, server.Postgres.Stock())
		noError(t, follower.Follow(link.Addr()))
		standby := postgresDialect.open(t, follower)
		primary.run(createAccount)
		await(t, func() bool { return standby.succeeds(readBalance, "does not exist") })

		link.Hold(true)
		commit := newSession(t, primary.pool).background(setBalance(1))
		await(t, func() bool { return len(commit) > 0 || primary.run("SELECT count(*)"+waiting) > 0 })
		if cancel {
			primary.run("SELECT pg_cancel_backend(pid)::int" + waiting)
			await(t, func() bool { return len(commit) > 0 })
		}
		primary.server.Stop()
		_, acknowledged := <-commit
		return standby.run("SELECT pg_promote()::int", readBalance) == 0 && acknowledged
	}
	expectHarm(t, "an asynchronous standby", losesCommit("", false))
	expectNoHarm(t, "a synchronous standby", losesCommit("*", false))
	expectHarm(t, "a cancelled wait", losesCommit("*", true))
}

func trySemiSync(t *testing.T) {
	t.Run("MySQL", func(t *testing.T) {
		semiSyncRace(t, mysqlDialect, strings.NewReplacer(), "--plugin-load=semisync_source.so;semisync_replica.so")
	})
	t.Run("MariaDB", func(t *testing.T) {
		terms := strings.NewReplacer("REPLICATION SOURCE", "MASTER", ", GET_SOURCE_PUBLIC_KEY = 1", "", "SOURCE", "MASTER",
			"source", "master", "replica", "slave", "performance_schema", "information_schema")
		semiSyncRace(t, mariaDBDialect, terms, "--log-bin")
	})
}

// semiSyncRace cuts off the replicas of two primaries during a commit. The one with the largest
// timeout starts to wait first, so it must still wait when the other gives up.
func semiSyncRace(t *testing.T, d dialect, terms *strings.Replacer, enable string) {
	status := func(db *database, name string) int64 {
		return db.run(terms.Replace("SELECT variable_value FROM performance_schema.global_status WHERE variable_name = 'rpl_semi_sync_source_" + name + "'"))
	}
	cutOff := func(timeout any) (commit <-chan int64, failoverLosesIt func() bool) {
		primary := d.start(t, enable, "--server-id=1")
		replica := d.start(t, enable, "--server-id=2")
		link, host, port := replicationLink(t, primary.server.Addr)
		primary.run(terms.Replace(fmt.Sprint("SET GLOBAL rpl_semi_sync_source_enabled = ON, GLOBAL rpl_semi_sync_source_timeout = ", timeout)))
		follow := terms.Replace("CHANGE REPLICATION SOURCE TO SOURCE_HOST = '%s', SOURCE_PORT = %s, SOURCE_USER = 'root', SOURCE_PASSWORD = '%s', GET_SOURCE_PUBLIC_KEY = 1")
		replica.run(terms.Replace("SET GLOBAL rpl_semi_sync_replica_enabled = ON"), fmt.Sprintf(follow, host, port, server.MySQLPassword), "START REPLICA")
		await(t, func() bool { return status(primary, "clients") == 1 })
		primary.run(createAccount)
		await(t, func() bool { return replica.succeeds(readBalance, "doesn't exist") })

		link.Hold(true)
		commit = newSession(t, primary.pool).background(setBalance(1))
		await(t, func() bool { return len(commit) > 0 || status(primary, "wait_sessions") > 0 })
		return commit, func() bool {
			primary.server.Stop()
			_, acknowledged := <-commit
			return replica.run(readBalance) == 0 && acknowledged
		}
	}
	_, withLargest := cutOff(uint32(math.MaxUint32))
	commit, withDefault := cutOff("DEFAULT")
	await(t, func() bool { return len(commit) > 0 })
	expectHarm(t, "the default timeout", withDefault())
	expectNoHarm(t, "the largest timeout", withLargest())
}
