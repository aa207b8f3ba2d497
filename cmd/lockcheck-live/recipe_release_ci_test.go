//go:build ci

package main

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/redis/go-redis/v9"

	"lockcheck/cmd/lockcheck-live/internal/proxy"
	"lockcheck/cmd/lockcheck-live/internal/server"
	"lockcheck/model/effort"
)

// shortLease is client A's lease. A rival waits for 45 s, so it outlasts a lease that expires,
// but neither one that is still renewed nor A's ZooKeeper session.
const shortLease = time.Second

// shortenLease does the same for the recipes that have their lease in their text.
var shortenLease = strings.NewReplacer("Grant(wait, 60)", "Grant(wait, 1)", `TTL: "60s"`, `TTL: "1s"`)

// A mishap is what happens to A's call while one of its messages is held.
type mishap struct {
	name               string
	cancel, disconnect bool
}

var mishaps = []mishap{
	{name: "cancelled", cancel: true},
	{name: "disconnected", disconnect: true},
	{name: "cancelled and disconnected", cancel: true, disconnect: true},
}

// TestRecipesLeaveNoLock disturbs a call at each of its messages to the lock service, with the
// lock free and with it taken. A rival must then acquire the lock while the first client lives on.
func TestRecipesLeaveNoLock(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	ownLocks := maps.Clone(recipeCases)
	maps.DeleteFunc(ownLocks, func(_ string, c recipeCase) bool { return c.guards["comparison"] != nil }) // the version checks
	concurrently(t, 3, ownLocks, func(t *testing.T, c recipeCase) {
		file, text := printRecipe(t, filepath.Base(t.Name()))
		r := newRecipeRun(t, c, text)
		printed := buildRecipe(t, c.worker, file, text, true)
		shortened := printed
		if edited := shortenLease.Replace(text); edited != text {
			shortened = buildRecipe(t, c.worker, file, edited, false)
		}

		start := func(t *testing.T) *releaseTrial {
			trial := &releaseTrial{recipeRun: r, gate: newStepGate(t)}
			storage, service := r.storage, trial.gate.listen(t, r.service)
			if service == "" {
				storage = trial.gate.listen(t, r.storage)
			}
			trial.a = startRecipeWorker(t, shortened, storage, service)
			trial.rival = startRecipeWorker(t, printed, r.storage, r.service)
			return trial
		}
		if c.service == server.ZooKeeper {
			t.Run("cancelled in the queue", func(t *testing.T) { start(t).cancelInQueue(t) })
		}
		t.Run("at each message", func(t *testing.T) { start(t).everyMessage(t) })
	})
}

// releaseTrial is client A, whose messages to the lock service pass a gate, and its rival.
type releaseTrial struct {
	*recipeRun
	gate     *stepGate
	a, rival *recipeWorker
}

func (r *releaseTrial) everyMessage(t *testing.T) {
	r.a.start(r.openAccount(t), 1, shortLease) // so that no trial counts the messages that connect it
	r.a.finish(t)
	for _, m := range mishaps {
		for _, taken := range []bool{false, true} {
			step := recipeStep{cmp.Or(r.service, r.storage), 1}
			for r.disturb(t, step, m, taken) {
				step.message++
			}
			t.Logf("%s, lock taken %v: %d messages", m.name, taken, step.message-1)
			if !taken && step.message <= 4 {
				t.Errorf("only %d messages were disturbed", step.message-1)
			}
		}
	}
}

// disturb reports whether A's call has that step. If the lock is taken, A's wait times out.
func (r *releaseTrial) disturb(t *testing.T, step recipeStep, m mishap, taken bool) (reached bool) {
	id, caller := r.openAccount(t), "fresh"
	if taken {
		r.rival.startAndRead(t, id, 2)
		caller = "hasty"
	}
	trapped := r.gate.arm(step)
	r.a.startAs(caller, id, 1, shortLease)
	for !reached && r.a.outcome == "" {
		r.a.proceed()
		reached = r.a.await(t, trapped)
	}
	if reached && m.cancel {
		r.a.cancel(t)
	}
	if reached && m.disconnect {
		r.gate.drop(step.server)
	}
	r.gate.open()
	r.a.finish(t)
	if taken {
		r.rival.finishAs(t, "acknowledged")
	}
	r.rivalAcquires(t, id, fmt.Sprintf("A was %s at %v (lock taken: %v)", m.name, step, taken))
	return reached
}

