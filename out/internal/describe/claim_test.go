package describe

import (
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

func TestOnlyUndecidedDataPropertiesAreSuggested(t *testing.T) {
	const open, holds = checker.Undecided, checker.Holds
	for _, c := range []struct {
		staleWrite, lostUpdate checker.Decision
		want                   string
	}{
		{open, open, "Whether data can be lost is not decided; add --property no-stale-write --property no-lost-update."},
		{open, holds, "data is not decided; add --property no-stale-write."},
		{holds, open, "is not decided; add --property no-lost-update."},
		{holds, holds, "a newer holder's data despite client pauses."},
	} {
		r := &report.Report{
			Library:  true,
			Config:   report.Config{Faults: []report.Fault{{Kind: "pause"}}},
			Meanings: map[string]report.Meaning{"no-stale-write": {Broken: "a stale write landed"}},
			Result: &checker.Result{
				Verdict: checker.Unsafe,
				Limit:   &checker.Limit{Kind: checker.LimitBudget},
				Properties: []checker.PropertyResult{
					{Name: "no-stale-write", Decision: c.staleWrite},
					{Name: "no-lost-update", Decision: c.lostUpdate},
					{Name: "applied-in-order", Decision: checker.Violated, Trace: &checker.Trace{}},
					{Name: "recoverable", Decision: open},
				},
			},
		}
		if got := aboutMostSevere(r, r.Violation()); !strings.HasSuffix(got, c.want) {
			t.Errorf("got %q, want the ending %q", got, c.want)
		}
	}
}
