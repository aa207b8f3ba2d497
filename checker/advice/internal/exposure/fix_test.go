package exposure_test

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/advice/internal/exposure"
	"lockcheck/checker/advice/internal/repair"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
)

func TestWhatAFixLeavesAndIntroduces(t *testing.T) {
	const fenced = "--guard fencing --faults "
	outcomes := script{fenced + "crash": plantest.GrantedTwice, fenced + "failover": plantest.LostData}
	const all = "pause: undecided; crash: undecided; failover: breaks no-stale-write --faults failover"
	const lesser = "crash: lesser grant-exclusion --faults crash"
	const both = "failover: breaks no-stale-write --faults failover; " + lesser
	for name, c := range map[string]struct {
		isShort            bool
		budget             budget.ByScenario
		fixes              string
		faults, introduces string
		triesReading       bool
	}{
		"a whole result":                 {false, budget.Effects, plantest.LostData, all, lesser, true},
		"a short one":                    {true, budget.Effects, plantest.LostData, all, lesser, false},
		"an explanation":                 {true, budget.ThoroughEffects, plantest.LostData, all, lesser, true},
		"a lesser fix":                   {false, budget.Effects, "no-false-start", all, both, true},
		"a lesser fix in a short result": {true, budget.Effects, "no-false-start", "", both, false},
	} {
		s := play(plantest.Text(toy), "faults=pause", outcomes)
		s.Request.ShortAdvice = c.isShort
		fix := &report.Fix{Params: map[string]string{"guard": "fencing"}, Property: c.fixes, NotFor: []string{"pause", "crash", "failover"}}
		exposure.TryFix(t.Context(), s.Plan, c.budget, fix)
		plantest.Equal(t, name, describeAll(fix.Faults), c.faults)
		plantest.Equal(t, name+" introduces", describeAll(fix.Introduces), c.introduces)
		plantest.Equal(t, name+" tries a job that reads", fix.Reading != nil, fmt.Sprint(c.triesReading))
	}
}

func TestFixIsForAFaultOfTheClientsBeforeOneOfTheService(t *testing.T) {
	s := play(plantest.Text(toy), "faults=none", script{"--faults crash": plantest.LostData, "--faults failover": plantest.LostData})
	e := plantest.Must(exposure.OfSafe(t.Context(), s.Plan))
	if err := exposure.AddFix(t.Context(), s.Plan, e); err != nil || e.Fix == nil || e.Fix.Against != "crash" {
		t.Errorf("got %+v, %v", e.Fix, err)
	}
}

func TestSurveyFindsTheFixOfItsViolationOrElseOfAnotherFault(t *testing.T) {
	for _, c := range []struct {
		faults    string
		tolerated []string
		want      string
	}{
		{"pause", nil, "--fencing against "},
		{"crash", nil, "--fencing against pause"},
		{"crash", []string{"pause"}, "none"},
	} {
		p := plantest.Plan(plantest.Text(toy), "faults="+c.faults)
		e := plantest.Must(exposure.Survey(t.Context(), p, exposure.Query{RepairOf: &p, Tolerated: c.tolerated}))
		got := "none"
		if e.Fix != nil {
			got = e.Fix.Flags + " against " + e.Fix.Against
		}
		plantest.Equal(t, fmt.Sprint(c.faults, c.tolerated), got, c.want)
	}
}

func TestOnlyTheFixOfAViolation(t *testing.T) {
	p := plantest.Plan(plantest.Text(toy), "faults=pause")
	repairs := repair.New(p, &checker.PropertyResult{Name: plantest.LostData}, repair.Quick)
	if e := plantest.Must(exposure.OnlyFix(t.Context(), p, repairs)); !e.Fix.Fencing || e.Fix.Faults != nil {
		t.Errorf("got %+v", e.Fix)
	}
}

func TestFactsOfALockNeedNoSearch(t *testing.T) {
	for _, c := range []struct{ lock, words, want string }{
		{"ttl", "", "recipe ttl; another lock"},
		{"ttl", "guard=compare-version workload=rmw", "checks versions; recipe ttl; another lock"},
		{"redis", "", "recipe redis; another lock"},
		{"bullmq", "guard=compare-version workload=rmw", "recipe bullmq; by a version; another lock"},
		{"etcd", "", "recipe etcd"},
		{"cron-lock", "", "no token"},
	} {
		e := exposure.Facts(plantest.Plan(plantest.Library(c.lock), c.words))
		var got []string
		add := func(holds bool, fact string) {
			if holds {
				got = append(got, fact)
			}
		}
		add(e.NoToken, "no token")
		add(e.ChecksVersion, "checks versions")
		add(e.Recipe != "", "recipe "+e.Recipe+labelled("", e.RecipeFlags))
		add(e.VersionCheck, "by a version")
		add(e.Replacement != nil, "another lock")
		plantest.Equal(t, c.lock+" "+c.words, strings.Join(got, "; "), c.want)
	}
}

func TestSurveyOfASafeLockSeeksTheFixOfAPauseFirst(t *testing.T) {
	lost := script{"--faults pause": plantest.LostData, "--faults crash": plantest.LostData, "--faults failover": plantest.LostData}
	s := play(plantest.Text(toy), "faults=none", lost)
	e := plantest.Must(exposure.Survey(t.Context(), s.Plan, exposure.Query{RepairOf: &s.Plan}))
	plantest.Equal(t, "the fault", e.Fix.Against, "pause")
}
