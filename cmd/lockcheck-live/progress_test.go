package main

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/explore"
)

func TestProgressInALog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log strings.Builder
		p := newProgress(&log, false)
		stop := p.show()
		time.Sleep(20 * time.Second)
		schedule, _ := explore.ParseSchedule("acquired:pause")
		p.update(explore.Progress{Finished: 7, Planned: 30, Schedule: schedule, Violated: []explore.Property{explore.MutualExclusion}})
		p.update(explore.Progress{Finished: 8, Planned: 30})
		time.Sleep(20 * time.Second)
		stop()
		if want := "Progress: first runs without a fault, 15s\nProgress: 8 of 30 runs in 30s; a violation was seen\n"; log.String() != want {
			t.Errorf("got %q, want %q", &log, want)
		}
		if !strings.HasSuffix(p.seen(), "mutual-exclusion in schedule acquired:pause") {
			t.Errorf("an interrupted test would end with %q", p.seen())
		}
	})
}

func TestProgressNamesAConfirmedViolation(t *testing.T) {
	var log strings.Builder
	p := newProgress(&log, false)
	schedule, _ := explore.ParseSchedule("acquired:crash")
	run := explore.Progress{Finished: 7, Planned: 30, Confirmed: []explore.Confirmation{{Property: explore.Recoverable, Schedule: schedule}}}
	p.update(run)
	p.update(run)
	p.print()
	lines := strings.Split(log.String(), "\n")
	const first = "Progress: recoverable is violated in schedule acquired:crash. The test goes on; Ctrl-C prints its trace."
	if len(lines) != 3 || lines[0] != first || !strings.HasSuffix(lines[1], "; recoverable violated, Ctrl-C prints its trace") {
		t.Errorf("got %q", lines)
	}
}
