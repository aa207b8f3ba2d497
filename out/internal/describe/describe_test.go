package describe

import (
	"testing"

	"lockcheck/checker/report"
)

func TestPercent(t *testing.T) {
	for _, row := range []struct {
		n, of int
		want  string
	}{{0, 0, "0 %"}, {0, 10, "0.0 %"}, {1, 100000, "less than 0.1 %"}, {1, 3, "33.3 %"}, {2, 3, "66.7 %"}, {10, 10, "100.0 %"}} {
		if got := percent(row.n, row.of); got != row.want {
			t.Errorf("%d of %d: got %s, want %s", row.n, row.of, got, row.want)
		}
	}
}

// Both ends have labels, and no label crowds the last one.
func TestTicks(t *testing.T) {
	for n := 1; n < 70; n++ {
		for every := 1; every <= 12; every++ {
			at := Ticks(n, every)
			last := len(at) - 1
			if at[0] != 0 || at[last] != n-1 {
				t.Fatalf("%d values, every %d: %v", n, every, at)
			}
			if last > 1 && at[last]-at[last-1] < every/2 {
				t.Errorf("%d values, every %d: %v", n, every, at)
			}
		}
	}
}

func TestTolerance(t *testing.T) {
	one, three := 1, 3
	for want, m := range map[string]*report.Margin{
		"A pause under 19.6s is safe.":                                                                                        {Budget: &one, Per: "client", LastSafe: "19.601s", FirstUnsafe: "19.602s", Below: "19.6s"},
		"A pause under 2s is safe if the work takes no time (--job-time).":                                                    {Budget: &one, LastSafe: "1.999s", FirstUnsafe: "2s", Below: "2s", WorkFlag: "work", WorkTime: "0s"},
		"It is unsafe however short the pause is.":                                                                            {Budget: &one, LastSafe: "0s", FirstUnsafe: "1ms", Below: "0s"},
		"A pause under 2s is safe if the work takes 5s.":                                                                      {Budget: &one, LastSafe: "1.999s", FirstUnsafe: "2s", Below: "2s", WorkFlag: "work", WorkTime: "5s"},
		"A pause under 2s is safe if each of the job's 2 steps takes 5s.":                                                     {Budget: &one, LastSafe: "1.999s", FirstUnsafe: "2s", Below: "2s", WorkFlag: "work", WorkTime: "5s", WorkSteps: 2},
		"3 pauses under 1m30s each are safe.":                                                                                 {Budget: &three, LastSafe: "1m30.001s", FirstUnsafe: "1m30.002s", Below: "1m30s"},
		"Even a pause of 24h is safe, whether or not the client keeps the lock.":                                              {LastSafe: "24h", End: "24h"},
		"The length of the pause does not matter: it is unsafe even with 0s.":                                                 {Budget: &one, FirstUnsafe: "0s"},
		"It is unsafe however short each pause is, because they may repeat and add up; --faults pause=1 checks a single one.": {FirstUnsafe: "0s"},
		"Pauses may repeat and add up, so no bound on a single one is safe; --faults pause=1 checks a single one.":            {LastSafe: "0s", FirstUnsafe: "1ms", Below: "0s", Adds: true},
		"Any number of pauses under 2s each are safe.":                                                                        {LastSafe: "1.999s", FirstUnsafe: "2s", Below: "2s"},
		"": {Budget: &one, LastSafe: "1s", Limit: "the time was up"},
	} {
		m.Fault, m.Flag = "pause", "max-pause"
		if got := Tolerance(m, nil); got != want {
			t.Errorf("got  %q\nwant %q", got, want)
		}
	}
}
