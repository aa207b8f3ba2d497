package cli_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

const untimedModel = `--! protocol mine "Mine"
var held: boolean;
startstate begin held := false; end;
rule "Toggle" begin held := !held; end;
rule "Fail"  --! fault pause
  begin held := false; end;
`

func TestGateWithoutACellOfTheModelIsRefused(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const why = "it has no durations"
	const locks, baseline = "mine.murphi,redis", "baseline.json"
	t.Chdir(t.TempDir())
	if err := os.WriteFile("mine.murphi", []byte(untimedModel), 0o644); err != nil {
		t.Fatal(err)
	}

	got := clitest.Run(t, "init", locks, baseline, "--pause", "5s", "--job-time", "1s")
	if _, err := os.Stat(baseline); got.Exit != cli.ExitUsage || !strings.Contains(got.Err, why) || err == nil {
		t.Errorf("init: %+v, and for its file %v", got, err)
	}

	// An older release has stored the cells of the library's lock alone.
	clitest.Run(t, "compare", "redis", "--pause", "5s", "--job-time", "1s", "--baseline", baseline, "--update-baseline")
	got = clitest.Run(t, "compare", locks, "--pause", "5s", "--job-time", "1s", "--baseline", baseline)
	if got.Exit != cli.ExitIncomplete || !strings.Contains(strings.Join(strings.Fields(got.Out), " "), why) {
		t.Errorf("the gate: %+v", got)
	}
}

func TestGuideDeclaresAKindOfFault(t *testing.T) {
	guide, err := os.ReadFile("../../../docs/guides/model-your-lock.md")
	if err != nil {
		t.Fatal(err)
	}
	advice := regexp.MustCompile("`(--! fault-kind [^`]+)`.*`(fault [a-z-]+)`").FindStringSubmatch(string(guide))
	if advice == nil {
		t.Fatal("the guide does not show fault-kind")
	}
	model := advice[1] + "\n" + strings.Replace(untimedModel, "fault pause", advice[2], 1)
	if got := clitest.Run(t, "check", clitest.WriteModel(t, model)); got.Exit != cli.ExitOK || got.Err != "" {
		t.Errorf("%+v", got)
	}
}
