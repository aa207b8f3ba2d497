package main

import (
	"database/sql"

	_ "github.com/lib/pq"
)

type postgresStore struct{ db *sql.DB }

func connectPostgres() store {
	// The address and the login are in PGHOST and so on. The option makes a statement one request.
	db, err := sql.Open("postgres", "binary_parameters=yes")
	check(err)
	_, err = db.Exec("SELECT pg_advisory_xact_lock(1); CREATE TABLE IF NOT EXISTS locks (name text PRIMARY KEY, record text)")
	check(err)
	return postgresStore{db}
}

func foundRow(result sql.Result, err error) bool {
	if err != nil {
		return false
	}
	rows, _ := result.RowsAffected()
	return rows == 1
}

func (s postgresStore) create(record string) bool {
	return foundRow(s.db.Exec("INSERT INTO locks VALUES ($1, $2) ON CONFLICT DO NOTHING", name, record))
}

func (s postgresStore) read() (record string) {
	_ = s.db.QueryRow("SELECT record FROM locks WHERE name = $1", name).Scan(&record)
	return record
}

func (s postgresStore) remove(record string) bool {
	return foundRow(s.db.Exec("DELETE FROM locks WHERE name = $1 AND record = $2", name, record))
}

const update = "UPDATE locks SET record = $2 WHERE name = $1"

// replace is correct unless it overwrites.
func (s postgresStore) replace(old, record string) bool {
	switch *takeover {
	case "overwrite":
		return foundRow(s.db.Exec(update, name, record))
	case "lock-row":
		return s.replaceLockedRow(old, record)
	}
	return foundRow(s.db.Exec(update+" AND record = $3", name, record, old))
}

func (s postgresStore) replaceLockedRow(old, record string) bool {
	tx, err := s.db.Begin()
	if err != nil {
		return false
	}
	defer func() { _ = tx.Rollback() }()
	unchanged := foundRow(tx.Exec("SELECT name FROM locks WHERE name = $1 AND record = $2 FOR UPDATE", name, old))
	return unchanged && foundRow(tx.Exec(update, name, record)) && tx.Commit() == nil
}
