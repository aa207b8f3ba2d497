package verify

import (
	"testing"
	"time"

	"lockcheck/checker"
	"lockcheck/model/effort"
)

// The expected times are the leases, plus Chubby's lock-delay.
func TestTakeover(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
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
		if got := must(p.Tolerances(t.Context())).Takeover; got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}

func TestShorthandOptions(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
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
