package verify

import (
	"testing"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/timed/sweep"
)

func TestBisectFindsEveryLimit(t *testing.T) {
	const last = 3210
	for _, start := range []int{0, 1, 1500, last} {
		for limit := range last + 2 {
			f := bisect(start, last, func(i int) sweep.Answer {
				if i < limit {
					return sweep.Safe
				}
				return sweep.Unsafe
			})
			if want := (sweep.Flip{Safe: limit - 1, Unsafe: limit, HasSafe: limit > 0, HasUnsafe: limit <= last}); f != want {
				t.Fatalf("from %d: got %+v, want %+v", start, f, want)
			}
		}
	}
}

// The expected times are the leases, plus Chubby's lock-delay.
func TestTakeover(t *testing.T) {
	for name, want := range map[string]string{
		"ttl": "30s", "curator": "40s", "chubby": "1m12s", "liquibase": "never", "pg-advisory": "0s", "semaphore": "",
	} {
		target, err := Library(name)
		if err != nil {
			t.Fatal(err)
		}
		p, err := target.Plan(NewRequest(Timed()))
		if err != nil {
			t.Fatal(err)
		}
		if got, _ := p.newSurvey(t.Context(), marginBudget).takeover(); got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}

func TestShorthandOptions(t *testing.T) {
	for want, option := range map[checker.Verdict]Option{checker.Safe: Fencing(), checker.Unsafe: Faults("crash")} {
		r, err := Check(t.Context(), "ttl", Pause(20*time.Second), Delay(10*time.Second), option)
		if err != nil {
			t.Fatal(err)
		}
		if r.Result.Verdict != want || r.Config.Timing != "bounded" {
			t.Errorf("%s: got %s with timing %s", r.Command, r.Result.Verdict, r.Config.Timing)
		}
	}
}
