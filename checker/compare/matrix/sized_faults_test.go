package matrix

import (
	"strings"
	"testing"

	"lockcheck/checker/request"
)

func TestSizedFaultRecordsTheRowsThatItReplaces(t *testing.T) {
	for _, c := range []struct {
		req  request.Request
		want string
	}{
		{request.Request{Pause: "5s"}, "--pause: freeze crash delay loss duplicate partition clock-jump reap restart"},
		{request.Request{Delay: "1s", ClockJump: "1s"}, "--delay --clock-jump: pause freeze crash loss duplicate partition reap restart"},
		{request.Request{Pause: "5s", Faults: "crash"}, ": "}, // the user chose the rows
		{request.Request{Timed: true}, ": "},
	} {
		table := layOut(t, Request{Protocols: []string{"redlock"}, Request: c.req})
		if got := strings.Join(table.SizeFlags, " ") + ": " + strings.Join(table.DroppedFaults, " "); got != c.want {
			t.Errorf("got  %s\nwant %s", got, c.want)
		}
	}
}

func TestSizedFaultIsOneFaultUnlessTheUserCounts(t *testing.T) {
	for faults, want := range map[string]string{
		"":             "pause=1",
		"pause":        "pause=1",
		"crash, Pause": "crash,pause=1",
		"crash":        "crash,pause=1",
		"pause=2":      "pause=2",
	} {
		if got := withOneFault(faults, "pause"); got != want {
			t.Errorf("%q: got %q, want %q", faults, got, want)
		}
	}
}

func TestSizeReachesOnlyCellsWithItsFault(t *testing.T) {
	t.Chdir(t.TempDir())
	target := columnOf(t, modelFile(t, "m", "", "pause"))
	for _, c := range []struct{ faults, kind, want string }{
		{"crash,pause=1", "pause", "5s"},
		{"all", "pause", "5s"},
		{"default", "pause", "5s"},
		{"crash", "pause", ""},
		{"all", "delay", ""},
	} {
		if got := lengthIn(c.faults, target, c.kind, "5s"); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestNoteGivesTheSizeOfEachFault(t *testing.T) {
	table := namedTable(Request{Request: request.Request{Pause: "5s", ClockJump: "1s"}})
	table.addSingleFaults()
	if got := strings.Join(table.Notes, " "); got != "Timed: a pause lasts at most 5s. Timed: a clock jumps by at most 1s." {
		t.Errorf("got %q", got)
	}
}

func TestDroppedFaultsAreThoseThatCanAffectACheckedLock(t *testing.T) {
	t.Chdir(t.TempDir())
	const kinds = "--! fault-kind storm \"a storm\"\n--! not-applicable restart \"it has no server\"\n"
	for declarations, want := range map[string]string{withLease + withPause + kinds: "crash storm", kinds: ""} {
		req := tableOf("", modelFile(t, "m", declarations, "storm", "crash", "pause", "restart"))
		req.Pause = "5s"
		if got := strings.Join(layOut(t, req).DroppedFaults, " "); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
