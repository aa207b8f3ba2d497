package matrix

import (
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
)

func planOf(t *testing.T, target *column, req request.Request) *plan.Plan {
	t.Helper()
	plan, err := verdict.Plan(target.Target, req)
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

func TestSkippedSettingIsAGapUnlessThePlanCoversIt(t *testing.T) {
	t.Chdir(t.TempDir())
	bare := columnOf(t, modelFile(t, "bare", "", "pause"))
	three := columnOf(t, modelFile(t, "three", "type client: scalarset(3);\nruleset c: client do rule \"Wait\" true ==> begin end; end;\n"))
	leased := columnOf(t, modelFile(t, "leased", withLease+withWork+withPause, "pause"))
	given := columnOf(t, leased.Name)
	given.params = params{"work": "1s", "max-pause": "2s"}
	starter := columnOf(t, starterFile(t))
	ttl, fenced := columnOf(t, "ttl"), columnOf(t, "ttl-fencing")
	noLease, anyJob, noDurations := columnOf(t, "pg-advisory"), columnOf(t, "zkqueue"), columnOf(t, "lease")

	untimed, inTime := request.Request{}, request.Request{Timed: true, Faults: "pause"}
	reading := request.Request{Params: params{"workload": "rmw"}}
	table := &Table{columns: []*column{bare, leased}}
	for _, c := range []struct {
		target  *column
		req     request.Request
		skipped setting
		want    string // "timing" is a gap that pauses of any length can close
	}{
		{bare, untimed, setting{"nodes", "5"}, ""},
		{bare, untimed, setting{"writes", "1"}, ""},
		{bare, untimed, setting{"writes", "2"}, "gap"},
		{bare, untimed, setting{"commit", "late"}, "gap"},
		{three, untimed, setting{"clients", "2"}, ""},
		{three, untimed, setting{"clients", "3"}, ""},
		{three, untimed, setting{"clients", "4"}, "gap"},
		{bare, untimed, setting{"workload", "rmw"}, "gap"},
		{ttl, reading, setting{"workload", "rmw"}, ""},

		{bare, untimed, setting{"write-timeout", "never"}, ""},
		{fenced, untimed, setting{"write-timeout", "1s"}, ""},
		{fenced, reading, setting{"write-timeout", "1s"}, "gap"},
		{ttl, untimed, setting{"write-timeout", "1s"}, "gap"},
		{starter, request.Request{Fencing: true}, setting{"write-timeout", "1s"}, "gap"},

		{ttl, inTime, setting{"hold", "overruns"}, "timing"},
		{anyJob, inTime, setting{"hold", "overruns"}, ""},
		{bare, untimed, setting{"job-time", "1s"}, "timing"},
		{bare, untimed, setting{"work", "1s"}, "timing"},
		{given, inTime, setting{"job-time", "1s"}, ""},
		{anyJob, inTime, setting{"job-time", "1s"}, ""},
		{noLease, inTime, setting{"ttl", "1s"}, ""},
		{noDurations, untimed, setting{"ttl", "1s"}, "timing"},
		{leased, inTime, setting{"ttl", "1s"}, "timing"},
		{bare, untimed, setting{"drift", "1%"}, "timing"},
		{bare, untimed, setting{"travel", "1s"}, "timing"},

		{leased, inTime, setting{"max-pause", "2s"}, "timing"},
		{leased, untimed, setting{"max-pause", "2s"}, ""},
		{given, inTime, setting{"max-pause", "2s"}, ""},
		{leased, inTime, setting{"max-delay", "2s"}, ""},
	} {
		target := *c.target
		target.skipped = []setting{c.skipped}
		got := ""
		for _, g := range table.gaps(&target, planOf(t, &target, c.req)) {
			got = "gap"
			if g.timing {
				got = "timing"
			}
		}
		if got != c.want {
			t.Errorf("%s, timed %t, without %s: got %q, want %q", target.Name, c.req.Timed, c.skipped, got, c.want)
		}
	}
}

func TestWriteTimeoutMattersWithoutADelayIfARoundTripTakesAsLong(t *testing.T) {
	for _, c := range []struct {
		travel, timeout string
		want            bool
	}{
		{"", "ttl/3", false},
		{"0s", "0s", false},
		{"1s", "2001ms", false},
		{"1s", "2s", true},
		{"1s", "ttl/3", true},
		{"ttl/3", "1h", true},
	} {
		table := namedTable(Request{Request: request.Request{Params: params{"travel": c.travel}}})
		if got := table.latencyReaches(c.timeout); got != c.want {
			t.Errorf("%+v: got %t", c, got)
		}
	}
}

func TestGapAffectsOnlyCellsWithItsFaults(t *testing.T) {
	for faults, want := range map[string]bool{"all": true, "default": true, "crash, Delay=1": true, "crash": false, "none": false} {
		if got := (gap{faults: []string{"delay"}}).affects(faults); got != want || !(gap{}).affects(faults) {
			t.Errorf("%s: got %t", faults, got)
		}
	}
}

func TestRowDescribesItsJob(t *testing.T) {
	t.Chdir(t.TempDir())
	type job struct{ workload, readingFlags string }
	for _, c := range []struct {
		protocol string
		params   params
		want     job
	}{
		{"ttl", nil, job{"write", "--workload rmw"}},
		{"ttl", params{"workload": "rmw"}, job{"rmw", ""}},
		{"ttl", params{"workload": "two-resources"}, job{"two-resources", ""}},
		{"ttl-fencing", nil, job{"write", "--workload rmw --reads fenced"}},
		{"ttl-fencing", params{"reads": "fenced"}, job{"write", "--workload rmw"}},
		{"lease", nil, job{"write", ""}},
		{modelFile(t, "m", ""), nil, job{}}, // nothing says what its job is
	} {
		r := rowIn(columnOf(t, c.protocol))
		r.describeJob(planOf(t, r.column, request.Request{Params: c.params}))
		if got := (job{r.Workload, r.ReadingFlags}); got != c.want {
			t.Errorf("%+v: got %+v", c, got)
		}
	}
}
