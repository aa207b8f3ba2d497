package report_test

import (
	"slices"
	"testing"

	"lockcheck/checker/report"
)

func TestCheckedPartsAreTakenOutOfTheOrigins(t *testing.T) {
	const parts = report.PartsOrigin + "lock0"
	for _, origins := range [][]string{{parts, "a", "b"}, {"a", parts, "b"}, {"a", "b", parts}, {"a", "b"}} {
		want := ""
		if slices.Contains(origins, parts) {
			want = "lock0"
		}
		if got, others := (&report.Report{Origins: origins}).CheckedParts(); got != want || !slices.Equal(others, []string{"a", "b"}) {
			t.Errorf("%q: got %q beside %q", origins, got, others)
		}
	}
}

func TestDoubtIsSettledOnlyByItsOwnKeyInItsOwnFile(t *testing.T) {
	doubt := report.Doubt{Ignores: []report.Occurrence{{File: "a.yaml", Key: "ttl"}}}
	for place, want := range map[[2]string]bool{{"a.yaml", "ttl"}: true, {"a.yaml", "renew"}: false, {"b.yaml", "ttl"}: false} {
		if got := doubt.IsSettledBy(report.Occurrence{File: place[0], Key: place[1], Line: 3}); got != want {
			t.Errorf("%s: got %t", place, got)
		}
	}
}
