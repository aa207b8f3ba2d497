package plan_test

import (
	"errors"
	"fmt"
	"reflect"
	"sync"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

func TestSwitchFaultsEqualsPlan(t *testing.T) {
	for name, lists := range map[string][]string{
		"ttl":     {"duplicate", "renewal-stops", "none", "pause=1", "crash", "crash=0,delay", "default"},
		"redlock": {"restart", "failover", "loss"},
	} {
		for _, option := range effort.FewerRows(t, []verify.Option{func(*request.Request) {}}, []verify.Option{func(*request.Request) {}, verify.Timed()}) {
			small := func(r *request.Request) { r.MaxStates = 1000 }
			p := plantest.PlanWith(name, verify.Faults("none"), option, small)
			plantest.Must(plantest.Check(t.Context(), p))
			for _, list := range lists {
				p = plantest.Must(p.SwitchFaults(list))
				if got, want := plantest.Must(plantest.Check(t.Context(), p)), plantest.CheckWith(t, name, verify.Faults(list), option, small); !reflect.DeepEqual(got, want) {
					t.Errorf("%s --faults %s:\n got %+v\nwant %+v", name, list, got, want)
				}
			}
		}
	}
}

func TestSwitchFaultsReusesTheModel(t *testing.T) {
	p := plantest.PlanWith("ttl", verify.Faults("none"))
	if !plantest.Must(p.SwitchFaults("pause")).SharesFamily(p) {
		t.Error("the model was checked again")
	}
	for _, invalid := range []string{"paws", "pause,pause"} {
		if _, err := plantest.PlanWith("ttl").SwitchFaults(invalid); err == nil {
			t.Errorf("%s is accepted", invalid)
		}
	}
}

func TestRetimeAppliesTheRulesAgain(t *testing.T) {
	p := plantest.Must(plantest.PlanWith("redis", verify.Faults("crash"), verify.Param("work", "1s")).Retime(map[string]string{"work": "10m"}))
	if hold := p.Settings.Params["hold"]; hold != "overruns" {
		t.Errorf("work that outlasts the lease gives --hold %s", hold)
	}
}

func TestRetimeEqualsPlan(t *testing.T) {
	base := plantest.PlanWith("ttl-watchdog", verify.Timed(), verify.Faults("pause=1"), verify.Param("renew", "1s"))
	plantest.Must(plantest.Check(t.Context(), base))
	for _, durations := range []map[string]string{nil, {"ttl": "90000ms", "max-pause": "1m"}, {"work": "1s", "travel": "0"}, {"renew": "ttl/2"}, {"renew": "ttl/2", "ttl": "8 s"}, nil} {
		base = plantest.Must(base.Retime(durations))
		got := plantest.Must(plantest.Check(t.Context(), base))
		want := plantest.CheckWith(t, "ttl-watchdog", verify.Timed(), verify.Faults("pause=1"), func(r *request.Request) { r.Params = durations })
		got.Timers, want.Timers, got.Pace, want.Pace = nil, nil, nil, nil // functions are never equal
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%v:\n got %+v\nwant %+v", durations, got.Config.Durations, want.Config.Durations)
		}
	}
	for _, invalid := range []map[string]string{{"renew": "1h"}, {"ttl": "soon"}, {"other": "1s"}} {
		if _, err := base.Retime(invalid); err == nil {
			t.Errorf("%v is accepted", invalid)
		}
	}
}

func TestChangeSelectsPropertiesOrACover(t *testing.T) {
	p := plantest.Plan(plantest.Text(tinyLock+`cover "calm" !stale;`), "property=grant-exclusion")
	for want, change := range map[string]plan.Change{
		"[grant-exclusion]": {Faults: "none"},
		"[no-stale-write]":  {Properties: []string{plantest.LostData}},
		"[calm]":            {Cover: "calm"},
	} {
		plantest.Equal(t, "the properties", plantest.Must(p.With(change)).Properties, want)
	}
}

func TestOnlyAForcedChangeMayContradictTheCatalogue(t *testing.T) {
	for _, force := range []bool{false, true} {
		_, err := libraryPlan("ttl-fencing", "").With(plan.Change{Params: map[string]string{"guard": "none"}, Force: force})
		if (err == nil) != force {
			t.Errorf("forced %t: got %v", force, err)
		}
	}
}

