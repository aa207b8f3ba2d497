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

	// The guide must ask for a reset exactly if the jobs fail without one.
	restored := func(what string) {
		if guideAsksForReset(t, what) {
			stage("restored "+what, allFail)
			r.exec(t, guideStatement(t, "UPDATE"))
		}
		stage("followed the guide for "+what, allSucceed)
	}
	restoreZooKeeper()
	restored("the lock service")
	stage("before the backup", func(t *testing.T, w *recipeWorker) {
		for range 3 { // etcd must stay behind these tokens until the end of the test
			allSucceed(t, w)
		}
	})
	restoreOlderRows := r.backUpRows(t, "before_reset")

	command, service = recipeCommand(t, "etcd-go"), startServer(t, server.Etcd).Addr
	stage("moved to etcd", allFail)
	r.exec(t, guideStatement(t, "UPDATE"))
	stage("moved to etcd and tokens reset", allSucceed)

	restoreNewerRows := r.backUpRows(t, "after_reset")
	stage("after the backup", allSucceed)
	restoreNewerRows()
	restored("the database, from after the last reset")
	restoreOlderRows()
	restored("the database, from before the last reset")
}

// A job that only writes is delayed, while the next holder deletes the row and inserts it again.
func TestGuideInsertsRowAgain(t *testing.T) {
	t.Parallel()
	r := newRecipeRun(t, recipeCase{}, "CREATE TABLE accounts (id bigint PRIMARY KEY, balance bigint NOT NULL);")
	r.exec(t, guideStatement(t, "ALTER TABLE"))
	write := replaceOnce(t, fencedStatements(t)[0], "SET ", "SET balance = $3, ") // as the guide says
	const oldToken, newToken, lateBalance, newBalance = 1, 2, 10, 20

	for insertedToken, want := range map[int]int{newToken: newBalance, 0: lateBalance} {
		id := r.openAccount(t)
		r.exec(t, "DELETE FROM accounts")
		_, err := r.db.Exec(guideStatement(t, "INSERT"), id, insertedToken, newBalance)
		noError(t, err)
		_, err = r.db.Exec(write, id, oldToken, lateBalance)
		noError(t, err)
		r.expectBalance(t, id, want)
	}
}

// guideAsksForReset reads a row of the guide's table of restores.
func guideAsksForReset(t *testing.T, restored string) bool {
	row := regexp.MustCompile(`\| ` + restored + ` \| (yes|no) \|`).FindStringSubmatch(readFile(t, "../../docs/guides", "adopt-fencing.md"))
	if row == nil {
		t.Fatalf("the guide does not say what to do after restoring %s", restored)
	}
	return row[1] == "yes"
}

// backUpRows copies the accounts into a new table, and returns a function that restores them.
func (r *recipeRun) backUpRows(t *testing.T, table string) (restore func()) {
	r.exec(t, "CREATE TABLE "+table+" AS TABLE accounts")
	return func() { r.exec(t, "TRUNCATE accounts; INSERT INTO accounts TABLE "+table) }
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
