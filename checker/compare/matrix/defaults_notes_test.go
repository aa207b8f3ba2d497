package matrix

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

func withShortfall(shortfall checker.Shortfall) *report.Compared {
	result := safeResult()
	result.Report.Result.Shortfalls = []checker.Shortfall{shortfall}
	return result
}

func notesOnDefaults(rows ...*row) []string {
	table := namedTable(Request{}, rows...)
	table.noteDefaults()
	return table.Notes
}

func TestCellsWithTheSameVariationShareANote(t *testing.T) {
	varied := func() *report.Compared {
		result := lostData()
		result.Report.Result.Varied = &checker.Variation{Flags: "--clients 3", Keep: "--clients 2"}
		return result
	}
	plain := []*cell{cellOf("pause", lostData()), cellOf("loss", noResult())}
	if notes := notesOnDefaults(rowOf("queue", plain...)); notes != nil {
		t.Errorf("without a variation or a shortfall: %q", notes)
	}

	crash := cellOf("crash", varied())
	if notes := notesOnDefaults(rowOf("queue", crash)); len(notes) != 1 {
		t.Errorf("with one such cell: %q", notes)
	}

	notes := notesOnDefaults(rowOf("queue", append(plain, crash, cellOf("delay", varied()))...))
	if len(notes) != 1 || !strings.Contains(crash.Why, "--clients 3") {
		t.Fatalf("the notes are %q, and the cell says %q", notes, crash.Why)
	}
	for word, isNamed := range map[string]bool{"queue": true, "crash": true, "delay": true, "--clients 3": true, "pause": false} {
		if strings.Contains(notes[0], word) != isNamed {
			t.Errorf("%s in %q: want %t", word, notes[0], isNamed)
		}
	}
}

func TestRunTimeErrorBehindADefaultGetsANoteOfItsOwn(t *testing.T) {
	ranOut := checker.Shortfall{With: "3 clients"}
	failed := checker.Shortfall{With: "3 clients", Error: "an overflow"}
	notes := notesOnDefaults(
		rowOf("broken", cellOf("pause", withShortfall(failed)), cellOf("crash", withShortfall(failed))),
		rowOf("large", cellOf("loss", noResult()), cellOf("pause", withShortfall(ranOut)), cellOf("crash", withShortfall(ranOut))),
	)
	if len(notes) != 2 || !strings.Contains(notes[0], failed.Error) {
		t.Fatalf("the notes are %q", notes)
	}
	if strings.Count(notes[1], ranOut.With) != 1 || strings.Count(notes[1], "large") != 1 || strings.Contains(notes[1], "broken") {
		t.Errorf("that on the searches that ran out is %q", notes[1])
	}
}

func TestNoteOnShortfallsCountsManyLocks(t *testing.T) {
	for locks, areNamed := range map[int]bool{1: true, 5: true, 6: false} {
		var rows []*row
		for i := range locks {
			rows = append(rows, rowOf(fmt.Sprint("lock", i), cellOf("pause", withShortfall(checker.Shortfall{With: "3 clients"}))))
		}
		if notes := notesOnDefaults(rows...); len(notes) != 1 || strings.Contains(notes[0], "lock0") != areNamed {
			t.Errorf("%d locks: %q", locks, notes)
		}
	}
}

func TestChoiceKeepsEveryNoteButThatOnShortfalls(t *testing.T) {
	table := layOut(t, Request{Protocols: []string{"ttl"}})
	table.Notes = []string{"on a setting", "on shortfalls"}
	table.shortfallNote = table.Notes[1]
	if notes := table.newChoice().Notes; !slices.Equal(notes, table.Notes[:1]) {
		t.Errorf("got %q", notes)
	}
}
