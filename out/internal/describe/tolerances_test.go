package describe

import (
	"strings"
	"testing"

	"lockcheck/checker/report"
)

func TestLimitSaysIfItHoldsOnlyAlone(t *testing.T) {
	withPause := &report.Recommendation{Pause: "8s"}
	for name, c := range map[string]struct {
		fault, lastSafe string
		required        *report.Recommendation
		allowed         []report.Fault
		want            bool
	}{
		"drift":                            {"drift", "49%", nil, nil, true},
		"drift beside a required pause":    {"drift", "49%", withPause, nil, true},
		"drift that was checked in faults": {"drift", "49%", nil, []report.Fault{{Kind: "crash"}}, false},
		"no drift is safe":                 {"drift", "", withPause, nil, false},
		"a delay":                          {"delay", "9s", nil, nil, false},
		"a delay beside a required pause":  {"delay", "9s", withPause, nil, true},
		"the required pause itself":        {"pause", "9s", withPause, nil, false},
	} {
		all := &report.Tolerances{Recommendation: c.required, Request: &report.Report{Config: report.Config{Faults: c.allowed}}}
		line := limitLine(all, report.FaultLimit{Fault: c.fault, LastSafe: c.lastSafe, FirstUnsafe: "more"})
		if strings.HasPrefix(line, "with no other fault: ") != c.want {
			t.Errorf("%s: got %q", name, line)
		}
	}
}

func TestLongerLeaseNamesTheSettingsThatItNeeds(t *testing.T) {
	tolerances := &report.Tolerances{LongerLease: "200s", LongerLeaseFlags: map[string]string{
		"delay": "--ttl 200s", "loss": "--ttl 200s --renew 5s", "partition": "--ttl 200s --renew 5s",
	}}
	for want, kinds := range map[string][]string{
		"A lease of 200s would be safe.":                  {"delay"},
		"A lease of 200s would be safe, with --renew 5s.": {"delay", "loss", "partition"},
	} {
		if got := longerLeaseAdvice(tolerances, kinds); got != want {
			t.Errorf("%v: got %q, want %q", kinds, got, want)
		}
	}
}
