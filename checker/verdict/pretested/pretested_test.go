package pretested_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/pretested"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// searchFurther makes every check run the searches for a third client and a stuck lock, with larger budgets.
func searchFurther(t *testing.T) {
	pretested.CoverNothing(t)
	further := effort.Size[int64](2, 2, 2, 10) // times as far as a check searches
	for _, size := range []*budget.Size{&budget.ExtraClient, &budget.StuckLock, &budget.Recovery, &budget.StuckRun} {
		usual := *size
		*size = budget.Size{States: further * usual.States, Zones: further * usual.Zones}
		t.Cleanup(func() { *size = usual })
	}
	usual := budget.ZonesOfState
	budget.ZonesOfState *= int(further)
	t.Cleanup(func() { budget.ZonesOfState = usual })
}

// hiddenHarm returns what only the further searches of a check find, or "".
func hiddenHarm(t *testing.T, p *plan.Plan) string {
	p.Request.MustKeepData, p.Request.MustRecover = true, true // so that they run beside a lesser harm too
	p.Request.Quick = true
	final, err := verdict.Check(t.Context(), p, verdict.Question{OnlyVerdict: true, WithoutJobTime: true})
	if err != nil {
		t.Fatal(err)
	}

	res := final.Report().Result
	switch {
	case res.Varied != nil && !res.Varied.Stuck && violatesAny(t, p, res.Violated()):
		return "" // the quick search has only stopped before two clients show it
	case res.Varied != nil:
		return fmt.Sprint(res.Violated(), " with ", res.Varied.Flags)
	case slices.ContainsFunc(res.Gaps, func(gap checker.Gap) bool { return gap.Kind == checker.GapStuck }):
		return "a stuck run that the durations may allow"
	case res.CutShort():
		return "a search that was cut short"
	}
	return ""
}

// violatesAny reports whether a check's own search violates one of some properties.
func violatesAny(t *testing.T, p *plan.Plan, properties []string) bool {
	return p.Try(t.Context(), plan.Change{Properties: properties}, plan.Effort{First: true}).Outcome() == plan.Found
}

// sampleOfDurations returns a timed check in which some durations are random.
func sampleOfDurations(random *rand.Rand, target *plan.Target, faults string) *plan.Plan {
	valuesOf := map[murphi.Dimension][]string{
		murphi.TimeSpan:   {"0s", "100ms", "1s", "3s", "8s", "20s", "45s", "2m"},
		murphi.Percentage: {"1%", "10%", "25%"},
	}
	for {
		req := request.Request{Faults: faults, Timed: true, Params: map[string]string{}}
		for _, d := range murphi.Durations(target.Peek()) {
			if values := valuesOf[d.Dimension]; random.IntN(4) == 0 {
				req.Params[d.Flag] = values[random.IntN(len(values))]
			}
		}
		// A duration may contradict another, or turn on a feature and so make it another lock.
		if p, err := verdict.Plan(target, req); err == nil && pretested.Covers(p) {
			return p
		}
	}
}

// withSmallFaults returns a timed check whose faults are too small to lose data. Behind lost data, no further
// search runs.
func withSmallFaults(timed *plan.Plan) *plan.Plan {
	sizes := map[string]string{}
	for _, fault := range timed.Settings.Faults {
		if flag := relevance.SizeFlag(&timed.Config, fault.Kind); flag != "" {
			sizes[flag] = "1s"
		}
	}
	if len(sizes) == 0 {
		return nil
	}
	return plantest.Must(verdict.Plan(timed.Target, request.Request{Faults: timed.Request.Faults, Timed: true, Params: sizes}))
}

// checksOf returns a check of an entry under each set of faults that is covered: untimed, with its default
// durations, with small faults, and with random durations.
func checksOf(t *testing.T, name string) (checks []*plan.Plan) {
	target := plantest.Must(plan.Library(name))
	sets := append([]string{"none", "", "all"}, target.Peek().FaultKinds()...)
	for _, kind := range pretested.TriedOnce {
		sets = append(sets, kind+"=1")
	}

	random := rand.New(rand.NewPCG(1, 2))
	for _, faults := range sets {
		for _, isTimed := range []bool{false, true} {
			p := plantest.Must(verdict.Plan(target, request.Request{Faults: faults, Timed: isTimed}))
			if !pretested.Covers(p) {
				t.Fatalf("%s is not covered", p.Command())
			}
			checks = append(checks, p)
		}
		if small := withSmallFaults(checks[len(checks)-1]); small != nil {
			checks = append(checks, small)
		}
		checks = append(checks, sampleOfDurations(random, target, faults))
	}
	return checks
}

// isTooLarge reports whether a check's own search has very many zones. With random durations it may never end.
func isTooLarge(t *testing.T, p *plan.Plan) bool {
	return p.Try(t.Context(), plan.Change{}, plan.Effort{Budget: budget.Of(30_000), Headline: true}).Limit != nil
}

