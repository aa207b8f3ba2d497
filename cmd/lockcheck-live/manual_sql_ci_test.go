//go:build ci

package main

import (
	"database/sql"
	"errors"
	"fmt"
	"math/bits"
	"regexp"
	"strings"
	"testing"

	"lockcheck/cmd/lockcheck-live/internal/server"
	"lockcheck/model/effort"
)

// sqlBlocks returns the statements of each SQL block in a section of the manual.
func sqlBlocks(t *testing.T, page, heading string) (blocks [][]string) {
	_, section, _ := strings.Cut(readFile(t, "../..", page), "# "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n#")
	for _, block := range regexp.MustCompile("(?s)```sql\n(.*?)```").FindAllStringSubmatch(section, -1) {
		blocks = append(blocks, regexp.MustCompile(`(?m)^[A-Z].*`).FindAllString(block[1], -1))
	}
	if blocks == nil {
		t.Fatalf("%s has no SQL under %s", page, heading)
	}
	return blocks
}

func fencedStatements(t *testing.T) []string {
	return sqlBlocks(t, "docs/guides/adopt-fencing.md", "Fence the read and the write")[0]
}

// fencedJob adds an amount to the balance of account 1, with the manual's statements.
type fencedJob struct {
	db            *sql.DB
	statements    []string // those that it has yet to run
	token, amount int
	balance       int
	lostLock      bool
}

// step runs the next statement, unless one has matched no row.
func (j *fencedJob) step(t *testing.T) {
	if j.lostLock {
		return
	}
	token, balance := fmt.Sprint(j.token), fmt.Sprint(j.balance+j.amount)
	statement := strings.NewReplacer("$1", "1", ":id", "1", "$2", token, ":token", token, "$3", balance, ":balance", balance).Replace(j.statements[0])
	j.statements = j.statements[1:]

	if strings.HasPrefix(statement, "SELECT") || strings.Contains(statement, "RETURNING") {
		err := j.db.QueryRow(statement).Scan(&j.balance)
		if j.lostLock = errors.Is(err, sql.ErrNoRows); !j.lostLock {
			noError(t, err)
		}
		return
	}
	result, err := j.db.Exec(statement)
	noError(t, err)
	rows, err := result.RowsAffected()
	noError(t, err)
	j.lostLock = rows == 0
}

// openFencedAccount creates account 1, and adds its token with the guide's statement.
func openFencedAccount(t *testing.T, db *sql.DB) {
	execAll(t, db, "CREATE TABLE accounts (id bigint PRIMARY KEY, balance bigint NOT NULL)",
		"INSERT INTO accounts VALUES (1, 0)", guideStatement(t, "ALTER TABLE"))
}

func execAll(t *testing.T, db *sql.DB, statements ...string) {
	t.Helper()
	for _, statement := range statements {
		if _, err := db.Exec(statement); err != nil {
			t.Fatalf("%s: %v", statement, err)
		}
	}
}

// lostUpdates runs an old and a new holder's statements in every order, and counts the orders
// after which the balance differs from the acknowledged updates.
func lostUpdates(t *testing.T, db *sql.DB, statements []string) (lost, orders int) {
	steps := 2 * len(statements)
	for order := range uint(1) << steps { // bit i says who takes step i
		if bits.OnesCount(order) != len(statements) {
			continue
		}
		execAll(t, db, "UPDATE accounts SET balance = 0", guideStatement(t, "UPDATE"))
		older := &fencedJob{db: db, statements: statements, token: 1, amount: 1}
		newer := &fencedJob{db: db, statements: statements, token: 2, amount: 2}
		for i := range steps {
			[]*fencedJob{older, newer}[order>>i&1].step(t)
		}
		if newer.lostLock {
			t.Errorf("order %b rejects the new holder", order)
		}

		want, got := newer.amount, 0
		if !older.lostLock {
			want += older.amount
		}
		noError(t, db.QueryRow("SELECT balance FROM accounts").Scan(&got))
		orders++
		if got != want {
			lost++
		}
	}
	return lost, orders
}

func TestFencedSQLOnPostgres(t *testing.T) {
	t.Parallel()
	db, err := server.OpenPostgres(startServer(t, server.Postgres).Addr)
	noError(t, err)
	defer func() { _ = db.Close() }()
	openFencedAccount(t, db)

	statements := fencedStatements(t)
	if lost, orders := lostUpdates(t, db, statements); lost != 0 || orders != 6 {
		t.Errorf("%d of %d orders lose an update, want 0 of 6", lost, orders)
	}
	statements[1] = replaceOnce(t, statements[1], "max_token =", "max_token >=")
	if lost, _ := lostUpdates(t, db, statements); lost == 0 {
		t.Error("no order loses an update without the write's guard")
	}
}

func TestManualSQLOnMySQL(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	addr := startMySQL(t)
	option := regexp.MustCompile("`(\\S+)` in go-sql-driver").FindStringSubmatch(readFile(t, "../../docs/guides", "adopt-fencing.md"))
	if option == nil {
		t.Fatal("the manual names no option for go-sql-driver")
	}
	db := openMySQL(t, addr, option[1])
	openFencedAccount(t, db)
	blocks := sqlBlocks(t, "docs/guides/adopt-fencing.md", "MySQL")
	fenced, addVersion := blocks[0], blocks[1]

	t.Run("update first", func(t *testing.T) {
		if lost, orders := lostUpdates(t, db, fenced); lost != 0 || orders != 20 {
			t.Errorf("%d of %d orders lose an update, want 0 of 20", lost, orders)
		}
		if lost, _ := lostUpdates(t, db, []string{fenced[1], fenced[0], fenced[2]}); lost != 3 {
			t.Errorf("with the SELECT first, %d orders lose an update, want 3", lost)
		}
	})
	t.Run("unchanged balance", func(t *testing.T) {
		for options, wantLost := range map[string]bool{option[1]: false, "": true} {
			execAll(t, db, guideStatement(t, "UPDATE"))
			job := &fencedJob{db: openMySQL(t, addr, options), statements: fenced, token: 1}
			for range fenced {
				job.step(t)
			}
			if job.lostLock != wantLost {
				t.Errorf("with the options %q, the lock seems lost: %v, want %v", options, job.lostLock, wantLost)
			}
		}
	})
	t.Run("version column", func(t *testing.T) {
		execAll(t, db, addVersion...)
		execAll(t, db, "INSERT INTO accounts (id, balance) VALUES (2, 0), (3, 0)")
		var versions int
		noError(t, db.QueryRow("SELECT count(DISTINCT version) FROM accounts").Scan(&versions))
		if versions != 3 {
			t.Errorf("an old row and two new ones have %d versions", versions)
		}
	})
}
