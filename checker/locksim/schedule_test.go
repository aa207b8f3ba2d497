package locksim

import (
	"strings"
	"testing"
	"time"
)

func FuzzParseSchedule(f *testing.F) {
	for text, valid := range map[string]bool{
		"1@0": true, "2/0:reorder:1/4:stall:5.5s/5:cut-all:takeover/9:crash@1c9d44e5": true,
		"1+late@0": true, "1+long/3:delay-response:2.999s@1f": true, "1+@0": false, "1+fast@0": false, "+late@0": false,
		"": false, "1": false, "x@0": false, "1/4:stall@0": false, "1/4:crash:1s@0": false, "1/4:melt@0": false,
		"1/-1:crash@0": false, "1/4:crash/4:crash@0": false, "1/0:reorder:-1@0": false, "1/0:cut:-1s@0": false,
	} {
		if _, err := parseSchedule(text); (err == nil) != valid {
			f.Errorf("%q: error %v, want valid = %t", text, err, valid)
		}
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		s, err := parseSchedule(text)
		for _, c := range s.choices {
			if err == nil && (c.point < 0 || c.first < 0 || c.lasts != (c.duration != 0)) {
				t.Errorf("%q has the invalid choice %+v", text, c)
			}
		}
	})
}

func TestInvalidOptions(t *testing.T) {
	for want, o := range map[string]Options{
		"Lease is 30ns":      {Lease: 30},
		"Hold is -1ns":       {Lease: time.Second, Hold: -1},
		"negative":           {Lease: time.Second, Faults: -1},
		"Durations has 0s":   {Lease: time.Second, Durations: []time.Duration{0}},
		`Kinds has "pause"`:  {Lease: time.Second, Kinds: []Fault{"pause"}},
		`Require has "free"`: {Lease: time.Second, Require: []Property{"free"}},
		`Allow has "stale"`:  {Lease: time.Second, Allow: []Property{"stale"}},
	} {
		if _, err := withDefaults(o); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got error %v, want %q", err, want)
		}
	}
}
