// Package accounts updates a balance in Consul's KV store under api.Lock.
//
// Conditions:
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

// ErrLockLost means that the job wrote nothing. After other errors it may have.
var ErrLockLost = errors.New("lock lost")

// Update replaces the value of an existing key with the result of job.
func Update(ctx context.Context, consul *api.Client, key string,
	job func(balance []byte) []byte) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel() // stops the renewals
	sessions, w := consul.Session(), new(api.WriteOptions).WithContext(ctx)
	// The check in the write makes a lock-delay unnecessary; 0 would mean 15s.
	entry := &api.SessionEntry{TTL: "60s", LockDelay: time.Millisecond}
	session, _, err := sessions.CreateNoChecks(entry, w)
	if err != nil {
		return err
	}
	defer func() { _, _ = sessions.Destroy(session, nil) }()
	go func() { _ = sessions.RenewPeriodic(entry.TTL, session, w, nil) }()
	lockKey := key + "/.lock"
	lock, err := consul.LockOpts(&api.LockOptions{Key: lockKey, Session: session})
	if err != nil {
		return err
	}
	if held, err := lock.Lock(ctx.Done()); held == nil {
		return errors.Join(err, ctx.Err())
	}
	defer func() { _ = lock.Unlock() }()
	q := (&api.QueryOptions{RequireConsistent: true}).WithContext(ctx)
	pair, _, err := consul.KV().Get(key, q)
	if pair == nil {
		return errors.Join(errors.New("cannot read "+key), err)
	}
	ok, _, _, err := consul.KV().Txn(api.KVTxnOps{
		{Verb: api.KVCheckSession, Key: lockKey, Session: session},
		{Verb: api.KVSet, Key: key, Value: job(pair.Value)},
	}, q)
	if err == nil && !ok {
		return ErrLockLost
	}
	return err
}
