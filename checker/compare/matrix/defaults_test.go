package matrix

import (
	"os"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// verdictsOf returns the verdict of each cell, row by row, with a "!" if it does not pass.
func verdictsOf(table *Table) string {
	var all []string
	for _, r := range table.rows {
		for _, c := range r.cells {
			verdict := c.Verdict
			if c.result.Failed() || c.result.Open() {
				verdict += "!"
			}
			all = append(all, verdict)
		}
	}
	return strings.Join(all, " ")
}

func TestCellsAnswerTheQuestion(t *testing.T) {
	shortPause := request.Request{Pause: "5s", Params: params{"ttl": "30s"}}
	withDelay := func(faults string) request.Request {
		return request.Request{Pause: "5s", Faults: faults, Params: params{"ttl": "30s", "job-time": "1s", "max-delay": "2s"}}
	}
	for _, c := range []struct {
		name, locks, expect string
		request             request.Request
		want                string
	}{
		{"a fault that the model lacks", "k8s-lease-fencing", "", request.Request{Faults: "pause,failover"}, "safe incomplete!"},
		{"a weakened fault", "etcd-recheck", "safe", request.Request{Faults: "pause"}, "incomplete!"},
		{"a fault without a budget", "ttl", "safe", request.Request{Faults: "pause=0"}, "incomplete!"},
		{"a flag that no cell uses", "redis", "", withDelay(""), "incomplete!"},
		{"a flag that one cell uses", "redis", "", withDelay("delay=1"), "safe safe safe"},
		{"a lock that stays stuck", "liquibase", "", request.Request{Faults: "crash"}, "unsafe!"},
		{"a gate on data accepts that", "liquibase", report.NoDataLoss, request.Request{Faults: "crash"}, "unsafe"},
		{"a lock that is only granted twice", "ttl-fencing", "", request.Request{Faults: "clock-jump"}, "unsafe"},
		{"a lesser harm beside an unused flag", "liquibase", report.NoDataLoss, request.Request{Faults: "crash", Params: params{"reads": "fenced"}}, "unsafe!"},
		{"the default job", "redis", "", shortPause, "incomplete!"},
		{"the default job in a gate", "redis", report.NoDataLoss, shortPause, "incomplete!"},
		{"a third client", "zkqueue-no-recheck", "safe", request.Request{Faults: "crash"}, "unsafe!"},
		{"a stuck lock", "liquibase", "safe", request.Request{Faults: "crash", Timed: true}, "unsafe!"},
		{"a stuck lock keeps its data", "liquibase", report.NoDataLoss, request.Request{Faults: "crash", Timed: true}, "unsafe"},
	} {
		table, _ := runTable(t, Request{Protocols: strings.Fields(c.locks), Expect: c.expect, Request: c.request})
		if got := verdictsOf(table); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestCellDoesNotDependOnAFailureBesideIt(t *testing.T) {
	for _, expect := range []string{"", report.NoDataLoss, report.AnyResult} {
		for _, c := range []struct {
			locks, faults, want string
			request             request.Request
		}{
			{"redis", "pause=1", "incomplete", request.Request{Pause: "5s", Faults: "failover=1", Params: params{"ttl": "30s"}}},
			{"zkqueue-no-recheck ttl", "crash", "unsafe", request.Request{Faults: "crash,failover"}},
		} {
			table, _ := runTable(t, Request{Protocols: strings.Fields(c.locks), Expect: expect, Request: c.request})
			if got := table.Rows[0].Cell(c.faults).Verdict; got != c.want {
				t.Errorf("%s, expecting %q: %s is %s", c.locks, expect, c.faults, got)
			}
		}
	}
}

func TestEveryGateCoversFencedReads(t *testing.T) {
	starter, err := os.ReadFile("../../../specs/starter/starter.murphi")
	const records = "newest := token[c];"
	if err != nil || strings.Count(string(starter), records) != 1 {
		t.Fatalf("the starter's fenced read has changed (%v)", err)
	}
	t.Chdir(t.TempDir())
	intact := writeModel(t, "intact", string(starter))
	broken := writeModel(t, "broken", strings.Replace(string(starter), records, "", 1))

	for _, c := range []struct {
		model, expect, workload string
		baseline, passes        bool
	}{
		{broken, report.NoDataLoss, "", true, false},
		{broken, report.NoDataLoss, "", false, false},
		{broken, report.NoDataLoss, "write", false, true},
		{broken, "safe", "", true, false},
		{broken, "safe", "", false, false},
		{intact, report.NoDataLoss, "", true, true},
		{intact, report.NoDataLoss, "", false, true},
	} {
		req := request.Request{Faults: "pause", Fencing: true, Params: params{"clients": "2"}}
		if c.workload != "" {
			req.Params["workload"] = c.workload
		}
		table, _ := runTable(t, Request{Protocols: []string{c.model}, Expect: c.expect, Baseline: c.baseline, Request: req})
		if table.Gate.Passes() != c.passes {
			t.Errorf("%+v: got %s", c, verdictsOf(table))
		}
	}
}
