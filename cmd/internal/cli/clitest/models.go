package clitest

import (
	"os"
	"path/filepath"
	"testing"

	"lockcheck/specs"
)

// HeartbeatFile is the path of the starter that has clocks.
const HeartbeatFile = "../../../specs/starter/heartbeat.murphi"

// TextbookFile returns the path of the short model of a core lock.
func TextbookFile(name string) string { return "../../../specs/textbook/" + name + ".murphi" }

// StarterFiles are the models that users are invited to edit.
var StarterFiles = []string{
	"../../../specs/starter/starter.murphi", HeartbeatFile,
	TextbookFile("ttl"), TextbookFile("redlock"), TextbookFile("zkqueue"),
}

// EntryName names the rows of a sweep over the library.
func EntryName(e specs.Entry) string { return e.Name }

// WriteModel saves a model in a temporary folder, and returns its path.
func WriteModel(t *testing.T, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "m.murphi")
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}

// TicketModel is stuck only if its tickets run out, or with --faults crash.
const TicketModel = `--! protocol tickets "Tickets"
const TOP: 2;
type ticket: 0..TOP;  --! ordinal
var desk: array [1..2] of record issued: ticket; waiting, open: boolean; end;
liveness "served" !desk[1].waiting;
const ONE: 1;
startstate begin clear desk; desk[1].open := true; end;
ruleset i: 1..ONE do alias d: desk[i] do
  rule "Arrive" !d.waiting ==> begin d.waiting := true; end;
  rule "Serve" d.waiting & d.issued < TOP & d.open ==> begin d.issued := d.issued + 1; d.waiting := false; end;
  rule "Close"  --! fault crash
    d.open ==> begin d.open := false; end;
end; end;
`
