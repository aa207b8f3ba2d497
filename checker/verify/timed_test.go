package verify

import (
	"context"
	"reflect"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/model/effort"
)

func TestInterruptedSweeps(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	p := plan("ttl-watchdog", Timed(), Faults("pause=1"))
	m := must(p.Map(ctx, Grid{X: "ttl=5s..30s:5s", Y: "max-pause=0s..30s:10s", Traces: true}))
	if m.Limit == nil || m.Limit.Kind != checker.LimitInterrupt || m.Checks > 0 || m.Cells[1][1].Answer != "undecided" {
		t.Errorf("map: %+v", m)
	}
	th := must(p.Threshold(ctx, Range{Flag: "max-pause"}))
	if th.Limit == nil || th.Limit.Kind != checker.LimitInterrupt || th.LastSafe+th.FirstUnsafe != "" {
		t.Errorf("threshold: %+v", th)
	}
}

func TestBisectedMapEqualsFullMap(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	p := plan("ttl-watchdog", Timed(), Faults("pause=1"))
	m := must(p.Map(t.Context(), Grid{X: "ttl=1s..60s:5", Y: "max-pause=0s..60s:10"}))
	if m.Checks >= 5*10 {
		t.Errorf("%d checks by bisection", m.Checks)
	}
	for y, row := range m.Cells {
		for x, got := range row {
			cell := must(p.Retime(map[string]string{"ttl": m.X.Values[x], "max-pause": m.Y.Values[y]}))
			if want := must(cell.Check(t.Context())).Result.Verdict.String(); got.Answer != want {
				t.Errorf("cell %d,%d is %s, want %s", x, y, got.Answer, want)
			}
		}
	}
}

func TestRetimeEqualsPlan(t *testing.T) {
	base := plan("ttl-watchdog", Timed(), Faults("pause=1"), Param("renew", "1s"))
	must(base.Check(t.Context()))
	for _, durations := range []map[string]string{nil, {"ttl": "90000ms", "max-pause": "1m"}, {"work": "1s", "travel": "0"}, {"renew": "ttl/2"}, {"renew": "ttl/2", "ttl": "8 s"}, nil} {
		base = must(base.Retime(durations))
		got := must(base.Check(t.Context()))
		want := check(t, "ttl-watchdog", Timed(), Faults("pause=1"), func(r *Request) { r.Params = durations })
		got.Timers, want.Timers, got.Pace, want.Pace = nil, nil, nil, nil // functions are never equal
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%v:\n got %+v\nwant %+v", durations, got.Config.Durations, want.Config.Durations)
		}
	}
	for _, invalid := range []map[string]string{{"renew": "1h"}, {"ttl": "soon"}, {"other": "1s"}} {
		if _, err := base.Retime(invalid); err == nil {
			t.Errorf("%v is accepted", invalid)
		}
	}
}

// Unlimited pauses of 1ms take millions of steps to outlast this lease.
func TestMarginBudget(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	if testing.Short() {
		t.Skip("spends the whole budget twice; run it without -short")
	}
	p := plan(header+`--! duration TTL 1h "lease"
--! duration MAX_PAUSE 2h "pause"
var paused, done, lost: boolean;
startstate begin paused := false; done := false; lost := false; end;
rule "Finish" --! delay [0, 0]
  !paused & !done ==> begin done := true; end;
rule "Pause" --! fault pause
  !paused & !done ==> begin paused := true; end;
rule "Resume" --! delay [0, MAX_PAUSE]
  paused ==> begin paused := false; end;
rule "Expire" --! delay [TTL, inf)
  !done & !lost ==> begin lost := true; end;
invariant !lost;`, Timed(), func(r *Request) { r.Quick = true })
	var margins [2]report.Margin
	for i := range margins {
		r := must(p.Check(t.Context()))
		if err := p.AddMargin(t.Context(), r); err != nil {
			t.Fatal(err)
		}
		margins[i] = *r.Margin
	}
	if margins[0] != margins[1] || !strings.Contains(margins[0].Limit, "work budget") {
		t.Errorf("margins: %+v", margins)
	}
}
