package plan_test

import (
	"fmt"
	"math/big"
	"strings"
	"testing"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/murphi"
)

func libraryPlan(lock, words string) *plan.Plan { return plantest.Plan(plantest.Library(lock), words) }

func timedByDefault() *plan.Target {
	return plantest.Model("lease", "--! takeover", "--! timed-by-default\n--! takeover")
}

func TestTimedFormDropsOnlyThePropertiesThatItCannotDecide(t *testing.T) {
	for words, want := range map[string]string{
		"property=no-stale-write property=recoverable": "[no-stale-write]",
		"property=no-stale-write property=no-deadlock": "[no-stale-write]",
		"property=recoverable":                         "none",
	} {
		got := "none"
		if timed := plantest.Must(libraryPlan("ttl", "faults=pause "+words).InTime(false)); timed != nil {
			got = fmt.Sprint(timed.Request.Properties)
		}
		plantest.Equal(t, words, got, want)
	}
}

func TestOnlyAnUntimedRequestWithDurationsHasATimedCounterpart(t *testing.T) {
	for words, want := range map[string]bool{"ttl=20s": true, "": false, "ttl=20s timed": false, "ttl=20s prove": false} {
		if got := plantest.Must(libraryPlan("ttl", "faults=none "+words).AsTimed()) != nil; got != want {
			t.Errorf("%q: got %t", words, got)
		}
	}
}

func TestOnlyALockWhoseTimersDoNotMatterHasACheckForAllDurations(t *testing.T) {
	for lock, want := range map[string]bool{"ttl-fencing": true, "ttl": false} {
		untimed := libraryPlan(lock, "pause=5s property=no-stale-write").ForAllDurations()
		if (untimed != nil) != want || want && untimed.Request.Timed {
			t.Errorf("%s: got %+v", lock, untimed)
		}
	}
}

func TestUntimedChangeOverridesOnlyAModelThatIsTimedByDefault(t *testing.T) {
	for target, isByDefault := range map[*plan.Target]bool{timedByDefault(): true, plantest.Model("lease"): false} {
		p := plantest.Plan(target, "faults=none")
		untimed := plantest.Must(p.With(plan.Change{Untimed: true})).Request
		timed := plantest.Must(p.With(plan.Change{Timed: true})).Request
		if target.TimedByDefault() != isByDefault || untimed.Timed || untimed.Untimed != isByDefault || !timed.Timed || timed.Untimed {
			t.Errorf("timed by default: %t; got %+v and %+v", isByDefault, untimed, timed)
		}
	}
}

func TestOnlyAnUntimedCheckOfAModelThatAsksLacksTimedRules(t *testing.T) {
	untimed := plantest.Plan(plantest.Heartbeat(), "faults=none")
	for p, want := range map[*plan.Plan]bool{
		untimed: true,
		plantest.Must(untimed.With(plan.Change{TimedRules: true})): false,
		plantest.Must(untimed.With(plan.Change{Timed: true})):      false,
		leasePlan("faults=none"):                                   false,
	} {
		if p.LacksTimedRules() != want {
			t.Errorf("%s: want %t", p.Command(), want)
		}
	}
}

func TestOtherNumbersOfClients(t *testing.T) {
	for _, p := range []*plan.Plan{libraryPlan("ttl", "faults=none clients=any"), leasePlan("faults=none clients=any")} {
		if p.RequireExactClients("a map") == nil {
			t.Errorf("%s needs no proof", p.Command())
		}
		for _, n := range []int{2, 3} {
			exact := plantest.Must(p.WithClients(n))
			if exact.Clients() != n || exact.RequireExactClients("a map") != nil {
				t.Errorf("%s: got %d clients, want exactly %d", p.Command(), exact.Clients(), n)
			}
		}
	}
}

func TestPropertyIsRefusedWithTooFewClients(t *testing.T) {
	for clients, isRefused := range map[string]bool{"2": true, "3": false} {
		req := request.Request{Properties: []string{"no-herd"}, Params: map[string]string{"clients": clients}}
		if _, err := plantest.Library("zkqueue").Plan(req); (err != nil) != isRefused {
			t.Errorf("with %s clients: got %v", clients, err)
		}
	}
}

func TestStoredResultIsRestoredOnThePlanThatFoundIt(t *testing.T) {
	for p, want := range map[*plan.Plan]string{
		libraryPlan("ttl", "faults=pause"):                 "2 false",
		libraryPlan("ttl", "faults=none ttl=1s travel=1s"): "2 true",
		libraryPlan("zkqueue-no-recheck", "faults=crash"):  "3 false",
	} {
		res := plantest.Must(plantest.Verdict(t.Context(), p)).Result
		searcher := p.Searcher(res)
		plantest.Equal(t, p.Command(), fmt.Sprint(searcher.Clients(), searcher.Request.Timed), want)
		if restored, err := p.Restore(res); err != nil || restored.Verdict != checker.Unsafe {
			t.Errorf("%s: %v", p.Command(), err)
		}
	}
}

func TestRunReplaysOnlyWithItsPropertyAndDurations(t *testing.T) {
	violation := *plantest.Must(plantest.Verdict(t.Context(), leasePlan("pause=5s"))).Violation()
	for words, want := range map[string]bool{"pause=5s": true, "pause=1s": false, "timed faults=none": false} {
		if _, got := leasePlan(words).Replay(violation); got != want {
			t.Errorf("%s: got %t", words, got)
		}
	}
	violation.Name = "another"
	if _, isRun := leasePlan("pause=5s").Replay(violation); isRun {
		t.Error("the run violates a property that the model lacks")
	}
}

