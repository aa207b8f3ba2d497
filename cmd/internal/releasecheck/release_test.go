package releasecheck

import (
	"cmp"
	"flag"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"sort"
	"sync"
	"testing"
	"testing/fstest"
	"time"

	"lockcheck/checker/plan"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

var requests = flag.Int("requests", 0, "the number of requests to draw")

// Today's limit is higher, so that a model may grow without becoming INCOMPLETE.
const releasedLimit, todaysLimit = " --max-states 30000", " --max-states 300000"

// The exit statuses.
const passes, fails, invalid, undecided = 0, 1, 2, 3

func TestAgreesWithRelease(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	count := 6
	if effort.Includes(t, effort.Exhaustive) {
		count = 120
	}
	release, library := lastRelease(t)
	source := checkOut(t, release)
	c := &comparison{today: build(t, root), released: build(t, source), source: source, library: library}
	c.notes = storedCorrections(t, release)
	t.Cleanup(func() { c.requireEveryKind(t) })

	t.Run("manual", c.compareManual)
	t.Run("flags", c.compareListedFlags)
	t.Run("go", c.compareGoPrograms)
	t.Run("names", c.comparePromisedNames)
	t.Run("keys", c.compareWrittenKeys)
	for i, r := range coreRequests() {
		t.Run(r.String(), func(t *testing.T) {
			t.Parallel()
			newTrial(t, c).runCore(rand.New(rand.NewPCG(131, uint64(i))), r)
		})
	}
	for seed := range cmp.Or(*requests, count) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			newTrial(t, c).runDrawn(rand.New(rand.NewPCG(120, uint64(seed))))
		})
	}
}

// lastRelease returns the only release whose programs must keep working, and its library.
func lastRelease(t *testing.T) (string, fs.FS) {
	t.Helper()
	for release, library := range specs.Releases() {
		return release, library
	}
	t.Fatal("no release is archived")
	return "", nil
}

type comparison struct {
	released, today program
	source          string // the folder with the release's source and manual
	library         fs.FS  // of the release
	notes           corrections

	mu       sync.Mutex
	compared []string // a kind for each comparison
}

func (c *comparison) note(kind string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.compared = append(c.compared, kind)
}

// requireEveryKind notices if the release rejects all commands of a kind, so that none was compared.
func (c *comparison) requireEveryKind(t *testing.T) {
	t.Logf("%d comparisons", len(c.compared))
	for _, kind := range []string{"manual", "flag", "go", "name", "library", "copy", "includes", "replay", "gate", "table", "suite"} {
		if !slices.Contains(c.compared, kind) {
			t.Errorf("nothing of the kind %q was compared", kind)
		}
	}
}

// A trial compares the programs on one request, in a folder of its own.
type trial struct {
	*comparison
	t   *testing.T
	dir string

	oldVerdicts map[string]int // by arguments, since the search for a limit precedes the checks around it
}

func newTrial(t *testing.T, c *comparison) trial {
	return trial{comparison: c, t: t, dir: t.TempDir(), oldVerdicts: map[string]int{}}
}

// runCore compares a request that the release must decide, on both sides of its limit if it is timed.
func (x trial) runCore(random *rand.Rand, r request) {
	sides := x.aroundLimit(r)
	if r.value("pause") != "" && len(sides) != 2 {
		x.t.Fatal("the release has no limit for the pause")
	}
	for _, side := range sides {
		if x.oldVerdict(side) > fails {
			x.t.Fatalf("the release does not decide %s", side)
		}
	}
	x.compare(random, r, sides)
}

func (x trial) runDrawn(random *rand.Rand) {
	entry := drawEntry(random)
	r, answered := x.validPart(drawRequest(random, entry, x.library))
	if !answered {
		x.t.Skipf("the release does not decide %s within the limit", r)
	}
	x.t.Log(r)
	x.compare(random, r, x.aroundLimit(r))
}

// compare runs the checks, and a gate on r, on the library's model and on copies of it.
func (x trial) compare(random *rand.Rand, r request, checks []request) {
	entry, _ := specs.Find(r.lock)
	models := map[string]string{"library": r.lock, "copy": "copy.murphi", "includes": x.copyWithOnePart(random, entry)}
	x.old("init --model copy.murphi --from " + r.lock)
	for _, r := range checks {
		for _, kind := range []string{"library", "copy", "includes"} {
			x.compareCheck(kind, models[kind], r, pick(random, "json=run.json", "itf=run.json"))
		}
	}

	model := models[pick(random, "library", "copy")]
	if random.IntN(2) == 0 {
		x.compareSuite(model, r)
	} else {
		x.compareTable(model, r)
	}
}

func (x trial) old(args string) int {
	status, _ := x.released.run(x.t, x.dir, args)
	return status
}

