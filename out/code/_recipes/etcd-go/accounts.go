// Package accounts updates a balance in PostgreSQL under etcd's mutex. The
// fencing token is the revision at which the mutex was acquired.
//
// Conditions:
//   - Every writer uses this lock and these two statements.
//   - The etcd client is 3.5 or later. Earlier ones do not recheck their key.
//   - etcd keeps its data. A new or restored cluster issues lower tokens.
//   - Against a failover of PostgreSQL, commits wait for a synchronous standby.
//
// Schema:
//
//	CREATE TABLE accounts (id bigint PRIMARY KEY, balance bigint NOT NULL,
//	                       max_token bigint NOT NULL DEFAULT 0);
package accounts

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// The read raises max_token too. Otherwise an old holder could still write
// between the new holder's read and its write.
const (
	read = `UPDATE accounts SET max_token = $2
		WHERE id = $1 AND max_token <= $2 RETURNING balance`
	write = `UPDATE accounts SET balance = $3, max_token = $2
		WHERE id = $1 AND max_token <= $2 RETURNING balance`
)

// ErrLockLost means that the job wrote nothing. After other errors it may have.
var ErrLockLost = errors.New("lock lost, or no such account")

// Update replaces an account's balance with the result of job.
func Update(ctx context.Context, etcd *clientv3.Client, db *pgx.Conn, id int64,
	job func(balance int64) int64) error {
	// Holds that share a session do not exclude each other.
	session, err := concurrency.NewSession(etcd, concurrency.WithContext(ctx))
	if err != nil {
		return err
	}
	defer func() { _ = session.Close() }() // also releases the lock
	mutex := concurrency.NewMutex(session, fmt.Sprint("/accounts/", id))
	if err := mutex.Lock(ctx); err != nil {
		return err
	}
	token := mutex.Header().Revision
	var balance int64
	if err = db.QueryRow(ctx, read, id, token).Scan(&balance); err == nil {
		err = db.QueryRow(ctx, write, id, token, job(balance)).Scan(&balance)
	}
	if errors.Is(err, pgx.ErrNoRows) {
		return ErrLockLost
	}
	return err
}
