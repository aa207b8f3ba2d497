package main

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"lockcheck/model/effort"
	"lockcheck/specs"
)

// Users copy the README's two gates, so one of them must fail for each way to weaken the starter.
func TestReadmeGatesAnOwnModel(t *testing.T) {
	section := regexp.MustCompile(`(?m)^lockcheck (init --model (\S+)).*\nlockcheck (compare .*)\nlockcheck (init .*)$`)
	commands := section.FindStringSubmatch(manual(t)[*manualRoot+"/README.md"])
	if commands == nil {
		t.Fatal("the README has no gate")
	}
	writeModel, model := commands[1], commands[2]
	faults := effort.Size(" --faults pause", "") // which is all that the sampled rows need
	expectGate, writeBaseline := commands[3]+faults, commands[4]+faults

	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("GITHUB_ACTIONS", "")
	t.Chdir(t.TempDir())
	printed, _ := runProgram(t, writeModel)
	if suggested := printedCommand(t, printed, "init"); suggested != commands[4] {
		t.Errorf("init --model suggests %q, but the README has %q", suggested, commands[4])
	}
	printed, _ = runProgram(t, writeBaseline)
	baselineGate := regexp.MustCompile(`(?m)^lockcheck (compare .* --baseline .*)$`).FindStringSubmatch(printed)
	if baselineGate == nil || strings.Contains(printed, "Warning") {
		t.Fatalf("want a gate without a warning:\n%s", printed)
	}

	unfenced := func(more ...string) []string { return append(more, "t >= newest", "true") }
	type row struct {
		name             string
		replace          []string
		expect, baseline int // exit statuses
	}
	rows := []row{
		{"unchanged", nil, 0, 0},
		{"no token check", unfenced(), 1, 1},
		// Whatever becomes of that invariant, a job that reads still loses an update.
		{"the invariant is true", unfenced(`" !stale`, `" true`), 1, 1},
		{"stale is only reset", unfenced("stale := true", "stale := false"), 1, 1},
		{"stale is set in dead code", unfenced("if is_late", "if false & is_late"), 1, 1},
		{"the invariant is replaced", unfenced(`"no-stale-write" !stale`, `"other" last_writer[data] <= turns`), 1, 1},
		{"the invariant is on request", unfenced("severity 1", "severity 1 on-request"), 1, 1},
		{"a paused lease never expires", []string{"(paused[c] | ", "("}, 3, 1},
		{"a pause never ends", []string{"    paused[c] ==>", "    false ==>"}, 3, 1},
		{"a fenced read records no token", []string{"if READS = fenced then newest := token[c]; end;", ""}, 1, 1},
		{"the lock gets stuck", []string{"if holds(c) then undefine holder; end;", "", ` assert "release-frees" !holds(c);`, "", " | !needs_lease(c) & !in_flight(c))", ")"}, 0, 1},
		{"acquire ignores the holder", []string{" & isundefined(holder) & version", " & version"}, 0, 1},
		{"release ignores the owner", []string{"if holds(c) then undefine holder; end;", "undefine holder;"}, 0, 1},
		{"a lesser harm beside a true invariant", unfenced(" & isundefined(holder) & version", " & version", `" !stale`, `" true`), 1, 1},
		{"the token never rises", []string{"version := version + 1;", "", " & version < TOP", ""}, 1, 1},
	}
	statuses := func(r row) [2]int { return [2]int{r.expect, r.baseline} }
	for _, c := range effort.SampleRows(t, 13, rows, statuses) {
		t.Run(c.name, func(t *testing.T) {
			// That text has the observer inlined, so that a row can weaken it too.
			noError(t, os.WriteFile(model, []byte(strings.NewReplacer(c.replace...).Replace(specs.Starter)), 0o644))
			for gate, want := range map[string]int{expectGate: c.expect, baselineGate[1]: c.baseline} {
				if output, status := runProgram(t, gate); status != want {
					t.Errorf("%s: exit status %d, want %d:\n%s", gate, status, want, output)
				}
			}
		})
	}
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

func TestReadmeGatesAConfigFile(t *testing.T) {
	section := regexp.MustCompile(`(?m)^lockcheck (init \S+ --config (\S+) [^#\n]*).*\nlockcheck (compare .*)$`)
	commands := section.FindStringSubmatch(manual(t)[*manualRoot+"/README.md"])
	if commands == nil {
		t.Fatal("the README has no gate on a config file")
	}
	writeGate, file, gate := commands[1], commands[2], commands[3]

	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("GITHUB_ACTIONS", "")
	t.Chdir(t.TempDir())
	noError(t, os.WriteFile(file, []byte("lockWatchdogTimeout: 30000\n"), 0o644))
	runProgram(t, writeGate)
	for lease, want := range map[string]int{"30000": 0, "6000": 1} {
		noError(t, os.WriteFile(file, []byte("lockWatchdogTimeout: "+lease+"\n"), 0o644))
		if output, status := runProgram(t, gate); status != want {
			t.Errorf("with a lease of %s ms: exit status %d, want %d:\n%s", lease, status, want, output)
		}
	}
}