func TestOnlyOtherOptionsMustMeetTheRequirements(t *testing.T) {
	p := libraryPlan("redisson", "max-failover=1m")
	other := plantest.Must(p.With(plan.Change{Options: map[string]string{"lockWatchdogTimeout": "9000"}}))
	plantest.Equal(t, "other options", other.Request.MaxFailover+" "+other.Request.Params["ttl"], "1m 9s")
	plantest.Equal(t, "other faults", plantest.Must(p.With(plan.Change{Faults: "crash"})).Request.MaxFailover, "")
	if !p.Decides(subject.FailsOver) {
		t.Error("the plan does not decide its requirement")
	}
}

func TestSearchForHarmsOnlyDropsTheDurations(t *testing.T) {
	for _, c := range []struct {
		plan      *plan.Plan
		onlyHarms bool
		want      string // whether it gives durations, and whether it skips the defaults
	}{
		{leasePlan("ttl=20s"), false, "true false"},
		{leasePlan("ttl=20s"), true, "false true"},
		{leasePlan(""), false, "false false"},
		{libraryPlan("ttl", "ttl=20s"), true, "false false"},
	} {
		derived := plantest.Must(c.plan.With(plan.Change{OnlyHarms: c.onlyHarms}))
		plantest.Equal(t, fmt.Sprint(c.plan.Command(), c.onlyHarms), fmt.Sprint(derived.GivesDurations(), derived.SkipsDefaults()), c.want)
	}
}

func TestDerivedCheckHidesALimitOfTheFrontEnd(t *testing.T) {
	p := leasePlan("")
	p.Request.MaxStates = 99
	derived := plantest.Must(p.With(plan.Change{Faults: "crash"}))
	plantest.Equal(t, "the check", fmt.Sprint(derived.Request.MaxStates, " ", derived.Command()), "99 m.murphi --faults crash")
	plantest.Equal(t, "in time", plantest.Must(p.InTime(false)).Command(), "m.murphi --timing bounded")
}

func TestDerivedCheckSharesACacheUnlessItHasTimedRules(t *testing.T) {
	p := plantest.Plan(plantest.Heartbeat(), "")
	p.Cache = new(sync.Map)
	for _, timedRules := range []bool{false, true} {
		if shares := plantest.Must(p.With(plan.Change{TimedRules: timedRules})).Cache == p.Cache; shares == timedRules {
			t.Errorf("timed rules %t: shares is %t", timedRules, shares)
		}
	}
}

func TestWhichDerivedChecksExpectFurtherFaults(t *testing.T) {
	check := plantest.PlanWith(tinyLock)
	cell := planFor(plantest.Text(tinyLock), request.Request{Limits: request.Limits{Headline: true}})
	leak := map[string]string{"leak": "true"}
	for name, c := range map[string]struct {
		plan   *plan.Plan
		change plan.Change
		want   bool
	}{
		"other faults":          {check, plan.Change{Faults: "crash"}, true},
		"a counted fault":       {check, plan.Change{Faults: "crash=1"}, false},
		"a probe of that":       {check, plan.Change{Faults: "crash=1", Probe: true}, true},
		"a parameter":           {check, plan.Change{Params: leak}, false},
		"a parameter of a cell": {cell, plan.Change{Params: leak}, true},
		"a cell itself":         {cell, plan.Change{Safety: true}, false},
	} {
		if got := plantest.Must(c.plan.With(c.change)).Varies(); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestExtensionThatFailsRefusesTheChange(t *testing.T) {
	planted := errors.New("planted")
	if _, err := leasePlan("").With(plan.Change{Extend: func(*syntax.Model) error { return planted }}); !errors.Is(err, planted) {
		t.Errorf("got %v", err)
	}
}

func TestEditedModelIsNotShared(t *testing.T) {
	edit := func(*syntax.Model, *murphi.Settings) error { return nil }
	extend := func(*syntax.Model) error { return nil }
	for i, change := range []plan.Change{{Faults: "pause"}, {Faults: "pause", Edit: edit}, {Faults: "pause", Extend: extend}} {
		p := leasePlan("faults=none")
		if got := plantest.Must(p.With(change)).SharesFamily(p); got != (i == 0) {
			t.Errorf("change %d: shared is %t", i, got)
		}
	}
}
