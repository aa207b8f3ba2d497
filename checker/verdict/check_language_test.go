package verdict_test

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
)

// The expected verdicts are the manual's, because the interpreter reads the same annotations as the compiler.
func TestFinalCoverCountsOnlyWhereItApplies(t *testing.T) {
	const model = `--! protocol job "A job that ends"
		const BATCH: %t;
		var n: 0..1;
		procedure finish(); begin n := 1; end;
		startstate begin n := 0; end;
		rule n = 0 ==> begin %s end;
		invariant "small" n <= 1;
		cover "done" n = 1; --! final %s
		`
	for _, c := range []struct {
		model string
		want  checker.Verdict
	}{
		{fmt.Sprintf(model, true, "n := 1;", "when BATCH"), checker.Safe},
		{fmt.Sprintf(model, false, "n := 1;", "when BATCH"), checker.Unsafe},
		{fmt.Sprintf(model, false, "finish();", "when-called finish"), checker.Safe},
		{fmt.Sprintf(model, false, "n := 1;", "when-called finish"), checker.Unsafe},
	} {
		stuck := func(r *request.Request) { r.Deadlock = new(checker.DeadlockStuck) }
		if res := resultOf(t, c.model, stuck); res.Verdict != c.want {
			t.Errorf("got %v, want %v:\n%s", res.Verdict, c.want, c.model)
		}
	}
}

func TestNothingReliesOnAnOptionalRule(t *testing.T) {
	const recovery = `--! protocol nap "Only a timeout ends the sleep"
		type client: scalarset(2);
		var sleeps: array [client] of boolean;
		startstate begin clear sleeps; end;
		ruleset c: client do
		  rule "Doze" true ==> begin sleeps[c] := true; end; --! fault pause
		  rule "Alarm" sleeps[c] ==> begin sleeps[c] := false; end; %s
		end;
		liveness "awake" forall c: client do !sleeps[c] end;`
	const fairness = `--! protocol wait "Only a timeout ends the wait"
		var waits: boolean;
		startstate begin waits := true; end;
		rule "Alarm" waits ==> begin waits := false; end; %s
		cover "waiting" waits; --! leads-to !waits`
	for annotation, want := range map[string]checker.Verdict{"--! optional": checker.Unsafe, "": checker.Safe} {
		if res := resultOf(t, fmt.Sprintf(recovery, annotation)); res.Verdict != want {
			t.Errorf("liveness with %q: %v", annotation, res.Verdict)
		}
		fair := func(r *request.Request) { r.Fair = true }
		if res := resultOf(t, fmt.Sprintf(fairness, annotation), fair); res.Verdict != want {
			t.Errorf("fairness with %q: %v", annotation, res.Verdict)
		}
	}
}

// BenchmarkUnrequestedFlags shows that planning is linear in the number of such flags.
func BenchmarkUnrequestedFlags(b *testing.B) {
	for _, flags := range []int{100, 1000} {
		var model strings.Builder
		model.WriteString("type kind: 0..1;\nvar n: kind;\nstartstate n := 0; end;\n")
		for i := range flags {
			fmt.Fprintf(&model, "var f%d: boolean; --! history\nrule begin f%[1]d := true; end;\n", i)
			fmt.Fprintf(&model, "invariant \"p%d\" !f%[1]d; --! on-request when-several kind\n", i)
		}
		b.Run(fmt.Sprint(flags), func(b *testing.B) {
			for b.Loop() {
				if _, err := verdict.Plan(plan.FromText("flags.murphi", model.String()), request.Request{}); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
