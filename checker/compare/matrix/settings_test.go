package matrix

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

func TestSettingAppliesWhereAModelHasIt(t *testing.T) {
	t.Chdir(t.TempDir())
	bare := modelFile(t, "bare", "")
	sized := modelFile(t, "sized", withClients+withJobs)
	leased := modelFile(t, "leased", withLease)
	ownOutage := modelFile(t, "outage", "const OUTAGE: false;  --! param outage \"whether the store fails\"\n")
	for _, c := range []struct {
		protocols   []string
		setting     setting
		note, error string
		isDuration  bool
	}{
		{[]string{sized}, setting{"clients", "3"}, "Checked with --clients 3.", "", false},
		{[]string{sized, bare}, setting{"workload", "rmw"}, "Checked with --workload rmw, which does not apply to bare.murphi.", "", false},
		{[]string{leased, bare}, setting{"ttl", "5s"}, "which does not apply to bare.murphi.", "", true},
		{[]string{leased, "pg-advisory"}, setting{"ttl", "5s"}, "which does not apply to pg-advisory (no lease).", "", true},
		{[]string{"redisson", ownOutage}, setting{"outage", "true"}, "", "--outage is a requirement for it", false},
		{[]string{ownOutage, bare}, setting{"outage", "true"}, "which does not apply to bare.murphi.", "", false},
		{[]string{"redlock", "redisson"}, setting{"nodes", "3"}, "which does not apply to redisson.", "", false},
		{[]string{"redisson"}, setting{"leaseTime", "5s"}, "Checked with --leaseTime 5s.", "", true},
		{[]string{"ttl-fencing"}, setting{"guard", "reject-lower"}, "Checked with --guard reject-lower.", "", false},
		{[]string{"ttl-fencing"}, setting{"guard", "seal"}, "", "ttl-fencing means --guard reject-lower", false},
		{[]string{sized}, setting{"workload", "nonsense"}, "", "applies to none of the protocols", false},
		{[]string{bare}, setting{"clients", "2"}, "", "applies to none of the protocols", false},
		{[]string{bare, leased}, setting{"ttl", "soon"}, "", "leased.murphi: ", false},
	} {
		table := namedTable(Request{Request: request.Request{Params: params{c.setting.flag: c.setting.value}}})
		for _, name := range c.protocols {
			table.columns = append(table.columns, columnOf(t, name))
		}
		err := table.resolveSettings()
		if !matches(errorText(err), c.error) || !hasNote(table, c.note) || (table.durations != nil) != c.isDuration {
			t.Errorf("%+v: got the error %v, the notes %q and the durations %q", c, err, table.Notes, table.durations)
		}
	}
}

func TestNumberOutOfRangeDoesNotFallBackToTheDefault(t *testing.T) {
	t.Chdir(t.TempDir())
	const nodes = "const NODES: 1;  --! param nodes 1..2 \"nodes\"\n"
	req := tableOf("none", modelFile(t, "small", nodes), modelFile(t, "large", strings.Replace(nodes, "1..2", "1..3", 1)))
	req.Params = params{"nodes": "3"}
	if _, err := New(req); !matches(errorText(err), "small.murphi: ") {
		t.Errorf("a table has the error %v", err)
	}
	if _, _, err := Requirements(req); !matches(errorText(err), "small.murphi: ") {
		t.Errorf("requirements have the error %v", err)
	}
}

func TestFencingBecomesTheGuardOfEachLockThatHasOne(t *testing.T) {
	t.Chdir(t.TempDir())
	req := tableOf("none", "ttl", modelFile(t, "bare", ""))
	req.Fencing = true
	table := layOut(t, req)
	if guard := table.Suite.Checks[0].Request.Params["guard"]; guard != "reject-lower" || !hasNote(table, "with --fencing, which does not apply to bare.murphi.") {
		t.Errorf("got the guard %q and the notes %q", guard, table.Notes)
	}
}

