package replay_test

import (
	"slices"
	"testing"
	"time"

	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/cmd/internal/replay"
	"lockcheck/model/effort"
)

func TestPacedRunsReplay(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, c := range []struct {
		name     string
		request  request.Request
		instants []time.Duration // in seconds
	}{
		{"ttl", request.Request{Pause: "15s", Params: map[string]string{"ttl": "10s"}}, []time.Duration{0, 10, 15}},
		{"ttl", request.Request{Pause: "30s"}, []time.Duration{0, 30}},
		{"ttl", request.Request{Delay: "40s"}, []time.Duration{0, 30, 40}},
		{"redisson", request.Request{Pause: "45s"}, []time.Duration{0, 30, 45}},
		// B's release would end this violation, so B must acquire the lock as A resumes.
		{"ttl", request.Request{Pause: "45s", Invariants: []string{"!(stale & exists c: client do holds(c) end)"}, Properties: []string{"tokens-increase"}}, []time.Duration{0, 30, 45}},
	} {
		target, err := plan.Library(c.name)
		must(t, err)
		p, err := verdict.Plan(target, c.request)
		must(t, err)
		r, err := plantest.Check(t.Context(), p)
		must(t, err)
		q := r.Paced(r.Violation())

		run, err := replay.OfTrace(p, q.Trace)
		must(t, err)
		must(t, run.Validate())
		_, err = run.Report(replay.Find(p, q.Name), report.Replayed)
		must(t, err)
		var got []time.Duration
		for _, at := range q.Trace.Times {
			ns, _ := at.Float64()
			got = append(got, time.Duration(ns)/time.Second)
		}
		if got = slices.Compact(got); !slices.Equal(got, c.instants) {
			t.Errorf("%s: steps at %d seconds, want %d", r.Command, got, c.instants)
		}
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
