package assumption_test

import (
	"strings"
	"testing"

	"lockcheck/checker/verify/plantest"
)

// The job takes up to 6s, so only a jump of 4s or more can end the lease during it.
const jumpingLease = plantest.Header + `--! duration TTL 10s "the lease"
--! duration MAX_JUMP 1h "the jump"
var phase: enum { idle, working }; lost: boolean;
startstate begin phase := idle; lost := false; end;
rule "Acquire" phase = idle ==> phase := working; end;
rule "Finish" --! delay [0, 6s]
  phase = working ==> phase := idle; end;
rule "Jump" --! fault clock-jump delay [TTL - MAX_JUMP, inf)
  phase = working & !lost ==> lost := true; end;
invariant "keeps-lease" !lost;
`

func TestJumpThatIsTooSmallIsTestedButOneThatCannotOccurIsNot(t *testing.T) {
	neverJumps := strings.Replace(jumpingLease, "& !lost ==>", "& lost ==>", 1)
	endsNothing := strings.Replace(jumpingLease, `!lost;`, `lost | !lost;`, 1)
	longerThanAnyDuration := strings.Replace(jumpingLease, "[TTL - MAX_JUMP", "[9 * TTL - MAX_JUMP", 1)
	// Its jump is possible only after more states than a short search has.
	lateJump := strings.NewReplacer(
		"lost: boolean;", "lost: boolean; round: 0..600;",
		"lost := false;", "lost := false; round := 0;",
		"==> phase := idle;", "==> phase := idle; round := (round + 1) % 601;",
		"& !lost ==>", "& round = 600 ==>").Replace(jumpingLease)
	for i, c := range []struct{ model, flags, want, harmless string }{
		{jumpingLease, "--clock-jump 1s", "safe.", "1s"},
		{jumpingLease, "--clock-jump 5s", "unsafe.", ""},
		{endsNothing, "--clock-jump 5s", "safe.", ""},
		{neverJumps, "--clock-jump 1s", "untested: the fault clock-jump never occurs", ""},
		{longerThanAnyDuration, "--clock-jump 1s", "safe.", ""},
		{lateJump, "--clock-jump 1s", "safe.", "1s"},
		{strings.Replace(lateJump, "round = 600", "lost", 1), "--clock-jump 1s", "untested: the fault clock-jump never occurs", ""},
		{neverJumps, "--faults clock-jump", "untested: the fault clock-jump never occurs", ""},
	} {
		r := plantest.CheckWith(t, c.model, plantest.Flags(c.flags))
		if got := plantest.Outcome(r.Result); !strings.HasPrefix(got, c.want) || r.HarmlessJump != c.harmless {
			t.Errorf("row %d: got %q with the harmless jump %q, want %q", i, got, r.HarmlessJump, c.want)
		}
	}
}
