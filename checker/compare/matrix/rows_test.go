package matrix

import (
	"os"
	"testing"

	"lockcheck/checker/compare/batch"
	"lockcheck/checker/request"
)

func TestRowSaysIfItsLockRefusesAnyJob(t *testing.T) {
	for lock, want := range map[string]bool{"ttl": false, "cron-lock": true} {
		if got := layOut(t, Request{Protocols: []string{lock}}).Rows[0].RefusesWorkload; got != want {
			t.Errorf("%s: got %t", lock, got)
		}
	}
}

func TestEachSizedFaultOfAChoiceGetsItsOwnLimit(t *testing.T) {
	req := request.Request{Pause: "1s", Delay: "1s", Params: params{"ttl": "10s", "job-time": "1s"}}
	cells := choose(t, req, false, "redis").Choice.Locks[0].Cells
	first, second := cells[0].Check.Report.Margin, cells[1].Check.Report.Margin
	if first == nil || second == nil || first.Flag == second.Flag {
		t.Errorf("the limits are %+v and %+v", first, second)
	}
}

func TestEveryModelWithIgnoredTimersGetsATimedResult(t *testing.T) {
	const text = `--! protocol racing "Two timers"
--! duration TTL 30s "lease"
var working, stale: boolean;
startstate begin working := true; stale := false; end;
rule "Finish"  --! delay [0, 1s]
  working ==> begin working := false; end;
rule "Expire"  --! delay [TTL, TTL]
  working ==> begin stale := true; end;
rule "Restart"  --! fault crash
  !working ==> begin working := true; end;
invariant "no-stale-write" !stale;
`
	t.Chdir(t.TempDir())
	table, b := runTable(t, Request{Protocols: []string{writeModel(t, "first", text), writeModel(t, "second", text)}})
	if err := table.AddAdvice(t.Context(), b); err != nil {
		t.Fatal(err)
	}
	for _, r := range table.Rows {
		if r.Timed == nil || !r.Timed.Result.Holds(staleWrite) {
			t.Errorf("%s has the timed result %+v", r.Protocol, r.Timed)
		}
	}
}

func TestLockWithoutItsOnlyRequirementGetsTheImpliedCheck(t *testing.T) {
	for name, c := range map[string]struct {
		req       request.Request
		isImplied bool
	}{
		"only an outage":      {request.Request{Outage: "5s"}, true},
		"another requirement": {request.Request{Outage: "5s", MaxFailover: "1m"}, false},
		"a fault":             {request.Request{Outage: "5s", Pause: "1s"}, false},
		"a property":          {request.Request{Outage: "5s", Properties: []string{staleWrite}}, false},
	} {
		s, _, err := Requirements(Request{Protocols: []string{"redis", "redisson"}, Request: c.req})
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if check := s.Checks[0]; check.Request.Outage != "" || check.WithoutJobTime != c.isImplied {
			t.Errorf("%s: redis gets %+v", name, check)
		}
	}
}

func TestOnlyTheCataloguesReasonForASkippedSettingIsAFurtherNote(t *testing.T) {
	notesOn := func(setting params) []string {
		return layOut(t, Request{Protocols: []string{"ttl", "patroni"}, Request: request.Request{Params: setting}}).Notes
	}
	if refused, unknown := notesOn(params{"workload": "rmw"}), notesOn(params{"hold": "overruns"}); len(refused) != len(unknown)+1 {
		t.Errorf("a refused setting has the notes %q, and an unknown one %q", refused, unknown)
	}
}

func TestTableRunsTheModelThatItHasLaidOut(t *testing.T) {
	t.Chdir(t.TempDir())
	file := modelFile(t, "mine", "", "pause")
	table := layOut(t, Request{Protocols: []string{file}})
	if err := os.WriteFile(file, []byte("half an edit"), 0o644); err != nil {
		t.Fatal(err)
	}
	b := batch.New(&table.Suite, batch.Options{})
	if err := table.Run(t.Context(), b, func(int) {}); err != nil || b.ModelError() != nil {
		t.Errorf("got %v and %v", err, b.ModelError())
	}
}
