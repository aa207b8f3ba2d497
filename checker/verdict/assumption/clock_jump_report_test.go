package assumption_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/specs"
)

// In this model a job of 6s is safe unless the skew and the jump together shorten the lease by 4s.
const skewedLease = `--! protocol skewed "A lease under a standing skew"
	--! duration TTL 10s "the lease"
	--! duration MAX_SKEW 3s "the skew"
	--! duration MAX_JUMP 1h "the jump"
	var phase: enum { idle, working, done }; lost: boolean;
	startstate begin phase := idle; lost := false; end;
	rule "Acquire" phase = idle ==> phase := working; end;
	rule "Finish" --! delay [0, 6s]
	  phase = working ==> phase := done; end;
	rule "Expire" --! delay [TTL - MAX_SKEW, inf)
	  phase = working ==> lost := true; end;
	rule "Jump" --! fault clock-jump delay [TTL - MAX_SKEW - MAX_JUMP, inf)
	  phase = working ==> lost := true; end;
	invariant "keeps-lease" !lost;`

func TestClockJumpKeepsAStandingSkew(t *testing.T) {
	byFormula := strings.NewReplacer(
		"[TTL - MAX_SKEW, inf)", "[EARLIEST, inf)",
		"\tvar phase", "--! duration EARLIEST TTL - MAX_SKEW \"the earliest expiry\"\nvar phase")
	for _, model := range []string{skewedLease, byFormula.Replace(skewedLease)} {
		if res := plantest.CheckWith(t, model, verify.ClockJump(1500*time.Millisecond)).Result; res.Verdict != checker.Unsafe {
			t.Errorf("the jump has lowered the skew: %v", res.Verdict)
		}
		if res := plantest.CheckWith(t, model, verify.ClockJump(3*time.Second), verify.Param("max-skew", "0s")).Result; res.Verdict != checker.Safe {
			t.Errorf("the jump has raised the skew: %v", res.Verdict)
		}
	}

	onlySkew := strings.NewReplacer(" - MAX_JUMP", "", `--! duration MAX_JUMP 1h "the jump"`, "").Replace(skewedLease)
	_, err := verdict.Plan(plan.FromText("m.murphi", onlySkew), verify.NewRequest(verify.ClockJump(time.Second)))
	if !errors.As(err, new(*request.RequestError)) || !strings.Contains(err.Error(), "role max-jump") {
		t.Errorf("got %v", err)
	}
}

func TestClockJumpSetsOnlyASkewThatItCauses(t *testing.T) {
	const plainExpiry = "rule \"Expire\" --! delay"
	underAnotherFault := strings.NewReplacer(plainExpiry, "rule \"Expire\" --! fault partition delay", " - MAX_SKEW - MAX_JUMP", " - MAX_JUMP")
	onlyWithTheJump := strings.NewReplacer("[TTL - MAX_SKEW, inf)", "[TTL, inf)")
	afterAJump := strings.NewReplacer("inf)\n\t  phase = working ==> lost := true; end;\n\trule \"Jump\"", "inf)\n lost ==> phase := done; end;\nrule \"Jump\"", " - MAX_SKEW - MAX_JUMP", " - MAX_JUMP")
	for edit, want := range map[*strings.Replacer]string{underAnotherFault: "3s", onlyWithTheJump: "3s", afterAJump: "1s"} {
		model := edit.Replace(skewedLease)
		p, err := verdict.Plan(plan.FromText("m.murphi", model), verify.NewRequest(verify.ClockJump(time.Second)))
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range p.Settings.Durations {
			if d.Flag == "max-skew" && d.Text != want {
				t.Errorf("the skew is %s, want %s:\n%s", d.Text, want, model)
			}
		}
	}

	// A copy of a library lock must mean what the original does.
	for _, file := range []string{"cron-lock", "row-lease", "k8s-lease", "lock-file"} {
		for _, d := range plan.FromFS(specs.Files(), file+".murphi").Peek().Head.Durations {
			if d.Standing {
				t.Errorf("%s has the standing skew %s", file, d.Name)
			}
		}
	}
}

func TestSmallJumpIsTestedOnlyIfALargeOneCanFire(t *testing.T) {
	never := strings.Replace(skewedLease, "phase = working ==> lost := true; end;\n\tinvariant", "phase = working & lost ==> lost := true; end;\n\tinvariant", 1)
	for model, wantUntested := range map[string]bool{skewedLease: false, never: true} {
		req := verify.NewRequest(verify.ClockJump(time.Millisecond))
		req.Progress = func(p request.Progress) {
			if p.Task == "" && p.Violated != "" {
				t.Errorf("the progress of a SAFE names a violation of %s", p.Violated)
			}
		}
		p, err := verdict.Plan(plan.FromText("m.murphi", model), req)
		if err != nil {
			t.Fatal(err)
		}
		r, err := plantest.Check(t.Context(), p)
		if err != nil {
			t.Fatal(err)
		}
		isUntested := len(r.CaveatList.Of(report.CaveatUntested)) > 0
		if (r.Result.Verdict == checker.Safe) == wantUntested || r.Result.HasGap() != wantUntested || isUntested != wantUntested {
			t.Errorf("got %v with the caveats %v", r.Result.Verdict, r.CaveatList)
		}
	}
}
