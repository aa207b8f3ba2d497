package baseline

import (
	"testing"

	"lockcheck/checker/report"
)

func TestTwoHoldersAreComparedOnlyIfStoredAndDecided(t *testing.T) {
	const holds, violated, undecided, skipped, absent = "+mutual-exclusion", "-mutual-exclusion", "?mutual-exclusion", "skipped", ""
	run := func(facts string) (*report.Matrix, *report.Comparison) {
		table, checks := murphiCell.run("+a")
		row := &table.Rows[0]
		switch facts {
		case absent:
			return table, checks
		case skipped:
			row.Overlap = &report.Compared{}
		default:
			row.Overlap = new(checkWith(facts))
		}
		row.Overlap.Name = row.CheckName(report.Overlap)
		return table, checks
	}

	const open = "open: it is undecided whether two clients can act as holder"
	for _, c := range []struct{ was, now, want string }{
		{holds, holds, ""},
		{violated, violated, ""},
		{holds, violated, "was SAFE, now UNSAFE (mutual-exclusion)"},
		{violated, holds, "was UNSAFE (mutual-exclusion), now SAFE"},
		{holds, undecided, open},
		{holds, skipped, open},
		{holds, absent, "was SAFE, now not in the table"},
		{absent, violated, ""},
	} {
		stored, err := OfTable(run(c.was))
		if err != nil {
			t.Fatal(err)
		}
		table, checks := run(c.now)
		if got := gate(stored, table, checks); got != c.want || (table.Notes != nil) != (c.was == absent) {
			t.Errorf("from %q to %q: got %q, and the notes %q", c.was, c.now, got, table.Notes)
		}
	}

	if _, err := OfTable(run(undecided)); err == nil {
		t.Error("an undecided check was stored")
	}
}
