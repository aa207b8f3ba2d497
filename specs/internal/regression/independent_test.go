package regression_test

import (
	"maps"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

// TestIndependentModelsAgree compares two specs, property by property, with second
// models of the same products, under no fault, each fault and each pair of faults.
func TestIndependentModelsAgree(t *testing.T) {
	for _, c := range []struct {
		name               string
		faults, properties []string
		variants           []map[string]string
	}{
		{
			"k8s-lease", []string{"pause", "delay", "partition", "crash"}, []string{"mutual-exclusion", "no-stale-write"},
			[]map[string]string{{}, {"release": "before-stop"}, {"release": "after-stop"}, {"guard": "reject-lower"}},
		},
		{
			"pg-advisory", []string{"pause", "delay", "partition", "crash", "restart"}, []string{"mutual-exclusion", "no-stale-write", "recoverable"},
			[]map[string]string{{}, {"pooler": "session"}, {"pooler": "transaction"}, {"pooler": "transaction", "scope": "transaction"}, {"guard": "reject-lower"}},
		},
	} {
		grid := []string{"none"}
		for i, first := range c.faults {
			grid = append(grid, first)
			for _, second := range c.faults[:i] {
				grid = append(grid, first+","+second)
			}
		}
		for _, params := range c.variants {
			for _, faults := range effort.FewerRows(t, []string{"none", "pause"}, grid) {
				req := request.Request{Params: params, Faults: faults, Properties: c.properties}
				got, want := decisionsOf(t, c.name, req), decisionsOf(t, "testdata/independent/"+c.name+".murphi", req)
				if !maps.Equal(got, want) {
					t.Errorf("%s %v --faults %s:\nspec        %v\nindependent %v", c.name, params, faults, got, want)
				}
			}
		}
	}
}

func decisionsOf(t *testing.T, name string, req request.Request) map[string]checker.Decision {
	t.Helper()
	target, err := plan.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := verdict.Plan(target, req)
	if err != nil {
		t.Fatal(err)
	}
	report, err := plantest.Try(t.Context(), plan)
	if err != nil {
		t.Fatal(err)
	}
	decisions := map[string]checker.Decision{}
	for _, p := range report.Result.Properties {
		decisions[p.Name] = p.Decision
	}
	return decisions
}
