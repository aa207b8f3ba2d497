//go:build ci

package main

import (
	"context"
	"fmt"
	"net"
	"slices"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"

	"lockcheck/cmd/lockcheck-live/internal/server"
)

// everyCaller puts a recipe through the callers that [recipeWorker] lists. After each, the
// balance must match the outcome, the lock must be free, and both workers must still work.
func (r *recipeRun) everyCaller(t *testing.T, command []string) {
	a, b := startRecipeWorker(t, command, r.storage, r.service), startRecipeWorker(t, command, r.storage, r.service)
	call := func(w *recipeWorker, caller string, id int, want ...string) {
		t.Helper()
		w.startAs(caller, id, 1, recipePatience)
		if w.finish(t); want != nil && !slices.Contains(want, w.outcome) {
			t.Fatalf("caller %s: got %s, want one of %v", caller, w.outcome, want)
		}
	}
	settled := func(after string, id, stored int) {
		t.Helper()
		t.Logf("%s: %s", after, a.outcome)
		call(b, "pooled", id, "acknowledged")
		call(a, "pooled", id, "acknowledged")
		if got := r.balance(t, id) - 2; got != stored {
			t.Errorf("%s: %d updates were stored, want %d", after, got, stored)
		}
	}
	for _, c := range []struct {
		caller string
		jobs   int
		want   []string // nil: any outcome
		notIn  []string // the extensions of the languages that have no such caller
	}{
		// A pgx pool and Consul's client always commit.
		{"manual", 1, []string{"refused", "acknowledged"}, []string{".go"}},
		{"transaction", 1, []string{"refused"}, []string{".go"}},
		{"throws", 1, []string{"thrown"}, nil},
		{"cancelled", 1, nil, nil},
		{"ended", 1, nil, []string{".py", ".mjs"}},
		{"careless", 1, []string{"refused"}, []string{".go", ".java", ".py"}},
		{"threads", 8, []string{"acknowledged"}, nil},
	} {
		if slices.Contains(c.notIn, r.extension) {
			continue
		}
		id := r.openAccount(t)
		if call(a, c.caller, id, c.want...); a.outcome != "acknowledged" {
			c.jobs = 0
		}
		settled(c.caller, id, c.jobs)
	}

	call(a, "pooled", r.accounts+1, "missing")
	settled("a missing row", r.openAccount(t), 0)

	id := r.openAccount(t)
	b.startAs("pooled", id, 1, recipePatience)
	b.await(t, nil)
	call(a, "impatient", id, "busy")
	b.finish(t)
	settled("a lock that stays taken", id, 1)

	if r.versioned {
		id, attempts := r.openAccount(t), 0
		a.startAs("pooled", id, 1, recipePatience)
		for a.await(t, nil); a.computing && attempts < 10; a.await(t, nil) {
			attempts++
			r.exec(t, "UPDATE accounts SET version = version + 1")
			a.proceed()
		}
		if attempts != 5 || a.outcome != "rejected" {
			t.Fatalf("endless conflicts: %q after %d attempts, want rejected after 5", a.outcome, attempts)
		}
		settled("endless conflicts", id, 0)
	}

	if r.service != "" { // the guard is a column, which a migration may have left NULL
		id, column := r.openAccount(t), "max_token"
		if r.versioned {
			column = "version"
		}
		r.exec(t, fmt.Sprintf("ALTER TABLE accounts ALTER %s DROP NOT NULL; UPDATE accounts SET %[1]s = NULL WHERE id = %d", column, id))
		if call(a, "pooled", id); a.outcome == "rejected" || a.hasRead {
			t.Errorf("%s is NULL: got %s, want an error that invites no retry", column, a.outcome)
		}
	}
}

func (r *recipeRun) exec(t *testing.T, statement string) {
	_, err := r.db.Exec(statement)
	noError(t, err)
}

// failoverTrial pauses A after its read, and promotes a Redis replica that has not seen A's
// lock. B acquires the lock there and updates the balance, and then A resumes.
func (r *recipeRun) failoverTrial(t *testing.T, command []string) error {
	ctx, cancel := context.WithTimeout(t.Context(), recipePatience)
	defer cancel()
	start := func() *redis.Client {
		client := redis.NewClient(&redis.Options{Addr: startServer(t, server.Redis).Addr, ReadTimeout: recipePatience})
		t.Cleanup(func() { _ = client.Close() })
		return client
	}
	primary, replica, link := start(), start(), newStepGate(t)
	a := startRecipeWorker(t, command, r.storage, primary.Options().Addr)
	b := startRecipeWorker(t, command, r.storage, replica.Options().Addr)
	host, port, err := net.SplitHostPort(link.listen(t, primary.Options().Addr))
	noError(t, err)
	noError(t, replica.Do(ctx, "REPLICAOF", host, port).Err())
	noError(t, server.Poll(ctx, func() (bool, error) {
		info, err := replica.Info(ctx, "replication").Result()
		return strings.Contains(info, "master_link_status:up"), err
	}))
	link.hold()

	id := r.openAccount(t)
	a.start(id, 1, recipePatience)
	a.await(t, nil)
	noError(t, replica.Do(ctx, "REPLICAOF", "NO", "ONE").Err())
	b.start(id, 2, recipePatience)
	b.await(t, nil)
	if !a.computing || !b.computing {
		return fmt.Errorf("the failover did not give the lock two holders: A %s, B %s", a.outcome, b.outcome)
	}
	noError(t, primary.Del(ctx, fmt.Sprint("account:", id)).Err()) // as when it rejoins, so that A's release fails
	b.finish(t)
	a.finish(t)
	if a.outcome != "acknowledged" || b.outcome != "acknowledged" {
		return fmt.Errorf("a job failed in the failover: A %s, B %s", a.outcome, b.outcome)
	}
	if balance := r.balance(t, id); balance != 3 {
		return fmt.Errorf("%w in a failover: balance %d", errLostUpdate, balance)
	}
	return nil
}
