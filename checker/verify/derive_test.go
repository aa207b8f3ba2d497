package verify

import (
	"reflect"
	"testing"

	"lockcheck/checker/request"
	"lockcheck/model/effort"
)

func TestSwitchFaultsEqualsPlan(t *testing.T) {
	for name, lists := range map[string][]string{
		"ttl":     {"duplicate", "renewal-stops", "none", "pause=1", "crash", "crash=0,delay", "default"},
		"redlock": {"restart", "failover", "loss"},
	} {
		for _, option := range effort.FewerRows(t, []Option{func(*request.Request) {}}, []Option{func(*request.Request) {}, Timed()}) {
			small := func(r *request.Request) { r.MaxStates = 1000 }
			p := plan(name, Faults("none"), option, small)
			must(p.Check(t.Context()))
			for _, list := range lists {
				p = must(p.SwitchFaults(list))
				if got, want := must(p.Check(t.Context())), check(t, name, Faults(list), option, small); !reflect.DeepEqual(got, want) {
					t.Errorf("%s --faults %s:\n got %+v\nwant %+v", name, list, got, want)
				}
			}
		}
	}
}

func TestSwitchFaultsReusesTheModel(t *testing.T) {
	p := plan("ttl", Faults("none"))
	if must(p.SwitchFaults("pause")).family != p.family {
		t.Error("the model was checked again")
	}
	for _, invalid := range []string{"paws", "pause,pause"} {
		if _, err := plan("ttl").SwitchFaults(invalid); err == nil {
			t.Errorf("%s is accepted", invalid)
		}
	}
}

func TestRetimeAppliesTheRulesAgain(t *testing.T) {
	p := must(plan("redis", Faults("crash"), Param("work", "1s")).Retime(map[string]string{"work": "10m"}))
	if hold := p.Settings.Params["hold"]; hold != "overruns" {
		t.Errorf("work that outlasts the lease gives --hold %s", hold)
	}
}

func TestRetimeEqualsPlan(t *testing.T) {
	base := plan("ttl-watchdog", Timed(), Faults("pause=1"), Param("renew", "1s"))
	must(base.Check(t.Context()))
	for _, durations := range []map[string]string{nil, {"ttl": "90000ms", "max-pause": "1m"}, {"work": "1s", "travel": "0"}, {"renew": "ttl/2"}, {"renew": "ttl/2", "ttl": "8 s"}, nil} {
		base = must(base.Retime(durations))
		got := must(base.Check(t.Context()))
		want := check(t, "ttl-watchdog", Timed(), Faults("pause=1"), func(r *request.Request) { r.Params = durations })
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
