package matrix

import (
	"context"
	"reflect"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/compare/baseline"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
)

// A failover makes a write of this lock stale, and a pause and a crash do no harm. Two clients never act at once.
const watchedModel = `--! protocol watched "A lock with two jobs"
type client: scalarset(2); workload_t: enum { write, rmw };
const WORKLOAD: write;  --! param workload "the job"
var acts: array [client] of boolean; stale, lost, paused: boolean;
startstate begin clear acts; stale := false; lost := false; paused := false; end;
function believes(c: client): boolean;
begin return acts[c]; end;
ruleset c: client do
  rule "Acquire" forall d: client do !acts[d] end ==> begin acts[c] := true; end;
  rule "Release" acts[c] ==> begin acts[c] := false; end;
end;
rule "Update" WORKLOAD = rmw & paused ==> begin lost := stale; end;
rule "Pause"  --! fault pause
  true ==> begin paused := true; end;
rule "Crash"  --! fault crash
  true ==> begin clear acts; end;
rule "Failover"  --! fault failover
  true ==> begin stale := true; end;
--! severity 1
invariant "no-stale-write" !stale;
--! severity 1 when WORKLOAD = rmw
invariant "no-lost-update" !lost;
`

var (
	pauseLosesUpdate = []string{"lost := stale", "lost := true"}
	stealsFromHolder = []string{"forall d: client do !acts[d] end", "!acts[c]"}
)

// watchedTable returns the table of watchedModel, after replacing pairs of texts in it.
func watchedTable(t *testing.T, faults string, stored *baseline.Baseline, pairs ...string) Request {
	t.Helper()
	req := tableOf(faults, writeModel(t, "watched", strings.NewReplacer(pairs...).Replace(watchedModel)))
	req.Stored = stored
	return req
}

// storedAs returns the index of a model's further check in a baseline, or -1.
func storedAs(b *baseline.Baseline, check string) int {
	return slices.IndexFunc(b.Checks, func(c baseline.Check) bool { return strings.HasSuffix(c.Name, " with "+check) })
}

// failuresOf runs a gate, and returns the checks that fail it, and its notes.
func failuresOf(t *testing.T, req Request) (failed []string, notes string) {
	t.Helper()
	table, checks := runGate(t.Context(), t, req)
	for _, check := range checks.Checks {
		if check.Failed() || check.Open() {
			failed = append(failed, check.Cell.Faults)
		}
	}
	return failed, strings.Join(table.Notes, " ")
}

func TestJobThatReadsIsStoredUnderTheFaultsThatAWriteSurvives(t *testing.T) {
	t.Chdir(t.TempDir())
	for faults, want := range map[string]string{
		"":                 "pause,crash",
		"pause=1,failover": "pause=1",
		"pause,crash":      "pause,crash",
		"failover":         "none",
		"all":              "none",
	} {
		stored := store(t, watchedTable(t, faults, nil))
		if cell := stored.Checks[storedAs(stored, report.ReadingWork)]; cell.Under != want || cell.Verdict != words.Safe {
			t.Errorf("%q: stored %+v", faults, cell)
		}
		if failed, _ := failuresOf(t, watchedTable(t, faults, stored)); failed != nil {
			t.Errorf("%q: without an edit, %q fail", faults, failed)
		}
	}

	survivesAll := store(t, watchedTable(t, "", nil, "stale := true", "stale := paused & !paused"))
	if cell := survivesAll.Checks[storedAs(survivesAll, report.ReadingWork)]; cell.Under != "all" {
		t.Errorf("stored %+v", cell)
	}
}

func TestFaultThatNeverOccursIsNotOneThatAWriteSurvives(t *testing.T) {
	t.Chdir(t.TempDir())
	stored := store(t, watchedTable(t, "", nil, "true ==> begin clear acts", "lost & !lost ==> begin clear acts"))
	if cell := stored.Checks[storedAs(stored, report.ReadingWork)]; cell.Under != "pause" {
		t.Errorf("stored %+v", cell)
	}
}

func TestBaselineNoticesAnEditThatChangesNoCell(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range []struct {
		was, now []string
		want     []string
	}{
		{nil, pauseLosesUpdate, []string{report.ReadingWork}},
		{nil, stealsFromHolder, []string{report.Overlap}},
		{stealsFromHolder, nil, []string{report.Overlap}},
		{stealsFromHolder, stealsFromHolder, nil},
		{nil, []string{"believes", "acting"}, []string{report.Overlap}},
		{nil, []string{"fault crash", "fault loss"}, []string{"loss", "crash"}},
	} {
		stored := store(t, watchedTable(t, "", nil, c.was...))
		failed, notes := failuresOf(t, watchedTable(t, "", stored, c.now...))
		if !slices.Equal(failed, c.want) {
			t.Errorf("from %q to %q: %q fail, want %q", c.was, c.now, failed, c.want)
		}
		if strings.Contains(notes, "can act as holder without any fault") != slices.Equal(c.now, stealsFromHolder) {
			t.Errorf("with %q, the notes are %q", c.now, notes)
		}
	}
}

func TestOlderBaselinePassesAndSaysWhatItDoesNotWatch(t *testing.T) {
	t.Chdir(t.TempDir())
	for faults, narrows := range map[string]bool{"pause,failover": true, "pause,crash": false} {
		older := store(t, watchedTable(t, faults, nil))
		i := storedAs(older, report.Overlap)
		older.Checks = slices.Delete(older.Checks, i, i+1)

		// It had the job under all of its faults.
		reading := &older.Checks[storedAs(older, report.ReadingWork)]
		reading.Under = ""
		if narrows {
			*reading = baseline.Check{Name: reading.Name, Verdict: words.Unsafe, Cell: "UNSAFE (no-stale-write)"}
		}

		failed, notes := failuresOf(t, watchedTable(t, faults, older, stealsFromHolder...))
		if failed != nil || !strings.Contains(notes, "--update-baseline adds that") || strings.Contains(notes, "--update-baseline narrows") != narrows {
			t.Errorf("%s: %q fail, with the notes %q", faults, failed, notes)
		}
	}
}

func TestCutSearchNeitherFailsNorChangesWhatABaselineWatches(t *testing.T) {
	t.Chdir(t.TempDir())
	whole := store(t, watchedTable(t, "pause,failover", nil))
	eachCut(t, func(ctx context.Context) func(int64) {
		_, checks := runGate(ctx, t, watchedTable(t, "pause,failover", whole))
		return func(cut int64) {
			if checks.Tally().Differ > 0 {
				t.Errorf("with search %d cut, the gate fails", cut)
			}
		}
	})
	eachCut(t, func(ctx context.Context) func(int64) {
		table, checks := runGate(ctx, t, watchedTable(t, "pause,failover", nil))
		return func(cut int64) {
			if stored, err := baseline.OfTable(&table.Matrix, checks); err == nil && !reflect.DeepEqual(stored.Checks, whole.Checks) {
				t.Errorf("with search %d cut, it stores %+v", cut, stored.Checks)
			}
		}
	})
}
