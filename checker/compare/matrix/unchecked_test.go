package matrix

import (
	"os"
	"strings"
	"testing"

	"lockcheck/checker/compare/baseline"
	"lockcheck/checker/compare/batch"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

func TestGateWithoutACellOfAUsersModelDoesNotPass(t *testing.T) {
	t.Chdir(t.TempDir())
	model := "--! not-applicable restart \"it has no server\"\n" + needsTwoFaults
	if err := os.WriteFile("two.murphi", []byte(model), 0o644); err != nil {
		t.Fatal(err)
	}
	run := func(req Request) (*Table, *report.Comparison) {
		table := layOut(t, req)
		b := batch.New(&table.Suite, batch.Options{Baseline: req.Baseline})
		if err := table.Run(t.Context(), b, func(int) {}); err != nil {
			t.Fatal(err)
		}
		return table, b.Comparison
	}

	for _, c := range []struct {
		request request.Request
		cure    string // empty if the gate passes
	}{
		{request.Request{Pause: "5s", Params: params{"job-time": "1s"}}, "it has no durations. Give it some"},
		{request.Request{Faults: "reap"}, "add one of its own to --faults: pause, crash"},
		{request.Request{Faults: "restart"}, ""}, // its cell is n/a
		{request.Request{Faults: "reap,crash"}, ""},
	} {
		req := Request{Protocols: []string{"two.murphi", "ttl"}, Request: c.request}
		if _, checks := run(req); c.cure != "" && checks.Tally().Open+checks.Tally().Differ == 0 {
			t.Errorf("%+v: a table without an expectation passes", c.request)
		}
		req.Expect = report.AnyResult
		plain, checks := run(req)
		if plain.Gate != nil || checks.Tally().Open > 0 {
			t.Fatalf("%+v: a table that is no gate is undecided", c.request)
		}
		if err := plain.RequireCells(); (err == nil) != (c.cure == "") {
			t.Errorf("%+v: got the error %v", c.request, err)
		}
		stored, err := baseline.OfTable(&plain.Matrix, checks)
		if err != nil {
			t.Fatal(err)
		}

		req.Baseline = true
		update, checks := run(req)
		if _, err := baseline.OfTable(&update.Matrix, checks); (err == nil) != (c.cure == "") {
			t.Errorf("%+v: an update has the error %v", c.request, err)
		}

		req.Stored = stored
		gate, checks := run(req)
		notes := strings.Join(gate.Gate.Notes, " ")
		if gate.Gate.Passes() != (c.cure == "") || checks.Tally().Differ > 0 || !strings.Contains(notes, c.cure) {
			t.Errorf("%+v: got %+v and %q", c.request, checks.Tally(), notes)
		}

		stored.Checks[0].Name += "-gone"
		if _, checks := run(req); checks.Tally().Differ == 0 || checks.Tally().Open > 0 {
			t.Errorf("%+v: a gate that differs has %+v", c.request, checks.Tally())
		}
	}
}

func TestTableWithoutACellOfANamedLockDoesNotPass(t *testing.T) {
	for _, c := range []struct {
		req       Request
		unchecked int
	}{{Request{}, 1}, {Request{Expect: report.AnyResult}, 0}, {Request{Baseline: true}, 0}} {
		c.req.Protocols = []string{"ttl-fencing", "pg-advisory"}
		c.req.Faults = "loss"
		if checks := layOut(t, c.req).uncheckedModels(); len(checks) != c.unchecked {
			t.Errorf("%+v: got %+v", c.req, checks)
		}
	}
}

func TestGateKnowsWhetherAnUpdateWouldMakeItPass(t *testing.T) {
	run := func(req Request) (*Table, *report.Comparison) {
		table := layOut(t, req)
		b := batch.New(&table.Suite, batch.Options{Baseline: req.Baseline})
		if err := table.Run(t.Context(), b, func(int) {}); err != nil {
			t.Fatal(err)
		}
		return table, b.Comparison
	}
	old, checks := run(Request{Protocols: []string{"ttl"}, Request: request.Request{Faults: "crash"}, Baseline: true})
	stored, err := baseline.OfTable(&old.Matrix, checks)
	if err != nil {
		t.Fatal(err)
	}

	for _, c := range []struct {
		expect string
		limit  int64
		fails  bool
	}{{"", 0, false}, {"unsafe", 0, false}, {report.NoDataLoss, 0, true}, {"", 5, true}} {
		req := Request{Protocols: []string{"ttl"}, Request: request.Request{Faults: "pause"}, Baseline: true, Stored: stored, Expect: c.expect}
		req.MaxStates = c.limit
		if table, _ := run(req); table.Gate.Passes() || table.Gate.FailsAfterUpdate != c.fails {
			t.Errorf("%+v: got %+v", c, table.Gate)
		}
	}
}
