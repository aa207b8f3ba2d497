// Package accounts updates a balance in PostgreSQL under a lock in Redis. The
// fencing token is a counter that is incremented together with the grant.
//
// Conditions:
//   - Redis never loses the token's counter. A failover (Sentinel, Cluster), a
//     restart or an allkeys eviction policy can, and then data can be lost. If
//     one can happen, use instead: lockcheck code redis --part version-check
//     Against a restart, persistence is enough. Turning it on wrongly empties
//     Redis, so follow docs/guides/adopt-fencing.md#fence-with-redis.
//   - One call covers one row. Two calls are not atomic, as a transfer must be.
//   - Every writer uses this lock and these two statements.
//   - The lease is not renewed. A job that outlasts it may get ErrLockLost.
//   - Against a failover of PostgreSQL, commits wait for a synchronous standby.
//
// Before you deploy this, change the lock service or restore a backup, read
// docs/guides/adopt-fencing.md in lockcheck's manual.
//
// A lost counter starts again at 1, so every call fails with ErrLockLost until
// the counter reaches the row's max_token. To reseed it, stop the writers, and
// run this for each row, here one with id 1 and max_token 500:
//
//	redis-cli SET {account:1}:token 500
//
// Schema:
//
//	CREATE TABLE accounts (id bigint PRIMARY KEY, balance bigint NOT NULL,
//	                       max_token bigint NOT NULL DEFAULT 0);
package accounts

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/redis/go-redis/v9"
)

// KEYS are the lock and its counter. ARGV are the owner and the lease in ms.
// acquire accepts its own grant, because go-redis retries a lost response.
// It returns the token as a string, because Lua rounds numbers above 2^53.
const (
	acquire = `redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2])
		if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
		redis.call('INCR', KEYS[2])
		return redis.call('GET', KEYS[2])`
	release = `if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
		return redis.call('DEL', KEYS[1])`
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
func Update(ctx context.Context, rdb redis.Scripter, db *pgxpool.Pool, id int64,
	lease time.Duration, job func(balance int64) (int64, error)) error {
	// If you rename the lock, keep the counter's name, or tokens start again at 1.
	// A cluster needs both in one slot, so put {account:ID} in the new name.
	lock := fmt.Sprint("account:", id)
	counter := fmt.Sprintf("{account:%d}:token", id)
	keys := []string{lock, counter}
	owner := rand.Text()

	// Even an acquire that returns an error may have been granted.
	defer func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
		defer cancel()
		rdb.Eval(ctx, release, keys, owner) // if this fails, the lease expires
	}()
	wait, cancel := context.WithTimeout(ctx, MaxWait)
	defer cancel()
	var token int64
	for token == 0 {
		var err error
		token, err = rdb.Eval(wait, acquire, keys, owner, lease.Milliseconds()).Int64()
		if err != nil {
			return fmt.Errorf("%w: %w", ErrNotAcquired, err)
		} else if token == 0 {
			time.Sleep(50 * time.Millisecond)
		}
	}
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
