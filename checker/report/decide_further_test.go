package report_test

import (
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

func TestOnlyALesserHiddenViolationLeavesTheDataSafe(t *testing.T) {
	for _, c := range []struct {
		name, kind string
		plainTypes []string
		keepsData  bool
	}{
		{"applied-in-order", "invariant", nil, true},
		{"applied-in-order", "invariant", []string{"token_t"}, false},
		{"no-lost-update", "invariant", nil, false},
		{"no-write-without-lock", "assert", nil, false},
	} {
		violation := checker.PropertyResult{Name: c.name, Kind: c.kind, Decision: checker.Violated}
		hidden := &checker.Result{Verdict: checker.Unsafe, Properties: []checker.PropertyResult{violation}, PlainTypes: c.plainTypes}
		res, _ := report.Decide(report.Evidence{Own: outcome("++"), Hidden: hidden})
		if !res.Violates(c.name) || res.Holds("no-stale-write") != c.keepsData {
			t.Errorf("%+v: got %+v", c, res.Properties)
		}
	}
}

func TestShortfallNamesItsRunTimeErrorOrElseItsFaults(t *testing.T) {
	shortfall := checker.Shortfall{With: "3 clients", Clear: []string{"none", "pause"}}
	if got := report.ShortfallText(shortfall); !strings.Contains(got, "pause") {
		t.Errorf("without an error: %s", got)
	}
	shortfall.Error = "m.murphi:7: an overflow"
	if got := report.ShortfallText(shortfall); !strings.Contains(got, shortfall.Error) {
		t.Errorf("with an error: %s", got)
	}
}
