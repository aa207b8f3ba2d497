//go:build ci

package main

import (
	"fmt"
	"testing"

	"lockcheck/cmd/lockcheck-live/internal/server"
)

var sessionLockFixes = []fixTrial{
	{"Advisory locks and GET_LOCK", onEveryDatabase(tryOwnConnection, tryNewTransaction, tryCommitFirst, tryCounterRow, tryBalancedUnlock), []string{
		"write through the connection that holds the lock, never reconnect during a hold, and commit before you unlock",
		"read and write through the connection that called GET_LOCK, with reconnecting off. Start a new transaction once you have the lock, and commit before you unlock",
		"start the transaction after you lock, and commit before you unlock; a lock inside a @Transactional method does neither",
		"take the lock, then start a transaction on the same connection, never reconnect, and commit before you unlock; a lock inside a @Transactional method has the wrong order",
		"storage checks a counter that is incremented and committed on the lock's connection",
		"Increment a counter row on the lock's connection, and commit before you use it as the token.",
		"unlock once for each lock call",
	}},
	{"PgBouncer", tryPooler, []string{
		"run the pooler in session mode",
		"use pg_advisory_xact_lock, and keep its transaction open during the work",
		"use pg_advisory_xact_lock, and read and write in later statements of its transaction",
	}},
}

func (db *database) end(s *session) { db.run(fmt.Sprintf(db.kill, s.run(db.sessionID))) }

// A's session ends during its job, and A writes after B.
func tryOwnConnection(t *testing.T, db *database) {
	expectCure(t, "write on the lock's connection", func(fixed bool) bool {
		a, b := db.clients()
		a.run(db.lock)
		db.end(a)
		b.run(db.lock, "BEGIN", setBalance(2), "COMMIT", db.unlock)
		if !fixed {
			a = newSession(t, db.pool)
		}
		_, _ = a.try("BEGIN", setBalance(1), "COMMIT")
		return db.run(readBalance) != 2
	})
}

// Both jobs look something up before they lock, in the transaction that drivers such as PyMySQL open.
func tryNewTransaction(t *testing.T, db *database) {
	losesUpdate := func(read ...string) bool {
		a, b := db.clients()
		a.run("BEGIN", "SELECT count(*) FROM account")
		b.run("BEGIN", "SELECT count(*) FROM account")
		for _, job := range []*session{a, b} {
			job.run(db.lock)
			job.run(setBalance(job.run(read...)+1), "COMMIT", db.unlock)
		}
		return db.run(readBalance) != 2
	}
	if db.product == server.Postgres {
		expectNoHarm(t, "READ COMMITTED", losesUpdate(readBalance))
	} else {
		expectHarm(t, "an older snapshot", losesUpdate(readBalance))
	}
	expectNoHarm(t, "a new transaction", losesUpdate("COMMIT", "BEGIN", readBalance))
	expectNoHarm(t, "FOR UPDATE", losesUpdate(readBalance+" FOR UPDATE"))
}

// The schedule of `check pg-advisory --commit after-unlock`.
func tryCommitFirst(t *testing.T, db *database) {
	expectCure(t, "commit before the unlock", func(fixed bool) bool {
		a, b := db.clients()
		a.run(db.lock, "BEGIN")
		a.increment()
		if fixed {
			a.run("COMMIT")
		}
		a.run(db.unlock)
		balance := b.run(db.lock, "BEGIN", readBalance)
		a.run("COMMIT")
		b.run(setBalance(balance+1), "COMMIT", db.unlock)
		return db.run(readBalance) != 2
	})
}

// A's session ends once it has a token. The account's version serves as the counter.
func tryCounterRow(t *testing.T, db *database) {
	expectCure(t, "commit of the counter", func(fixed bool) bool {
		a, b := db.clients()
		acquire := []string{db.lock, "BEGIN", "UPDATE account SET version = version + 1", "SELECT version FROM account"}
		if fixed {
			acquire = append(acquire, "COMMIT")
		}
		oldToken := a.run(acquire...)
		db.end(a)
		newToken := b.run(acquire...)
		b.run("COMMIT", db.unlock)
		return staleWriteLands(t, oldToken, newToken)
	})
}

func tryBalancedUnlock(t *testing.T, db *database) {
	expectCure(t, "second unlock", func(fixed bool) bool {
		a, b := db.clients()
		defer db.end(a)
		a.run(db.lock, db.lock, db.unlock)
		if fixed {
			a.run(db.unlock)
		}
		return b.run(db.tryLock) == 0
	})
}

func tryPooler(t *testing.T) {
	pooled := func(mode string) *database {
		postgres := postgresDialect.start(t)
		postgres.run(createAccount)
		return postgresDialect.open(t, startOrSkip(t, server.PgBouncer(postgres.server.Addr, mode)))
	}
	grantedTwice := func(mode string, tryLock ...string) bool {
		a, b := pooled(mode).clients()
		return a.run(tryLock...)+b.run(tryLock...) != 1
	}
	const tryInTransaction = "SELECT pg_try_advisory_xact_lock(1)::int"
	expectHarm(t, "transaction mode", grantedTwice("transaction", postgresDialect.tryLock))
	expectNoHarm(t, "session mode", grantedTwice("session", postgresDialect.tryLock))
	expectHarm(t, "autocommit", grantedTwice("transaction", tryInTransaction))
	expectNoHarm(t, "an open transaction", grantedTwice("transaction", "BEGIN", tryInTransaction))

	// A statement takes its snapshot before it waits for the lock.
	db := pooled("transaction")
	expectCure(t, "later statement for the read", func(fixed bool) bool {
		lockAndRead := []string{"BEGIN", readBalance + ", pg_advisory_xact_lock(1)"}
		if fixed {
			lockAndRead = []string{"BEGIN", "SELECT 1 FROM pg_advisory_xact_lock(1)", readBalance}
		}
		a, b := db.clients()
		first := a.run(lockAndRead...)
		second := b.background(lockAndRead...)
		await(t, func() bool { return db.run("SELECT count(*) FROM pg_locks WHERE NOT granted") > 0 })
		a.run(setBalance(first+1), "COMMIT")
		b.run(setBalance(<-second+1), "COMMIT")
		return db.run(readBalance) != 2
	})
}