// Without its durations the lease can expire during the work, which takes at most 6s.
func TestUntimedRunIsPossibleOnlyWithDurationsThatAllowIt(t *testing.T) {
	for ttl, want := range map[string]bool{"1s": true, "1h": false} {
		p := leasePlan("faults=none ttl=" + ttl)
		res := plantest.Must(p.Run(t.Context(), plan.Settings{}))
		if got := p.IsPossibleInTime(res.Properties[0].Trace); got != want {
			t.Errorf("with a lease of %s: got %t", ttl, got)
		}
	}
}

func TestOtherDurationsReachTheCommand(t *testing.T) {
	p := leasePlan("timed faults=none")
	longer := plantest.Must(p.WithDurations(map[string]*big.Rat{"ttl": big.NewRat(int64(20*time.Second), 1)}))
	plantest.Equal(t, "the command", longer.Command(), "m.murphi --ttl 20s --faults none --timing bounded")

	paused := libraryPlan("ttl", "pause=5s")
	plantest.Equal(t, "a longer pause", paused.CommandWith(map[string]string{"max-pause": "8s"}, "no-stale-write"), "ttl --pause 8s --property no-stale-write")
	plantest.Equal(t, "an untimed threshold", libraryPlan("ttl", "faults=pause ttl=9s").ThresholdCommand(), "ttl --ttl 9s")
}

func TestLeaseAndJobOfATable(t *testing.T) {
	for p, want := range map[*plan.Plan]string{
		libraryPlan("ttl", "pause=1s ttl=9s job-time=2s"):                          "9s 2s",
		leasePlan("pause=1s"):                                                      "10s 6s",
		libraryPlan("redisson", "pause=1s"):                                        "30s any",
		libraryPlan("terraform", "faults=none"):                                    "none any",
		plantest.PlanWith(plantest.Header + plantest.Counter + "invariant x < 3;"): "? any",
	} {
		lease, job := p.LeaseAndJobTime()
		plantest.Equal(t, p.Command(), lease+" "+job, want)
	}
}

func TestFlagsThatAUserMayHaveMisread(t *testing.T) {
	for _, c := range []struct {
		lock, words string
		timeout     time.Duration
		want        string
	}{
		{"redis-py", "faults=none", time.Second, "--timeout 1s limits the search. Set the lease with --lock-timeout."},
		{"redis-py", "pause=1s", time.Second, "--timeout 1s limits the search. The lease checked is 30s; set yours with --lock-timeout."},
		{"redis-py", "pause=1s", 0, ""},
		{"ttl", "pause=1s", time.Second, ""},
		{"redisson", "ttl=9s", 0, "--ttl keeps the watchdog. If you pass a leaseTime, give --lease-time."},
		{"redisson", "ttl=9s renew=2s", 0, ""},
		{"redisson", "faults=none", 0, ""},
		{"redisson", "ttl=9s renewal=checked", 0, ""},
		{"redisson", "lockWatchdogTimeout=9000", 0, ""},
		{"redis-py", "max-failover=1m", time.Second, "--timeout 1s limits the search. The lease checked is 30s; set yours with --lock-timeout."},
		{"redis-py", "job-time=1s", time.Second, "--timeout 1s limits the search. The lease checked is 30s; set yours with --lock-timeout."},
	} {
		plantest.Equal(t, c.lock+" "+c.words, libraryPlan(c.lock, c.words).Ambiguity(c.timeout), c.want)
	}
}

func TestProofIsRefutedByFewClientsOrHoldsForAll(t *testing.T) {
	for faults, want := range map[string]string{"pause": "unsafe 2", "none": "safe 2"} {
		p := libraryPlan("ttl", "prove faults="+faults)
		res := plantest.Must(p.Run(t.Context(), plan.Settings{}))
		plantest.Equal(t, faults, fmt.Sprint(res.Verdict, " ", res.Proof.Clients), want)
		for _, q := range res.Properties {
			isClaimed := q.Decision == checker.Holds
			if q.Name == plantest.Stuck || isClaimed != (faults == "none") {
				t.Errorf("with the faults %s, %s is %v", faults, q.Name, q.Decision)
			}
		}
	}
}

func TestLongSearchOfManyClientsHintsAtAProof(t *testing.T) {
	for _, c := range []struct {
		words  string
		states int64
		want   bool
	}{{"clients=3", 300_000, true}, {"clients=3", 299_999, false}, {"clients=2", 300_000, false}, {"clients=3 pause=1s", 300_000, false}} {
		p, hint := libraryPlan("ttl", c.words), ""
		p.Request.Progress = func(s request.Progress) { hint = s.Hint }
		p.ShowProgress()(checker.Progress{States: c.states}, "")
		if strings.Contains(hint, "--clients any") != c.want {
			t.Errorf("%s after %d states: got %q", c.words, c.states, hint)
		}
	}
}

func TestWhatAPlanDecides(t *testing.T) {
	for p, want := range map[*plan.Plan]report.Need{
		libraryPlan("ttl", "faults=none"):        report.NotNeeded,
		libraryPlan("ttl", "faults=none ttl=9s"): report.Required,
		leasePlan("faults=none"):                 report.BestEffort,
	} {
		if got := p.DurationNeed(); got != want {
			t.Errorf("%s: got %v, want %v", p.Command(), got, want)
		}
	}
	timed := libraryPlan("ttl", "pause=1s")
	if none := []murphi.FaultBudget(nil); !timed.Skips(plantest.Stuck, none) || timed.Skips(plantest.LostData, none) {
		t.Error("a timed check skips liveness, and no invariant")
	}
	if !timed.Decides(plantest.LostData) || timed.Decides(plantest.Stuck) {
		t.Error("a timed check decides invariants, and no liveness")
	}
}
