package matrix

import (
	"testing"

	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

func TestTableWithoutAnExpectationFollowsItsResult(t *testing.T) {
	const accept = " To only report, add --expect any."
	for _, c := range []struct {
		protocol, expect string
		req              request.Request
		differ, open     int
		line             string
	}{
		{"ttl", "", request.Request{Faults: "none,pause"}, 1, 0, "FAILED: data can be lost in 1 cell." + accept},
		{"ttl", report.AnyResult, request.Request{Faults: "pause"}, 0, 0, ""},
		{"ttl-fencing", "", request.Request{Faults: "duplicate"}, 0, 0, ""}, // it only repeats a write
		{"cron-lock", "", request.Request{Faults: "none"}, 1, 0, "FAILED: a lock is UNSAFE in the only cell." + accept},
		{"ttl", "", request.Request{Faults: "pause", Params: params{"clients": "1"}}, 0, 1, accept},
		{"ttl", report.AnyResult, request.Request{Faults: "pause", Params: params{"clients": "1"}}, 0, 0, ""},
		{"ttl", report.AnyResult, request.Request{Faults: "pause", Limits: request.Limits{MaxStates: 5}}, 0, 1, "states was reached (5)."},
	} {
		table, b := runTable(t, Request{Protocols: []string{c.protocol}, Expect: c.expect, Request: c.req})
		tally := b.Comparison.Tally()
		if tally.Differ != c.differ || tally.Open != c.open || !matches(table.Failure, c.line) || table.Gate != nil {
			t.Errorf("%s --faults %s --expect %q: %+v, %q", c.protocol, c.req.Faults, c.expect, tally, table.Failure)
		}
	}
}

func TestTableOfTheLibraryOnlyReports(t *testing.T) {
	table := layOut(t, Request{Request: request.Request{Faults: "none"}})
	if got := table.Suite.Checks[0].Expect.Text; got != report.AnyResult {
		t.Errorf("its cells expect %q", got)
	}
}

// The error may be what causes the other violation.
func TestRunTimeErrorIsNotCalledLostData(t *testing.T) {
	broken := resultOf(violated(staleWrite), ofKind("run-time", violated(report.RunTimeError)))
	comparison := &report.Comparison{Checks: []report.Compared{*broken, *lostData()}}
	for i := range comparison.Checks {
		comparison.Checks[i].Wanted.NoDataLoss = true
		comparison.Checks[i].Judge()
	}
	if got := failureLine(comparison); got != "FAILED: a model has a run-time error in 1 cell." {
		t.Error(got)
	}
}
