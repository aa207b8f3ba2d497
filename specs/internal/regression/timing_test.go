package regression_test

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
)

var randomRequests = flag.Int("requests", 0, "how many requests each random test generates, instead of its sample")

// A trial is a check of one property, which can be run with and without its durations.
type trial struct {
	lock, property    string
	params, durations map[string]string
	faults            []string // each occurs once
}

func pick[T any](r *rand.Rand, from ...T) T { return from[r.IntN(len(from))] }

// randomTrial returns a valid trial, and a fault that it lacks.
func randomTrial(t *testing.T, r *rand.Rand, lock string) (trial, string) {
	target, err := plan.Library(lock)
	if err != nil {
		t.Fatal(err)
	}
	for {
		x := trial{lock: lock, params: map[string]string{}, durations: map[string]string{"ttl": "12s", "max-pause": pick(r, "2s", "9s", "30s"), "max-delay": pick(r, "2s", "9s", "30s")}}
		for _, p := range murphi.Params(target.Peek()) {
			if p.Values != nil && (r.IntN(5) == 0 || p.Flag == "guard" && r.IntN(2) == 0) {
				x.params[p.Flag] = pick(r, p.Values...)
			}
		}
		options := [][]string{{"travel", "500ms"}, {"drift", "1%", "20%"}, {"job-time", "1s", "5s"}}
		if lock == "redlock" {
			x.params["nodes"] = pick(r, "1", "2", "3")
			options = append(options, []string{"away", "2s"}, []string{"max-jump", "3s"})
		} else {
			options = append(options, []string{"renew", "2s", "7s"})
		}
		for _, o := range options {
			if r.IntN(3) == 0 {
				x.durations[o[0]] = pick(r, o[1:]...)
			}
		}
		if r.IntN(5) == 0 {
			x.params["write-timeout"] = "1s"
		}
		kinds := slices.Clone(target.Peek().FaultKinds())
		r.Shuffle(len(kinds), func(i, j int) { kinds[i], kinds[j] = kinds[j], kinds[i] })
		x.faults = kinds[:1+r.IntN(2)]
		if p, err := verdict.Plan(target, x.request(true)); err == nil {
			x.property = pick(r, p.Properties[0], pick(r, p.Properties...))
		}
		if _, err := verdict.Plan(target, x.request(true)); err == nil {
			return x, kinds[2]
		}
	}
}

func (x trial) request(timed bool) request.Request {
	req := request.Request{Params: maps.Clone(x.params), Faults: "none", Timed: timed, Properties: strings.Fields(x.property)}
	req.Limits = request.Limits{First: true, MaxStates: 100_000, Workers: 1}
	if x.faults != nil {
		req.Faults = strings.Join(x.faults, "=1,") + "=1"
	}
	if timed {
		maps.Copy(req.Params, x.durations)
		req.MaxStates = 20_000
	}
	return req
}

func (x trial) with(flag, value string) trial {
	x.durations = maps.Clone(x.durations)
	x.durations[flag] = value
	return x
}

func (x trial) under(faults ...string) trial {
	x.faults = faults
	return x
}

