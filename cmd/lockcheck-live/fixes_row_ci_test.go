//go:build ci

package main

import (
	"fmt"
	"testing"

	"lockcheck/cmd/lockcheck-live/internal/server"
)

var rowFixes = []fixTrial{
	{"A lease in a row", onEveryDatabase(tryForShare, tryBeginAfterGrant, tryNewOwner, tryAttemptNumber, tryDatabaseClock), []string{
		"give each grant a new locked_by. Start each write's transaction after the grant, and in it check locked_by and lock_until with SELECT FOR SHARE (MariaDB: LOCK IN SHARE MODE)",
		"start each write's transaction after the grant, and in it check locked_by and lock_until with SELECT FOR SHARE (MariaDB: LOCK IN SHARE MODE); locked_by is the host, so let no two runs overlap on one host",
		"add FOR SHARE (MariaDB: LOCK IN SHARE MODE) to the check",
		"give each grant a new locked_by. Unlock only where it matches",
		"storage checks an attempt number from the acquiring transaction",
		"Increment an attempt number in the acquiring UPDATE, read it in that transaction, and never delete the row.",
		"use the database's clock in sessions whose time zone is UTC",
	}},
	{"A unique key", onEveryDatabase(tryUpdateID, tryRollbackOnConflict, tryMessageID, tryFiringRow), []string{
		"store each update's ID under a unique key, in the same transaction as its write, and retry with the same ID. Roll back if the ID exists or the version has changed",
		"store the message ID under a unique key, in the same transaction as the effect",
		"insert a unique row per scheduled time, run the job only once that has committed, and keep the row",
	}},
}

// newLease creates a free lease, and returns two clients.
func (db *database) newLease() (a, b *session) { return db.newLeaseOfType(db.timestamp) }

func (db *database) newLeaseOfType(lockUntil string) (a, b *session) {
	db.run("DROP TABLE IF EXISTS lease",
		"CREATE TABLE lease (id int PRIMARY KEY, locked_by text, attempt int, lock_until "+lockUntil+")",
		"INSERT INTO lease VALUES (1, '', 0, '2000-01-01')")
	return db.clients()
}

// hour returns a time for the statements below, so that a lease of one hour ends without a wait.
func hour(n int) string { return fmt.Sprintf("TIMESTAMP '2001-01-01 %02d:00:00'", n) }

func acquireLease(owner, now string) string {
	return fmt.Sprintf(`UPDATE lease SET locked_by = '%s', attempt = attempt + 1, lock_until = %s + INTERVAL '1' HOUR
		WHERE id = 1 AND lock_until <= %[2]s`, owner, now)
}

func checkLease(owner, now string) string {
	return fmt.Sprintf("SELECT 1 FROM lease WHERE id = 1 AND locked_by = '%s' AND lock_until > %s ", owner, now)
}

// A pauses between its check and its write.
func tryForShare(t *testing.T, db *database) {
	overwrites := func(locking string) bool {
		a, b := db.newLease()
		if a.run(acquireLease("A", hour(0)), "BEGIN", checkLease("A", hour(0))+locking) == 0 {
			t.Fatal("the check rejects the holder")
		}
		b.run(db.shortLockWait)
		tookOver := b.succeeds(acquireLease("B", hour(1)), "timeout")
		if tookOver {
			b.run(setBalance(2))
		}
		a.run(setBalance(1), "COMMIT")
		if !tookOver {
			b.run(acquireLease("B", hour(1)), setBalance(2))
		}
		return db.run(readBalance) != 2
	}
	expectHarm(t, "a plain SELECT", overwrites(""))
	expectNoHarm(t, db.forShare, overwrites(db.forShare))
}

// B's job has looked something up before A's write. As in ShedLock, another connection acquires.
func tryBeginAfterGrant(t *testing.T, db *database) {
	losesUpdate := func(afterGrant ...string) bool {
		a, b := db.newLease()
		b.run("BEGIN", "SELECT count(*) FROM account")
		a.run(acquireLease("A", hour(0)))
		a.increment()
		db.run(acquireLease("B", hour(1)))
		b.run(afterGrant...)
		if b.run(checkLease("B", hour(1))+db.forShare) == 1 {
			b.increment()
		}
		b.run("COMMIT")
		return db.run(readBalance) != 2
	}
	if db.product == server.MySQL { // in MariaDB it depends on innodb_snapshot_isolation
		expectHarm(t, "an older snapshot", losesUpdate())
	}
	expectNoHarm(t, "a new transaction", losesUpdate("COMMIT", "BEGIN"))
}

// A write and an unlock of A's first grant arrive during its second.
func tryNewOwner(t *testing.T, db *database) {
	race := func(first, second string) (writes, unlocks bool) {
		a, b := db.newLease()
		a.run(acquireLease(first, hour(0)))
		b.run(acquireLease("B", hour(1)))
		a.run(acquireLease(second, hour(2)))
		writes = a.run(checkLease(first, hour(2))+db.forShare) == 1
		a.run(fmt.Sprintf("UPDATE lease SET lock_until = %s WHERE locked_by = '%s'", hour(2), first))
		return writes, a.run(checkLease(second, hour(2))) == 0
	}
	writes, unlocks := race("A", "A")
	expectHarm(t, "one locked_by for each client", writes && unlocks)
	writes, unlocks = race("A1", "A2")
	expectNoHarm(t, "a new locked_by", writes || unlocks)
}

