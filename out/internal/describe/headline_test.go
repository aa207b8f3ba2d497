package describe

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

// lock returns a row with a cell for pause, crash and all: s is SAFE, U loses data, r repeats a write, ? is undecided.
func lock(name, cells string) report.MatrixRow {
	row := report.MatrixRow{Protocol: name, Family: "ttl", Backend: "Redis", Worst: "no-stale-write"}
	for i, faults := range []string{"pause", "crash", "all"} {
		c := map[byte]report.MatrixCell{
			's': {Verdict: "safe", Worst: checker.Holds},
			'U': {Verdict: "unsafe", Property: "no-stale-write", Worst: checker.Violated},
			'r': {Verdict: "unsafe", Property: "applied-in-order", Worst: checker.Holds},
			'?': {Verdict: "incomplete", Worst: checker.Undecided},
		}[cells[i]]
		c.Faults = faults
		row.Cells = append(row.Cells, c)
	}
	return row
}

func TestConclusionClaimsOnlyWhatWasChecked(t *testing.T) {
	reading := lock("a", "sss")
	reading.Reading = &report.ReadingJob{Outcome: report.Breaks, Flags: "--reads fenced"}
	reading.Workload, reading.Writes = "write", "1"
	untested := lock("b", "ssU")
	untested.Reading = &report.ReadingJob{Outcome: report.NotModelled}
	for _, c := range []struct {
		everyFault bool
		a, b       report.MatrixRow
		want       string
	}{
		{true, lock("a", "UsU"), lock("b", "ssr"), "Only b keeps data safe under every fault here."},
		{true, lock("a", "ss?"), lock("b", "sss"), "b keeps data safe under every fault here."},
		{true, reading, lock("b", "sss"), "a and b keep data safe under every fault here."},
		{true, lock("a", "UsU"), lock("b", "UUU"), "No lock here is safe under every fault. A client pause breaks each of them."},
		{true, lock("a", "UsU"), lock("b", "ssU"), "No lock here is safe under every fault. Only b withstands a client pause."},
		{true, lock("a", "UsU"), untested, "No lock here is safe under every fault. Only b withstands a client pause if the job writes without reading."},
		{true, lock("a", "UsU"), lock("b", "sUU"), "No lock here is safe under every fault."},
		{true, lock("a", "UsU"), lock("b", "???"), "No lock here is known to be safe under every fault."},
		{false, lock("a", "rsU"), lock("b", "sss"), "In these checks, b is SAFE; a can overwrite data."},
		{false, lock("a", "rsr"), lock("b", "ss?"), "In these checks, a can repeat a write, but not overwrite data; b is not fully checked."},
		{false, lock("a", "rs?"), lock("b", "rs?"), "In these checks, a and b can repeat a write."},
	} {
		m := &report.Matrix{Selected: true, EveryFault: c.everyFault, Rows: []report.MatrixRow{c.a, c.b}}
		if got := tableHeadline(m); got != c.want {
			t.Errorf("got  %s\nwant %s", got, c.want)
		}
	}
}

func TestHeadlineSaysWhereARankComesFromTheCheck(t *testing.T) {
	spared := lock("b", "sss")
	spared.Cells[1].Qualifier.Mark = report.NotApplicable
	spared.Cells[1].Check = &report.Compared{Report: &report.Report{
		OtherConditions: []report.Condition{{Text: "no node has a replica", ExemptsFault: true}},
	}}
	leased := func(row report.MatrixRow, lease string, r report.Report) report.MatrixRow {
		row.Lease = lease
		r.Result = &checker.Result{}
		row.Cells[0].Check = &report.Compared{Report: &r}
		return row
	}
	outlasted := report.Report{ExampleLease: "8s", Job: &report.Job{Time: "20s", Outlasts: "8s"}}
	safe := leased(lock("b", "sss"), "30s", report.Report{})

	const ranking = "In these checks, b is SAFE; a can overwrite data."
	for _, c := range []struct {
		a, b report.MatrixRow
		want string
	}{
		{lock("a", "sUU"), spared, "In these checks, a can overwrite data; b is SAFE if no node has a replica."},
		{lock("a", "UsU"), spared, ranking},
		{leased(lock("a", "Uss"), "8s", outlasted), safe, ranking + " For a, the lease of 8s is only an example, and shorter than the job. Give yours with --ttl."},
		{leased(lock("a", "Uss"), "8s", report.Report{ExampleLease: "8s"}), safe, ranking + " For a, the lease of 8s is only an example, and shorter than that of b. Give yours with --ttl."},
		{leased(lock("a", "Uss"), "30s", report.Report{ExampleLease: "30s"}), safe, ranking},
		{leased(lock("a", "Uss"), "8s", report.Report{}), safe, ranking},
	} {
		if got := tableHeadline(&report.Matrix{Selected: true, Rows: []report.MatrixRow{c.a, c.b}}); got != c.want {
			t.Errorf("got  %s\nwant %s", got, c.want)
		}
	}
}

func TestConclusionNamesTheHarmBehindARepair(t *testing.T) {
	row := lock("ttl", "UsU")
	row.Advice = &report.Exposure{Fix: &report.Fix{FailsWith: &report.HiddenHarm{Flags: "--clients 3", Property: "no-stale-write"}}}
	if got, want := leftByRepair(&row), "with --clients 3, an old holder can overwrite a newer holder's data"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
