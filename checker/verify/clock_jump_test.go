package verify_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify"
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
		if res := resultOf(t, model, verify.ClockJump(1500*time.Millisecond)); res.Verdict != checker.Unsafe {
			t.Errorf("the jump has lowered the skew: %v", res.Verdict)
		}
		if res := resultOf(t, model, verify.ClockJump(3*time.Second), verify.Param("max-skew", "0s")); res.Verdict != checker.Safe {
			t.Errorf("the jump has raised the skew: %v", res.Verdict)
		}
	}

	onlySkew := strings.NewReplacer(" - MAX_JUMP", "", `--! duration MAX_JUMP 1h "the jump"`, "").Replace(skewedLease)
	_, err := verify.FromText("m.murphi", onlySkew).Plan(verify.NewRequest(verify.ClockJump(time.Second)))
	if !errors.As(err, new(*verify.RequestError)) || !strings.Contains(err.Error(), "standing skew") {
		t.Errorf("got %v", err)
	}
}

func TestSmallJumpIsTestedOnlyIfALargeOneCanFire(t *testing.T) {
	never := strings.Replace(skewedLease, "phase = working ==> lost := true; end;\n\tinvariant", "phase = working & lost ==> lost := true; end;\n\tinvariant", 1)
	for model, wantUntested := range map[string]bool{skewedLease: false, never: true} {
		req := verify.NewRequest(verify.ClockJump(time.Millisecond))
		req.Progress = func(p verify.Progress) {
			if p.Task == "" && p.Violated != "" {
				t.Errorf("the progress of a SAFE names a violation of %s", p.Violated)
			}
		}
		p, err := verify.FromText("m.murphi", model).Plan(req)
		if err != nil {
			t.Fatal(err)
		}
		r, err := p.Check(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		isUntested := len(r.CaveatList.Of(report.CaveatUntested)) > 0
		if r.Result.Verdict != checker.Safe || isUntested != wantUntested {
			t.Errorf("got %v with the caveats %v", r.Result.Verdict, r.CaveatList)
		}
	}
}
