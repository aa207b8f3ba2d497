package cli_test

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict"
	"lockcheck/cmd/internal/cli"
	"lockcheck/model/effort"
)

// grid has more states than a quick search visits. Its violations come one after
// another, and all but the first beyond that budget.
const grid = `--! protocol grid "A grid"
--! duration STEP 1s "step"
var x, y: 0..359;
startstate begin x := 0; y := 0; end;
rule "X" --! delay [STEP, inf)
  x < 359 ==> begin x := x + 1; end;
rule "Y" y < 359 ==> begin y := y + 1; assert x + y < 700 "latest"; end;
invariant "early" x < 2;
invariant "late" x + y < 500;
`

// reportSpy keeps the report, which --quiet does not print.
type reportSpy struct{ report *report.Report }

func (*reportSpy) Extend(*cobra.Command) {}

func (s *reportSpy) Check(ctx context.Context, p *plan.Plan) (verdict.Final, error) {
	final, err := verdict.Check(ctx, p, verdict.Question{})
	s.report = final.Report()
	return final, err
}

func TestCheckStopsOnceItsOutputIsDecided(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	file := filepath.Join(t.TempDir(), "grid.murphi")
	if err := os.WriteFile(file, []byte(grid), 0o644); err != nil {
		t.Fatal(err)
	}
	for flags, want := range map[string]string{
		"--property early":                   "early",
		"--property early --property late":   "early late",
		"--property early --property Latest": "early latest",
		"--property all":                     "early late latest no-run-time-error",
		"--property all --quiet":             "early",
		"--quiet --stats":                    "early",

		"--property early --json":                "early latest no-run-time-error",
		"--property early --quiet --format json": "early latest no-run-time-error",

		"--timing bounded --property early":                 "early",
		"--timing bounded --property early --property late": "early late",
	} {
		t.Run(flags, func(t *testing.T) {
			t.Parallel()
			var decided []string
			spy := &reportSpy{}
			env := cli.Env{Out: io.Discard, Err: t.Output(), Getenv: func(string) string { return "" }, Backend: spy}
			if exit := cli.Main(append([]string{"check", file}, strings.Fields(flags)...), env); exit != cli.OfVerdict(checker.Unsafe) {
				t.Fatalf("exit status %d", exit)
			}
			for _, p := range spy.report.Result.Properties {
				if p.Decision != checker.Undecided {
					decided = append(decided, p.Name)
				}
			}
			if got := strings.Join(decided, " "); got != want {
				t.Errorf("decided %q, want %q", got, want)
			}
		})
	}
}
