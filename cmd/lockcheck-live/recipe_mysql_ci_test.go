//go:build ci

package main

import (
	"database/sql"
	"fmt"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	_ "github.com/go-sql-driver/mysql" // registers the driver "mysql"

	"lockcheck/cmd/lockcheck-live/internal/server"
	"lockcheck/model/effort"
)

// needMySQL skips a test unless mysqld is MySQL. Debian's is MariaDB.
func needMySQL(t *testing.T) {
	version, err := exec.Command("mysqld", "--version").Output()
	if err != nil || strings.Contains(string(version), "MariaDB") {
		t.Skip("MySQL is not installed")
	}
}

func startMySQL(t *testing.T) (addr string) {
	needMySQL(t)
	return startServer(t, server.MySQL).Addr
}

func openMySQL(t *testing.T, addr, options string) *sql.DB {
	db, err := sql.Open("mysql", "root:"+server.MySQLPassword+"@tcp("+addr+")/test?"+options)
	noError(t, err)
	t.Cleanup(func() { _ = db.Close() })
	return db
}

// TestMySQLRecipes runs `lockcheck code mysql --part recipe` in each language, with its own schema.
// The workers have the callers fresh and manual of [recipeWorker], and Python's has transaction too.
func TestMySQLRecipes(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	t.Run("MySQL", func(t *testing.T) { testMySQLRecipes(t, startMySQL(t)) })
	t.Run("MariaDB", func(t *testing.T) { testMySQLRecipes(t, startOrSkip(t, server.MariaDB).Addr) })
}

func testMySQLRecipes(t *testing.T, addr string) {
	db := openMySQL(t, addr, "")
	execAll(t, db, "SET GLOBAL innodb_lock_wait_timeout = 1")
	for language, worker := range map[string]string{"go": "worker.go", "java": "Worker.java", "javascript": "worker.mjs", "python": "worker.py"} {
		t.Run(language, func(t *testing.T) {
			file, text := printRecipe(t, "mysql", "--language", language)
			schema := regexp.MustCompile(`CREATE TABLE[^;]*`).FindString(strings.ReplaceAll(text, "//", ""))
			execAll(t, db, "DROP TABLE IF EXISTS accounts", schema, "INSERT INTO accounts (id, balance) VALUES (1, 0)")
			command := append([]string{"env", "MYSQL_PWD=" + server.MySQLPassword}, buildRecipe(t, "mysql/"+worker, file, text, true)...)
			m := &mysqlTrial{db, startRecipeWorker(t, command, addr, "")}

			m.conflicts(t)
			m.writeErrors(t)
			m.rejectedWrites(t)
			m.w.runJob(t, 2, 1, "missing")
			m.refuses(t, "manual")
			if language == "python" { // the others take a pool
				m.refuses(t, "transaction")
			}
		})
	}
}

// mysqlTrial lets a worker add to the balance of account 1.
type mysqlTrial struct {
	db *sql.DB
	w  *recipeWorker
}

func (m *mysqlTrial) expectBalance(t *testing.T, after string, want int64) {
	t.Helper()
	var got int64
	noError(t, m.db.QueryRow("SELECT balance FROM accounts").Scan(&got))
	if got != want {
		t.Errorf("%s: the balance is %d, want %d", after, got, want)
	}
}

func (m *mysqlTrial) conflicts(t *testing.T) {
	const large = 1<<53 + 1 // a float64 would round it

	// This comes first, because a new row must not have the version of one that was never updated.
	m.w.startAndRead(t, 1, 1)
	execAll(t, m.db, "DELETE FROM accounts", "INSERT INTO accounts (id, balance) VALUES (1, 100)")
	m.w.finishAs(t, "acknowledged")
	m.expectBalance(t, "a row that was inserted again", 101)

	m.w.startAndRead(t, 1, 2)
	execAll(t, m.db, fmt.Sprint("UPDATE accounts SET version = version + 1, balance = ", large))
	m.w.finishAs(t, "acknowledged")
	m.expectBalance(t, "another holder's update", large+2)

	m.w.runJob(t, 1, 0, "acknowledged") // an unchanged balance is no conflict

	attempts := 0
	for m.w.startAndRead(t, 1, 1); m.w.computing && attempts < 10; m.w.await(t, nil) {
		attempts++
		execAll(t, m.db, "UPDATE accounts SET version = version + 1")
		m.w.proceed()
	}
	if attempts != 5 || m.w.outcome != "rejected" {
		t.Fatalf("endless conflicts: %q after %d attempts, want rejected after 5", m.w.outcome, attempts)
	}
	m.expectBalance(t, "endless conflicts", large+2)
}

// writeErrors lets MySQL fail the job's first write with each kind of error.
func (m *mysqlTrial) writeErrors(t *testing.T) {
	for _, c := range []struct {
		name, state string
		number      int
		outcome     string // a pattern
		balance     int64
	}{
		{"a deadlock", "40001", 1213, "^acknowledged$", 1},
		{"a value out of range", "22003", 1264, "^error: .*planted error", 0},
		{"a duplicate key", "23000", 1062, "^error: .*planted error", 0},
		{"an error during the commit", "HY000", 1180, "^unknown$", 0},
	} {
		execAll(t, m.db, "UPDATE accounts SET balance = 0", fmt.Sprintf(`CREATE TRIGGER planted BEFORE UPDATE ON accounts FOR EACH ROW
			SIGNAL SQLSTATE '%s' SET MYSQL_ERRNO = %d, MESSAGE_TEXT = 'planted error'`, c.state, c.number))
		m.w.startAndRead(t, 1, 1)
		m.w.proceed()
		m.w.await(t, nil)
		execAll(t, m.db, "DROP TRIGGER planted")
		if m.w.finish(t); !regexp.MustCompile(c.outcome).MatchString(m.w.outcome) {
			t.Errorf("%s: got %q, want %s", c.name, m.w.outcome, c.outcome)
		}
		m.expectBalance(t, c.name, c.balance)
	}
}

// rejectedWrites provokes the errors whose SQLSTATE or exception does not say that nothing was written.
func (m *mysqlTrial) rejectedWrites(t *testing.T) {
	expect := func(pattern string) {
		t.Helper()
		m.w.start(1, 1, recipePatience)
		m.w.finish(t)
		if !regexp.MustCompile(pattern).MatchString(m.w.outcome) {
			t.Errorf("got %q, want %s", m.w.outcome, pattern)
		}
		m.expectBalance(t, pattern, 0)
	}
	execAll(t, m.db, "UPDATE accounts SET balance = 0", "ALTER TABLE accounts ADD CONSTRAINT frozen CHECK (balance = 0)")
	expect("^error: .*frozen")
	execAll(t, m.db, "ALTER TABLE accounts DROP CONSTRAINT frozen")

	blocker := newSession(t, m.db)
	blocker.run("BEGIN", "SELECT id FROM accounts FOR UPDATE")
	expect("^error: .*Lock wait timeout")
	blocker.run("ROLLBACK")
}

func (m *mysqlTrial) refuses(t *testing.T, caller string) {
	m.w.startAs(caller, 1, 1, recipePatience)
	m.w.finishAs(t, "refused")
}
