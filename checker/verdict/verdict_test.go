package verdict_test

import (
	"errors"
	"strings"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
)

func TestLockWithoutAGuardIsRefutedBeforeAnyProof(t *testing.T) {
	const unguarded = "two-faults guard=none "
	for _, c := range []struct {
		words, withPause  string
		second            string
		triesProof, loses bool
	}{
		{unguarded, "V", "only none", false, true},
		{unguarded, "H", "only none", true, false},
		{"two-faults", "V", "no stalls", true, true},
		{unguarded + "failure-states=9", "V", "no stalls", true, true},
		{unguarded + "default-durations", "V", "no stalls", true, true},
		{unguarded + "first-harm", "V", "", false, false},
	} {
		s := plantest.NewScenario(t, c.words, script{
			"own": lesserHarm, "no stalls": "V--", "timed": "HH", "only none/timed": "H", "timed/only none": "H",
			"only none": "H", "only pause": c.withPause, "only crash": "H",
		})
		res := plantest.Must(s.Reach())
		_, further, _ := strings.Cut(s.Searches(), ", ")
		second, _, _ := strings.Cut(further, "@")
		if second != c.second || strings.Contains(further, "no stalls") != c.triesProof || res.Violates(plantest.LostData) != c.loses {
			t.Errorf("%+v: got %s after %s", c, plantest.Summarize(res, nil), s.Searches())
		}
	}
}

func TestCheckRejectsARequestThatChangedAfterItsPlan(t *testing.T) {
	p := plantest.PlanWith(plantest.Header + plantest.Counter + "invariant x < 3;")
	p.Request.MaxStates = -1
	if _, err := verdict.Check(t.Context(), p, verdict.Question{}); !errors.As(err, new(*request.RequestError)) {
		t.Errorf("got %v", err)
	}
}

func TestReportSaysHowManyFurtherRunsWereAskedFor(t *testing.T) {
	p := plantest.PlanWith(plantest.Header + plantest.Counter + "invariant x < 2;")
	p.Request.Next = 2
	if r := plantest.Must(plantest.Check(t.Context(), p)); r.Next != 2 {
		t.Errorf("got %d", r.Next)
	}
}

func TestTrialIsHeldToItsRequirement(t *testing.T) {
	for words, want := range map[string]string{
		"max-failover=1m":              "",
		"max-failover=1s":              "fails-over",
		"max-failover=1h job-time=40s": plantest.LostData, // without any fault
	} {
		p := plantest.Plan(plantest.Library("redis"), "ttl=30s "+words)
		trial := plantest.Must(verdict.Try(t.Context(), p, p.Request.Limits, verdict.FirstHarm))
		if (trial.Outcome() == plan.Clear) != (want == "") || want != "" && !trial.Violates(want) {
			t.Errorf("%s: it is %s, and violates %v", words, trial.Verdict, trial.Violated())
		}
	}
}

func TestFiguresNameEachOtherValueOnce(t *testing.T) {
	target := plan.FromText("test.murphi", chosenOutcome)
	req := withOtherOutcomes(target, "safe long")
	req.MaxStates = 0 // so both parts pass
	p := plantest.Must(verdict.Plan(target, req))

	once := plantest.Must(verdict.ForFigures(p))
	once.Doubts = p.Doubts
	twice := plantest.Must(verdict.ForFigures(once))
	if outcomesIn(p.Request.Gaps) != "" || outcomesIn(once.Request.Gaps) != "long" || len(twice.Request.Gaps) != len(once.Request.Gaps) {
		t.Errorf("the gaps are %v, then %v, then %v", p.Request.Gaps, once.Request.Gaps, twice.Request.Gaps)
	}
}
