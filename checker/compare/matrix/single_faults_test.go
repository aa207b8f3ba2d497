package matrix

import (
	"math/rand/v2"
	"testing"

	"lockcheck/checker/request"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

// A timed cell takes its loss of data from a search with one fault. The search with all of them must agree.
func TestSingleFaultsChangeNoCell(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	taken := 0
	for seed := range uint64(effort.Size(0, 0, 1, 8)) {
		random := rand.New(rand.NewPCG(183, seed))
		pick := func(values ...string) string { return values[random.IntN(len(values))] }
		req := tableOf("all", []string{"ttl", "redlock", "ttl-fencing", "redisson"}[seed%4])
		req.Timed = true
		req.Params = map[string]string{"ttl": pick("10s", "30s"), "workload": pick("write", "rmw")}

		table, _ := runTable(t, req)
		violation := table.rows[0].cells[0].result.Report.Violation()
		if violation == nil || violation.FoundWith == "" {
			continue
		}
		taken++

		whole := request.Request{Faults: "all", Timed: true, Params: req.Params, Properties: []string{violation.Name}}
		whole.First = true
		p := plantest.Must(plantest.Library(req.Protocols[0]).Plan(whole))
		if r := plantest.Must(plantest.Verdict(t.Context(), p)); !r.Result.Violates(violation.Name) {
			t.Errorf("%s %v: only the cell violates %s", req.Protocols[0], req.Params, violation.Name)
		}
	}
	if taken == 0 {
		t.Error("no cell shows a single fault")
	}
}