func (x trial) oldVerdict(r request) int { return x.oldCheck("check --quiet " + r.String()) }

// oldCheck runs a check of the release within its limit, and only once.
func (x trial) oldCheck(args string) int {
	if _, isKnown := x.oldVerdicts[args]; !isKnown {
		x.oldVerdicts[args] = x.old(args + releasedLimit)
	}
	return x.oldVerdicts[args]
}

// validPart drops the settings that the release rejects, and reports whether it decides the rest.
func (x trial) validPart(r request) (valid request, decided bool) {
	status := x.oldVerdict(r)
	if status != invalid {
		return r, status <= fails
	}
	valid = request{lock: r.lock}
	for _, s := range r.settings {
		more := valid.with(s.flag, s.value)
		if x.old("check --quiet --max-states 1 "+more.String()) != invalid {
			valid = more
		}
	}
	return valid, x.oldVerdict(valid) <= fails
}

// aroundLimit gives a timed request the longest fault that the release finds safe, and the next longer one.
// A change to a model's timing shows only near that limit.
func (x trial) aroundLimit(r request) (both []request) {
	fault := "pause"
	if r.value(fault) == "" {
		fault = "delay"
	}
	lease, err := time.ParseDuration(r.value("ttl"))
	if err != nil || r.value(fault) == "" {
		return []request{r}
	}

	const steps = 15
	lasting := func(step int) request { return r.with(fault, (lease * time.Duration(step+1) / 12).String()) }
	limit := sort.Search(steps, func(step int) bool { return x.oldVerdict(lasting(step)) != passes })
	if limit > 0 {
		both = append(both, lasting(limit-1))
	}
	if limit < steps {
		both = append(both, lasting(limit))
	}
	return both
}

// copyWithOnePart saves the released spec with at most one of its parts, and returns its path.
func (x trial) copyWithOnePart(random *rand.Rand, entry specs.Entry) string {
	sources := plan.FromFS(x.library, entry.Spec).Peek().Sources
	files := fstest.MapFS{}
	for _, i := range []int{0, random.IntN(len(sources))} {
		files[sources[i].Name] = &fstest.MapFile{Data: []byte(sources[i].Text)}
	}
	noError(x.t, os.CopyFS(filepath.Join(x.dir, "own"), files))
	return "own/" + entry.Spec
}

// expect runs today's program. allowed says which other exit statuses are announced.
func (x trial) expect(kind, args string, was int, allowed func(now int) bool) {
	if was > fails {
		return
	}
	x.note(kind)

	now, output := x.today.run(x.t, x.dir, args)
	if now != was && !allowed(now) {
		x.t.Errorf("%s: the exit status was %d and is %d. If that is a correction, list it in %s.\n%s", args, was, now, correctionsFile, output)
	}
}

func (x trial) compareCheck(kind, model string, r request, report string) {
	check := "check --quiet " + model + " " + r.flags()
	was := x.oldCheck(check)
	x.expect(kind, check+todaysLimit, was, func(now int) bool { return x.notes.allow(r, was, now) })
	if was != fails {
		return
	}

	x.old(check + releasedLimit + " --report " + report)
	replay := "replay run.json " + model
	x.expect("replay", replay, x.old(replay), func(int) bool { return false }) // a recording outlives any correction
}

func (x trial) compareTable(model string, r request) {
	if r.value("faults") == "" { // a row for every fault takes too long
		r = r.with("faults", "pause=1")
	}
	gated := r.with("expect", "no-data-loss")
	gate := "compare " + model + " " + gated.flags()
	was := x.old(gate + releasedLimit)
	x.expect("gate", gate+todaysLimit, was, func(now int) bool { return x.notes.allow(gated, was, now) })

	table := "compare --baseline table.json " + model + " " + r.flags()
	x.expect("table", table+todaysLimit, x.old(table+releasedLimit+" --update-baseline"), x.announced(r))
}

// compareSuite uses the suite that the release's init writes for the request.
func (x trial) compareSuite(model string, r request) {
	if x.old("init "+model+" suite.yaml "+r.flags()+todaysLimit) != passes {
		return
	}
	const suite = "compare suite.yaml --baseline suite.json"
	x.expect("suite", suite, x.old(suite+" --update-baseline"), x.announced(r.with("expect", "safe")))
}

// announced allows a pass or a failure if a correction concerns the request, since a baseline fails on a change in either direction.
// An undecided result needs a row that names it.
func (x trial) announced(r request) func(int) bool {
	return func(now int) bool {
		if now == undecided {
			return x.notes.allow(r, passes, undecided)
		}
		return now <= fails && slices.ContainsFunc(x.notes, func(c correction) bool { return c.concerns(r) })
	}
}
