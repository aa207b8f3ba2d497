package cli_test

import (
	"os"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// A failover grants this lock twice. Its other invariants could fail, but hold.
const grantedTwice = `--! protocol mine "A fenced lock"
var twice, stale, wrong: boolean; count: 0..9;
startstate begin twice := false; stale := false; wrong := false; count := 0; end;
rule "Count" true ==> begin count := (count + 1) % 3; stale := count > 5; wrong := count > 6; end;
rule "Failover"  --! fault failover
  !twice ==> begin twice := true; end;
invariant "no-stale-write" !stale;
invariant "grant-exclusion" !twice;
invariant "balance-is-right" !wrong;
`

func TestGatesAndConstantInvariants(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	t.Chdir(t.TempDir())
	write := func(name, text string) {
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	const check = "version: 1\nchecks:\n- {name: c, protocol: mine.murphi, faults: failover, expect: "
	write("mine.murphi", grantedTwice)
	write("unsafe.yaml", check+"unsafe}\n")
	write("names.yaml", check+"{verdict: unsafe, properties: {balance-is-right: holds}}}\n")

	const passes, fails, open = cli.ExitOK, cli.ExitUnsafe, cli.ExitIncomplete
	edits := [][]string{
		{"!wrong;", "!wrong;\ninvariant \"todo\" true;"},
		{"!wrong;", "true;"},
		{"!stale;", "true;"},
		{"invariant \"balance-is-right\" !wrong;", "invariant \"balance-is-right\" count < 2;"},
	}
	gates := map[string][4]cli.Exit{ // by edit
		"mine.murphi --faults failover --baseline table.json":       {passes, fails, open, fails},
		"unsafe.yaml --baseline suite.json":                         {passes, fails, fails, fails},
		"names.yaml":                                                {passes, open, passes, fails},
		"mine.murphi --faults failover --expect unsafe":             {passes, passes, passes, passes},
		"mine.murphi --faults failover --expect no-data-loss":       {passes, passes, open, fails},
		"mine.murphi --faults none --expect safe":                   {passes, passes, open, fails},
		"mine.murphi --faults none --expect safe --fail-on vacuous": {open, open, open, fails},
	}
	for gate := range gates {
		if strings.Contains(gate, "--baseline") {
			gate += " --update-baseline"
		}
		if got := clitest.Run(t, strings.Fields("compare "+gate)...); got.Exit != passes {
			t.Fatalf("%s: %+v", gate, got)
		}
	}

	for i, edit := range edits {
		write("mine.murphi", strings.Replace(grantedTwice, edit[0], edit[1], 1))
		for gate, want := range gates {
			got := clitest.Run(t, strings.Fields("compare "+gate)...)
			if got.Exit != want[i] {
				t.Errorf("after the edit %q, %s: want exit status %d, got %+v", edit[1], gate, want[i], got)
			}
			warns := strings.Contains(strings.Join(strings.Fields(got.Out+got.Err), " "), "is always true")
			if got.Exit == passes && strings.HasSuffix(edit[1], "true;") && !warns {
				t.Errorf("after the edit %q, %s passes without a warning: %+v", edit[1], gate, got)
			}
		}
	}
}
