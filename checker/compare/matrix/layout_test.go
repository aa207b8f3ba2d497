package matrix

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker/request"
	"lockcheck/model/effort"
)

func TestWhichRowsATimedTableHas(t *testing.T) {
	t.Chdir(t.TempDir())
	bare := modelFile(t, "bare", "", "pause", "crash")
	leased := modelFile(t, "leased", withLease+withPause, "pause", "crash")
	timers := modelFile(t, "timers", withTimers+withLease+withPause, "pause", "crash")
	both := request.Request{Faults: "pause,crash"}
	for name, c := range map[string]struct {
		protocol, expect string
		req              request.Request
		last, note       string // last describes the row's last cell
	}{
		"untimed":                 {leased, "", both, "pause,crash with 2 subsets", ""},
		"timed":                   {leased, "", request.Request{Faults: both.Faults, Timed: true}, "pause,crash with 0 subsets, timed", "Checked with --timing bounded."},
		"timed by default":        {timers, "", both, "pause,crash with 0 subsets", "because it is timed by default"},
		"that default is off":     {timers, "", request.Request{Faults: both.Faults, Untimed: true}, "pause,crash with 2 subsets", "Checked with --timing any."},
		"that default is asked":   {timers, "", request.Request{Pause: "5s"}, "pause=1 with 0 subsets, timed", "Timed: a pause"},
		"no durations":            {bare, "", request.Request{Pause: "5s"}, "", "A timed check does not apply to bare.murphi"},
		"no durations in a gate":  {bare, "safe", request.Request{Pause: "5s"}, "pause with 0 subsets, of any length", "checked with faults of any length"},
		"no length is asked for":  {bare, "safe", request.Request{Faults: "crash=1", Timed: true}, "crash=1 with 0 subsets", "checked with faults of any length"},
		"a fault is switched off": {bare, "safe", request.Request{Faults: "crash=0", Pause: "5s"}, "crash=0,pause with 0 subsets, of any length", "checked with faults of any length"},
	} {
		table := layOut(t, Request{Protocols: []string{c.protocol}, Expect: c.expect, Request: c.req})
		last := ""
		for _, cell := range table.rows[0].cells {
			last = fmt.Sprintf("%s with %d subsets", cell.request.Request.Faults, len(cell.subsets))
			if cell.request.Request.Timed {
				last += ", timed"
			}
			if cell.anyLength {
				last += ", of any length"
			}
		}
		saysDefault := hasNote(table, "timed by default")
		if last != c.last || !matches(strings.Join(table.Notes, "\n"), c.note) || saysDefault != (name == "timed by default") {
			t.Errorf("%s: got %q and the notes %q", name, last, table.Notes)
		}
	}
}

func TestTableThatCannotBeLaidOut(t *testing.T) {
	t.Chdir(t.TempDir())
	pauses, crashes := modelFile(t, "pauses", "", "pause"), modelFile(t, "crashes", "", "crash")
	gate := tableOf("pause", pauses, crashes)
	gate.Expect = "safe"
	unknownProperty := tableOf("pause", pauses)
	unknownProperty.Properties = []string{"nonsense"}
	for want, req := range map[string]Request{
		"crashes.murphi does not model pause": gate,
		"nonsense":                            unknownProperty,
		"absent.murphi":                       tableOf("", "absent.murphi"),
		"broken.murphi":                       tableOf("", writeModel(t, "broken", "var")),
	} {
		if _, err := New(req); !matches(errorText(err), want) || strings.Contains(errorText(err), "no protocol has it") {
			t.Errorf("got the error %v, want %q", err, want)
		}
	}
}

func TestOnlyALibraryLockGetsASmallCluster(t *testing.T) {
	t.Chdir(t.TempDir())
	mine := modelFile(t, "mine", "const NODES: 5;  --! param nodes 1..5 \"nodes\"\n")
	for _, c := range []struct {
		protocol    string
		full        bool
		given, want string
	}{
		{"redlock", false, "", "3"},
		{"redlock", true, "", ""},
		{"redlock", false, "4", "4"},
		{mine, false, "", ""},
	} {
		req := tableOf("none", c.protocol)
		req.Full = c.full
		if c.given != "" {
			req.Params = params{"nodes": c.given}
		}
		table := layOut(t, req)
		if got := table.Suite.Checks[0].Request.Params["nodes"]; got != c.want || hasNote(table, "3 nodes: "+c.protocol) != (c.want == "3") || hasNote(table, "--full") != (c.want == "3") {
			t.Errorf("%+v: got %q and the notes %q", c, got, table.Notes)
		}
	}
}

