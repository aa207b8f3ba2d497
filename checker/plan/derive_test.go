package plan_test

import (
	"reflect"
	"testing"

	"lockcheck/checker/internal/plantest"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/model/effort"
)

func TestSwitchFaultsEqualsPlan(t *testing.T) {
	for name, lists := range map[string][]string{
		"ttl":     {"duplicate", "renewal-stops", "none", "pause=1", "crash", "crash=0,delay", "default"},
		"redlock": {"restart", "failover", "loss"},
	} {
		for _, option := range effort.FewerRows(t, []verify.Option{func(*request.Request) {}}, []verify.Option{func(*request.Request) {}, verify.Timed()}) {
			small := func(r *request.Request) { r.MaxStates = 1000 }
			p := plantest.PlanWith(name, verify.Faults("none"), option, small)
			plantest.Must(verdict.Check(t.Context(), p))
			for _, list := range lists {
				p = plantest.Must(p.SwitchFaults(list))
				if got, want := plantest.Must(verdict.Check(t.Context(), p)), plantest.CheckWith(t, name, verify.Faults(list), option, small); !reflect.DeepEqual(got, want) {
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
	plantest.Must(verdict.Check(t.Context(), base))
	for _, durations := range []map[string]string{nil, {"ttl": "90000ms", "max-pause": "1m"}, {"work": "1s", "travel": "0"}, {"renew": "ttl/2"}, {"renew": "ttl/2", "ttl": "8 s"}, nil} {
		base = plantest.Must(base.Retime(durations))
		got := plantest.Must(verdict.Check(t.Context(), base))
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
