package cli_test

import (
	"bytes"
	"cmp"
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

var cutRequests = flag.Int("cuts", 0, "the number of requests that TestCutSearches draws")

// The ways in which a request is put to lockcheck.
var cutForms = []string{"check", "explain", "threshold", "expect-safe", "expect-no-data-loss", "baseline", "update-baseline", "suite", "suite-baseline"}

// A cutCase is a request in one of the cutForms, or as a "table" that is no gate. A baseline is stored without its last flag.
type cutCase struct {
	form string
	draw
}

func newCutCase(form, args string) cutCase {
	protocol, flags, _ := strings.Cut(args, " --") // a path may have spaces
	d := draw{protocol: protocol, flags: map[string]string{}}
	for pair := range slices.Chunk(strings.Fields(flags), 2) {
		d = d.with(strings.TrimPrefix(pair[0], "--"), pair[1])
	}
	return cutCase{form, d}
}

// As SQLite's tests fail each allocation in turn, this ends a command's first search early, then
// its second, and so on. No failure may become a pass, and no output may promise more.
func TestCutSearches(t *testing.T) {
	const slowJob = "rwlock --faults crash --work 100s" // only its durations break it
	inert := editedFile(t, samples+"my-lock.murphi", [2]string{"!stale;", "true;"})
	unreported := editedFile(t, "../../../specs/starter/starter.murphi", [2]string{"note_accept(sent[c].stamp, data);", "if paused[c] then note_accept(sent[c].stamp, data); end;"})
	cases := []cutCase{
		newCutCase("check", "k8s-lease --fencing true --faults crash"),
		newCutCase("expect-safe", inert+" --faults pause"),
		newCutCase("expect-safe", unreported+" --faults pause"),
		newCutCase("expect-no-data-loss", "lock-file-fenced --faults pause --clients any"),
	}
	prolonged := editedFile(t, clitest.HeartbeatFile, retriesExtendTheLease("[20s, inf)")...) // only its slowest takeover is late
	for _, form := range effort.LargeRows(t, []string{"check"}, []string{"check", "suite"}) {
		cases = append(cases, newCutCase(form, prolonged+" --max-failover 40s"))
	}
	stuck := editedFile(t, clitest.HeartbeatFile, // only the search for a stuck lock finds that a new holder's crash stops the expiry
		[2]string{"holder = c; end;", "holder = c & in_job(c); end;"},
		[2]string{"holds(c) & (TIMED", "!isundefined(holder) & holder = c & (in_job(c) | version = newest) & (TIMED"})
	cases = append(cases, newCutCase("check", stuck+" --max-failover 40s"))
	for _, form := range cutForms {
		cases = append(cases, newCutCase(form, slowJob))
	}
	if effort.Includes(t, effort.Extended) {
		cases = append(cases,
			newCutCase("check", editedFile(t, clitest.HeartbeatFile, [2]string{"HEARTBEAT 10s", "HEARTBEAT 29s"})+" --faults crash"),
			newCutCase("expect-safe", "zkqueue --recheck no --faults crash"),
			newCutCase("expect-no-data-loss", "ttl-fencing --faults clock-jump --clients any"),
			newCutCase("update-baseline", "ttl-fencing --faults clock-jump --clients any"),
			newCutCase("expect-safe", "ttl --pause 1s --clients any"),
			newCutCase("baseline", "ttl --faults duplicate --fencing true --ttl 10s"),
			newCutCase("check", lateModel+" --property no-stale-write --loss-at 100"), // it tries a search without stalls
			newCutCase("table", twoFaults+" --faults all --timing bounded"),           // its cell tries single faults
		)
	}
	if effort.Includes(t, effort.Exhaustive) {
		cases = append(cases,
			newCutCase("check", "redlock --nodes 3 --restart delayed --faults restart --away 1s"),
			newCutCase("expect-no-data-loss", "zkqueue --recheck no --faults crash --clients 20"),
			newCutCase("suite", "zkqueue-fencing --watch parent --faults none --clients any"),
			newCutCase("check", "ttl-fencing --faults duplicate --clients 20"),
			newCutCase("check", "k8s --outage 1s --shutdown 60s"),
			newCutCase("check", lateModel+" --property no-stale-write --loss-at 100 --bug true"),
		)
	}
	for seed := range cmp.Or(*cutRequests, effort.Size(0, 0, 1, len(cutForms))) {
		cases = append(cases, drawCutCase(t, seed))
	}

	for i, c := range cases {
		isQuick := c.form == "expect-safe" || c.form == "suite-baseline"
		if *cutRequests == 0 && !isQuick && !effort.Includes(t, effort.Standard) {
			continue
		}
		args := c.args()
		args[0] = filepath.Base(args[0])
		t.Run(c.form+" "+strings.Join(args, " "), func(t *testing.T) {
			t.Parallel()
			c.cutEachSearch(t, rand.New(rand.NewPCG(97, uint64(i))))
		})
	}
}

// drawCutCase returns a valid request, most often with a duration. Its locks are small, because
// the cost grows with the square of the number of searches.
func drawCutCase(t *testing.T, seed int) cutCase {
	random := rand.New(rand.NewPCG(97, uint64(seed)))
	pick := func(values ...string) string { return values[random.IntN(len(values))] }
	form := cutForms[seed%len(cutForms)]
	locks := []string{clitest.HeartbeatFile, "row-lease", "k8s-lease", "rwlock", "sqs", "dynamodb-lock", "mongodb", "pg-advisory", "lock-file"}
	advises := form == "check" || form == "explain" || form == "threshold"
	if !advises { // a gate has only a few searches
		locks = append(locks, "ttl", "redisson", "redlock", "zkqueue", "etcd")
	}

	d := draw{protocol: pick(locks...), flags: map[string]string{}}
	target, err := plan.Open(d.protocol)
	if err != nil {
		t.Fatal(err)
	}
	maybe := func(percent int, flag string, values ...string) {
		changed := d.with(flag, pick(values...))
		if _, err := verdict.Plan(target, changed.request()); err == nil && random.IntN(100) < percent {
			d = changed
		}
	}

	kinds := target.Peek().FaultKinds()
	maybe(100, "nodes", "3")
	if form != "threshold" {
		maybe(100, "faults", pick(kinds...), pick(kinds...), "none")
		maybe(25, "faults", pick(kinds...)+",crash")
	}
	maybe(40, "fencing", "true")
	maybe(20, "workload", "rmw")
	maybe(15, "pause", "1s", "45s")
	maybe(70, target.FlagOf("lease"), "12s", "90s")
	maybe(30, pick("travel", "job-time", "heartbeat"), "2s", "29s")
	return cutCase{form, d}
}

// A cut says which search ends early, and how.
type cut struct {
	search int64 // counted from 1; 0 is none
	polls  int64 // how often it may ask whether to go on
	signal bool  // all later searches end too, as after Ctrl-C; otherwise it alone reaches a limit
}

// expiring is a context that ends after it has been polled a number of times.
type expiring struct {
	context.Context
	polls  atomic.Int64
	expire func()
}

func (c *expiring) Err() error {
	if c.polls.Add(-1) >= 0 {
		return c.Context.Err()
	}
	c.expire()
	return cmp.Or(c.Context.Err(), context.DeadlineExceeded)
}

// run runs a command with the cut, and counts its searches. cache is a directory, or "".
func (c cut) run(t *testing.T, args []string, cache string) (clitest.Output, int64) {
	root, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	var searches atomic.Int64
	hook := func(ctx context.Context) context.Context {
		if searches.Add(1) != c.search {
			return ctx
		}
		short := &expiring{Context: ctx, expire: func() {}}
		short.polls.Store(c.polls)
		if c.signal {
			short.expire = interrupt
		}
		return short
	}

	var stdout, stderr bytes.Buffer
	exit := cli.Main(args, cli.Env{
		In: strings.NewReader(""), Out: &stdout, Err: &stderr, Now: clitest.StoppedClock,
		Getenv:  func(string) string { return "" },
		Cache:   cache,
		Build:   func() string { return "test" },
		Context: request.WithSearchHook(root, hook),
	})
	return clitest.Output{Exit: exit, Out: stdout.String(), Err: stderr.String()}, searches.Load()
}

func (c cutCase) cutEachSearch(t *testing.T, random *rand.Rand) {
	baseline := filepath.Join(t.TempDir(), "baseline.json")
	args := append(c.commandLine(t, baseline), "--format=json")
	if c.form != "threshold" { // which has no such flag
		args = append(args, "--workers=1")
	}
	whole, searches := cut{}.run(t, args, "")
	if whole.Exit == cli.ExitUsage || searches == 0 {
		t.Fatalf("%v ran %d searches, with status %d\n%s", args, searches, whole.Exit, whole.Err)
	}
	t.Logf("status %d after %d searches", whole.Exit, searches)
	known := promisesOf(t, whole.Out)
	stored := c.takeBaseline(t, baseline)

	// A bisection has hundreds of searches that are all alike, so the later ones are sampled.
	every := int64(12)
	if *cutRequests > 0 {
		every = 40
	}
	if c.flags["max-failover"] != "" { // the searches for the slowest takeover follow a bisection
		every = searches + 1
	}
	for n := int64(1); n <= searches; n += 1 + 2*(n/every)*(n/every) {
		for _, k := range []cut{{n, 0, false}, {n, random.Int64N(12), true}} {
			cache := t.TempDir()
			got, _ := k.run(t, args, cache)
			if got.Exit != whole.Exit && got.Exit != cli.ExitIncomplete {
				t.Fatalf("%+v: status %d became %d\n%s", k, whole.Exit, got.Exit, got.Err)
			}
			for _, excess := range promisesOf(t, got.Out).beyond(t, known, k.signal) {
				t.Errorf("%+v: %s", k, excess)
			}
			if now := c.takeBaseline(t, baseline); now != "" && now != stored {
				t.Errorf("%+v stored\n%s\nin place of\n%s", k, now, stored)
			}

			if args[0] != "compare" { // only that has a cache
				continue
			}
			again, _ := cut{}.run(t, args, cache)
			if c.takeBaseline(t, baseline) != stored || again.Exit != whole.Exit {
				t.Errorf("%+v: the cache changed the next run, whose status is %d\n%s", k, again.Exit, again.Out)
			}
		}
	}
}

// takeBaseline removes and returns the baseline that the case has written, or "".
func (c cutCase) takeBaseline(t *testing.T, file string) string {
	text, err := os.ReadFile(file)
	if c.form != "update-baseline" || err != nil {
		return ""
	}
	if err := os.Remove(file); err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// commandLine returns the arguments of the case, and stores the baseline that they need.
func (c cutCase) commandLine(t *testing.T, baseline string) []string {
	compare := func(d draw, flags ...string) []string {
		if strings.HasPrefix(c.form, "suite") {
			return append([]string{"compare", c.suiteOf(t, d)}, flags...)
		}
		return slices.Concat([]string{"compare"}, d.args(), flags)
	}

	switch c.form {
	case "expect-safe", "expect-no-data-loss":
		return compare(c.draw, "--expect", strings.TrimPrefix(c.form, "expect-"))
	case "update-baseline":
		return compare(c.draw, "--baseline", baseline, "--update-baseline")
	case "suite", "table":
		return compare(c.draw)
	case "baseline", "suite-baseline":
		before := c.with(c.changed, "")
		delete(before.flags, c.changed)
		before.flags["faults"] = c.flags["faults"]
		clitest.Run(t, compare(before, "--baseline", baseline, "--update-baseline")...)
		return compare(c.draw, "--baseline", baseline)
	}
	return append([]string{c.form}, c.args()...)
}

// suiteOf writes a suite that holds a request to both expectations, or only to a baseline.
func (c cutCase) suiteOf(t *testing.T, d draw) string {
	target, err := plan.Open(d.protocol)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if target.Entry == nil {
		dir, d.protocol = filepath.Split(editedFile(t, d.protocol))
	}

	checks := d.entry(target, 0)
	if c.form == "suite" {
		checks = ""
		for i, expect := range []string{"safe", report.NoDataLoss} {
			checks += strings.Replace(d.entry(target, i), "{", fmt.Sprintf("{expect: %s, ", expect), 1)
		}
	}
	file := filepath.Join(dir, "suite.yaml")
	if err := os.WriteFile(file, []byte("version: 1\nchecks:\n"+checks), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}