func TestNamedLockHasOneRowWithItsOwnGuard(t *testing.T) {
	req := tableOf("pause,crash", "ttl")
	req.Full = true
	table := layOut(t, req)
	if row := table.Rows[0]; len(table.Rows) != 1 || row.Guard != "" || row.Backend == "" || row.Configured || row.Workload != "write" || table.Notes != nil {
		t.Errorf("got %+v and the notes %q", table.Rows, table.Notes)
	}
	for _, check := range table.Suite.Checks {
		if len(check.Request.Params) > 0 || !check.Request.Quick || check.At.File != "" {
			t.Errorf("got %+v", check)
		}
	}
}

func TestTimedRowGivesItsLeaseAndJob(t *testing.T) {
	const anyJob = "zkqueue is checked with a job of any length"
	for _, jobTime := range []string{"", "10s"} {
		req := tableOf("none", "ttl", "zkqueue")
		req.Timed = true
		want := "30s 0s 40s any"
		if jobTime != "" {
			req.Params = params{"job-time": jobTime}
			want = "30s 10s 40s any"
		}
		table := layOut(t, req)
		a, b := table.Rows[0], table.Rows[1]
		got := strings.Join([]string{a.Lease, a.JobTime, b.Lease, b.JobTime}, " ")
		if got != want || hasNote(table, anyJob) != (jobTime != "") || hasNote(table, "ttl is checked with a job") {
			t.Errorf("--job-time %q: got %s and the notes %q", jobTime, got, table.Notes)
		}
	}
}

func TestRowRepeatsWhatItsModelSaysOfTheDurations(t *testing.T) {
	t.Chdir(t.TempDir())
	mine := modelFile(t, "mine", withLease+"--! expects TTL < 10s \"the lease is long\"\n")
	if table := layOut(t, tableOf("none", mine)); !hasNote(table, "mine.murphi: the lease is long") {
		t.Errorf("got the notes %q", table.Notes)
	}

	req := tableOf("none", "zkqueue")
	req.Params = params{"session-timeout": "1h", "max-session-timeout": "40s"}
	if table := layOut(t, req); !hasNote(table, "zkqueue: the server grants a session of 40s") {
		t.Errorf("got the notes %q", table.Notes)
	}
}

func TestLibraryWithoutThePropertyIsAnError(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	req := tableOf("reap") // few locks have it, so few are planned
	req.Properties = []string{"nonsense"}
	if _, err := New(req); !matches(errorText(err), "--property: no protocol has it") {
		t.Errorf("got the error %v", err)
	}
}

// Laying out the whole library is slow, so this adds only some of its rows.
func TestLibraryLeavesOutARowThatCannotAnswer(t *testing.T) {
	for _, c := range []struct {
		protocol, guard string
		req             request.Request
		want            string
	}{
		{"ttl", "seal", request.Request{}, ""},
		{"ttl", "compare-version", request.Request{}, "rmw"},
		{"ttl", "", request.Request{Properties: []string{"nonsense"}}, "nonsense"},
		{"ttl", "", request.Request{Properties: []string{"nonsense"}, Params: params{"writes": "2"}}, "nonsense"},
		{"ttl", "", request.Request{Properties: []string{"nonsense"}, Params: params{"nodes": "3"}}, "nonsense"},
		{"lease", "", request.Request{Timed: true}, "lease has no durations"},
		{"lease", "", request.Request{Faults: "pause"}, "lease does not model pause"},
	} {
		table := &Table{req: Request{Request: c.req}}
		var err error
		if table.faults, err = parseFaults(c.req.Faults, []*column{columnOf(t, "ttl")}); err != nil {
			t.Fatal(err)
		}
		table.columns = []*column{columnOf(t, c.protocol), columnOf(t, "redlock")}
		if err := table.resolveSettings(); err != nil {
			t.Fatal(err)
		}
		if err := table.addRow(table.columns[0], c.guard); !matches(errorText(err), c.want) {
			t.Errorf("%s --guard %q: got the error %v, want %q", c.protocol, c.guard, err, c.want)
		}
		for _, check := range table.Suite.Checks {
			if check.Request.Params["guard"] != c.guard {
				t.Errorf("%s has %v", check.Name, check.Request.Params)
			}
		}
	}
}
