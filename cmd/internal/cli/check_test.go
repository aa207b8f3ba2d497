package cli_test

import (
	"bytes"
	"io"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/out"
	"lockcheck/specs"
)

// The JSON result holds the whole configuration and the property list, so even
// a limited search shows any difference between the two requests.
func TestAPIAgreesWithCLI(t *testing.T) {
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range sampleEntries(t, 4, entries, "ttl", "redisson", "zkqueue-fencing") {
		t.Run(e.Name, func(t *testing.T) {
			t.Parallel()
			args, req := []string{"check", e.Name, "--format", "json"}, request.Request{}
			req.Quick = true
			if !effort.Includes(t, effort.Exhaustive) {
				args, req.MaxStates = append(args, "--max-states", "500"), 500
			}
			target, err := plan.Open(e.Name)
			if err != nil {
				t.Fatal(err)
			}
			p, err := verdict.Plan(target, req)
			if err != nil {
				t.Fatal(err)
			}
			r, err := plantest.Check(t.Context(), p)
			if err != nil {
				t.Fatal(err)
			}
			if err := advice.Complete(t.Context(), p, r, advice.Details{Repairs: true, FixBesideSafe: true}); err != nil {
				t.Fatal(err)
			}
			var want strings.Builder
			if err := out.JSON(&want, r); err != nil {
				t.Fatal(err)
			}
			got := clitest.Run(t, args...)
			if diff := cmp.Diff(want.String(), got.Out); diff != "" || got.Exit != cli.OfVerdict(r.Result.Verdict) {
				t.Errorf("exit status %d, %s(-API +CLI):\n%s", got.Exit, got.Err, diff)
			}
		})
	}
}

// Interrupting the first write leaves a verdict without repairs or margin, which
// shows that they are computed after it.
func TestVerdictComesFirst(t *testing.T) {
	var stdout bytes.Buffer
	presses, stopped := make(chan struct{}), make(chan struct{})
	env := clitest.Env(nil, nil)
	env.Err = io.Discard
	env.Interrupts = func() (<-chan struct{}, func()) { return presses, func() {} }
	env.Kill = func(cli.Exit) { close(stopped) }
	env.Out = writer(func(b []byte) (int, error) {
		if stdout.Len() == 0 {
			presses <- struct{}{}
			presses <- struct{}{} // received only once the first has cancelled the work
			<-stopped
		}
		return stdout.Write(b)
	})
	args := []string{"check", "ttl", "--timing", "bounded", "--faults", "pause=1", "--max-pause", "40s"}
	if exit := cli.Main(args, env); exit != cli.ExitUnsafe || !strings.HasPrefix(stdout.String(), "UNSAFE") {
		t.Fatalf("exit status %d:\n%s", exit, &stdout)
	}
	whole := clitest.Run(t, args...).Out
	for _, detail := range []string{"Would stop:", "Margin"} {
		if strings.Contains(stdout.String(), detail) || !strings.Contains(whole, detail) {
			t.Errorf("%q does not follow the verdict:\n%s", detail, &stdout)
		}
	}
}

func TestHelpListsEveryFault(t *testing.T) {
	help := clitest.Run(t, "help", "faults").Out
	_, reserved, _ := strings.Cut(help, "The names")
	reserved, _, _ = strings.Cut(reserved, "are reserved")
	for _, kind := range murphi.FaultKinds {
		if !strings.Contains(help, "\n  "+kind+" ") && !strings.Contains(reserved, " "+kind) {
			t.Errorf("help faults omits %s", kind)
		}
	}
}
