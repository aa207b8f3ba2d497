//go:build ci

package main

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"lockcheck/cmd/lockcheck-live/internal/server"
)

// TestFencingGuide takes one account through docs/guides/adopt-fencing.md, with the guide's own
// SQL. It shows each symptom, and then its cure.
func TestFencingGuide(t *testing.T) {
	t.Parallel()
	r := newRecipeRun(t, recipeCase{}, "CREATE TABLE accounts (id bigint PRIMARY KEY, balance bigint NOT NULL);")
	id := r.openAccount(t)
	zooKeeper := startServer(t, server.ZooKeeper)
	restoreZooKeeper := backUp(t, zooKeeper)

	// Each stage has its own worker, so no writer runs between two stages.
	command, service := recipeCommand(t, "kazoo"), zooKeeper.Addr
	stage := func(name string, jobs func(*testing.T, *recipeWorker)) {
		passed := t.Run(name, func(t *testing.T) { jobs(t, startRecipeWorker(t, command, r.storage, service)) })
		if !passed {
			t.FailNow()
		}
	}
	// These jobs also raise the row's token beyond those of the few jobs in allFail.
	allSucceed := func(t *testing.T, w *recipeWorker) {
		before := r.balance(t, id)
		for range 20 {
			w.runJob(t, id, 1, "acknowledged")
		}
		r.expectBalance(t, id, before+20)
	}
	allFail := func(t *testing.T, w *recipeWorker) {
		before := r.balance(t, id)
		for range 3 {
			w.runJob(t, id, 1, "rejected")
		}
		r.expectBalance(t, id, before)
		w.runJob(t, r.openAccount(t), 1, "acknowledged") // except on a new row
	}

	const unfencedJob = "UPDATE accounts SET balance = balance + 100"
	r.exec(t, guideStatement(t, "ALTER TABLE"))
	stage("beside an unfenced worker", func(t *testing.T, w *recipeWorker) {
		w.startAndRead(t, id, 1)
		r.exec(t, unfencedJob)
		w.finishAs(t, "acknowledged")
		r.expectBalance(t, id, 1) // the 100 are lost
	})
	r.exec(t, unfencedJob)
	stage("after the unfenced worker", allSucceed)

	restoreZooKeeper()
	stage("ZooKeeper restored", allFail)
	r.exec(t, guideStatement(t, "UPDATE"))
	stage("ZooKeeper restored and tokens reset", allSucceed)

	command, service = recipeCommand(t, "etcd-go"), startServer(t, server.Etcd).Addr
	stage("moved to etcd", allFail)
	r.exec(t, guideStatement(t, "UPDATE"))
	stage("moved to etcd and tokens reset", allSucceed)
}

// guideStatement returns the guide's SQL statement that begins with a keyword.
func guideStatement(t *testing.T, keyword string) string {
	statement := regexp.MustCompile(keyword + ` .*;`).FindString(readFile(t, "../../docs/guides", "adopt-fencing.md"))
	if statement == "" {
		t.Fatalf("the guide has no %s", keyword)
	}
	return statement
}

// backUp copies the data of an idle server, and returns a function that restarts it from that copy.
func backUp(t *testing.T, s *server.Server) (restore func()) {
	data := filepath.Join(s.Dir(), "data")
	backup := t.TempDir()
	noError(t, os.CopyFS(backup, os.DirFS(data)))
	return func() {
		s.Stop()
		noError(t, os.RemoveAll(data))
		noError(t, os.CopyFS(data, os.DirFS(backup)))
		noError(t, s.Restart())
	}
}
