package exposure_test

import (
	"testing"

	"lockcheck/checker/advice/internal/exposure"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/plantest"
)

// PostgreSQL ends the session of a partitioned client only after 924s.
func TestAFaultIsHarmlessOnlyForAStatedOrLongJob(t *testing.T) {
	for job, want := range map[string]report.FaultEffect{
		"":   {Outcome: report.Breaks, Flags: "--faults partition=1 --job-time 1h"},
		"1m": {Outcome: report.Harmless},
		"1h": {Outcome: report.Breaks, Flags: "--faults partition=1"},
	} {
		req := request.Request{Pause: "1m"}
		if job != "" {
			req.Params = map[string]string{"job-time": job}
		}
		effects := check(t, "pg-advisory", req).Exposure.Faults
		if got := report.EffectOf(effects, "partition"); got.Outcome != want.Outcome || got.Flags != want.Flags {
			t.Errorf("a partition with the job %q: got %s (%s)", job, got.Outcome, got.Flags)
		}
		if got := report.EffectOf(effects, "delay"); got.Outcome != report.Harmless {
			t.Errorf("a delay with the job %q: got %s", job, got.Outcome)
		}
		if got := report.EffectOf(effects, "crash"); got.Flags != "--faults crash=1" {
			t.Errorf("a crash with the job %q needs %s", job, got.Flags)
		}
	}
}

func TestATimedSafeHasTheImmuneFaultsThatItLeftOut(t *testing.T) {
	for faults, want := range map[string]int{"": 1, "clock-jump": 0} {
		listed := 0
		for _, effect := range check(t, "pg-advisory", request.Request{Pause: "1m", Faults: faults}).Exposure.Faults {
			if effect.Kind == "clock-jump" && effect.Outcome == report.Immune {
				listed++
			}
		}
		if listed != want {
			t.Errorf("with the faults %q, a clock jump is listed %d times", faults, listed)
		}
	}
}

func TestOneMorePauseIsNamedOnlyIfItHarms(t *testing.T) {
	for _, c := range []struct{ words, outcome, want string }{
		{"timed faults=pause=1", plantest.LostData, "breaks no-stale-write --faults pause=2"},
		{"timed faults=pause=1", plantest.GrantedTwice, "lesser grant-exclusion --faults pause=2"},
		{"timed faults=pause=1", "", "none"},
		{"timed faults=pause=1", "undecided", "none"},
	} {
		s := play(plantest.Text(timedToy), c.words, script{"--faults pause=2 --timing bounded": c.outcome})
		plantest.Equal(t, c.outcome, describeIfAny(exposure.FurtherPause(t.Context(), s.Plan)), c.want)
	}
	for _, words := range []string{"faults=pause=1", "timed faults=pause", "timed faults=crash=1"} {
		s := play(plantest.Text(timedToy), words, nil)
		if exposure.FurtherPause(t.Context(), s.Plan) != nil || s.searches != nil {
			t.Errorf("%s: the searches are %s", words, s.searched())
		}
	}
}
