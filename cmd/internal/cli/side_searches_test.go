package cli_test

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// realisticFlags returns --drift, --travel and --work as far as an entry has them.
func realisticFlags(target *plan.Target, drift string) (flags []string) {
	for _, f := range [][2]string{{"drift", drift}, {"travel", "1ms"}, {"work", "250ms"}} {
		if flag := target.FlagOf(f[0]); flag != "" {
			flags = append(flags, "--"+flag, f[1])
		}
	}
	return flags
}

// Small drifts beside long pauses once overflowed in the margin, and lost the verdict.
func TestSideSearchesKeepTheVerdict(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	products := slices.DeleteFunc(slices.Clone(entries), func(e specs.Entry) bool { return len(e.Options()) == 0 && e.Base == "" })
	for _, e := range sampleEntries(t, 64, products, "redis") {
		t.Run(e.Name, func(t *testing.T) {
			t.Parallel()
			target, err := plan.Library(e.Name)
			if err != nil {
				t.Fatal(err)
			}
			if target.FlagOf("max-pause") == "" {
				return
			}
			args := append([]string{e.Name, "--pause", "1s"}, realisticFlags(target, "0.01%")...)
			r := clitest.Run(t, append([]string{"check", "--json"}, args...)...)
			if r.Exit > cli.ExitUnsafe || !strings.Contains(r.Out, `"verdict"`) || strings.Contains(r.Out, `"complete": false`) {
				t.Errorf("check %v: exit %d: %s", args, r.Exit, r.Err)
			}
			if r := clitest.Run(t, append([]string{"threshold"}, args...)...); r.Exit != cli.ExitOK {
				t.Errorf("threshold %v: exit %d: %s%s", args, r.Exit, r.Out, r.Err)
			}
		})
	}
}

func TestThresholdFigures(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for command, want := range map[string]string{
		"threshold proper-lockfile":                    "Clock jump last safe 4.999s, first unsafe 5s",
		"threshold redsync --nodes 3":                  "work time 4s (--max-hold)",
		"threshold sqs --pause 9h":                     "is 9h0m1s, with nothing to spare",
		"threshold redis --drift 0.0007% --travel 1us": "Pause last safe 29.999s, first unsafe 30s",
	} {
		if r := clitest.Run(t, strings.Fields(command)...); !strings.Contains(oneLine(r.Out), want) {
			t.Errorf("%s: no %q in\n%s%s", command, want, r.Out, r.Err)
		}
	}
}
