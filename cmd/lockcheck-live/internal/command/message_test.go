package command

import (
	"strings"
	"testing"
	"time"
)

var now = time.UnixMilli(1_800_000_000_000)

func TestParse(t *testing.T) {
	m, err := Parse("acquired token=7  until=1800000000250.5\r", now)
	if err != nil || m.Word != Acquired || *m.Token != 7 || m.Until.Sub(now) != 250500*time.Microsecond {
		t.Errorf("got %+v, %v", m, err)
	}
	if m, err := Parse("ready renew", now); err != nil || !m.Renews {
		t.Errorf("got %+v, %v", m, err)
	}
	for line, want := range map[string]string{
		"Acquired":                  "expected ready",
		"acquired 1800000000250":    "only until=MS and token=N may follow",
		"acquired until=1800000000": "in milliseconds",
		"renewed until=NaN":         "in milliseconds",
		"acquired token=-1":         "non-negative",
		"ready renew=no":            "only renew",
		"lost it":                   "nothing may follow",
	} {
		if _, err := Parse(line, now); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", line, err, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add("acquired until=1.8e12 token=1")
	f.Fuzz(func(t *testing.T, line string) {
		if m, err := Parse(line, now); err == nil && !m.Until.IsZero() && m.Until.Sub(now).Abs() > 24*time.Hour {
			t.Errorf("%q is valid until %v", line, m.Until)
		}
	})
}
