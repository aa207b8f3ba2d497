package batch

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/compare/baseline"
	"lockcheck/checker/compare/suite"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/model/effort"
	"lockcheck/out"
)

// load returns a suite with these checks, of testdata/timer.murphi by default.
func load(t testing.TB, checks ...string) *suite.Suite {
	t.Helper()
	var text strings.Builder
	text.WriteString("version: 1\ndefaults: {protocol: timer.murphi}\nchecks:\n")
	for i, c := range checks {
		fmt.Fprintf(&text, "- {name: c%d, %s}\n", i, c)
	}
	s, err := suite.Load(func(string) ([]byte, error) { return []byte(text.String()), nil }, "testdata/suite.yaml")
	must(t, err)
	return s
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func run(t testing.TB, s *suite.Suite, opt Options) *report.Comparison {
	t.Helper()
	b := New(s, opt)
	must(t, b.Validate(t.Context()))
	var order []int
	must(t, b.Run(t.Context(), func(i int) { order = append(order, i) }))
	must(t, b.ModelError())
	if len(order) != len(s.Checks) || !slices.IsSorted(order) {
		t.Errorf("checks were reported in the order %v", order)
	}
	return b.Comparison
}

// render returns every format of c, without times.
func render(t *testing.T, c *report.Comparison) string {
	t.Helper()
	c.Started = time.Unix(1, 0)
	for i := range c.Checks {
		c.Checks[i].Seconds = 0
	}
	var b strings.Builder
	for _, write := range []func(io.Writer, *report.Comparison) error{out.ComparisonJSON, out.ComparisonHTML, out.Summary, out.JUnit, out.SARIF, out.Annotations, out.Events} {
		must(t, write(&b, c))
	}
	must(t, out.ComparisonText(&b, c, out.TextOptions{}))
	baseline, err := baseline.OfSuite(c)
	must(t, err)
	must(t, baseline.Write(&b))
	return b.String()
}

// varied differ from each other in something that can change a result.
var varied = []string{
	"expect: safe", "faults: none", "faults: pause=1", "deadlock: stuck", "ranks: off", "symmetry: off", "strict: true",
	"limits: {states: 1}", "limits: {states: 2}", "limits: {depth: 0}", "limits: {depth: 1}", "limits: {first: true}",
	"timing: bounded, durations: {max-pause: 90000ms}, expect: safe", "timing: bounded", "timing: bounded, durations: {ttl: 500ms}, expect: safe",
	"protocol: lease", "protocol: lease, params: {guard: none}, expect: safe",
	"protocol: plain.murphi, expect: safe", "protocol: plain.murphi, properties: no-deadlock",
}

func TestOutputDoesNotDependOnResourcesOrCache(t *testing.T) {
	s := load(t, append([]string{"faults: default, expect: any", "limits: {timeout: 1h}, expect: any", "expect: unsafe"}, varied...)...)
	// The reference shares nothing between checks.
	alone := New(s, Options{}).Comparison
	for i := range s.Checks {
		alone.Checks[i] = run(t, &suite.Suite{Checks: s.Checks[i : i+1]}, Options{}).Checks[0]
	}
	want, dir := render(t, alone), t.TempDir()
	for _, c := range []struct {
		name, build string
		opt         Options
		hits        int
	}{
		{"cold", "one", Options{Workers: 8}, 0},
		{"warm", "one", Options{Workers: 1}, len(varied)},
		{"abridged, another build", "two", Options{Workers: 2, Memory: 2 << 20}, 0},
	} {
		c.opt.Cache = OpenCache(dir, c.build)
		got := run(t, s, c.opt)
		if render(t, got) != want {
			t.Errorf("%s: the output differs", c.name)
		}
		if abridged := got.Checks[len(s.Checks)-1].Restore != nil; abridged != (c.opt.Memory > 0) {
			t.Errorf("%s: abridged is %t", c.name, abridged)
		}
		if hits, lookups := c.opt.Cache.Stats(); int(hits) != c.hits || int(lookups) != len(varied) {
			t.Errorf("%s: %d hits in %d lookups", c.name, hits, lookups)
		}
	}
}

func TestCacheRejectsWrongCounterexamples(t *testing.T) {
	s := load(t, "timing: bounded, durations: {max-pause: 1h}")
	b := New(s, Options{})
	plan, err := b.plan(b.jobs[0])
	must(t, err)
	_, record, err := b.result(t.Context(), plan, verdict.Question{})
	must(t, err)
	text, err := json.Marshal(record)
	must(t, err)
	cache := OpenCache(t.TempDir(), "build")
	for name, damage := range map[string]func(*checker.PropertyResult){
		"intact":         func(*checker.PropertyResult) {},
		"reversed steps": func(p *checker.PropertyResult) { slices.Reverse(p.Trace.Instances) },
		"too early":      func(p *checker.PropertyResult) { p.Trace.Times[p.Depth-1].SetInt64(0) },
		"no such rule":   func(p *checker.PropertyResult) { p.Trace.Instances[0].Rule = 1000 },
		"no such start":  func(p *checker.PropertyResult) { p.Trace.StartInstance = 1000 },
		"other length":   func(p *checker.PropertyResult) { p.Depth++ },
		"no trace":       func(p *checker.PropertyResult) { p.Trace = nil },
		"other property": func(p *checker.PropertyResult) { p.Name = "other" },
		"other kind":     func(p *checker.PropertyResult) { p.Kind = "liveness" },
	} {
		var res struct{ Searched checker.Result }
		must(t, json.Unmarshal(text, &res))
		damage(&res.Searched.Properties[0])
		cache.put("key", &res)
		if _, hit := cache.get("key", plan); hit != (name == "intact") {
			t.Errorf("%s: hit is %t", name, hit)
		}
	}
}

func TestTimeoutIsNotCached(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "cache")
	c := run(t, load(t, "protocol: lease, params: {clients: 8, rounds: 99}, limits: {timeout: 1ms}"), Options{Cache: OpenCache(dir, "build")})
	if _, err := os.Stat(dir); err == nil || c.Checks[0].Verdict() != "incomplete" {
		t.Errorf("verdict %s; cache directory: %v", c.Checks[0].Verdict(), err)
	}
}