func (x trial) check(t *testing.T, timed bool) *report.Report {
	t.Helper()
	p, err := libraryPlan(x.lock, x.request(timed))
	if err != nil {
		t.Fatal(err)
	}
	r, err := plantest.Try(t.Context(), p)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func safe(r *report.Report) bool   { return r.Result.Verdict == checker.Safe }
func unsafe(r *report.Report) bool { return r.Result.Verdict == checker.Unsafe }

func states(r *report.Report, assumption string) bool {
	return strings.Contains(strings.Join(slices.Concat(r.Assumptions, r.Caveats), "\n"), assumption)
}

// untimedAssumptions are what an untimed SAFE may state, each with a setting that satisfies it.
var untimedAssumptions = []struct{ text, flag, value string }{
	{"clocks drift by less than the margin", "drift", "0%"},
	{"stays away for a whole TTL", "away", "1h"},
	{"stops before the lease expires", "renew", "1s"},
	{"a lease outlasts its id's millisecond", "ticks", "short"},
}

// checkAssumptions requires that an untimed SAFE holds with durations that satisfy what it states.
func checkAssumptions(t *testing.T, x trial, untimed *report.Report) {
	for _, a := range untimedAssumptions {
		if states(untimed, a.text) {
			x = x.with(a.flag, a.value)
		}
	}
	if timed := x.check(t, true); unsafe(timed) {
		t.Errorf("SAFE without durations, but UNSAFE with its assumptions satisfied: %s", timed.Command)
	}
}

func TestRandomRequests(t *testing.T) {
	locks := []string{"ttl", "redlock", "zkqueue", "etcd"}
	for seed := range max(*randomRequests, effort.Size(1, 4, 12, 40)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			x, extra := randomTrial(t, rand.New(rand.NewPCG(uint64(seed), 0)), locks[seed%len(locks)])
			timed := x.check(t, true)
			t.Log("timed:", timed.Result.Verdict, timed.Command)
			if safe(timed) && slices.Contains(x.faults, "delay") && x.params["write-timeout"] == "" && !states(timed, "--write-timeout") {
				if r := x.with("write-timeout", "1s").check(t, true); unsafe(r) {
					t.Errorf("SAFE without a warning, but a write timeout breaks it: %s", r.Command)
				}
			}
			if !unsafe(timed) {
				return
			}
			more := x.under(append(slices.Clone(x.faults), extra)...)
			for _, worse := range []trial{more, x.with("max-pause", "60s")} {
				if r := worse.check(t, true); safe(r) {
					t.Errorf("a worse case is SAFE: %s", r.Command)
				}
			}
			untimed := x.check(t, false)
			t.Log("untimed:", untimed.Result.Verdict)
			if unsafe(untimed) && safe(more.check(t, false)) {
				t.Errorf("without durations, adding %s makes it SAFE", extra)
			}
			if safe(untimed) && safe(x.under().check(t, true)) {
				checkAssumptions(t, x, untimed)
			}
		})
	}
}

// A repeated SET revives a write-back only if the validity check misses the expiry.
func TestWrittenBackTokenNeedsTheValidityCheck(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for _, c := range []struct {
		fault, check string
		want         checker.Verdict
	}{{"freeze", "final", checker.Unsafe}, {"pause", "none", checker.Unsafe}, {"pause", "final", checker.Safe}} {
		x := trial{property: "no-stale-write", params: map[string]string{"guard": "reject-lower", "token": "written-back", "check": c.check}}
		req := x.under(c.fault, "duplicate").request(false)
		req.MaxStates = 0
		p, err := libraryPlan("redlock", req)
		if err != nil {
			t.Fatal(err)
		}
		if r, err := plantest.Try(t.Context(), p); err != nil || r.Result.Verdict != c.want {
			t.Errorf("%s with --check %s: not %v (error: %v)", c.fault, c.check, c.want, err)
		}
	}
}

// A release that stayed in flight for the rest of the lease would let any clock jump grant the lock twice.
func TestDelayedReleaseArrivesWithinTheDelay(t *testing.T) {
	x := trial{
		lock: "ttl", property: "grant-exclusion", faults: []string{"delay", "clock-jump"},
		params:    map[string]string{"release": "compare"},
		durations: map[string]string{"ttl": "60s", "job-time": "45s", "max-delay": "2s"},
	}
	if r := x.with("max-jump", "1s").check(t, true); !safe(r) {
		t.Errorf("a jump within the spare time: %v", r.Result.Verdict)
	}
	if r := x.with("max-jump", "20s").check(t, true); !unsafe(r) {
		t.Errorf("a jump beyond the spare time: %v", r.Result.Verdict)
	}
}

// The service keeps the grant of a client that has crashed or given up, so any clock jump can cut it short.
func TestGrantThatNobodyHasMakesNoSecondHolder(t *testing.T) {
	for lock, durations := range map[string]map[string]string{
		"ttl":      {"job-time": "2s"},
		"redisson": {"job-time": "2s"},
		"chubby":   {"job-time": "2s", "locked": "1s", "lease": "30s", "own-lease": "29s"},
	} {
		for _, fault := range []string{"crash", "loss"} {
			x := trial{
				lock: lock, property: "grant-exclusion", faults: []string{fault, "clock-jump"},
				params: map[string]string{}, durations: durations,
			}
			if r := x.with("max-jump", "500ms").check(t, true); !safe(r) {
				t.Errorf("%s, %s and a jump within the spare time: %v", lock, fault, r.Result.Verdict)
			}
			if r := x.with("max-jump", "30s").check(t, true); !unsafe(r) {
				t.Errorf("%s, %s and a jump into the job: %v", lock, fault, r.Result.Verdict)
			}
		}
	}
}
