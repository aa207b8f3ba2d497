package explore

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"
)

// outcomes returns a trial with a run for each letter: v violates, p passes, i is inconclusive,
// m misses its fault.
func outcomes(schedule, runs string) *trial {
	s, _ := ParseSchedule(schedule)
	tr := newTrials(s)[0]
	for _, letter := range runs {
		r := map[rune]*run{
			'v': history("1 A fault, 2 A acquired until=1500, 1005 B acquired until=2000", 0),
			'p': history("1 A fault", 0),
			'i': history("1 A fault", time.Second),
			'm': history("1 A acquired", 0),
		}[letter]
		r.schedule = s
		tr.record(r)
	}
	return tr
}

// The bug is in an additional request, which only a fault by position hits.
func TestConfirmationHitsTheSameRequest(t *testing.T) {
	tester := &tester{Options: Options{Lease: time.Second}, ledger: &ledger{}}
	tester.runSchedule = func(_ context.Context, s Schedule, m matching, _ chan struct{}) *run {
		outcome := "p"
		if m == byPosition {
			outcome = "v"
		}
		r := outcomes(s.String(), outcome).run
		r.matching = m
		return r
	}
	tr := outcomes("release.1:delay-request", "v")
	tr.matching = byPosition

	if err := tester.confirm(t.Context(), []*trial{tr}); err != nil {
		t.Fatal(err)
	}
	if f := tester.decide(MutualExclusion, []*trial{tr}, ""); f.Status != Violated || f.Violation.Missed > 0 {
		t.Errorf("the violation is %s, and %d runs missed it", f.Status, f.Violation.Missed)
	}
}

func TestEveryViolationIsReported(t *testing.T) {
	for _, c := range []struct {
		pause, partition string
		allow            bool
		want, next       string
	}{
		{"p", "p", false, "no-violation-found", ""},
		{"v", "p", false, "undecided acquired:pause 1/1", "acquired:pause"},
		{"vpp", "p", false, "undecided acquired:pause 1/3", "acquired:pause"},
		{"vpp", "p", true, "allowed acquired:pause 1/3", "acquired:pause"},
		{"vvp", "p", false, "violated acquired:pause 2/3", ""},
		{"vvp", "v", false, "violated acquired:pause 2/3 [acquired:partition]", "acquired:partition"},
		{"vvp", "vivv", false, "violated acquired:partition 3/3 [acquired:pause]", ""},
	} {
		tester := &tester{Options: Options{Lease: time.Second}}
		if c.allow {
			tester.Allow = []Property{MutualExclusion}
		}
		trials := []*trial{outcomes("acquired:pause", c.pause), outcomes("acquired:partition", c.partition)}
		f := tester.decide(MutualExclusion, trials, "")
		got, next := string(f.Status), ""
		if v := f.Violation; v != nil {
			got += strings.TrimSuffix(fmt.Sprintf(" %v %d/%d %v", v.Schedule, v.Seen, v.Seen+v.Missed, f.Others), " []")
		}
		if tr := tester.nextCandidate(MutualExclusion, trials, 0); tr != nil {
			next = tr.schedule.String()
		}
		if got != c.want || next != c.next {
			t.Errorf("%+v: got %q, and %q to repeat", c, got, next)
		}
	}
}
