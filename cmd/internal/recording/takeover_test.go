package recording

import (
	"strings"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/out"
	"lockcheck/specs"
)

// missedTakeover returns the JSON of a check that misses --max-failover.
func missedTakeover(t *testing.T, target *plan.Target, req request.Request) string {
	t.Helper()
	p, err := verdict.Plan(target, req)
	if err != nil {
		t.Fatal(err)
	}
	r, err := plantest.Check(t.Context(), p)
	if err != nil {
		t.Fatal(err)
	}
	var text strings.Builder
	if err := out.JSON(&text, r); err != nil {
		t.Fatal(err)
	}
	return text.String()
}

func TestGenericTakeoverIsAboutItsLock(t *testing.T) {
	named := plan.FromText("mine.murphi", specs.HeartbeatStarter)
	unnamed := plan.FromText("locks/other.murphi", strings.Replace(specs.HeartbeatStarter, "--! protocol", "-- protocol", 1))
	targets := []*plan.Target{named, unnamed, library(t, "redis-py"), library(t, "symfony")}

	for _, recorded := range targets {
		rec, err := Parse("run.json", []byte(missedTakeover(t, recorded, request.Request{MaxFailover: "1s"})), "")
		if err != nil || rec.Loop() == nil {
			t.Fatalf("%s: no run of a loop model: %v", recorded.Name, err)
		}
		for _, target := range targets {
			if got := rec.IsAbout(target); got != (target == recorded) {
				t.Errorf("a recording of %s is about %s: %t", recorded.Name, target.Name, got)
			}
		}
	}
}

func TestOwnTakeoverReplaysOnlyOnItsModel(t *testing.T) {
	repaired := strings.NewReplacer(
		"--! duration SKEW", "--! duration WORK 1s \"time for the job\" role work\n--! duration SKEW",
		"C3 delay [0, inf)", "C3 delay [0, WORK]").Replace(specs.HeartbeatStarter)
	slow := plan.FromText("mine.murphi", strings.Replace(repaired, "[TTL - SKEW, TTL + SKEW]", "[TTL - SKEW, 1m]", 1))
	text := missedTakeover(t, slow, request.Request{MaxFailover: "40s", Timed: true, Faults: "none", Params: map[string]string{"job-time": "7s"}})

	if got, _ := outcome(t, text, slow); got != "unsafe " {
		t.Errorf("on its own model: %s", got)
	}
	if got, ok := outcome(t, text, plan.FromText("mine.murphi", repaired)); ok {
		t.Errorf("on the repaired model: %s", got)
	}
	if got, ok := outcome(t, strings.ReplaceAll(text, "fails-over", "other"), slow); ok || strings.Contains(got, "all steps are possible") {
		t.Errorf("with an unknown property: %s", got)
	}
}
