package options

import (
	"testing"
	"time"
)

var durations = []struct{ text, unit, want string }{
	{"137s", "", "137s"}, {"5 s", "ms", "5s"}, {"30000", "ms", "30s"}, {"30_000", "ms", "30s"}, {"1.5", "s", "1.5s"},
	{"300", "s", "5m"}, {"PT5S", "", "5s"}, {"pt1m0.5s", "", "1m0.5s"}, {"P1DT1H", "", "25h"}, {"00:01:30", "", "1m30s"},
	{"2d", "", "48h"}, {"10min", "", "10m"},
	{"30", "", ""}, {"-1", "s", ""}, {"-5s", "", ""}, {"P1M", "", ""}, {"PT", "", ""}, {"", "s", ""}, {"1 5s", "", ""},
	{"5m s", "", ""}, {"30,000", "ms", ""}, {"P99999999999999999999D", "", ""},
}

func TestDuration(t *testing.T) {
	for _, c := range durations {
		if got, err := Duration(c.text, c.unit); got != c.want || (err == nil) != (c.want != "") {
			t.Errorf("%+v: got %q, %v", c, got, err)
		}
	}
}

func FuzzDuration(f *testing.F) {
	for _, c := range durations {
		f.Add(c.text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if got, err := Duration(text, "ms"); err == nil {
			if d, err := time.ParseDuration(got); err != nil || d < 0 {
				t.Errorf("%q became %q", text, got)
			}
		}
	})
}
