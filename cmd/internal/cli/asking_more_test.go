package cli_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// wakesLastWaiter makes the starter remember only the last client that waits, so a third one sleeps for good.
var wakesLastWaiter = [][2]string{
	listsBeforeWork("asleep"), declares("asleep"),
	{"  newest: token_t; ", "  last: client;  --! owner service\n  newest: token_t; "},
	{"undefine holder; version := 0;", "undefine holder; undefine last; version := 0;"},
	{"procedure reset(", `procedure wake();
		begin
			if !isundefined(last) & phase[last] = asleep then phase[last] := idle; note_end(last); end;
			undefine last;
		end;
		procedure reset(`},
	{"then undefine holder;", "then undefine holder; wake();"},
	{"note_expiry(c);", "note_expiry(c); wake();"},
	{`  rule "Work"`, `rule "Wait" runs(c, idle) & !isundefined(holder) & !holds(c) ==>
		begin phase[c] := asleep; last := c; note_request(c); end;
		rule "Work"`},
}

// keepsFirstHolder lets only the heartbeat starter's first holder acquire, so the others are stuck once it leaves.
var keepsFirstHolder = [][2]string{
	{"  newest: token_t; ", "  first: client;  --! owner service\n  newest: token_t; "},
	{"undefine holder; version := 0;", "undefine holder; undefine first; version := 0;"},
	{"& isundefined(holder) &", "& isundefined(holder) & (isundefined(first) | first = c) &"},
	{"    holder := c;", "    holder := c; first := c;"},
}

// pollsInLine gives the heartbeat starter a correct queue, whose waiters poll.
var pollsInLine = [][2]string{
	listsBeforeWork("waiting"), declares("waiting"),
	{"  newest: token_t; ", "  next: client;  --! owner service\n  newest: token_t; "},
	{"undefine holder; version := 0;", "undefine holder; undefine next; version := 0;"},
	{"procedure reset(", "function is_next(c: client): boolean; begin return isundefined(next) | next = c; end;\nprocedure reset("},
	{"  --! delay [0, inf) restarts", `rule "Ask"  --! delay [0, inf)
			runs(c, idle) ==> begin phase[c] := waiting; note_request(c); end;
		rule "Poll"  --! delay [2s, 2s] while phase[c] = waiting
			runs(c, waiting) ==> begin if isundefined(next) then next := c; end; end;
		--! delay [0, 2s] restarts`},
	{"runs(c, idle) & isundefined(holder)", "runs(c, waiting) & isundefined(holder) & is_next(c)"},
	{"    holder := c;", "    holder := c; undefine next;"},
	{"begin reset(c); end;", "begin if is_next(c) then undefine next; end; reset(c); end;"},
}

var (
	// forgetsReads is a fenced read that checks its token, but does not record it.
	forgetsReads = [2]string{"if READS = fenced then newest := token[c]; end;", ""}
	// expiresOnlyInAJob keeps the row of a crashed holder for good, but only in a timed check.
	expiresOnlyInAJob = [2]string{"(TIMED | paused[c] |", "(TIMED & in_job(c) | !TIMED & !in_job(c) | paused[c] & in_job(c) | !TIMED &"}
)

func runLine(t *testing.T, line string) clitest.Output {
	t.Helper()
	return clitest.Run(t, clitest.Words(t, line)...)
}

func expectExit(t *testing.T, line string, want cli.Exit, says string) {
	t.Helper()
	got := runLine(t, line)
	if text := strings.Join(strings.Fields(got.Out), " "); got.Exit != want || !strings.Contains(text, says) {
		t.Errorf("%s: want status %d and %q, got %d:\n%s%s", line, want, says, got.Exit, got.Out, got.Err)
	}
}

