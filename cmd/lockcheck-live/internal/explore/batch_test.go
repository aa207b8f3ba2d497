package explore

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"
)

// scripted runs three schedules, one at a time, whose runs end as the letters of outcomes say.
// It interrupts the test at the run after the last letter, and logs the order of the runs.
func scripted(t *testing.T, letters string, allow ...Property) (tested *tester, log string) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	tested = &tester{Options: Options{Lease: time.Second, Jobs: 1, Allow: allow}, ledger: &ledger{}}
	tested.runSchedule = func(_ context.Context, s Schedule, _ matching, _ chan struct{}) *run {
		if letters == "" {
			interrupt()
			return outcomes(s.String(), "v").run
		}
		r := outcomes(s.String(), letters[:1]).run
		letters = letters[1:]
		return r
	}
	tested.Progress = func(p Progress) { log += " " + string(p.Schedule.fault) + strings.Repeat("!", len(p.Confirmed)) }
	at := Schedule{phase: holding}
	_, _ = tested.try(ctx, at.with(pause, 0), at.with(partition, 0), at.with(reset, 0))
	return tested, strings.TrimSpace(log)
}

func TestViolationIsConfirmedAtOnce(t *testing.T) {
	for letters, want := range map[string]string{
		"ppp":   "pause partition reset",
		"vvvv":  "pause pause! partition! reset!",
		"vpvvp": "pause pause partition partition! reset!",
		"vivpp": "pause pause pause! partition! reset!",
		"viipp": "pause pause pause partition reset",
		"mppvv": "pause partition reset pause pause!",
	} {
		if _, got := scripted(t, letters); got != want {
			t.Errorf("%s: got %s, want %s", letters, got, want)
		}
	}
	if _, got := scripted(t, "vvv", MutualExclusion); got != "pause partition reset" {
		t.Errorf("with an allowed violation: got %s", got)
	}
}

func TestInterruptKeepsWhatWasFound(t *testing.T) {
	for letters, want := range map[string]string{
		"":    "INCOMPLETE undecided, seen 0, 3 not run",
		"pp":  "INCOMPLETE undecided, seen 0, 1 not run",
		"ipp": "INCOMPLETE undecided, seen 0, 1 not run",
		"pv":  "INCOMPLETE undecided, seen 1, 1 not run",
		"vv":  "VIOLATED violated, seen 2, 2 not run",
	} {
		tested, _ := scripted(t, letters)
		result := tested.partialResult(time.Now())
		f, seen := result.Findings[0], 0
		if f.Violation != nil {
			seen = f.Violation.Seen
		}
		if got := fmt.Sprintf("%s %s, seen %d, %d not run", result.Verdict(), f.Status, seen, result.NotRun); got != want {
			t.Errorf("%s: got %s, want %s", letters, got, want)
		}
		if len(result.NotReached) > 0 || len(result.Ran)+result.NotRun != result.Planned {
			t.Errorf("%s: of %d schedules, %v ran and %v were not reached", letters, result.Planned, result.Ran, result.NotReached)
		}
		for _, other := range result.Findings[1:] {
			if other.Status != Undecided {
				t.Errorf("%s: %s is %s", letters, other.Property, other.Status)
			}
		}
	}
}