func TestFurtherSearchesFindNothingInPretestedLocks(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	var checks []*plan.Plan
	for _, entry := range plantest.Must(specs.Entries()) {
		if entry.Pretested {
			checks = append(checks, checksOf(t, entry.Name)...)
		}
	}
	if checks == nil {
		t.Fatal("no entry is pretested")
	}

	searchFurther(t)
	for i, p := range checks {
		checks[i] = nil // its graph is large
		t.Run(p.Command(), func(t *testing.T) {
			t.Parallel()
			defer func() { *p = plan.Plan{} }()
			if hasDurations := len(p.Request.Params) > 0; hasDurations && isTooLarge(t, p) {
				t.Log("two clients already have too many zones with these durations")
				return
			}
			if harm := hiddenHarm(t, p); harm != "" {
				t.Errorf("the entry must not be pretested: its checks would miss %s", harm)
			}
		})
	}
}

func TestFurtherSearchesFindWhatOtherLocksHide(t *testing.T) {
	searchFurther(t)
	for name, req := range map[string]request.Request{
		"redisson":           {Faults: "loss=1", Timed: true},
		"zkqueue-no-recheck": {Faults: "crash"},
	} {
		p := plantest.Must(verdict.Plan(plantest.Must(plan.Library(name)), req))
		if hiddenHarm(t, p) == "" {
			t.Errorf("%s could be pretested", p.Command())
		}
	}
}

func TestOnlyTestedChecksAreCovered(t *testing.T) {
	type params = map[string]string
	for _, c := range []struct {
		lock string
		req  request.Request
		want bool
	}{
		{"zkqueue-fencing", request.Request{}, true},
		{"zkqueue-fencing", request.Request{Faults: "all"}, true},
		{"zkqueue-fencing", request.Request{Faults: "none"}, true},
		{"zkqueue-fencing", request.Request{Faults: "loss"}, true},
		{"zkqueue-fencing", request.Request{Pause: "5s", Params: params{"session-timeout": "10s"}}, true},
		{"zookeeper", request.Request{Pause: "8s", Params: params{"job-time": "20s"}}, true},
		{"zkqueue", request.Request{Fencing: true}, true},
		{"zkqueue", request.Request{Params: params{"guard": "reject-lower"}}, true},

		{"zkqueue-fencing", request.Request{Faults: "loss,crash"}, false},
		{"zkqueue-fencing", request.Request{Faults: "crash=1"}, false},
		{"zkqueue-fencing", request.Request{Faults: "pause=2"}, false},
		{"zkqueue-fencing", request.Request{Pause: "5s", Delay: "1s"}, false},
		{"zkqueue-fencing", request.Request{Params: params{"recheck": "no"}}, false},
		{"zkqueue-fencing", request.Request{Params: params{"workload": "rmw"}}, false},
		{"zkqueue-fencing", request.Request{Properties: []string{"fifo"}}, false},
		{"zkqueue-fencing", request.Request{MustHold: []string{"fifo"}}, false},
		{"zkqueue-fencing", request.Request{Invariants: []string{"true"}}, false},
		{"zkqueue-fencing", request.Request{Fair: true}, false},
		{"zkqueue-in-store", request.Request{}, false},
		{"curator", request.Request{Fencing: true}, false},
		{"etcd-left-behind", request.Request{}, false},
		{"redisson", request.Request{}, false},
	} {
		p := plantest.Must(verdict.Plan(plantest.Must(plan.Library(c.lock)), c.req))
		if got := pretested.Covers(p); got != c.want {
			t.Errorf("%s: covered is %t", p.Command(), got)
		}
	}
}

func TestCopyOfPretestedLockIsNotCovered(t *testing.T) {
	library := plantest.Must(plan.Library("etcd"))
	file := filepath.Join(t.TempDir(), "etcd.murphi")
	text := "--! based-on etcd\n" + library.Peek().Sources[0].Text
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	if p := plantest.Must(verdict.Plan(plantest.Must(plan.Open(file)), request.Request{})); pretested.Covers(p) {
		t.Error("a user's copy is covered")
	}
}

func TestCoveredResultClaimsNeitherSearch(t *testing.T) {
	p := plantest.Must(verdict.Plan(plantest.Must(plan.Library("zkqueue-fencing")), request.Request{Faults: "crash", Timed: true}))
	res := plantest.Must(plantest.Check(t.Context(), p)).Result
	if res.Verdict != checker.Safe || res.SoughtStuckLock || res.Shortfalls != nil || verdict.TriesThirdClient(p) {
		t.Errorf("got %v, with the shortfalls %v; a stuck lock was sought: %t", res.Verdict, res.Shortfalls, res.SoughtStuckLock)
	}
}

func TestHintForAStuckLockCanBeFollowed(t *testing.T) {
	for want, req := range map[string]request.Request{
		"--clients 3":                      {Pause: "1s", Timed: true},
		"--timing any in place of --pause": {Pause: "1s", Timed: true, Properties: []string{"no-stale-write"}},
	} {
		p := plantest.Must(verdict.Plan(plantest.Must(plan.Library("zkqueue-fencing")), req))
		got := ""
		for _, skipped := range plantest.Must(plantest.Check(t.Context(), p)).Skipped {
			got += skipped.Flags
		}
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
