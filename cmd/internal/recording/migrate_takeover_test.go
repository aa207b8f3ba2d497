package recording

import (
	"strings"
	"testing"

	"lockcheck/checker/plan"
)

func TestTakeoversOfEarlierSearchesReplay(t *testing.T) {
	model := read(t, "0.18.0/key.murphi")
	for _, c := range []struct{ file, bug, repair string }{
		{"late-hold.json", "[TTL, 3 * TTL]", "[TTL, TTL]"},
		{"late-hold.itf.json", "[TTL, 3 * TTL]", "[TTL, TTL]"},
		{"stays-down.json", "[TTL, 3 * TTL]", "[TTL, TTL]"},
		{"slow-rival.json", "[0, RETRY]", "[0, RETRY / 4]"},
		{"stuck.json", "& works[c] & !expired", "& !expired"},
	} {
		text := read(t, "0.18.0/"+c.file)
		if got, _ := outcome(t, text, plan.FromText("key.murphi", model)); got != "unsafe " {
			t.Errorf("%s on its own model: %s", c.file, got)
		}
		repaired := plan.FromText("key.murphi", strings.Replace(model, c.bug, c.repair, 1))
		if got, ok := outcome(t, text, repaired); ok {
			t.Errorf("%s on the repaired model: %s", c.file, got)
		}
	}
}
