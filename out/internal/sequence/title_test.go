package sequence

import (
	"slices"
	"strings"
	"testing"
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