// A pauses after its UPDATE.
func tryAttemptNumber(t *testing.T, db *database) {
	const readAttempt = "SELECT attempt FROM lease"
	expectCure(t, "read in the acquiring transaction", func(fixed bool) bool {
		a, b := db.newLease()
		if fixed {
			a.run("BEGIN")
		}
		a.run(acquireLease("A", hour(0)))
		b.run(db.shortLockWait)
		b.succeeds(acquireLease("B", hour(1)), "timeout")
		oldToken := a.run(readAttempt, "COMMIT")
		return staleWriteLands(t, oldToken, b.run("BEGIN", acquireLease("B", hour(1)), readAttempt, "COMMIT"))
	})
}

// B's clock, or the time zone of its session, is two hours from A's. Unless the zones agree, each
// clock function is wrong for one type of column.
func tryDatabaseClock(t *testing.T, db *database) {
	const utc = "+00:00"
	grantedTwice := func(column, nowOfA, nowOfB, zoneOfB string) bool {
		a, b := db.newLeaseOfType(column)
		a.run(fmt.Sprintf(db.setTimeZone, utc), acquireLease("A", nowOfA))
		b.run(fmt.Sprintf(db.setTimeZone, zoneOfB), acquireLease("B", nowOfB))
		return db.run("SELECT attempt FROM lease") != 1
	}
	expectHarm(t, "the clients' clocks", grantedTwice(db.timestamp, hour(0), hour(2), utc))
	expectHarm(t, "now() in another zone", grantedTwice(db.timestamp, "now()", "now()", "+02:00"))
	expectHarm(t, db.utc+" in another zone", grantedTwice(db.zonedTimestamp, db.utc, db.utc, "-02:00"))
	for _, column := range []string{db.timestamp, db.zonedTimestamp} {
		for _, now := range []string{"now()", db.utc} {
			expectNoHarm(t, now+" and "+column+" in UTC", grantedTwice(column, now, now, utc))
		}
	}
	for _, zone := range []string{"+02:00", "-02:00"} {
		expectNoHarm(t, "now() and "+db.zonedTimestamp, grantedTwice(db.zonedTimestamp, "now()", "now()", zone))
	}
}

const insertID = "INSERT INTO done VALUES (1)"

// newIDTable creates the table for the IDs of finished work, and returns two clients.
func (db *database) newIDTable(unique bool) (a, b *session) {
	db.run("DROP TABLE IF EXISTS done", "CREATE TABLE done (id int)", "UPDATE account SET version = 0")
	if unique {
		db.run("CREATE UNIQUE INDEX once ON done (id)")
	}
	return db.clients()
}

const readVersion = "SELECT version FROM account"

// writeWithID starts a transaction that increments the balance if the account has the given version,
// and stores the update's ID. It reports which of the two took effect.
func (s *session) writeWithID(version int64) (written, stored bool) {
	s.run("BEGIN")
	write := fmt.Sprint("UPDATE account SET balance = balance + 1, version = version + 1 WHERE version = ", version)
	result := must(s.conn.ExecContext(s.t.Context(), write))(s.t)
	written = must(result.RowsAffected())(s.t) == 1
	return written, s.succeeds(insertID, "duplicate")
}

func (s *session) commitIf(succeeded bool) {
	if succeeded {
		s.run("COMMIT")
	} else {
		s.run("ROLLBACK")
	}
}

// retryUpdate makes one attempt as the fix says.
func (s *session) retryUpdate() {
	written, stored := s.writeWithID(s.run(readVersion))
	s.commitIf(written && stored)
}

// A write times out, and lands just after its client has looked for its ID.
func tryUpdateID(t *testing.T, db *database) {
	expectCure(t, "unique key", func(fixed bool) bool {
		first, retry := db.newIDTable(fixed)
		first.writeWithID(first.run(readVersion))
		found := retry.run("SELECT count(*) FROM done") > 0
		first.run("COMMIT")
		if !found {
			retry.retryUpdate()
		}
		return db.run(readBalance) != 1
	})
}

// B writes after A's read. A's UPDATE then matches no row, which is no error.
func tryRollbackOnConflict(t *testing.T, db *database) {
	expectCure(t, "rollback after a conflict", func(fixed bool) bool {
		a, b := db.newIDTable(true)
		version := a.run(readVersion)
		b.run(setBalance(1) + ", version = version + 1")
		written, stored := a.writeWithID(version)
		if fixed {
			a.commitIf(written && stored)
		} else {
			a.commitIf(stored)
		}
		a.retryUpdate()
		return db.run(readBalance) != 2
	})
}

// A dies between its effect and the ID, and the message is delivered twice more.
func tryMessageID(t *testing.T, db *database) {
	const effect = "UPDATE account SET balance = balance + 1"
	expectCure(t, "transaction", func(fixed bool) bool {
		a, b := db.newIDTable(true)
		if fixed {
			a.run("BEGIN")
		}
		a.run(effect)
		db.end(a)
		for range 2 {
			b.run("BEGIN", effect)
			b.commitIf(b.succeeds(insertID, "duplicate"))
		}
		return db.run(readBalance) != 1
	})
}

// A runs its job, whose effect is elsewhere, and dies. B's schedule fires late.
func tryFiringRow(t *testing.T, db *database) {
	runsTwice := func(statementsOfA ...string) bool {
		a, b := db.newIDTable(true)
		a.run(statementsOfA...)
		db.end(a)
		return b.succeeds(insertID, "duplicate")
	}
	expectHarm(t, "a row that is deleted", runsTwice(insertID, "DELETE FROM done"))
	expectHarm(t, "a row that is not committed", runsTwice("BEGIN", insertID))
	expectNoHarm(t, "a committed row", runsTwice("BEGIN", insertID, "COMMIT"))
}
