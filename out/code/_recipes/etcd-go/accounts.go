// Package accounts updates a balance in PostgreSQL under etcd's mutex. The
// fencing token is the create revision of the holder's own key.
//
// Conditions:
//   - One call covers one row. Two calls are not atomic, as a transfer must be.
//   - Every writer uses this lock and these two statements.
//   - The etcd client is 3.5 or later. Earlier ones do not recheck their key.
//   - etcd keeps its data. A new or restored cluster issues lower tokens.
//   - Against a failover of PostgreSQL, commits wait for a synchronous standby.
//
// Before you deploy this, change the lock service or restore a backup, read
// docs/guides/adopt-fencing.md in lockcheck's manual.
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
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// The read records the token, and the write requires that it is still there.
// It is not if a newer holder has read the row, or it was inserted again.
const (
	read = `UPDATE accounts SET max_token = $2
		WHERE id = $1 AND max_token <= $2 RETURNING balance`
	write = `UPDATE accounts SET balance = $3
		WHERE id = $1 AND max_token = $2 RETURNING balance`
	exists = `SELECT FROM accounts WHERE id = $1 AND max_token IS NOT NULL`
)

// MaxWait limits the wait for the lock.
var MaxWait = 10 * time.Second

// After these errors or its own, the job wrote nothing. Otherwise it may have.
var (
	ErrNotAcquired = errors.New("lock not acquired")
	ErrLockLost    = errors.New("lock lost")
	ErrNoAccount   = errors.New("no such account, or its max_token is NULL")
)

// Update replaces an account's balance with the result of job.
func Update(ctx context.Context, etcd *clientv3.Client, db *pgxpool.Pool,
	id int64, job func(balance int64) (int64, error)) error {
	wait, cancel := context.WithTimeout(ctx, MaxWait)
	defer cancel()
	// Holds that share a lease do not exclude each other.
	lease, err := etcd.Grant(wait, 60)
	if err != nil {
		return fmt.Errorf("%w: %w", ErrNotAcquired, err)
	}
	defer func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
		defer cancel()
		_, _ = etcd.Revoke(ctx, lease.ID) // releases the lock
	}()
	session, err := concurrency.NewSession(etcd, concurrency.WithLease(lease.ID))
	if err != nil {
		return fmt.Errorf("%w: %w", ErrNotAcquired, err)
	}
	defer session.Orphan() // stops the renewals
	mutex := concurrency.NewMutex(session, fmt.Sprint("/accounts/", id))
	locked := make(chan error, 1)
	go func() { locked <- mutex.Lock(wait) }()
	select {
	case err = <-locked:
	case <-wait.Done(): // Lock's own cleanup blocks while etcd is unreachable
		err = wait.Err()
	}
	if err != nil {
		return fmt.Errorf("%w: %w", ErrNotAcquired, err)
	}
	// Not mutex.Header().Revision: while a lock is being renamed, the holders of
	// its two names can get the same one.
	key, err := etcd.Get(wait, mutex.Key())
	if err != nil {
		return fmt.Errorf("%w: %w", ErrNotAcquired, err)
	}
	if len(key.Kvs) == 0 {
		return ErrLockLost
	}
	token := key.Kvs[0].CreateRevision
	balance, err := fenced(ctx, db, read, id, token)
	if err != nil {
		return err
	}
	if balance, err = job(balance); err != nil {
		return err
	}
	_, err = fenced(ctx, db, write, id, token, balance)
	return err
}

// fenced runs a statement whose first argument is the account's id.
func fenced(ctx context.Context, db *pgxpool.Pool, sql string,
	args ...any) (balance int64, err error) {
	err = db.QueryRow(ctx, sql, args...).Scan(&balance)
	if !errors.Is(err, pgx.ErrNoRows) {
		return balance, err
	}
	if errors.Is(db.QueryRow(ctx, exists, args[0]).Scan(), pgx.ErrNoRows) {
		return 0, ErrNoAccount
	}
	return 0, ErrLockLost
}
