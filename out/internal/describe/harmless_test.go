package describe

import (
	"testing"

	"lockcheck/checker/report"
)

func TestOnlyATimedSafeNamesEveryFault(t *testing.T) {
	const harmless = "delayed messages (up to 24h), clock jumps and client crashes, each alone; check one to see its conditions"
	for name, c := range map[string]struct {
		report *report.Report
		timed  bool
		want   string
		risks  int
	}{
		"timed":   {ttlReport(), true, harmless, 2},
		"untimed": {ttlReport(), false, "", 1}, // a suspended VM is no further risk
		"unsafe":  {ttlReport("no-stale-write"), true, "", 1},
	} {
		c.report.Exposure = &report.Exposure{Timed: c.timed, Property: "no-stale-write", Faults: []report.FaultEffect{
			{Kind: "crash", Outcome: report.Harmless, Trial: &report.Trial{}},
			{Kind: "delay", Outcome: report.Harmless, Trial: &report.Trial{UpTo: "24h"}},
			{Kind: "clock-jump", Outcome: report.Immune},
			{Kind: "loss", Outcome: report.NotModelled},
			{Kind: "reap", Outcome: report.NotDecided},
			{Kind: "pause", Outcome: report.Breaks, From: "30s"},
			{Kind: "freeze", Outcome: report.Breaks, From: "30s"},
		}}
		if got, risks := harmlessFaults(c.report), faultRisks(c.report); got != c.want || len(risks) != c.risks {
			t.Errorf("%s: got %q, and the risks %v", name, got, risks)
		}
	}
}
