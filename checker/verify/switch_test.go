package verify

import (
	"reflect"
	"testing"

	"lockcheck/internal/effort"
)

func TestSwitchFaultsEqualsPlan(t *testing.T) {
	for name, lists := range map[string][]string{
		"ttl":     {"duplicate", "renewal-stops", "none", "pause=1", "crash", "crash=0,delay", "default"},
		"redlock": {"restart", "failover", "loss"},
	} {
		for _, option := range effort.Pick([]Option{func(*Request) {}}, []Option{func(*Request) {}, Timed()}) {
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
	if model := p.Model; must(p.SwitchFaults("pause")).Model != model {
		t.Error("the model was checked again")
	}
	for _, invalid := range []string{"paws", "pause,pause"} {
		if _, err := plan("ttl").SwitchFaults(invalid); err == nil {
			t.Errorf("%s is accepted", invalid)
		}
	}
}
