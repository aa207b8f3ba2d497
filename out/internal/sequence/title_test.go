package sequence

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

func TestSubtitleKeepsTheFirstNotesThatFitTwoLines(t *testing.T) {
	line := strings.Repeat("x", NoteColumns)
	for _, c := range []struct{ notes, want []string }{
		{[]string{"One.", "", "Two."}, []string{"One.", "Two."}},
		{[]string{"One.", "Two.", "Three."}, []string{"One.", "Two. Three."}},
		{[]string{line, "Two.", line, "Four."}, []string{line, "Two. Four."}},
		{[]string{line + " and " + line, "Two."}, []string{line, "and..."}},
	} {
		if got := Subtitle(c.notes); !slices.Equal(got, c.want) {
			t.Errorf("%q: got %q, want %q", c.notes, got, c.want)
		}
	}
}

func TestOnlyASafePictureWarnsOfAnUntestedFault(t *testing.T) {
	for verdict, want := range map[checker.Verdict][]string{
		checker.Safe:   {"Warning: no pause occurs. See `lockcheck check`."},
		checker.Unsafe: nil,
	} {
		r := &report.Report{Result: &checker.Result{Verdict: verdict}, CaveatList: report.CaveatList{{Kind: report.CaveatUntested, Text: "no pause occurs"}}}
		if got := Warning(r); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", verdict, got, want)
		}
	}
}
