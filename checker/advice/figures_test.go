package advice_test

import (
	"context"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/advice"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

func TestInterruptedSweeps(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	p := plantest.PlanWith("ttl-watchdog", verify.Timed(), verify.Faults("pause=1"))
	m := plantest.Must(advice.Map(ctx, p, advice.Grid{X: "ttl=5s..30s:5s", Y: "max-pause=0s..30s:10s", Traces: true}))
	if m.Limit == nil || m.Limit.Kind != checker.LimitInterrupt || m.Checks > 0 || m.Cells[1][1].Answer != "undecided" {
		t.Errorf("map: %+v", m)
	}
	th := plantest.Must(advice.Threshold(ctx, p, advice.Range{Flag: "max-pause"}))
	if th.Limit == nil || th.Limit.Kind != checker.LimitInterrupt || th.LastSafe+th.FirstUnsafe != "" {
		t.Errorf("threshold: %+v", th)
	}
}

func TestBisectedMapEqualsFullMap(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	p := plantest.PlanWith("ttl-watchdog", verify.Timed(), verify.Faults("pause=1"))
	m := plantest.Must(advice.Map(t.Context(), p, advice.Grid{X: "ttl=1s..60s:5", Y: "max-pause=0s..60s:10"}))
	if m.Checks >= 5*10 {
		t.Errorf("%d checks by bisection", m.Checks)
	}
	for y, row := range m.Cells {
		for x, got := range row {
			cell := plantest.Must(p.Retime(map[string]string{"ttl": m.X.Values[x], "max-pause": m.Y.Values[y]}))
			if want := plantest.Must(plantest.Check(t.Context(), cell)).Result.Verdict.String(); got.Answer != want {
				t.Errorf("cell %d,%d is %s, want %s", x, y, got.Answer, want)
			}
		}
	}
}
