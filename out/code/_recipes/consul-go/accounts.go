// Package accounts updates a balance in Consul's KV store under api.Lock.
//
// Conditions:
//   - One call covers one key. Two calls are not atomic, as a transfer must be.
//   - The data is in Consul, and every write's transaction checks the session.
//   - Each hold creates its own session. api.Lock hides the one that it would
//     create, and the one in the lock's key may already be the next holder's.
package accounts

import (
	"context"
	"errors"
	"time"

	"github.com/hashicorp/consul/api"
)

// MaxWait limits the wait for the lock.
var MaxWait = 10 * time.Second

// After these errors or its own, the job wrote nothing. Otherwise it may have.
var (
	ErrNotAcquired = errors.New("lock not acquired")
	ErrLockLost    = errors.New("lock lost")
	ErrNoAccount   = errors.New("no such account")
)

// Update replaces the value of an existing key with the result of job.
func Update(ctx context.Context, consul *api.Client, key string,
	job func(balance []byte) ([]byte, error)) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel() // stops the renewals
	sessions, w := consul.Session(), new(api.WriteOptions).WithContext(ctx)
	// The check in the write makes a lock-delay unnecessary; 0 would mean 15s.
	entry := &api.SessionEntry{TTL: "60s", LockDelay: time.Millisecond}
	session, _, err := sessions.CreateNoChecks(entry, w)
	if err != nil {
		return err
	}
	defer func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
		defer cancel()
		_, _ = sessions.Destroy(session, w.WithContext(ctx))
	}()
	go func() { _ = sessions.RenewPeriodic(entry.TTL, session, w, nil) }()
	lockKey := key + "/.lock"
	lock, err := consul.LockOpts(&api.LockOptions{Key: lockKey, Session: session,
		LockWaitTime: time.Second}) // how often a waiter checks its deadline
	if err != nil {
		return err
	}
	wait, stop := context.WithTimeout(ctx, MaxWait)
	defer stop()
	if held, err := lock.Lock(wait.Done()); held == nil {
		return errors.Join(ErrNotAcquired, err, wait.Err())
	}
	defer func() {
		cancel() // Unlock has no timeout; if it hangs, the session must expire
		_ = lock.Unlock()
	}()
	q := (&api.QueryOptions{RequireConsistent: true}).WithContext(ctx)
	pair, _, err := consul.KV().Get(key, q)
	if err != nil {
		return err
	} else if pair == nil {
		return ErrNoAccount
	}
	balance, err := job(pair.Value)
	if err != nil {
		return err
	}
	// The index rejects the write if the key was changed without this lock: if it
	// was deleted and put again, or while the lock is being renamed.
	ok, _, _, err := consul.KV().Txn(api.KVTxnOps{
		{Verb: api.KVCheckSession, Key: lockKey, Session: session},
		{Verb: api.KVCAS, Key: key, Value: balance, Index: pair.ModifyIndex},
	}, q)
	if err == nil && !ok {
		return ErrLockLost
	}
	return err
}
