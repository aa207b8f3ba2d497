//go:build ci

package main

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"

	"lockcheck/model/effort"
)

// everyWriteError lets PostgreSQL fail a version check's first write with each kind of SQLSTATE.
func (r *recipeRun) everyWriteError(t *testing.T, command []string) {
	// A sequence counts the writes, because a rollback does not reset it.
	r.exec(t, `CREATE SEQUENCE writes;
		CREATE FUNCTION fail_once() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
			IF nextval('writes') = 1 THEN RAISE 'planted error' USING ERRCODE = TG_ARGV[0]; END IF;
			RETURN NEW;
		END $$`)
	w, unknown := startRecipeWorker(t, command, r.storage, r.service), regexp.MustCompile("(?i)outcome ?unknown")
	for state, want := range map[string]string{
		"serialization_failure":        "retried",
		"deadlock_detected":            "retried",
		"numeric_value_out_of_range":   "returned",
		"check_violation":              "returned",
		"statement_completion_unknown": "unknown", // of the same class as the first two
	} {
		id := r.openAccount(t)
		r.exec(t, "ALTER SEQUENCE writes RESTART; CREATE TRIGGER planted BEFORE UPDATE ON accounts FOR EACH ROW EXECUTE FUNCTION fail_once("+state+")")
		w.start(id, 1, recipePatience)
		w.finish(t)
		r.exec(t, "DROP TRIGGER planted ON accounts")
		got, balance := "", r.balance(t, id)
		switch {
		case w.outcome == "acknowledged" && balance == 1:
			got = "retried"
		case unknown.MatchString(w.outcome) && balance == 0:
			got = "unknown"
		case strings.Contains(w.outcome, "planted error") && balance == 0:
			got = "returned"
		}
		if got != want {
			t.Errorf("%s: got %q and a balance of %d, want it %s", state, w.outcome, balance, want)
		}
	}
}

// reseedsCounter runs the command that a fenced Redis recipe gives for a lost counter.
func (r *recipeRun) reseedsCounter(t *testing.T, command []string, recipe string) {
	reseed := regexp.MustCompile(`redis-cli SET (\S+) (\d+)`).FindStringSubmatch(recipe)
	if reseed == nil {
		t.Fatal("the recipe does not say how to reseed its counter")
	}
	w, id := startRecipeWorker(t, command, r.storage, r.service), r.openAccount(t)
	expect := func(want string) {
		t.Helper()
		w.start(id, 1, recipePatience)
		if w.finish(t); w.outcome != want {
			t.Errorf("got %s, want %s", w.outcome, want)
		}
	}
	r.exec(t, fmt.Sprintf("UPDATE accounts SET max_token = %s WHERE id = %d", reseed[2], id))
	expect("rejected")

	client := redis.NewClient(&redis.Options{Addr: r.service, ReadTimeout: recipePatience})
	defer func() { _ = client.Close() }()
	key := strings.Replace(reseed[1], "account:1", fmt.Sprint("account:", id), 1)
	noError(t, client.Set(t.Context(), key, reseed[2], 0).Err())
	expect("acknowledged")
}

// In SQLite, an open result set blocks every writer.
func TestJavaVersionCheckRetriesOnSQLite(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	dir := t.TempDir()
	noError(t, runIn(".", program, "code", "ttl", "--part", "version-check", "--language", "java", "-o", dir))
	noError(t, runIn(dir, buildRecipe(t, "SqliteConflict.java", "Accounts.java", readFile(t, dir, "Accounts.java"), true)...))
}