// saveAs copies a file into the current folder.
func saveAs(t *testing.T, from, name string) {
	t.Helper()
	text, err := os.ReadFile(from)
	if err == nil {
		err = os.WriteFile(name, text, 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// printedLine returns the first command of an output that begins with some words, without "lockcheck".
func printedLine(t *testing.T, output, begins string) string {
	t.Helper()
	_, rest, found := strings.Cut(strings.ReplaceAll(output, "\\\n", " "), "lockcheck "+begins)
	if !found {
		t.Fatalf("no command %q in:\n%s", begins, output)
	}
	line, _, _ := strings.Cut(rest, "\n")
	return begins + line
}

func TestPrintedGateFailsOnceThreeClientsGetStuck(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	intact, broken := editedFile(t, clitest.StarterFiles[0]), editedFile(t, clitest.StarterFiles[0], wakesLastWaiter...)
	t.Chdir(t.TempDir())

	saveAs(t, intact, "mine.murphi")
	initial := runLine(t, "init mine.murphi,zkqueue --fencing --faults pause,crash")
	gate := printedLine(t, initial.Out+initial.Err, "compare")
	if !strings.Contains(gate, "--expect no-data-loss") {
		t.Fatalf("the gate is %q", gate)
	}
	gate, _, _ = strings.Cut(gate, " --report")
	expectExit(t, gate, cli.ExitOK, "")

	saveAs(t, broken, "mine.murphi")
	expectExit(t, gate, cli.ExitUnsafe, "--clients 3")
}

func TestWrittenSuiteCoversFencedReads(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	intact, broken := editedFile(t, clitest.StarterFiles[0]), editedFile(t, clitest.StarterFiles[0], forgetsReads)
	t.Chdir(t.TempDir())

	saveAs(t, intact, "mine.murphi")
	expectExit(t, "init mine.murphi --fencing --faults pause", cli.ExitOK, "")
	expectExit(t, "compare lockcheck.yaml", cli.ExitOK, "")

	saveAs(t, broken, "mine.murphi")
	expectExit(t, "compare lockcheck.yaml", cli.ExitUnsafe, "--workload rmw")
}

// A stuck run has no times, and may need the rules with or without TIMED.
func TestStuckRunOfATimedCheckReplaysAndIsDrawn(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for name, edits := range map[string][][2]string{"without TIMED": keepsFirstHolder, "with TIMED": {expiresOnlyInAJob}} {
		t.Run(name, func(t *testing.T) {
			model := editedFile(t, clitest.HeartbeatFile, edits...)
			t.Chdir(filepath.Dir(model))
			const check = "check mine.murphi --fencing --pause 5s --faults crash --brief"

			found := runLine(t, check+" --report json=stuck.json")
			if found.Exit != cli.ExitUnsafe || strings.Contains(found.Out, "--timing bounded") {
				t.Fatalf("status %d:\n%s%s", found.Exit, found.Out, found.Err)
			}
			expectExit(t, "replay stuck.json mine.murphi", cli.ExitUnsafe, "can get stuck for good")

			drawn := runLine(t, printedLine(t, found.Out, "graph"))
			if picture, _ := os.ReadFile("trace.svg"); !strings.Contains(string(picture), "can get stuck for good") {
				t.Errorf("the picture shows no stuck lock: %+v", drawn)
			}
		})
	}
}

func TestUneditedStartersKeepTheirStatus(t *testing.T) {
	type row struct {
		file, flags string
		want        cli.Exit
	}
	starter, heartbeat := clitest.StarterFiles[0], clitest.HeartbeatFile
	rows := []row{
		{starter, "--fencing --faults pause", cli.ExitOK},
		{heartbeat, "--fencing --pause 5s --faults crash", cli.ExitOK},
		{starter, "", cli.ExitUnsafe},
		{starter, "--fencing", cli.ExitOK},
		{starter, "--faults none", cli.ExitOK},
		{heartbeat, "", cli.ExitUnsafe},
		{heartbeat, "--fencing", cli.ExitOK},
		{heartbeat, "--fencing --ttl 1m", cli.ExitOK},
		{heartbeat, "--fencing --timing bounded", cli.ExitOK},
		{heartbeat, "--pause 5s", cli.ExitOK},
		{heartbeat, "--pause 1m", cli.ExitUnsafe},
		{clitest.TextbookFile("ttl"), "--fencing", cli.ExitOK},
		{clitest.TextbookFile("zkqueue"), "--fencing --faults pause", cli.ExitOK},
		{editedFile(t, heartbeat, pollsInLine...), "--fencing --pause 5s --faults crash", cli.ExitOK},
	}
	for _, r := range effort.FirstRows(t, 3, rows, func(r row) cli.Exit { return r.want }) {
		expectExit(t, "check --quiet '"+r.file+"' "+r.flags, r.want, "")
	}
}

// A copy is a user's model, so it also gets a third client and a job with fenced reads.
func TestCopiesOfFencedLocksStaySafe(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	isOther := func(e specs.Entry) bool { return e.Params["guard"] != "reject-lower" || e.Verdict != "safe" }
	fenced := slices.DeleteFunc(slices.Clone(entries), isOther)
	t.Chdir(t.TempDir())

	few := slices.DeleteFunc(slices.Clone(fenced), func(e specs.Entry) bool { return e.Name != "ttl-fencing" && e.Name != "zkqueue-fencing" })
	for _, e := range effort.LargeRows(t, few, fenced) {
		copied := e.Name + ".murphi"
		expectExit(t, "init --model "+copied+" --from "+e.Name, cli.ExitOK, "")
		for _, flags := range []string{" --faults pause,crash", " --pause 5s --job-time 1s"} {
			want := runLine(t, "check --quiet "+e.Name+flags).Exit
			expectExit(t, "check --quiet "+copied+flags, want, "")
		}
	}
}
