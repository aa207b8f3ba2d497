//go:build ci

package main

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"strings"
	"testing"

	"lockcheck/cmd/lockcheck-live/internal/server"
)

// A dialect has the statements that differ between SQL servers.
type dialect struct {
	name            string
	product         *server.Product
	lock, unlock    string
	tryLock         string
	sessionID, kill string
	forShare        string
	shortLockWait   string
	setTimeZone     string
	timestamp, utc  string // the type without a time zone, and the time as that type
	zonedTimestamp  string // the type that is converted to the session's time zone
}

var (
	postgresDialect = dialect{
		name: "PostgreSQL", product: server.Postgres,
		lock: "SELECT 1 FROM pg_advisory_lock(1)", unlock: "SELECT pg_advisory_unlock(1)::int",
		tryLock:   "SELECT pg_try_advisory_lock(1)::int",
		sessionID: "SELECT pg_backend_pid()", kill: "SELECT pg_terminate_backend(%d)::int",
		forShare: "FOR SHARE", shortLockWait: "SET lock_timeout = '1s'",
		setTimeZone: "SET TIME ZONE INTERVAL '%s' HOUR TO MINUTE", timestamp: "timestamp", utc: "(now() AT TIME ZONE 'UTC')",
		zonedTimestamp: "timestamptz",
	}
	mysqlDialect   = mysqlLike("MySQL", server.MySQL, "FOR SHARE")
	mariaDBDialect = mysqlLike("MariaDB", server.MariaDB, "LOCK IN SHARE MODE")
)

func mysqlLike(name string, product *server.Product, forShare string) dialect {
	return dialect{
		name: name, product: product,
		lock: "SELECT GET_LOCK('lock', 3600)", unlock: "SELECT RELEASE_LOCK('lock')",
		tryLock:   "SELECT GET_LOCK('lock', 0)",
		sessionID: "SELECT CONNECTION_ID()", kill: "KILL %d",
		forShare: forShare, shortLockWait: "SET innodb_lock_wait_timeout = 1",
		setTimeZone: "SET time_zone = '%s'", timestamp: "datetime", utc: "UTC_TIMESTAMP()",
		zonedTimestamp: "timestamp",
	}
}

// A database is a server with default settings. Its own session is an administrator's.
type database struct {
	dialect
	*session
	server *server.Server
	pool   *sql.DB
}

func (d dialect) start(t *testing.T, settings ...string) *database {
	if d.product == server.MySQL {
		needMySQL(t)
	}
	return d.open(t, startOrSkip(t, d.product.Stock(settings...)))
}

func (d dialect) open(t *testing.T, s *server.Server) *database {
	db := &database{dialect: d, server: s}
	if d.product == server.Postgres {
		db.pool = must(server.OpenPostgres(s.Addr))(t)
		t.Cleanup(func() { _ = db.pool.Close() })
	} else {
		db.pool = openMySQL(t, s.Addr, "")
	}
	db.session = newSession(t, db.pool)
	return db
}

const (
	createAccount = "CREATE TABLE account AS SELECT 0 AS balance, 0 AS version"
	readBalance   = "SELECT balance FROM account"
)

func setBalance(balance int64) string { return fmt.Sprint("UPDATE account SET balance = ", balance) }

// onEveryDatabase returns a trial that runs races on each SQL server, which has one account.
func onEveryDatabase(races ...func(*testing.T, *database)) func(*testing.T) {
	return func(t *testing.T) {
		for _, d := range []dialect{postgresDialect, mysqlDialect, mariaDBDialect} {
			t.Run(d.name, func(t *testing.T) {
				db := d.start(t)
				db.run(createAccount)
				for _, race := range races {
					race(t, db)
				}
			})
		}
	}
}

// clients resets the account, and returns two new sessions.
func (db *database) clients() (a, b *session) {
	db.run(setBalance(0))
	return newSession(db.t, db.pool), newSession(db.t, db.pool)
}

// A session is one connection, which is never replaced.
type session struct {
	t    *testing.T
	conn *sql.Conn
}

func newSession(t *testing.T, pool *sql.DB) *session {
	conn := must(pool.Conn(t.Context()))(t)
	t.Cleanup(func() { _ = conn.Close() })
	return &session{t, conn}
}

// try runs statements until one fails, and returns the last number that they have selected, or 0.
func (s *session) try(statements ...string) (number int64, err error) {
	ctx, cancel := context.WithTimeout(s.t.Context(), recipePatience)
	defer cancel()
	for _, statement := range statements {
		err := s.conn.QueryRowContext(ctx, statement).Scan(&number)
		if err != nil && !errors.Is(err, sql.ErrNoRows) {
			return 0, fmt.Errorf("%s: %w", statement, err)
		}
	}
	return number, nil
}

func (s *session) run(statements ...string) int64 {
	s.t.Helper()
	return must(s.try(statements...))(s.t)
}

// succeeds runs a statement that may fail, but only with an error that has the given word.
func (s *session) succeeds(statement, refusal string) bool {
	s.t.Helper()
	_, err := s.try(statement)
	if err != nil && !strings.Contains(strings.ToLower(errors.Unwrap(err).Error()), refusal) {
		s.t.Fatal(err)
	}
	return err == nil
}

// background runs statements that may block. The channel gets their number, and is closed without
// one if they fail.
func (s *session) background(statements ...string) <-chan int64 {
	result := make(chan int64, 1)
	go func() {
		defer close(result)
		if number, err := s.try(statements...); err == nil {
			result <- number
		}
	}()
	return result
}

func (s *session) increment() {
	s.t.Helper()
	s.run(setBalance(s.run(readBalance) + 1))
}
