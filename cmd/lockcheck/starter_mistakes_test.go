package main

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"lockcheck/model/effort"
)

// A starterEdit changes the fenced Murphi starter.
type starterEdit struct {
	name    string
	replace []string // pairs of a text that occurs once, and its replacement
	finds   string   // what the failing gate must report; empty if the edit is harmless
}

const (
	staleWrite   = "no-stale-write"
	grantedTwice = "granted twice"
	lockedOut    = "rejected the current holder"
	stuck        = "stuck"
	lostHazard   = "hazard"

	starterRelease = "if holds(c) then undefine holder; end;\n    reset(c);"
	starterAssert  = ` assert "release-frees" !holds(c);`
	starterExpiry  = "holds(c) & (paused[c] | awaits_delayed(c) | !believes(c) & !in_flight(c))"
)

var starterEdits = []starterEdit{
	{"the token never rises", []string{"version := version + 1;", "", " & version < TOP", ""}, staleWrite},
	{"acquire returns no token", []string{"token[c] := version;", ""}, staleWrite},
	{"the token comes from storage", []string{"token[c] := version;", "token[c] := newest;"}, staleWrite},
	{"the token is issued after the grant", []string{
		"version := version + 1;", "", "token[c] := version;", "", " & version < TOP", "",
		"working) ==> begin", "working) & version < TOP ==> begin version := version + 1; token[c] := version;",
	}, staleWrite},

	{"a client keeps its first token", []string{
		"token[c] := version;", "if token[c] = 0 then token[c] := version; end;",
		"idle; token[c] := 0;", "idle;",
	}, staleWrite},
	{"a client fetches the token again after a pause", []string{
		"begin paused[c] := false; end;", "begin paused[c] := false; if believes(c) then token[c] := version; end; end;",
	}, staleWrite},
	{"the write has no token", []string{"sent[c].token := token[c];", ""}, staleWrite},
	{"the write has the service's last token", []string{"sent[c].token := token[c];", "sent[c].token := version;"}, staleWrite},

	{"storage checks nothing", []string{"t >= newest", "true"}, staleWrite},
	{"storage rejects only a repeated token", []string{"t >= newest", "t != newest"}, staleWrite},
	{"storage accepts any token while the row is free", []string{"t >= newest", "t >= newest | isundefined(holder)"}, staleWrite},
	{"storage compares the wrong way round", []string{"t >= newest", "t <= newest"}, lockedOut},
	{"storage accepts only the first token", []string{"t >= newest", "newest = 0 | t = newest"}, lockedOut},
	{"the client checks instead of storage", []string{
		"t >= newest", "true", "begin phase[c] := ready;", "begin phase[c] := token[c] >= newest ? ready : done;",
	}, staleWrite},

	{"storage does not remember the token", []string{"newest := sent[c].token;", ""}, staleWrite},
	{"storage keeps its first token", []string{"newest := sent[c].token;", "if newest = 0 then newest := sent[c].token; end;"}, staleWrite},
	{"storage remembers a rejected token too", []string{"    else\n", "    else newest := sent[c].token;\n"}, staleWrite},
	{"storage keeps a token for each client", []string{
		"newest: token_t;", "newest: array [client] of token_t;", "newest := 0;", "clear newest;", "newest := token[c];", "",
		"t >= newest", "true", "if accepts(sent[c].token)", "if sent[c].token >= newest[c]", "newest := sent", "newest[c] := sent",
	}, staleWrite},
	{"acquire clears storage's token", []string{"holder := c;", "holder := c; newest := 0;"}, staleWrite},
	{"release clears storage's token", []string{starterRelease, "newest := 0; " + starterRelease}, staleWrite},
	{"expiry clears storage's token", []string{"note_expiry(c);", "note_expiry(c); newest := 0;"}, staleWrite},

	{"acquire ignores the holder", []string{" & isundefined(holder) & version", " & version"}, grantedTwice},
	{"acquire takes the row from a paused holder", []string{"& isundefined(holder) &", "& (isundefined(holder) | paused[holder]) &"}, grantedTwice},
	{"acquire does not record the holder", []string{"holder := c;", ""}, grantedTwice},
	{"release ignores the holder", []string{starterRelease, "undefine holder; reset(c);"}, grantedTwice},
	{"the row is freed before the write", []string{"begin phase[c] := ready;", "begin phase[c] := ready; if holds(c) then undefine holder; end;"}, grantedTwice},
	{"no client releases, and only a paused lease expires", []string{starterRelease + starterAssert, "reset(c);", starterExpiry, "holds(c) & paused[c]"}, stuck},

	{"an old timer expires the next holder's lease", []string{starterExpiry, "believes(c) & paused[c]"}, grantedTwice},
	{"expiry does not free the row", []string{"begin undefine holder; note_expiry", "begin note_expiry"}, stuck},
	{"a paused lease never expires", []string{"(paused[c] | ", "("}, lostHazard},
	{"a pause never ends", []string{"begin paused[c] := false; end;", "begin end;", "    paused[c] ==>", "    false ==>"}, stuck},

	{"release frees nothing", []string{starterRelease, "reset(c);"}, "release-frees"},

	{"a step is renamed", []string{`rule "Work"`, `rule "Compute"`, "prepares its write", "computes"}, ""},
	{"a variable is added", []string{
		"  phase: array", "  used: boolean;  --! owner service\n  phase: array",
		"note_start();", "note_start(); used := false;", "holder := c;", "holder := c; used := true;",
	}, ""},
	// A fenced read records its token, so the write that follows has an equal one.
	{"storage rejects an equal token, and each holder uses it once", []string{"t >= newest", "(t > newest | READS = fenced & t = newest)"}, ""},
	{"a phase is added", []string{
		"working, ready", "working, reading, ready",
		"at = ready", "at = ready | at = reading",
		"phase[c] := ready; end;", "phase[c] := reading; end;\nrule \"Think\" phase[c] = reading & !paused[c] ==> begin phase[c] := ready; end;",
	}, ""},
	{"the lease is left to expire", []string{starterRelease + starterAssert, `reset(c); assert "release-frees" true;`}, ""},
}

