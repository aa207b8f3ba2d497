package gomodels_test

import (
	"slices"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/locktest"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/model/gomodel"
	"lockcheck/specs/gomodels"
)

// The two sides share the search, but no model, parser or compiler.
func TestVerdictsAgreeWithTheLibrary(t *testing.T) {
	compare(t, gomodels.TTL(), "ttl", nil)
	compare(t, gomodels.TTLFencing(), "ttl-fencing", nil)
	if !effort.Includes(t, effort.Standard) { // TestDefaultResultsTellTheLibrarysStory has the other two
		return
	}
	compare(t, gomodels.Redlock(), "redlock", map[string]string{"nodes": "3"})
	compare(t, gomodels.ZooKeeperQueue(), "zkqueue", nil)
}

func compare[S any](t *testing.T, m *gomodel.Model[S], protocol string, params map[string]string) {
	target, err := plan.Open(protocol)
	noError(t, err)
	all := locktest.UnsafeModel(t, m)
	for _, step := range all.Result.Rules {
		if step.Taken == 0 {
			t.Errorf("%s: %q never fires", protocol, step.Name)
		}
	}
	kinds := []string{"none"}
	for _, f := range all.Config.Faults {
		kinds = append(kinds, f.Kind)
	}
	if !effort.Includes(t, effort.Standard) {
		kinds = kinds[:2]
	}
	properties := []string{"no-stale-write", "recoverable", "mutual-exclusion"}
	for _, kind := range kinds {
		t.Run(protocol+"/"+kind, func(t *testing.T) {
			got, err := verify.CheckModel(t.Context(), m, verify.Faults(kind), verify.Properties(properties...), withoutAdvice)
			noError(t, err)
			plan, err := verdict.Plan(target, request.Request{Faults: kind, Params: params, Properties: properties, Limits: request.Limits{Selected: true}})
			noError(t, err)
			want, err := plantest.Verdict(t.Context(), plan)
			noError(t, err)
			if got.Result.Verdict != want.Result.Verdict {
				t.Errorf("%s in Go, but %s in the library", got.Result.Verdict, want.Result.Verdict)
			}
			for _, p := range got.Result.Properties {
				same := func(q checker.PropertyResult) bool { return q.Name == p.Name && q.Decision == p.Decision }
				if p.Decision == checker.Undecided || !slices.ContainsFunc(want.Result.Properties, same) {
					t.Errorf("%s: %s in Go, which the library does not confirm", p.Name, p.Decision)
				}
			}
		})
	}
}

// withoutAdvice checks a Go model as a table does, but still requires each Reachable.
func withoutAdvice(req *request.Request) {
	req.Headline = true
	req.Strict = true
}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
