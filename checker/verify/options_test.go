package verify

import (
	"testing"
	"time"

	"lockcheck/checker"
	"lockcheck/model/effort"
)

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
