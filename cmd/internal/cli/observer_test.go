package cli_test

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockcheck/checker/verify/plantest"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// samples has copies of the starters from before the observer.
const samples = "../../lockcheck/testdata/compat/0.11.0/"

func releasedTextbook(t *testing.T, name string) string {
	t.Helper()
	text, err := fs.ReadFile(maps.Collect(specs.Releases())["0.11.0"], "textbook/"+name+".murphi")
	if err != nil {
		t.Fatal(err)
	}
	return clitest.WriteModel(t, string(text))
}

// A pause makes each of these locks lose data.
func TestForgottenCallPassesNoGate(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for _, file := range clitest.StarterFiles {
		for _, call := range []string{"note_start();", "note_grant(c);", "sent[c].stamp := stamp_of(c);", "note_accept(sent[c].stamp, data);"} {
			edited := editedFile(t, file, [2]string{call, ""})
			for _, expected := range []string{"safe", "no-data-loss"} {
				if got := clitest.Run(t, "compare", edited, "--quiet", "--no-cache", "--faults", "pause", "--expect", expected); got.Exit == cli.ExitOK {
					t.Errorf("%s without %s passes --expect %s", filepath.Base(file), call, expected)
				}
			}
		}
	}
}

func TestObserverFindsExactlyTheLostUpdates(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	clitest.ExpectViolation(t, []string{"testdata/any-events.murphi", "--property", "none-missed", "--property", "none-invented"}, "")
}

func TestResourcesMayBeInterchangeable(t *testing.T) {
	edited := editedFile(t, "testdata/any-events.murphi",
		[2]string{"enum { data }", "scalarset(2)"},
		[2]string{"ruleset c: client do", "ruleset data: resource do ruleset c: client do"},
		[2]string{`invariant "none-missed"`, `end; invariant "none-missed"`})
	clitest.ExpectViolation(t, []string{edited, "--property", "no-lost-update", "--first"}, "no-lost-update")
}

func TestUpgradeNotesMendTheGoalOfAnOldCopy(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	const (
		starterClause  = "forall c: client do phase[c] = idle end &"
		textbookClause = "forall c: client do status[c] != crashed -> phase[c] = idle end &"
	)
	notes, err := os.ReadFile("../../../docs/reference/upgrading.md")
	if err != nil || !strings.Contains(string(notes), starterClause) || !strings.Contains(string(notes), textbookClause) {
		t.Fatalf("the notes lack a clause (%v)", err)
	}

	hungRelease := [2]string{"end; reset(c);", "reset(c); end;"}
	releaseNeedsLock := [2]string{"runs(c, done)", "runs(c, done) & holds(c)"}
	for _, c := range []struct {
		file, clause string
		hang         [2]string
	}{
		{samples + "my-lock.murphi", starterClause, hungRelease},
		{samples + "my-heartbeat.murphi", starterClause, hungRelease},
		{releasedTextbook(t, "ttl"), textbookClause, releaseNeedsLock},
		{releasedTextbook(t, "redlock"), textbookClause, releaseNeedsLock},
		{releasedTextbook(t, "zkqueue"), textbookClause, [2]string{"phase[c] != writing", "phase[c] != writing & phase[c] != done"}},
	} {
		mend := [2]string{"free ?", "free ? " + c.clause}
		goal := func(edits ...[2]string) []string {
			return []string{editedFile(t, c.file, edits...), "--faults", "pause=1,crash=1", "--property", "recoverable"}
		}
		clitest.ExpectViolation(t, goal(mend), "")
		clitest.ExpectViolation(t, goal(mend, c.hang), "recoverable")
	}
}

// A textbook model in a clone changes with an upgrade, unlike a copy.
func TestRecordingOfAReleasedTextbookModelReplays(t *testing.T) {
	released := releasedTextbook(t, "ttl")
	recording := filepath.Join(t.TempDir(), "run.json")
	clitest.Run(t, "check", released, "--faults", "pause", "--format", "json", "-o", recording, "--quiet")

	for _, file := range []string{released, clitest.TextbookFile("ttl")} {
		if got := clitest.Run(t, "replay", recording, file); got.Exit == cli.ExitUsage || !strings.Contains(got.Out, "VIOLATION") {
			t.Errorf("%s: %+v", file, got)
		}
	}
}

// One more flag in the observer can add half as many states again to every user's search.
func TestObserverAddsFewStates(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	releasedCopies := map[string]string{
		clitest.StarterFiles[0]: samples + "my-lock.murphi",
		clitest.HeartbeatFile:   samples + "my-heartbeat.murphi",
	}
	for _, name := range effort.LargeRows(t, []string{"ttl"}, []string{"ttl", "redlock", "zkqueue"}) {
		releasedCopies[clitest.TextbookFile(name)] = releasedTextbook(t, name)
	}
	states := func(file string) int64 {
		r, err := plantest.Check(t.Context(), cli.PlanForTest(t, file, strings.Fields("--faults pause,crash --property all")))
		if err != nil {
			t.Fatal(err)
		}
		return r.Result.States
	}
	for file, released := range releasedCopies {
		withoutLeaving := editedFile(t, file, [2]string{"& !has_requested[c] &", "& false &"})
		now := states(withoutLeaving)
		before := states(released)
		if now == 0 || now > before+before/10 {
			t.Errorf("%s has %d states, and had %d without the observer", file, now, before)
		}
		if all := states(file); all > now+now/2 {
			t.Errorf("%s has %d states, but only %d if no client leaves", file, all, now)
		}
	}
}
