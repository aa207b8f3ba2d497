//go:build ci

package main

import (
	"context"
	"database/sql"
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/server"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// A fixTrial forces a race on servers with their default settings, and sees the harm. It then does
// only what some sentences of the catalogue say, and sees none.
type fixTrial struct {
	row       string // the first cell of its row in docs/catalogue/fixes.md
	run       func(*testing.T)
	sentences []string // verbatim; if you change one, make the trial follow the new words
}

var fixTrials = slices.Concat(redisFixes, watchdogFixes, redisServerFixes, sessionLockFixes, rowFixes, replicationFixes, etcdFixes, zooKeeperFixes, twoResourceFixes)

func TestFixes(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	for _, trial := range fixTrials {
		t.Run(trial.row, trial.run)
	}
}

// catalogueAdvice returns each sentence that tells users what to change, with an entry that has it.
func catalogueAdvice(t *testing.T) map[string]string {
	advice := map[string]string{}
	for _, e := range must(specs.Entries())(t) {
		sentences := []string{e.Token, e.Replacement.Title, e.Remark}
		sentences = slices.AppendSeq(sentences, maps.Values(e.Prevention))
		sentences = slices.AppendSeq(sentences, maps.Values(e.UndoTitles))
		sentences = slices.AppendSeq(sentences, maps.Values(e.Remedies))
		for _, repair := range e.Repairs {
			sentences = append(sentences, repair.Title)
		}
		for _, sentence := range sentences {
			advice[sentence] = e.Name
		}
	}
	delete(advice, "")
	return advice
}

// TestEveryFixHasEvidence holds the catalogue and the manual's table to the trials, and to the list
// of the sentences that have none. It needs no server.
func TestEveryFixHasEvidence(t *testing.T) {
	evidence := map[string]string{} // by sentence
	var rows []string
	for _, trial := range fixTrials {
		rows = append(rows, trial.row+" | run")
		for _, sentence := range trial.sentences {
			evidence[sentence] = "the trial " + trial.row
		}
	}
	const others = "testdata/fixes/without-trial.txt"
	for line := range strings.SplitSeq(readFile(t, ".", others), "\n") {
		if row, isHeading := strings.CutPrefix(line, "== "); isHeading {
			rows = append(rows, row)
		} else if line != "" && line[0] != '#' {
			evidence[line] = others
		}
	}

	advice := catalogueAdvice(t)
	for sentence, entry := range advice {
		if evidence[sentence] == "" {
			t.Errorf("advice for %s needs a trial, or a line in %s: %s", entry, others, sentence)
		}
	}
	for sentence, place := range evidence {
		if advice[sentence] == "" {
			t.Errorf("%s has a sentence that the catalogue lacks: %s", place, sentence)
		}
	}

	var documented []string
	tableRow := regexp.MustCompile(`(?m)^\| ([^|]+ \| (run|read|model)) \|`)
	for _, row := range tableRow.FindAllStringSubmatch(readFile(t, "../../docs/catalogue", "fixes.md"), -1) {
		documented = append(documented, row[1])
	}
	slices.Sort(rows)
	slices.Sort(documented)
	if !slices.Equal(documented, rows) {
		t.Errorf("the manual's table has the rows\n%q, want\n%q", documented, rows)
	}
}

func expectHarm(t *testing.T, with string, harmed bool) {
	t.Helper()
	if !harmed {
		t.Errorf("the race does no harm with %s", with)
	}
}

func expectNoHarm(t *testing.T, with string, harmed bool) {
	t.Helper()
	if harmed {
		t.Errorf("the race does harm with %s", with)
	}
}

// expectCure runs a race without a fix, and then with it.
func expectCure(t *testing.T, fix string, race func(fixed bool) (harmed bool)) {
	t.Helper()
	expectHarm(t, "no "+fix, race(false))
	expectNoHarm(t, fix, race(true))
}

// staleWriteLands reports whether the guide's fenced statements accept an old holder after its successor.
func staleWriteLands(t *testing.T, oldToken, newToken int64) bool {
	db := must(sql.Open("sqlite", ":memory:"))(t)
	defer func() { _ = db.Close() }()
	openFencedAccount(t, db)
	writes := func(token int64) bool {
		job := &fencedJob{db: db, statements: fencedStatements(t), token: int(token)}
		for range job.statements {
			job.step(t)
		}
		return !job.lostLock
	}
	if newToken == 0 || !writes(newToken) {
		t.Fatalf("the new holder cannot write with token %d", newToken)
	}
	return writes(oldToken)
}

// must(f())(t) returns the value of f, or ends the test with its error.
func must[T any](value T, err error) func(*testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		noError(t, err)
		return value
	}
}

func await(t *testing.T, condition func() bool) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), recipePatience)
	defer cancel()
	noError(t, server.Poll(ctx, func() (bool, error) { return condition(), nil }))
}

// startOrSkip starts a server that not every machine can install.
func startOrSkip(t *testing.T, product *server.Product) *server.Server {
	t.Helper()
	s, err := tryServer(t, product)
	if errors.Is(err, server.ErrNotInstalled) {
		t.Skip(err)
	}
	noError(t, err)
	return s
}

func tryServer(t *testing.T, product *server.Product) (*server.Server, error) {
	group, _ := server.NewGroup(t.Context(), 3*time.Minute)
	t.Cleanup(group.Close)
	return group.Start(product)
}
