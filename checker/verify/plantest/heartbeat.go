package plantest

import (
	"os"
	"path/filepath"

	"lockcheck/checker/plan"
)

// Heartbeat is [Text] for the starter of that name. Its row expires after 28s to 32s, as it declares.
func Heartbeat(pairs ...string) *plan.Target {
	return Text(heartbeatText(), pairs...)
}

// heartbeatText reads the starter's file, because [specs.HeartbeatStarter] has the observer pasted in.
func heartbeatText() string {
	const file = "specs/starter/heartbeat.murphi"
	for dir := Must(os.Getwd()); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if text, err := os.ReadFile(filepath.Join(dir, file)); err == nil {
			return string(text)
		}
	}
	panic("no folder above the test has " + file)
}

// WithRules returns the pair for [Heartbeat] that adds rules for each client c.
func WithRules(rules string) []string {
	return []string{`  rule "Release"`, rules + "\n" + `  rule "Release"`}
}

// BeforeWork returns the pairs for [Heartbeat] that add phases before the work, separated by commas.
func BeforeWork(phases string) []string {
	return []string{"idle, working,", "idle, " + phases + ", working,", "case idle:", "case idle, " + phases + ":"}
}

// ExpirySetLater returns the pairs for [Heartbeat] with which a second request sets the expiry, as with
// SETNX and EXPIRE. A crash between the two leaves a row that never expires.
func ExpirySetLater() []string {
	return append(BeforeWork("inserted"),
		"  version: token_t; ", "  expires: boolean;\n  version: token_t; ",
		"undefine holder; version := 0;", "undefine holder; expires := false; version := 0;",
		"phase[c] := working;", "phase[c] := inserted; expires := false;",
		"expires\"\n    holds(c) ", "expires\"\n    holds(c) & expires ",
		`  rule "Work"`, `rule "SetExpiry"  --! delay [0, 1s] restarts "Expire"(c)
			runs(c, inserted) ==> begin expires := true; phase[c] := working; end;
			rule "Work"`,
	)
}

// WaitersSteal returns the pairs for [Heartbeat] with which the expiry only marks the row as lapsed, and a
// waiter takes it then.
func WaitersSteal() []string {
	return append(ExpiryOnlyMarks(), "& isundefined(holder) &", "& (isundefined(holder) | lapsed) &")
}

// ExpiryOnlyMarks returns the pairs for [Heartbeat] with which the expiry only marks the row as lapsed, so
// that another step has to free it.
func ExpiryOnlyMarks() []string {
	return []string{
		"  newest: token_t; ", "  lapsed: boolean;\n  newest: token_t; ",
		"clear paused;", "clear paused; lapsed := false;",
		"    holder := c;", "    if !isundefined(holder) then note_expiry(holder); end; holder := c; lapsed := false;",
		"& (TIMED", "& !lapsed & (TIMED",
		"begin undefine holder; note_expiry(c); end;", "begin lapsed := true; end;",
	}
}

// MissedExpiry returns the heartbeat starter with waiters that sleep until a release, and an expiry with the
// given condition that wakes nobody. A release comes at once, so in time the row only expires after a pause of 18s.
func MissedExpiry(expires string) *plan.Target {
	return Heartbeat(append(BeforeWork("sleeping"),
		`  rule "Work"`, `rule "Sleep"  --! delay [0, inf)
			runs(c, idle) & !isundefined(holder) & !holds(c) ==> begin phase[c] := sleeping; note_request(c); end;
			rule "Work"`,
		"if holds(c) then undefine holder; end;", `if holds(c) then
			undefine holder;
			for d: client do if phase[d] = sleeping then phase[d] := idle; end; end;
		end;`,
		"line C5 delay [0, inf)", "line C5 delay [0, 0]",
		"(TIMED | paused[c] | has_stopped_renewing(c))", expires,
	)...)
}
