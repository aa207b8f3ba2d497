package verify

import (
	"reflect"
	"testing"

	"lockcheck/model/effort"
)

func TestSwitchFaultsEqualsPlan(t *testing.T) {
	for name, lists := range map[string][]string{
		"ttl":     {"duplicate", "renewal-stops", "none", "pause=1", "crash", "crash=0,delay", "default"},
		"redlock": {"restart", "failover", "loss"},
	} {
		for _, option := range effort.FewerRows(t, []Option{func(*Request) {}}, []Option{func(*Request) {}, Timed()}) {
			small := func(r *Request) { r.MaxStates = 1000 }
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

func TestPlannerChecksSymmetryAgain(t *testing.T) {
	const asymmetric = `type id: scalarset(2); var first: id; done: boolean;
		startstate begin undefine first; done := false; end;
		rule !done ==> begin for c: id do first := c; end; done := true; end;`
	target, planner := FromText("m.murphi", asymmetric), Planner{Capacity: 1}
	planner.Release(must(planner.Plan(target, Request{NoSymmetry: true})))
	reused, reusedErr := planner.Plan(target, Request{})
	fresh, freshErr := target.Plan(Request{})
	if freshErr == nil && fresh.Warnings == nil {
		t.Fatal("the model is symmetric")
	}
	if (reusedErr == nil) != (freshErr == nil) || freshErr == nil && reused.Warnings == nil {
		t.Errorf("got %v, want %v", reusedErr, freshErr)
	}
}

func TestRetimeAppliesTheRulesAgain(t *testing.T) {
	p := must(plan("redis", Faults("crash"), Param("work", "1s")).Retime(map[string]string{"work": "10m"}))
	if hold := p.Settings.Params["hold"]; hold != "overruns" {
		t.Errorf("work that outlasts the lease gives --hold %s", hold)
	}
}
