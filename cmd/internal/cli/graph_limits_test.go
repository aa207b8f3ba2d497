package cli_test

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/cmd/internal/stategraph"
	"lockcheck/model/effort"
)

// everyProgressLine runs a command on a clock that lets each report of a search reach stderr.
func everyProgressLine(command string) string {
	var stderr strings.Builder
	var ticks atomic.Int64
	env := discardingEnv(&stderr)
	env.Now = func() time.Time { return time.Unix(0, 0).Add(time.Duration(ticks.Add(1)) * cli.PlainPause) }
	cli.Main(strings.Fields(command), env)
	return stderr.String()
}

func TestPicturesSearchOnlyForWhatTheyDraw(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for command, want := range map[string][]string{
		"graph ttl --pause 45s":                  {"margin"},
		"graph ttl --pause 45s --format mermaid": nil,
		"graph ttl-fencing":                      {"--hold overruns", "--guard none"}, // the first decides a caveat
	} {
		var tasks []string
		for _, m := range regexp.MustCompile(`(?m)\ds \((.*)\)$`).FindAllStringSubmatch(everyProgressLine(command), -1) {
			tasks = append(tasks, m[1])
		}
		if tasks = slices.Compact(tasks); !slices.Equal(tasks, want) {
			t.Errorf("%s also searches for %q, want %q", command, tasks, want)
		}
	}
}

func TestTooManyStatesAreRefusedBeforeTheCheck(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	if got := everyProgressLine("graph ttl-fencing --clients 5 --what beliefs"); !strings.HasPrefix(got, "lockcheck: ttl-fencing has more than 300,000 states") ||
		!strings.HasSuffix(got, "; --clients 2\n") {
		t.Error(got)
	}
}

func TestProgressSaysWhetherLevelsGrow(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, flags := range []string{"", " --pause 45s"} {
		if got := everyProgressLine("check ttl-fencing --json" + flags); !regexp.MustCompile(`(?s)levels still grow.*levels shrink`).MatchString(got) {
			t.Error(got)
		}
	}
}

func TestDenseGraphNeedsNoLayout(t *testing.T) {
	file := filepath.Join(t.TempDir(), "dense.murphi")
	model := `var x: 0..99; startstate x := 0 end; ruleset i: 1..30 do rule true ==> x := (x * 7 + i) % 100 end end; invariant x < 100;`
	if err := os.WriteFile(file, []byte(model), 0o644); err != nil {
		t.Fatal(err)
	}
	if got := clitest.Run(t, "graph", file, "--what", "states"); !strings.Contains(got.Out, `layout="nop"`) {
		t.Errorf("dot would lay out %d edges: %s", strings.Count(got.Out, "->"), got.Err)
	}
}

func fakeDot(t *testing.T, script string) {
	if runtime.GOOS == "windows" {
		t.Skip("needs a shell")
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "dot"), []byte("#!/bin/sh\n"+script), 0o755); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", dir+":"+os.Getenv("PATH")+":/bin:/usr/bin") // the scripts use standard utilities
}

// cancelOnRead is an empty input that cancels a context once its process has started.
type cancelOnRead context.CancelFunc

func (cancel cancelOnRead) Read([]byte) (int, error) {
	cancel()
	return 0, io.EOF
}

func TestInterruptEndsDot(t *testing.T) {
	fakeDot(t, "exec sleep 120")
	ctx, cancel := context.WithCancel(t.Context())
	if _, err := cli.RunGraphviz(ctx, cancelOnRead(cancel), "svg"); !errors.Is(err, stategraph.ErrInterrupted) {
		t.Errorf("got %v, want an interruption", err)
	}
}

func TestMissingLayoutNamesItsPlugin(t *testing.T) {
	fakeDot(t, `echo 'Layout type: "nop" not recognized. Use one of: dot' >&2; exit 1`)
	if got := clitest.Run(t, "graph", "ttl", "--what", "states", "--format", "png"); got.Exit != cli.ExitUsage || !strings.Contains(got.Err, "neato plugin") {
		t.Errorf("exit status %d: %s", got.Exit, got.Err)
	}
}

func TestMaxStatesLimitsTheCheckAndThePicture(t *testing.T) {
	for _, args := range []string{"ttl-fencing --what depth", "ttl --faults none --what states"} {
		got := clitest.Run(t, strings.Fields("graph --max-states 10 "+args)...)
		if !regexp.MustCompile(`INCOMPLETE.*The \d\d? states within.*Deeper rows are not counted`).MatchString(got.Out) {
			t.Errorf("%s: %.800s%s", args, got.Out, got.Err)
		}
	}
}
