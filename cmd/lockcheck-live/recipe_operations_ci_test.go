//go:build ci

package main

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/consul/api"
	clientv3 "go.etcd.io/etcd/client/v3"

	"lockcheck/cmd/lockcheck-live/internal/server"
	"lockcheck/model/effort"
)

// TestRecipeOperations changes a row or the lock's name while a job of a fenced recipe runs.
func TestRecipeOperations(t *testing.T) {
	t.Parallel()
	// By recipe, the start of its lock's name. Redisson's recipe does not allow another.
	prefixes := map[string]string{"etcd-go": "/accounts/", "curator": "/accounts/", "kazoo": "/accounts/", "redis": "account:", "redisson": ""}
	for name, prefix := range prefixes {
		t.Run(name, func(t *testing.T) {
			if name != "etcd-go" && name != "kazoo" {
				effort.SkipBelow(t, effort.Extended)
			}
			c := recipeCases[name]
			file, text := printRecipe(t, name)
			r := newRecipeRun(t, c, text)
			a := startRecipeWorker(t, buildRecipe(t, c.worker, file, text, true), r.storage, r.service)
			t.Run("row inserted again", func(t *testing.T) { r.keepsReinsertedRow(t, a) })
			if prefix == "" {
				return
			}

			renamed := replaceOnce(t, text, `"`+prefix, `"/renamed/`)
			b := startRecipeWorker(t, buildRecipe(t, c.worker, file, renamed, false), r.storage, r.service)
			t.Run("renamed lock", func(t *testing.T) {
				r.rejectsOlderHolder(t, a, b)
				r.rejectsOlderHolder(t, b, a)
			})
			if c.service == server.Etcd {
				t.Run("two names granted at once", func(t *testing.T) { r.survivesGrantsAtOneRevision(t, a, b) })
			}
		})
	}
}

// The model's guard in-store checks only the lock. The recipes with that guard also check that the
// row is unchanged, because the lock does not exclude a DELETE, or a holder of another name.
func TestInStoreRecipeOperations(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	renamings := map[string]*strings.Replacer{
		"consul-go": strings.NewReplacer("/.lock", "/.renamed"),
		"row-lease": strings.NewReplacer("VALUES (%(id)s", "VALUES (-%(id)s", "leases WHERE id = %", "leases WHERE id = -%"),
	}
	for name, renaming := range renamings {
		t.Run(name, func(t *testing.T) {
			c := recipeCases[name]
			file, text := printRecipe(t, name)
			r := newRecipeRun(t, c, text)
			a := startRecipeWorker(t, buildRecipe(t, c.worker, file, text, true), r.storage, r.service)
			b := startRecipeWorker(t, buildRecipe(t, c.worker, file, renaming.Replace(text), false), r.storage, r.service)

			t.Run("row inserted again", func(t *testing.T) { r.keepsReinsertedRow(t, a) })
			t.Run("renamed lock", func(t *testing.T) {
				id := r.openAccount(t)
				a.startAndRead(t, id, 1)
				b.runJob(t, id, 2, "acknowledged")
				a.finishAs(t, "rejected")
				r.expectBalance(t, id, 2)
			})
			t.Run("lock lost but row unchanged", func(t *testing.T) {
				id := r.openAccount(t)
				a.startAndRead(t, id, 1)
				noError(t, r.expire(id))
				a.finishAs(t, "rejected")
				r.expectBalance(t, id, 0)
			})
		})
	}
}

// The advisory lock's job also locks its row, so other writers wait for it.
func TestAdvisoryRecipeOperations(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	c := recipeCases["pg-advisory"]
	file, text := printRecipe(t, "pg-advisory")
	r := newRecipeRun(t, c, text)
	renamed := replaceOnce(t, text, "xact_lock(?)", "xact_lock(-?)")
	a := startRecipeWorker(t, buildRecipe(t, c.worker, file, text, true), r.storage, r.service)
	b := startRecipeWorker(t, buildRecipe(t, c.worker, file, renamed, false), r.storage, r.service)

	id := r.openAccount(t)
	a.startAndRead(t, id, 1)
	_, err := r.db.Exec("DELETE FROM accounts WHERE id IN (SELECT id FROM accounts FOR UPDATE NOWAIT)")
	if err == nil || !strings.Contains(err.Error(), "could not obtain lock") {
		t.Fatalf("a DELETE during the job got the error %v, want it to find the row locked", err)
	}
	b.startAs("impatient", id, 2, recipePatience)
	b.finishAs(t, "busy")
	a.finishAs(t, "acknowledged")
	b.runJob(t, id, 2, "acknowledged")
	r.expectBalance(t, id, 3)
}

// A row that is inserted again has another version, so the job runs again on the new balance.
func TestVersionCheckOnReinsertedRow(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	for _, name := range []string{"redsync", "redis-py", "node-redlock", "spring-redis"} {
		t.Run(name, func(t *testing.T) {
			_, text := printRecipe(t, name)
			r := newRecipeRun(t, recipeCases[name], text)
			w := startRecipeWorker(t, recipeCommand(t, name), r.storage, r.service)

			id := r.openAccount(t)
			w.startAndRead(t, id, 1)
			r.reinsert(t, id, 100)
			w.finishAs(t, "acknowledged")
			r.expectBalance(t, id, 101)
		})
	}
}

