package specs

import "testing"

func TestCaveatConditions(t *testing.T) {
	type params = map[string]string
	for name, c := range map[string]struct {
		caveat  Caveat
		applies bool
	}{
		"unconditional":         {Caveat{}, true},
		"one fault is enabled":  {Caveat{Faults: []string{"loss", "crash"}}, true},
		"no fault is enabled":   {Caveat{Faults: []string{"loss"}}, false},
		"property is checked":   {Caveat{Properties: []string{"recoverable"}}, true},
		"property is not":       {Caveat{Properties: []string{"no-stale-write"}}, false},
		"entry's own parameter": {Caveat{When: params{"scope": "session", "guard": "in-store"}}, true},
		"overridden parameter":  {Caveat{When: params{"guard": "none"}}, false},
		"all of unless":         {Caveat{Unless: params{"scope": "session", "guard": "in-store"}}, false},
		"part of unless":        {Caveat{Unless: params{"scope": "session", "guard": "none"}}, true},
		"timed":                 {Caveat{Timed: true}, false},
	} {
		base := Entry{Params: params{"scope": "session", "guard": "none"}, Caveats: []Caveat{c.caveat}}
		got := Entry{}.inherit(base).CaveatsFor(params{"guard": "in-store"}, []string{"crash"}, []string{"recoverable"}, false)
		if (len(got) == 1) != c.applies {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
