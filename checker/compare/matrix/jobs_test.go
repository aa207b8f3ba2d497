package matrix

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"lockcheck/checker/compare/batch"
	"lockcheck/checker/verify"
	"lockcheck/specs"
)

func starterFile(t *testing.T) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "mine.murphi")
	if err := os.WriteFile(file, []byte(specs.Starter), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}

func TestCellsOfOtherJobsStateTheirFlags(t *testing.T) {
	req := Request{Protocols: []string{starterFile(t), "redlock"}, Baseline: true}
	req.Fencing = true
	table := layOut(t, req)
	if got, want := table.Rows[0].ReadingWork.Flags.Added, []string{"--faults all", "--workload rmw", "--reads fenced"}; !slices.Equal(got, want) {
		t.Errorf("the job that reads adds %q, want %q", got, want)
	}
	if got, want := table.Rows[1].SlowWork.Flags.Added, []string{"--faults none", "--timing bounded", "--max-hold '2*ttl'"}; !slices.Equal(got, want) {
		t.Errorf("slow work adds %q, want %q", got, want)
	}

	req.Protocols = req.Protocols[:1]
	req.Properties = []string{"no-stale-write"}
	req.Params = map[string]string{"clients": "any"}
	if got, want := layOut(t, req).Rows[0].ReadingWork.Flags.Omitted, []string{"--clients", "--property"}; !slices.Equal(got, want) {
		t.Errorf("the job that reads omits %q, want %q", got, want)
	}
}

func TestJobThatReadsHasAllFaultsOfItsTable(t *testing.T) {
	for faults, want := range map[string]string{"": "all", "pause,crash": "pause,crash", "none,pause": "pause"} {
		table := layOut(t, Request{Protocols: []string{starterFile(t)}, Baseline: true, Request: verify.Request{Faults: faults}})
		reading := table.Suite.Checks[len(table.Suite.Checks)-1].Request
		if reading.Params["workload"] != "rmw" || reading.Faults != want {
			t.Errorf("with --faults %q, the last check has %v and the faults %q", faults, reading.Params, reading.Faults)
		}
	}
}

func TestOnlyASafeThatNeedsTheDefaultJobIsMarked(t *testing.T) {
	type params = map[string]string
	for _, c := range []struct {
		first, second, pause string
		params               params
		want                 bool
	}{
		{"ttl", "zkqueue", "25s", params{"ttl": "30s"}, true},
		{"ttl", "zkqueue", "25s", params{"ttl": "30s", "work": "0s"}, false},     // the user gave it
		{"ttl", "zkqueue", "25s", params{"ttl": "30s", "job-time": "0s"}, false}, // likewise
		{"ttl", "zkqueue", "5s", params{"ttl": "30s"}, false},                    // both are SAFE
		{"ttl-fencing", "ttl", "45s", params{"ttl": "30s"}, false},               // fencing withstands any job
		{"pg-advisory", "ttl", "45s", params{"ttl": "30s"}, false},               // so does a lock without a lease
	} {
		table := decide(t, Request{Protocols: []string{c.first, c.second}, Request: verify.Request{Pause: c.pause, Params: c.params}})
		if err := table.tryLongJobs(t.Context(), batch.New(&table.Suite, batch.Options{})); err != nil {
			t.Fatal(err)
		}
		if table.Rows[0].NeedsShortJob != c.want || table.Rows[1].NeedsShortJob {
			t.Errorf("%+v: got %t and %t", c, table.Rows[0].NeedsShortJob, table.Rows[1].NeedsShortJob)
		}
	}
}

// Advice repeats a cell's request, so it would be about a job that the user did not ask for.
func TestTryingALongJobLeavesTheCellsAsTheyWere(t *testing.T) {
	table := decide(t, Request{Protocols: []string{"ttl", "zkqueue"}, Request: verify.Request{Pause: "25s", Params: map[string]string{"ttl": "30s"}}})
	ttl := table.rows[0]
	if err := table.tryLongJobs(t.Context(), batch.New(&table.Suite, batch.Options{})); err != nil {
		t.Fatal(err)
	}
	if !ttl.NeedsShortJob {
		t.Fatal("no long job was tried")
	}
	for _, c := range ttl.faultCells() {
		if job := c.request.Request.Params[ttl.column.workFlag()]; job != "" {
			t.Errorf("the cell %s has a job of %s", c.Faults, job)
		}
	}
}
