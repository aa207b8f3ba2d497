//go:build ci

package main

import (
	"fmt"
	"os"
	"os/exec"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"

	"lockcheck/cmd/lockcheck-live/internal/server"
)

var etcdFixes = []fixTrial{
	{"etcd: the Go client", onEtcd(tryEtcdToken, tryIsOwner, tryEtcdSessions, tryLateDelete), []string{
		"Use the create revision of Mutex.Key() as the token; for data in etcd, put Mutex.IsOwner() in each transaction.",
		"Use the create revision of your own key as the token.",
		"every holder uses its key's create revision",
		"every holder uses the granting response's revision",
		"use one session per client",
		"an exiting client closes its session",
		"use one session per attempt",
		"the delete compares the key's revision",
	}},
	{"etcdctl", onEtcd(tryEtcdctl), []string{
		"Use the create revision of $ETCD_LOCK_KEY as the token, not ETCD_LOCK_REV.",
		"use the create revision from `etcdctl get $ETCD_LOCK_KEY -w fields` as the token, and let storage reject stale tokens",
	}},
	{"python-etcd3", onEtcd(tryPythonEtcd3), []string{
		"Get lock.key once and, if its value is lock.uuid, use its create_revision as the token.",
	}},
}

// etcdLock takes the mutex "lock".
type etcdLock struct {
	*clientv3.Client
	t *testing.T
}

func onEtcd(races ...func(*testing.T, etcdLock)) func(*testing.T) {
	return func(t *testing.T) {
		client := must(clientv3.NewFromURL(startServer(t, server.Etcd.Stock()).Addr))(t)
		defer func() { _ = client.Close() }()
		for _, race := range races {
			race(t, etcdLock{client, t})
		}
	}
}

func (e etcdLock) session() *concurrency.Session { return must(concurrency.NewSession(e.Client))(e.t) }

// takeOver ends the leases of all clients in the queue, and locks.
func (e etcdLock) takeOver(s *concurrency.Session) *concurrency.Mutex {
	for _, key := range e.queue().Kvs {
		must(e.Revoke(e.t.Context(), clientv3.LeaseID(key.Lease)))(e.t)
	}
	mutex := concurrency.NewMutex(s, "lock")
	noError(e.t, mutex.TryLock(e.t.Context()))
	return mutex
}

func (e etcdLock) acquires(s *concurrency.Session) bool {
	return concurrency.NewMutex(s, "lock").TryLock(e.t.Context()) == nil
}

func (e etcdLock) queue() *clientv3.GetResponse {
	return must(e.Get(e.t.Context(), "lock/", clientv3.WithPrefix()))(e.t)
}

// revisions are the two tokens that a holder can choose from.
type revisions struct{ created, header int64 }

// hold waits for the lock, and releases it.
func (e etcdLock) hold() (revisions, error) {
	session, err := concurrency.NewSession(e.Client)
	if err != nil {
		return revisions{}, err
	}
	mutex := concurrency.NewMutex(session, "lock")
	if err := mutex.Lock(e.t.Context()); err != nil {
		return revisions{}, err
	}
	own, err := e.Get(e.t.Context(), mutex.Key())
	if err != nil {
		return revisions{}, err
	}
	return revisions{own.Kvs[0].CreateRevision, mutex.Header().Revision}, session.Close()
}

// compareTokens queues a holder, and a Go client behind it, while a third client has the lock.
func (e etcdLock) compareTokens(holder func() (revisions, error)) {
	t := e.t
	third := e.takeOver(e.session())
	var tokens [2]revisions
	done := make(chan error, len(tokens))
	for i, hold := range []func() (revisions, error){holder, e.hold} {
		go func() {
			var err error
			tokens[i], err = hold()
			done <- err
		}()
		await(t, func() bool { return len(e.queue().Kvs) == i+2 })
	}
	noError(t, third.Unlock(t.Context()))
	for range tokens {
		noError(t, <-done)
	}

	older, newer := tokens[0], tokens[1]
	expectHarm(t, "mixed revisions", staleWriteLands(t, older.header, newer.created))
	expectNoHarm(t, "create revisions", staleWriteLands(t, older.created, newer.created))
	expectNoHarm(t, "the responses' revisions", staleWriteLands(t, older.header, newer.header))
}

func tryEtcdToken(_ *testing.T, e etcdLock) { e.compareTokens(e.hold) }

func tryEtcdctl(t *testing.T, e etcdLock) {
	e.compareTokens(func() (r revisions, err error) {
		const job = `echo $ETCD_LOCK_REV; etcdctl get $ETCD_LOCK_KEY -w fields | sed -n 's/"CreateRevision" ://p'`
		cmd := exec.CommandContext(t.Context(), "etcdctl", "lock", "--ttl", "600", "lock", "--", "sh", "-c", job)
		cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "ETCDCTL_ENDPOINTS=" + e.Endpoints()[0]}
		output, err := cmd.Output()
		if err == nil {
			_, err = fmt.Sscan(string(output), &r.header, &r.created)
		}
		return r, err
	})
}

// A writes to etcd after B.
func tryIsOwner(t *testing.T, e etcdLock) {
	expectCure(t, "IsOwner", func(fixed bool) bool {
		writes := func(m *concurrency.Mutex) bool {
			txn := e.Txn(t.Context())
			if fixed {
				txn = txn.If(m.IsOwner())
			}
			return must(txn.Then(clientv3.OpPut("data", m.Key())).Commit())(t).Succeeded
		}
		a := e.takeOver(e.session())
		b := e.takeOver(e.session())
		return !writes(b) || writes(a)
	})
}

func tryEtcdSessions(t *testing.T, e etcdLock) {
	a := e.session()
	e.takeOver(a)
	expectHarm(t, "a shared session", e.acquires(a))
	expectNoHarm(t, "a session for each client", e.acquires(e.session()))

	expectCure(t, "Close", func(fixed bool) bool {
		if fixed {
			noError(t, a.Close())
		}
		return !e.acquires(e.session())
	})
}

// A's Unlock times out, and its retry succeeds. The first delete arrives during A's next hold.
func tryLateDelete(t *testing.T, e etcdLock) {
	grantedTwice := func(first, second *concurrency.Session, compares bool) bool {
		mutex := e.takeOver(first)
		late := e.Txn(t.Context())
		if compares {
			late = late.If(mutex.IsOwner())
		}
		late = late.Then(clientv3.OpDelete(mutex.Key()))
		noError(t, mutex.Unlock(t.Context()))
		e.takeOver(second)
		must(late.Commit())(t)
		return e.acquires(e.session())
	}
	expectCure(t, "comparison", func(fixed bool) bool {
		kept := e.session()
		return grantedTwice(kept, kept, fixed)
	})
	expectNoHarm(t, "a session for each attempt", grantedTwice(e.session(), e.session(), false))
}

func tryPythonEtcd3(t *testing.T, e etcdLock) {
	expectCure(t, "comparison with lock.uuid", func(fixed bool) bool {
		cmd := exec.Command(python(t)+"/venv/bin/python", "testdata/fixes/etcd3_token.py", e.Endpoints()[0], fmt.Sprint(fixed))
		var early, late, successor int64
		must(fmt.Sscan(string(must(cmd.Output())(t)), &early, &late, &successor))(t)
		return staleWriteLands(t, early, successor) || staleWriteLands(t, late, successor)
	})
}