func TestStarterGate(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	everyday := []string{"a paused lease never expires", "no client releases, and only a paused lease expires", "a step is renamed"}
	firstOfEachOutcome := effort.EveryNth(t, len(starterEdits), starterEdits, func(e starterEdit) string { return e.finds })
	edits := effort.NamedRows(t, firstOfEachOutcome, func(e starterEdit) string { return e.name }, everyday...)
	gateStarterEdits(t, "", edits)
}

// With two faults the gate is quick enough for every edit.
func TestStarterGateWithTwoFaults(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	gateStarterEdits(t, " --faults pause,crash", starterEdits)
}

// gateStarterEdits follows the advice of init --model, and then edits the model.
func gateStarterEdits(t *testing.T, faults string, edits []starterEdit) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("GITHUB_ACTIONS", "")
	t.Chdir(t.TempDir())
	const model = "mine.murphi"

	printed, _ := runProgram(t, "init --model "+model)
	starter := string(fileContents(t, model))
	printed, _ = runProgram(t, printedCommand(t, printed, "init")+faults)
	withBaseline := printedCommand(t, printed, "compare")
	// A baseline accepts a lesser harm that is there before it is stored, so the guide has a gate without one.
	withoutBaseline := "compare " + model + " --fencing --expect safe --fail-on untested,vacuous"

	for _, e := range edits {
		t.Run(e.name, func(t *testing.T) {
			noError(t, os.WriteFile(model, []byte(e.apply(t, starter)), 0o644))
			for _, gate := range []string{withBaseline, withoutBaseline} {
				output, status := runProgram(t, gate)
				passes, fails := status == 0, status == 1 || status == 3
				reported := strings.Contains(strings.Join(strings.Fields(output), " "), e.finds)
				if e.finds == "" && !passes || e.finds != "" && !(fails && reported) {
					t.Errorf("%s: exit status %d, want it to find %q:\n%s", gate, status, e.finds, output)
				}
			}
		})
	}
}

func (e starterEdit) apply(t *testing.T, text string) string {
	t.Helper()
	for i := 0; i < len(e.replace); i += 2 {
		if n := strings.Count(text, e.replace[i]); n != 1 {
			t.Fatalf("the starter has %q %d times", e.replace[i], n)
		}
		text = strings.Replace(text, e.replace[i], e.replace[i+1], 1)
	}
	return text
}

// printedCommand returns the arguments of the first line of output that runs a command.
func printedCommand(t *testing.T, output, command string) string {
	t.Helper()
	line := regexp.MustCompile(`(?m)^lockcheck (` + command + ` .*)$`).FindStringSubmatch(output)
	if line == nil {
		t.Fatalf("no line runs %s:\n%s", command, output)
	}
	return line[1]
}