// kazoo's Lock ignores Curator's znodes, so only their tokens keep the two recipes apart.
func TestKazooBesideCurator(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	_, text := printRecipe(t, "curator")
	r := newRecipeRun(t, recipeCases["curator"], text)
	curator := startRecipeWorker(t, recipeCommand(t, "curator"), r.storage, r.service)
	kazoo := startRecipeWorker(t, recipeCommand(t, "kazoo"), r.storage, r.service)
	r.rejectsOlderHolder(t, curator, kazoo)
}

// With the latest versions of its dependencies, python-etcd3 fails on import and on a busy lock.
func TestPythonEtcd3Versions(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	file, text := printRecipe(t, "python-etcd3")
	install := regexp.MustCompile(`pip install (etcd3.*)`).FindStringSubmatch(text)
	if install == nil {
		t.Fatal("the recipe names no versions")
	}
	installed := strings.Fields(readFile(t, "testdata/recipes", "requirements.txt"))
	for pin := range strings.FieldsSeq(install[1]) {
		if !slices.Contains(installed, pin) {
			t.Fatalf("the recipe names %s, but the test has %v", pin, installed)
		}
	}

	c := recipeCase{worker: "etcd3_worker.py", service: server.Etcd}
	r := newRecipeRun(t, c, text)
	command := buildRecipe(t, c.worker, file, text, true)
	a := startRecipeWorker(t, command, r.storage, r.service)
	b := startRecipeWorker(t, command, r.storage, r.service)

	id := r.openAccount(t)
	a.startAndRead(t, id, 1)
	b.startAs("impatient", id, 2, recipePatience)
	b.finishAs(t, "busy")
	a.finishAs(t, "acknowledged")
	b.runJob(t, id, 2, "acknowledged")
	r.expectBalance(t, id, 3)
}

func (r *recipeRun) keepsReinsertedRow(t *testing.T, w *recipeWorker) {
	id := r.openAccount(t)
	w.startAndRead(t, id, 1)
	r.reinsert(t, id, 100)
	w.finishAs(t, "rejected")
	r.expectBalance(t, id, 100)

	w.runJob(t, id, 1, "acknowledged")
	r.expectBalance(t, id, 101)
}

// reinsert deletes an account and creates it again, without its lock.
func (r *recipeRun) reinsert(t *testing.T, id, balance int) {
	if r.consul == nil {
		r.exec(t, fmt.Sprintf("DELETE FROM accounts WHERE id = %d; INSERT INTO accounts (id, balance) VALUES (%[1]d, %d)", id, balance))
		return
	}
	key := fmt.Sprint(id)
	_, err := r.consul.KV().Delete(key, nil)
	noError(t, err)
	_, err = r.consul.KV().Put(&api.KVPair{Key: key, Value: fmt.Append(nil, balance)}, nil)
	noError(t, err)
}

// rejectsOlderHolder lets two workers, whose locks do not exclude each other, read the same balance.
func (r *recipeRun) rejectsOlderHolder(t *testing.T, older, newer *recipeWorker) {
	id := r.openAccount(t)
	older.startAndRead(t, id, 1)
	newer.startAndRead(t, id, 2)
	older.finishAs(t, "rejected")
	newer.finishAs(t, "acknowledged")
	r.expectBalance(t, id, 2)
}

// survivesGrantsAtOneRevision holds both names of an etcd lock with one lease, and revokes it
// when A and B wait. Both then acquire at the same revision, which must not be their token.
func (r *recipeRun) survivesGrantsAtOneRevision(t *testing.T, a, b *recipeWorker) {
	ctx, cancel := context.WithTimeout(t.Context(), recipePatience)
	defer cancel()
	etcd, err := clientv3.New(clientv3.Config{Endpoints: []string{r.service}})
	noError(t, err)
	defer func() { _ = etcd.Close() }()
	lease, err := etcd.Grant(ctx, int64(recipePatience.Seconds()))
	noError(t, err)

	id := r.openAccount(t)
	enqueue := func(w *recipeWorker, prefix string, amount int) {
		queue := fmt.Sprint(prefix, id, "/")
		_, err := etcd.Put(ctx, queue+"holder", "", clientv3.WithLease(lease.ID))
		noError(t, err)
		w.start(id, amount, recipePatience)
		noError(t, server.Poll(ctx, func() (bool, error) {
			keys, err := etcd.Get(ctx, queue, clientv3.WithPrefix())
			return err == nil && keys.Count == 2, err
		}))
	}
	enqueue(a, "/accounts/", 1)
	enqueue(b, "/renamed/", 2)
	_, err = etcd.Revoke(ctx, lease.ID)
	noError(t, err)

	// Both try to read before either writes. A has the older key, whichever reads first.
	a.await(t, nil)
	b.await(t, nil)
	a.finishAs(t, "rejected")
	b.finishAs(t, "acknowledged")
	r.expectBalance(t, id, 2)
}

// largeCounter has the size of a Snowflake id. Lua would round its successors.
const largeCounter int64 = 1 << 60

func TestRedisRecipeWithLargeCounter(t *testing.T) {
	t.Parallel()
	_, text := printRecipe(t, "redis")
	r := newRecipeRun(t, recipeCases["redis"], text)
	command := recipeCommand(t, "redis")
	a := startRecipeWorker(t, command, r.storage, r.service)
	b := startRecipeWorker(t, command, r.storage, r.service)
	id := r.openAccount(t)
	dialRedis(t, r.service).do("SET", fmt.Sprintf("{account:%d}:token", id), largeCounter)

	a.startAndRead(t, id, 1)
	noError(t, r.expire(id))
	b.runJob(t, id, 2, "acknowledged")
	a.finishAs(t, "rejected")
	r.expectBalance(t, id, 2)
}
