package conformance

import (
	"context"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/advice"
	"lockcheck/checker/locksim"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/specs"
)

type params = map[string]string

// product is a catalogue entry, and a real library configured in the same way.
type product struct {
	entry, module string
	params        params
	options       locksim.Options
	setup         locksim.Setup
}

var products = map[string]product{
	"redislock": {"redislock", "github.com/bsm/redislock", params{"ttl": "10s"},
		locksim.Options{Lease: redislockLease, Hold: time.Millisecond}, unwatched(redislockLock)},
	// The model allows 0.4s to acquire and 4s to work.
	"redsync": {"redsync", "github.com/go-redsync/redsync/v4", params{"nodes": "3"},
		locksim.Options{Lease: redsyncLease, Hold: 4400 * time.Millisecond}, unwatched(redsyncLock)},
	"client-go": {"k8s-lease", "k8s.io/client-go", params{},
		locksim.Options{Lease: clientGoLease, Seeds: 3}, clientGoLock(false, 0)},
	"client-go ReleaseOnCancel": {"k8s-lease", "k8s.io/client-go", params{"release": "after-stop"},
		locksim.Options{Lease: clientGoLease, Seeds: 3}, clientGoLock(true, 0)},
}

// unwatched uses a lock as its model does: the holder neither renews nor looks
// at the clock.
func unwatched(setup locksim.Setup) locksim.Setup {
	return func(w *locksim.World) func(*locksim.Client) locksim.Lock {
		newLock := setup(w)
		return func(c *locksim.Client) locksim.Lock {
			l := newLock(c)
			return locksim.Lock{Release: l.Release, Acquire: func(ctx context.Context) (time.Time, error) {
				_, err := l.Acquire(ctx)
				return time.Time{}, err
			}}
		}
	}
}

var modelFaults = map[locksim.Fault]string{
	locksim.Crash: "crash", locksim.Loss: "loss", locksim.Delay: "delay", locksim.Partition: "partition", locksim.Stall: "pause",
}

// plan prepares a check of the model. Only in a timed one do durations count.
func (p product) plan(t *testing.T, faults string, property locksim.Property, timed bool, more params) *plan.Plan {
	t.Helper()
	target, err := plan.Open(p.entry)
	noError(t, err)
	r := request.Request{Params: maps.Clone(p.params), Faults: faults, Properties: []string{string(property)}, Timed: timed}
	maps.Copy(r.Params, more)
	planned, err := verdict.Plan(target, r)
	noError(t, err)
	return planned
}

// explore runs the library with one kind of fault. That may be too little for a
// takeover, which is then a result and no error.
func (p product) explore(t *testing.T, kind locksim.Fault, durations ...time.Duration) map[locksim.Property]*locksim.Violation {
	t.Helper()
	p.options.Kinds, p.options.Durations = []locksim.Fault{kind}, durations
	r := locksim.Explore(t, p.options, p.setup)
	if r.Incomplete != "" && !strings.HasPrefix(r.Incomplete, "no takeover") {
		t.Fatal(r)
	}
	return r.Violations
}

// compare fails if the model is SAFE and the code is not. The reverse is allowed,
// since a model covers more timings.
func compare(t *testing.T, p *plan.Plan, v *locksim.Violation) {
	t.Helper()
	r, err := plantest.Check(t.Context(), p)
	noError(t, err)
	t.Logf("%-17s timed: %-5t  model: %-6s  code violates: %t", p.Request.Properties[0], p.Request.Timed, r.Result.Verdict, v != nil)
	if v != nil && r.Result.Verdict != checker.Unsafe {
		t.Errorf("the model is %s, but in the real library %s", r.Result.Verdict, v)
	}
}

func TestModelVerdicts(t *testing.T) {
	for _, name := range slices.Sorted(maps.Keys(products)) {
		for _, kind := range slices.Sorted(maps.Keys(modelFaults)) {
			t.Run(name+"/"+string(kind), func(t *testing.T) {
				p, faults := products[name], modelFaults[kind]+"=1"
				found := p.explore(t, kind)
				longest := (3 * p.options.Lease).String()
				for _, property := range []locksim.Property{locksim.MutualExclusion, locksim.NoStaleWrite, locksim.NoWrongRelease} {
					compare(t, p.plan(t, faults, property, false, nil), found[property])
					compare(t, p.plan(t, faults, property, true, params{"max-pause": longest, "max-delay": longest}), found[property])
				}
				compare(t, p.plan(t, faults, locksim.Recoverable, false, nil), found[locksim.Recoverable])
			})
		}
	}
}

// unreached matches the tolerances whose worst case locksim does not schedule.
var unreached = regexp.MustCompile(strings.Join([]string{
	"client-go/stall/mutual-exclusion", // a stalled leader's deadline still fires
	"client-go/delay/no-stale-write",   // the leader would have to quit with its write in flight
	"ReleaseOnCancel",                  // the follower would have to act before the release returns
	"redsync/delay",                    // needs an instant retry; see TestRedsyncReusesItsValue
}, "|"))

func TestModelTolerances(t *testing.T) {
	const margin = 100 * time.Millisecond
	for _, name := range slices.Sorted(maps.Keys(products)) {
		for _, kind := range []locksim.Fault{locksim.Stall, locksim.Delay} {
			for _, property := range []locksim.Property{locksim.MutualExclusion, locksim.NoStaleWrite} {
				t.Run(name+"/"+string(kind)+"/"+string(property), func(t *testing.T) {
					p, fault := products[name], modelFaults[kind]
					if p.entry == "k8s-lease" { // the last write comes just before a renewal
						p.setup, p.options = eagerFollower(p.params["release"] != ""), locksim.Options{Lease: clientGoLease, Hold: 3999 * time.Millisecond}
					}
					threshold, err := advice.Threshold(t.Context(), p.plan(t, fault+"=1", property, true, nil),
						advice.Range{Flag: "max-" + fault, To: "1m", Step: margin.String()})
					noError(t, err)
					limit, err := time.ParseDuration(threshold.FirstUnsafe)
					noError(t, err)
					if v := p.explore(t, kind, limit-margin)[property]; v != nil {
						t.Errorf("the model tolerates %v, but in the real library %s", limit-margin, v)
					}
					above := p.explore(t, kind, limit+margin)[property] != nil
					t.Logf("model: unsafe from %v; code violates just above: %t", limit, above)
					if !above && !unreached.MatchString(t.Name()) {
						t.Errorf("the real library survives %v, but the model fails at %v", limit+margin, limit)
					}
				})
			}
		}
	}
}

func TestCatalogueNamesTheVersionsRun(t *testing.T) {
	for _, p := range products {
		version := regexp.MustCompile(regexp.QuoteMeta(p.module) + ` v(\S+)`).FindStringSubmatch(read(t, "go.mod"))[1]
		if entry, _ := specs.Find(p.entry); !strings.Contains(entry.RunAgainst, version) {
			t.Errorf("%s: run-against is %q, but the tests run %s", p.entry, entry.RunAgainst, version)
		}
	}
}