func TestNotesStateTheFlagsOfTheWholeTable(t *testing.T) {
	for _, c := range []struct {
		req  request.Request
		want string
	}{
		{request.Request{}, ""},
		{request.Request{Untimed: true}, "--timing any."},
		{request.Request{Timed: true, Faults: "crash"}, "--timing bounded."},
		{request.Request{Timed: true, Pause: "5s", Faults: "pause=1"}, ""}, // --pause implies it
		{request.Request{Timed: true, Pause: "5s", Faults: "crash,pause=1"}, "--timing bounded."},
		{request.Request{ConfigFiles: []request.ConfigFile{{Name: "a.yaml"}}}, "--config a.yaml."},
	} {
		table := namedTable(Request{Request: c.req})
		table.noteOtherFlags()
		if got := strings.Join(table.Notes, "\n"); !matches(got, c.want) {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func TestLockThatCannotTakeTheLeaseIsNotCheckedWithAnother(t *testing.T) {
	t.Chdir(t.TempDir())
	leased := modelFile(t, "leased", withLease)
	const session = "--! duration SESSION 30s \"session\" role lease\n--! duration PING 5s \"ping\"\n--! requires PING < SESSION \"a ping renews it\"\n"
	for _, c := range []struct {
		protocol, ttl, want string
	}{
		{modelFile(t, "session", session), "10s", ""},
		{"session.murphi", "2s", "session.murphi cannot take --ttl 2s: "},
		{modelFile(t, "unmarked", withPause), "2s", "none of its durations has the role lease"},
		{modelFile(t, "bare", ""), "2s", ""},
		{"pg-advisory", "2s", ""},
	} {
		req := tableOf("none", c.protocol, leased)
		req.Params = params{"ttl": c.ttl}
		table := layOut(t, req)
		if r := table.rows[0]; !matches(r.lacks, c.want) || (len(r.cells) > 0) != (c.want == "") {
			t.Errorf("%+v: got %d cells and %q", c, len(r.cells), r.lacks)
		}
		req.Expect = "safe"
		if _, err := New(req); !matches(errorText(err), c.want) {
			t.Errorf("%+v: a gate has the error %v", c, err)
		}
	}
}

func TestNoteSaysWhatTheDurationsDidInAnUntimedTable(t *testing.T) {
	t.Chdir(t.TempDir())
	plain := columnOf(t, modelFile(t, "plain", withLease))
	timers := columnOf(t, modelFile(t, "timers", withTimers+withLease))
	const ignores = "An unsafe cell here ignores the durations of --ttl; add --pause, --delay or --timing bounded."
	ttl := []string{"ttl"}
	withExample := inZones(lostData())
	withExample.Report.ExampleLease = "8s"
	for name, c := range map[string]struct {
		timed     bool
		durations []string
		row       *row
		want      string
	}{
		"they are ignored":    {false, ttl, rowIn(plain, cellOf("pause", lostData())), ignores},
		"they break the lock": {false, ttl, rowIn(plain, cellOf("pause", inZones(lostData()))), "plain.murphi is UNSAFE with your durations, under --faults pause."},
		"they break it twice": {false, ttl, rowIn(plain, cellOf("none", withExample), cellOf("crash", withExample)),
			"plain.murphi is UNSAFE with your durations and our example lease of 8s, under --faults none or crash."},
		"the model's own do":     {false, nil, rowIn(timers, cellOf("pause", inZones(lostData()))), ""},
		"none is given":          {false, nil, rowIn(plain, cellOf("pause", lostData())), ""},
		"the lock is safe":       {false, ttl, rowIn(plain, cellOf("pause", inZones(safeResult()))), ""},
		"the table is timed too": {true, ttl, rowIn(plain, cellOf("pause", inZones(lostData()))), ""},
	} {
		table := namedTable(Request{Request: request.Request{Timed: c.timed}}, c.row)
		table.durations = c.durations
		table.noteDurations()
		if got := strings.Join(table.Notes, "\n"); got != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestDurationIsNotCalledIgnoredIfAnUntimedCheckUsesIt(t *testing.T) {
	t.Chdir(t.TempDir())
	config := []request.ConfigFile{{Name: "lock.yaml", Text: []byte("ttl: 20s\n")}}
	for _, c := range []struct {
		protocol string
		req      request.Request
		ignored  []string
	}{
		{"ttl", request.Request{Params: params{"travel": "1s"}}, []string{"travel"}},
		{"ttl", request.Request{Params: params{"travel": "1s", "work": "1m"}}, []string{"travel"}}, // the work outlasts the lease
		{modelFile(t, "timers", withTimers+withLease), request.Request{Params: params{"ttl": "1s"}}, nil},
		{modelFile(t, "plain", withLease), request.Request{ConfigFiles: config}, []string{"config"}},
	} {
		c.req.Faults = "none"
		if got := layOut(t, Request{Protocols: []string{c.protocol}, Request: c.req}).durations; !slices.Equal(got, c.ignored) {
			t.Errorf("%s with %v: got %q, want %q", c.protocol, c.req.Params, got, c.ignored)
		}
	}
}

func TestOnlyNoDataLossMakesOtherValuesInTheFilesKeepData(t *testing.T) {
	t.Chdir(t.TempDir())
	req := tableOf("none", modelFile(t, "m", ""))
	for _, req.Expect = range []string{"safe", report.NoDataLoss} {
		if got := layOut(t, req).Suite.Checks[0].Request.MustKeepData; got != (req.Expect == report.NoDataLoss) {
			t.Errorf("--expect %s: got %t", req.Expect, got)
		}
	}
}

func TestALockThatRefusesASettingSkipsItWithItsReason(t *testing.T) {
	req := Request{Protocols: []string{"liquibase", "row-lease", "dynamodb"}}
	req.Params, req.Faults = map[string]string{"renew": "5s"}, "none"
	table := layOut(t, req)
	if !hasNote(table, "liquibase does not take --renew: its lock has no lease to renew.") {
		t.Errorf("got the notes %q", table.Notes)
	}
	for i, want := range []map[string]string{{}, {"renew": "5s"}, {"heartbeat-period": "5s"}} {
		if got := table.columns[i].params; !maps.Equal(got, want) {
			t.Errorf("%s has %v", table.columns[i].Name, got)
		}
	}
}