// cancelInQueue cancels A while it waits behind the rival's znode.
func (r *releaseTrial) cancelInQueue(t *testing.T) {
	conn, _, err := zk.Connect([]string{r.service}, recipePatience, zk.WithLogInfo(false))
	noError(t, err)
	defer conn.Close()
	ctx, cancel := context.WithTimeout(t.Context(), recipePatience)
	defer cancel()

	id := r.openAccount(t)
	r.rival.startAndRead(t, id, 2)
	r.a.start(id, 1, shortLease)
	noError(t, server.Poll(ctx, func() (bool, error) {
		queue, _, err := conn.Children(fmt.Sprint("/accounts/", id))
		return len(queue) == 2, err
	}))
	r.a.cancel(t)
	r.a.finish(t)
	r.rival.finishAs(t, "acknowledged")
	r.rivalAcquires(t, id, "A was cancelled in the queue")
	r.expectBalance(t, id, 4)
}

func (r *releaseTrial) rivalAcquires(t *testing.T, id int, after string) {
	t.Helper()
	r.rival.start(id, 2, recipePatience)
	if r.rival.finish(t); r.rival.outcome != "acknowledged" {
		t.Fatalf("%s, and its outcome was %s; the rival's is %s", after, r.a.outcome, r.rival.outcome)
	}
}

// The outage ends only after the call has returned, so a call that waits for ZooKeeper hangs.
func TestKazooRecipeGivesUpInAnOutage(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	_, text := printRecipe(t, "kazoo")
	r := newRecipeRun(t, recipeCase{worker: "kazoo_worker.py"}, text)
	zooKeeper := startServer(t, server.ZooKeeper)
	w := startRecipeWorker(t, recipeCommand(t, "kazoo"), r.storage, zooKeeper.Addr)
	id := r.openAccount(t)
	w.runJob(t, id, 1, "acknowledged")

	// As the recipe says, the row's znode remains, and may be deleted.
	admin := dialZooKeeper(t, zooKeeper.Addr)
	await(t, func() bool { return admin.Delete(fmt.Sprint("/accounts/", id), -1) == nil })
	admin.Close()

	zooKeeper.Stop()
	w.startAs("impatient", id, 1, recipePatience)
	w.finishAs(t, "busy")
	noError(t, zooKeeper.Restart())
	w.runJob(t, id, 1, "acknowledged")
	r.expectBalance(t, id, 2)
}

// Redisson's lock is reentrant, so a thread's next call joins the hold whose release was lost.
// If that call released only once, a busy thread would extend the old hold for ever.
func TestRedissonRecipeEndsALostHold(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	_, text := printRecipe(t, "redisson")
	r := newRecipeRun(t, recipeCases["redisson"], text)
	w := startRecipeWorker(t, recipeCommand(t, "redisson"), r.storage, r.service)
	client := redis.NewClient(&redis.Options{Addr: r.service, ReadTimeout: recipePatience})
	defer func() { _ = client.Close() }()
	id := r.openAccount(t)
	isTaken := func() bool {
		keys, err := client.Exists(t.Context(), fmt.Sprint("account:", id)).Result()
		noError(t, err)
		return keys == 1
	}

	w.startAndRead(t, id, 1)
	noError(t, client.ACLSetUser(t.Context(), "default", "-@scripting").Err()) // the release is a script
	w.finishAs(t, "acknowledged")
	noError(t, client.ACLSetUser(t.Context(), "default", "+@scripting").Err())
	if !isTaken() {
		t.Fatal("the release was not lost")
	}

	w.runJob(t, id, 1, "acknowledged")
	if isTaken() {
		t.Error("the lock is still taken after the next call")
	}
}

// Consul's Unlock has no timeout, and the renewals use other connections.
func TestConsulRecipeStopsRenewingBeforeItsRelease(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	c := recipeCases["consul-go"]
	file, text := printRecipe(t, "consul-go")
	r := &releaseTrial{recipeRun: newRecipeRun(t, c, text)}
	lost := make(chan struct{})
	tap, err := proxy.NewTap(r.storage, func(chunk proxy.Chunk) {
		if bytes.Contains(chunk.Data, []byte("release=")) {
			close(lost)
		} else if chunk.Err == nil {
			chunk.Forward()
		}
	})
	noError(t, err)
	defer tap.Close()
	// This lease must also last through A's job, or A might never release.
	r.a = startRecipeWorker(t, buildRecipe(t, c.worker, file, replaceOnce(t, text, `"60s"`, `"10s"`), false), tap.Addr(), "")
	r.rival = startRecipeWorker(t, recipeCommand(t, "consul-go"), r.storage, "")

	id := r.openAccount(t)
	r.a.startAndRead(t, id, 1)
	r.a.proceed()
	if !r.a.await(t, lost) {
		t.Fatalf("A sent no release: %s", r.a.outcome)
	}
	r.rivalAcquires(t, id, "A's release got no response")
}
