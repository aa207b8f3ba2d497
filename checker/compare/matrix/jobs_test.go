package matrix

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/compare/baseline"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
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
	if got, want := table.Rows[0].ReadingWork.Flags.Added, []string{"--faults none", "--workload rmw", "--reads fenced"}; !slices.Equal(got, want) {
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

func TestWhenATableHasACellForSlowWork(t *testing.T) {
	t.Chdir(t.TempDir())
	works := modelFile(t, "works", withLease+withWork, "pause")
	older := &baseline.Baseline{}
	newer := &baseline.Baseline{Checks: []baseline.Check{{Name: rowOf(works).CheckName(report.SlowWork)}}}
	for name, c := range map[string]struct {
		protocol    string
		req         Request
		cell, noted bool
	}{
		"a whole untimed table": {works, Request{}, true, false},
		"listed faults":         {works, tableOf("pause"), false, false},
		"a timed table":         {works, Request{Request: request.Request{Timed: true}}, false, false},
		"the work is given":     {works, Request{Request: request.Request{Params: params{"work": "1s"}}}, false, false},
		"no work":               {modelFile(t, "idle", withLease), Request{}, false, false},
		"no lease":              {modelFile(t, "endless", withWork), Request{}, false, false},
		"the model refuses it":  {modelFile(t, "strict", withLease+withWork+"--! requires WORK < TTL \"it must fit\"\n"), Request{}, false, false},
		"a baseline has it":     {works, Request{Baseline: true, Stored: newer}, true, false},
		"a baseline lacks it":   {works, Request{Baseline: true, Stored: older}, false, true},
		"--expect gates it":     {works, Request{Baseline: true, Stored: older, Expect: "safe"}, true, true},
	} {
		c.req.Protocols = []string{c.protocol}
		table := layOut(t, c.req)
		if (table.Rows[0].SlowWork != nil) != c.cell || hasNote(table, "no row for slow work") != c.noted {
			t.Errorf("%s: got %+v and the notes %q", name, table.Rows[0].SlowWork, table.Notes)
		}
	}
}

func TestWhenABaselineWatchesAJobThatReads(t *testing.T) {
	t.Chdir(t.TempDir())
	mine := modelFile(t, "mine", withJobs+withReads, "pause")
	other := modelFile(t, "other", withJobs, "crash")
	storing := func(given params) Request { return Request{Baseline: true, Request: request.Request{Params: given}} }
	newer := &baseline.Baseline{Checks: []baseline.Check{{Name: rowOf(mine).CheckName(report.ReadingWork)}}}
	const fenced, plain = "--workload rmw --reads fenced", "--workload rmw"
	for name, c := range map[string]struct {
		protocol string
		req      Request
		added    string // empty if there is no such cell
	}{
		"a user's model":        {mine, storing(nil), fenced},
		"it cannot fence reads": {other, storing(nil), plain},
		"the reads are given":   {mine, storing(params{"reads": "plain"}), plain},
		"the job is given":      {mine, storing(params{"workload": "write"}), ""},
		"it has one job":        {modelFile(t, "bare", ""), storing(nil), ""},
		"a library lock":        {"ttl", storing(nil), ""},
		"no baseline":           {mine, Request{Expect: "safe"}, ""},
		"a baseline has it":     {mine, Request{Baseline: true, Stored: newer}, fenced},
		"a baseline lacks it":   {mine, Request{Baseline: true, Stored: &baseline.Baseline{}}, ""},
	} {
		c.req.Protocols = []string{c.protocol}
		added, omitted := "", 0
		if cell := layOut(t, c.req).Rows[0].ReadingWork; cell != nil {
			added, omitted = strings.Join(cell.Flags.Added[1:], " "), len(cell.Flags.Omitted)
		}
		if added != c.added || omitted > 0 {
			t.Errorf("%s: it adds %q, and omits %d flags", name, added, omitted)
		}
	}

	req := tableOf("crash", mine, other)
	req.Baseline = true
	if cell := layOut(t, req).Rows[0].ReadingWork; cell != nil {
		t.Errorf("a model without the table's faults has %+v", cell)
	}
}
