package describe_test

import (
	"io/fs"
	"testing"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat/pitfall"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/specs"
)

// BenchmarkPitfalls reports what the tests for mistakes in a user's model add to a SAFE check of
// it on one worker, from its source to its advice. The target is at most 50%.
func BenchmarkPitfalls(b *testing.B) {
	textbook := func(name string) string { return string(plantest.Must(fs.ReadFile(specs.Textbook(), name+".murphi"))) }
	for _, c := range []struct {
		name, text string
		req        request.Request
	}{
		{"starter", specs.Starter, request.Request{Fencing: true}},
		{"heartbeat", specs.HeartbeatStarter, request.Request{Pause: "8s"}},
		{"ttl", textbook("ttl"), request.Request{Fencing: true}},
		{"redlock", textbook("redlock"), request.Request{Faults: "crash"}},
		{"zkqueue", textbook("zkqueue"), request.Request{Fencing: true}},
	} {
		b.Run(c.name, func(b *testing.B) {
			var whole, tests time.Duration
			c.req.Workers = 1
			for b.Loop() {
				start := time.Now()
				p := plantest.Must(verdict.Plan(plan.FromText("mine.murphi", c.text), c.req))
				r := plantest.Must(plantest.Check(b.Context(), p))
				if err := advice.Complete(b.Context(), p, r, advice.Details{Repairs: true}); err != nil || r.Result.Verdict != checker.Safe {
					b.Fatal(r.Result.Verdict, err)
				}
				whole += time.Since(start)
				start = time.Now()
				pitfall.Find(b.Context(), p.Model, p.Settings, pitfall.Options{Safe: true, Timed: p.Request.Timed, Ranks: p.Ranks, Properties: p.Properties})
				tests += time.Since(start)
			}
			b.ReportMetric(100*float64(tests)/float64(whole-tests), "%added")
		})
	}
}