func sweep(n int, format string) []string {
	checks := make([]string, n)
	for i := range checks {
		checks[i] = fmt.Sprintf(format, 20000+i)
	}
	return checks
}

func TestLargeSuiteRetainsLittleMemory(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	heap := func() int64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.GC() // empties sync.Pools
		runtime.ReadMemStats(&m)
		return int64(m.HeapAlloc)
	}
	for _, c := range []struct {
		n, memory, maxEach int64
		check              string
	}{
		{500, 4 << 20, 5000, "timing: bounded, durations: {max-pause: %dms}"},                                  // abridged reports
		{10, 1 << 30, 500_000, "protocol: ttl, faults: pause=1, timing: bounded, durations: {max-pause: %ds}"}, // full ones
	} {
		s := load(t, sweep(int(c.n), c.check+", expect: unsafe")...)
		got := run(t, s, Options{Workers: 1, Memory: c.memory})

		// The cache of models has a bound of its own, so count only what goes with the results.
		withResults := heap()
		tally := got.Tally()
		each := (withResults - heap()) / c.n
		t.Logf("%d bytes for each check", each)
		if each <= 0 || each > c.maxEach || tally.Expected != int(c.n) {
			t.Errorf("%d bytes for each check; %+v", each, tally)
		}
		runtime.KeepAlive(s)
	}
}

func BenchmarkThousandChecks(b *testing.B) {
	s := load(b, sweep(1000, "protocol: ttl, faults: pause=1, timing: bounded, durations: {ttl: %dms, max-pause: 12s}")...)
	for b.Loop() {
		run(b, s, Options{Workers: 1})
	}
}

func TestProgress(t *testing.T) {
	const search = "violation found, 1,234 states of long"
	for _, c := range []struct {
		total    int
		terminal bool
		seconds  int
		want     string
	}{
		{3, false, 9, ""},
		{3, false, 19, "1 of 3 checks, 10s, " + search + "\n"},
		{1000, false, 9, "1 of 1000 checks, 1s, " + search + "\n"},
		{3, true, 1, "\r\x1b[K1 of 3 checks, 1s, " + search + "\r\x1b[K"},
	} {
		var b strings.Builder
		now := time.Unix(0, 0)
		p := NewProgress(&b, c.terminal, func() time.Time { return now })
		p.begin("checks", c.total)
		p.advance(1)
		for range c.seconds {
			now = now.Add(time.Second)
			p.searching("long")(request.Progress{Progress: checker.Progress{States: 1234, Violated: "safety"}})
		}
		if p.clear(); b.String() != c.want {
			t.Errorf("got %q, want %q", &b, c.want)
		}
	}
}

func TestAbridgedReportKeepsWhatATablesNotesSay(t *testing.T) {
	s := load(t, "protocol: ttl-fencing, faults: loss", "protocol: zkqueue, faults: loss", "protocol: redlock, faults: failover")
	b := New(s, Options{})
	b.retained.Store(b.opt.spare())
	must(t, b.Run(t.Context(), nil))

	fenced, queue, exempt := b.Comparison.Checks[0], b.Comparison.Checks[1], b.Comparison.Checks[2]
	if fenced.Restore == nil || exempt.Restore == nil || queue.Restore == nil {
		t.Fatal("the reports are not abridged")
	}
	if len(exempt.Report.OtherConditions) != 1 || len(fenced.Report.Omissions) != 1 || queue.Report.OnlyIf == "" {
		t.Errorf("got %v, %q and %q", exempt.Report.OtherConditions, fenced.Report.Omissions, queue.Report.OnlyIf)
	}
}
