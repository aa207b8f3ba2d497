package finding

import (
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

func checkWith(verdict checker.Verdict, differences ...report.Difference) *report.Compared {
	return &report.Compared{At: report.Place{File: "s.yaml"}, Report: &report.Report{Result: &checker.Result{Verdict: verdict}}, Differences: differences}
}

func pinWith(got string, check *report.Compared, obstacle string) report.Difference {
	return report.Difference{Kind: "pin", Name: "a: ttl", Got: got, Trial: &report.PinTrial{Check: check, Obstacle: obstacle}}
}

func TestHintsAndVerdictOfChangedPins(t *testing.T) {
	safe := checkWith(checker.Safe)
	unsafe := checkWith(checker.Unsafe, report.Difference{Severity: report.Error})
	open := checkWith(checker.Incomplete)
	open.Untested = "a doubt"
	const changed = "ignored 5s"

	for name, c := range map[string]struct {
		own     checker.Verdict
		pins    []report.Difference
		hints   string
		verdict string
	}{
		"none":                  {checker.Safe, []report.Difference{{Kind: "verdict"}}, "", ""},
		"gone":                  {checker.Safe, []report.Difference{{Kind: "pin", Got: report.PinGone}}, "--update-pins", ""},
		"changed, and passes":   {checker.Safe, []report.Difference{pinWith(changed, safe, "")}, "--update-pins", ""},
		"new, and passes":       {checker.Safe, []report.Difference{pinWith(report.PinNew, safe, "")}, "--update-pins=read --update-pins=ignored", ""},
		"changed, and fails":    {checker.Safe, []report.Difference{pinWith(changed, unsafe, ""), pinWith(changed, open, "")}, "--update-pins=read --update-pins=ignored", "unsafe"},
		"in doubt":              {checker.Safe, []report.Difference{pinWith(report.PinNew, open, "computed")}, "--update-pins=ignored", "incomplete"},
		"expected to be unsafe": {checker.Safe, []report.Difference{pinWith(changed, checkWith(checker.Unsafe), "")}, "--update-pins", ""},
		"undecided anyway":      {checker.Incomplete, []report.Difference{pinWith(changed, unsafe, "")}, "--update-pins=read --update-pins=ignored", ""},
	} {
		check := checkWith(c.own, c.pins...)
		var hints []string
		for _, line := range Accept(check) {
			if flag, isCommand := strings.CutPrefix(line, "lockcheck compare s.yaml "); isCommand {
				hints = append(hints, flag)
			}
		}
		if got := strings.Join(hints, " "); got != c.hints || VerdictWithChanges(check) != c.verdict {
			t.Errorf("%s: got the hints %q and the verdict %q", name, got, VerdictWithChanges(check))
		}
	}

	for want, d := range map[string]report.Difference{
		"a: ttl is new, and with it the check is SAFE":                                  pinWith(report.PinNew, safe, ""),
		"a: ttl is new, and with it the check is SAFE. No check can read it yet: clash": pinWith(report.PinNew, safe, "clash"),
		"a: ttl is new, and with it the check is INCOMPLETE: a doubt":                   pinWith(report.PinNew, open, "computed"),
		"a: ttl is new, and it cannot be checked: computed":                             pinWith(report.PinNew, nil, "computed"),
		"a: ttl is new, and it cannot be checked: rejected":                             pinWith(report.PinNew, &report.Compared{Skipped: "rejected"}, ""),
	} {
		if got := PinText(d); got != want || !(Finding{Differences: []report.Difference{d}}).IsPin() {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
