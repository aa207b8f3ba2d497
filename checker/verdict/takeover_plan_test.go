package verdict_test

import (
	"os"
	"regexp"
	"slices"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
)

func TestOnlyAMissedTakeoverIsShownOnAnotherModel(t *testing.T) {
	starter := string(plantest.Must(os.ReadFile("../../specs/starter/heartbeat.murphi")))
	starter = regexp.MustCompile("--! takeover.*").ReplaceAllString(starter, "") // so that only a search decides
	for limit, want := range map[string]checker.Verdict{"1s": checker.Unsafe, "1h": checker.Safe} {
		p := plantest.PlanWith(starter, plantest.Flags("--max-failover "+limit))
		r := plantest.Must(plantest.Check(t.Context(), p))
		if isOther := verdict.TakeoverPlanOf(p, r) != nil; r.Result.Verdict != want || isOther != (want == checker.Unsafe) {
			t.Errorf("--max-failover %s: %s, on another model: %t", limit, plantest.Outcome(r.Result), isOther)
		}
		if want == checker.Unsafe && !slices.Contains(verdict.PlanOf(p, r).Properties, subject.FailsOver) {
			t.Errorf("--max-failover %s: the plan of the report lacks its property", limit)
		}
	}
}

func TestAnotherViolationBesideATakeoverIsShownOnTheModelItself(t *testing.T) {
	p := plantest.Plan(plantest.Heartbeat(), "max-failover=1h pause=1m clients=2")
	r := plantest.Must(plantest.Check(t.Context(), p))
	if r.Violation() == nil || verdict.TakeoverPlanOf(p, r) != nil || !verdict.HasModelOf(p, r) {
		t.Errorf("got %s", plantest.Outcome(r.Result))
	}
}

func TestTakeoverAddsOnlyAPropertyThatTheModelLacks(t *testing.T) {
	lacks := plantest.PlanWith(plantest.Header + plantest.Counter + `invariant "other" x < 3;`)
	has := plantest.PlanWith(plantest.Header + plantest.Counter + `invariant "fails-over" x < 3;`)
	if !verdict.AddsProperty(lacks, subject.FailsOver) || verdict.AddsProperty(lacks, "unknown") || verdict.AddsProperty(has, subject.FailsOver) {
		t.Error("it must add fails-over, and only to the model without it")
	}
}
