package plan_test

import (
	"context"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/plantest"
)

func TestLimitOnTimeHasTheRequestsValue(t *testing.T) {
	late, cancel := context.WithDeadline(t.Context(), time.Unix(0, 0))
	defer cancel()
	for _, method := range []plan.Method{plan.Exact, plan.WithoutStalls} {
		s := plan.Settings{Method: method, Goals: []string{plantest.LostData}, Limits: request.Limits{Timeout: time.Hour}}
		limit := plantest.Must(libraryPlan("ttl-fencing", "faults=pause").Run(late, s)).Limit
		plantest.Equal(t, fmt.Sprint("method ", method), limit.Kind+" "+limit.Value, checker.LimitTime+" 1h0m0s")
	}

	counter := plantest.PlanWith(plantest.Counter)
	small := plantest.Must(counter.Run(t.Context(), limited(request.Limits{Timeout: time.Hour, MaxStates: 1})))
	plantest.Equal(t, "a limit on states", small.Limit.Value, "1")
	if limit := plantest.Must(counter.Run(late, plan.Settings{})).Limit; limit.Value == "0s" {
		t.Error("the deadline of a context has become a timeout of 0s")
	}
}

func TestCheckpointResumesOnlyItsOwnRequest(t *testing.T) {
	limits := request.Limits{RunDir: filepath.Join(t.TempDir(), "run"), InMemory: true, MaxDepth: new(1)}
	plantest.Must(leasePlan("faults=pause").Run(t.Context(), limited(limits)))

	limits.Resume = true
	if _, err := leasePlan("faults=pause").Run(t.Context(), limited(limits)); err != nil {
		t.Errorf("the same request: %v", err)
	}
	if _, err := leasePlan("faults=delay").Run(t.Context(), limited(limits)); err == nil {
		t.Error("another request has resumed it")
	}
}

func TestTimedCheckIsNeverSearchedWithoutStalls(t *testing.T) {
	p := leasePlan("pause=1s")
	if res := plantest.Must(p.Run(t.Context(), plan.Settings{Method: plan.WithoutStalls, Goals: p.Properties})); res != nil {
		t.Errorf("got %v", res.Verdict)
	}
	if got := p.Try(t.Context(), plan.Change{}, plan.Effort{ForgetStalls: true}); got.Outcome() != plan.Clear || got.Zones == 0 {
		t.Errorf("the exact search gives %v with %d zones", got.Verdict, got.Zones)
	}
}

func TestSearchWithoutStallsRunsOnce(t *testing.T) {
	plan.UseEmptyCache(t, plan.SharedBytes)
	for lock, want := range map[string]string{"ttl-fencing": "safe 1", "ttl": "unsafe 1"} {
		p, searches := libraryPlan(lock, "faults=pause"), 0
		ctx := request.WithSearchHook(t.Context(), func(ctx context.Context) context.Context {
			searches++
			return ctx
		})
		s := plan.Settings{Method: plan.WithoutStalls, Goals: []string{plantest.LostData}}
		plantest.Must(p.Run(ctx, s))
		again := plantest.Must(p.Run(ctx, s))
		plantest.Equal(t, lock, fmt.Sprint(again.Verdict, " ", searches), want)
	}
}
