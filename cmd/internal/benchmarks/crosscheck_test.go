package bench_test

import (
	"path"
	"testing"
	"time"

	"lockcheck/checker/engine"
	"lockcheck/checker/engine/crosscheck"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/model/vm"
)

// BenchmarkCrossCheck reports the size of the sample, and its time as a share of the
// allowance: 5% of a search with one worker or 20 ms, whichever is more.
func BenchmarkCrossCheck(b *testing.B) {
	for _, c := range []struct {
		name    string
		request request.Request
	}{
		{"ttl-fencing", request.Request{}},
		{"zkqueue-fencing", request.Request{}},
		{"redlock", request.Request{Faults: "none"}},
		{"etcd-fencing", verify.NewRequest(verify.Param("clients", 3))},
		{"../../../specs/lease.murphi", request.Request{NoSymmetry: true, NoRanks: true, Params: map[string]string{"clients": "3", "rounds": "6"}}},
	} {
		target, err := plan.Open(c.name)
		if err != nil {
			b.Fatal(err)
		}
		b.Run(path.Base(c.name), func(b *testing.B) {
			p, err := verdict.Plan(target, c.request)
			if err == nil {
				err = p.Compile()
			}
			if err != nil {
				b.Fatal(err)
			}
			start := time.Now()
			r, err := engine.Check(b.Context(), p.System, engine.Options{Tree: p.Model, Ranks: p.Ranks, Workers: 1})
			if err != nil {
				b.Fatal(err)
			}
			allowance, states := max(time.Since(start)/20, 20*time.Millisecond), 0
			for b.Loop() {
				if states, err = crosscheck.Reachable(p.System.(*vm.Program), p.Ranks, crosscheck.Budget(r.Transitions)); err != nil {
					b.Fatal(err)
				}
			}
			b.ReportMetric(float64(states), "sampled")
			b.ReportMetric(float64(r.States), "states")
			b.ReportMetric(100*b.Elapsed().Seconds()/float64(b.N)/allowance.Seconds(), "%allowance")
		})
	}
}
