package verdict_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// doubts reports whether the plan of a request with some code has a gap about a name.
func doubts(t *testing.T, product, name string, beside []string, req request.Request) bool {
	t.Helper()
	target, err := plan.Library(product)
	if err != nil {
		t.Fatal(err)
	}
	lease := specs.Entry{Name: product}.Options()[0].Name
	req.Params = subject.Merged(req.Params, map[string]string{lease: "20s"})
	req.ConfigFiles = []request.ConfigFile{{Name: "a.go", Text: []byte(strings.Join(beside, "\n") + "\nf(" + name + "())"), Pins: map[string]bool{}}}
	p, err := verdict.Plan(target, req)
	if err != nil {
		t.Fatalf("%s with %s: %v", product, name, err)
	}
	return slices.ContainsFunc(p.Request.Gaps, func(gap checker.Gap) bool { return strings.Contains(gap.Why, name) })
}

func TestUncoveredNameIsADoubtOnlyInTheChecksThatItAffects(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	checks := map[specs.Guarantee]request.Request{
		specs.Safety:       {Pause: "1s"},
		specs.Recovery:     {Faults: "partition", Properties: []string{"recoverable"}},
		specs.TakeoverTime: {MaxFailover: "1h"},
	}
	for _, feature := range specs.AllUncovered() {
		product, name := feature.Entries[len(feature.Entries)-1], feature.Names[0]
		if feature.Faults != nil {
			continue // see TestServerSettingIsADoubtOnlyUnderItsFaults
		}
		for guarantee, req := range checks {
			if got := doubts(t, product, name, feature.Beside, req); got != (guarantee == feature.Affects) {
				t.Errorf("%s affects %s, but a check of %s doubts it: %v", name, feature.Affects, guarantee, got)
			}
		}
		if feature.Flag == "" {
			continue
		}
		req := checks[feature.Affects]
		req.Params = map[string]string{feature.Flag: cmp.Or(feature.Value, "1s")}
		if doubts(t, product, name, feature.Beside, req) {
			t.Errorf("%s is still a doubt with --%s", name, feature.Flag)
		}
	}
}

func TestServerSettingIsADoubtOnlyUnderItsFaults(t *testing.T) {
	synchronous := map[string]string{"replication": "synchronous"}
	for _, c := range []struct {
		req  request.Request
		want bool
	}{
		{request.Request{Faults: "pause"}, false},
		{request.Request{Faults: "pause,restart"}, true},
		{request.Request{Faults: "failover"}, false}, // the model's default loses commits too
		{request.Request{Faults: "failover", Params: synchronous}, true},
	} {
		if got := doubts(t, "pg-advisory", "synchronous_commit", nil, c.req); got != c.want {
			t.Errorf("--faults %s with %v: got %t", c.req.Faults, c.req.Params, got)
		}
	}
}

func fencedPlan(t *testing.T) *plan.Plan {
	t.Helper()
	target, err := plan.Library("ttl")
	if err != nil {
		t.Fatal(err)
	}
	p, err := verdict.Plan(target, request.Request{Faults: "pause", Params: map[string]string{"guard": "reject-lower"}})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestOnlyItsOwnFlagModelsAFeature(t *testing.T) {
	p := fencedPlan(t)
	for feature, want := range map[*specs.Uncovered]bool{
		nil:                                    false,
		{}:                                     false,
		{Flag: "guard"}:                        true,
		{Flag: "guard", Value: "reject-lower"}: true,
		{Flag: "guard", Value: "none"}:         false,
		{Flag: "ttl"}:                          false,
	} {
		if got := verdict.Models(p, feature); got != want {
			t.Errorf("%+v: got %t", feature, got)
		}
	}
}

func TestOnlyALimitOnTheFailoverDependsOnTheTakeoverTime(t *testing.T) {
	p := fencedPlan(t)
	for limit, want := range map[string]bool{"": false, "1m": true} {
		p.Request.MaxFailover = limit
		if takeover, expiry := verdict.DependsOn(p, specs.TakeoverTime), verdict.DependsOn(p, specs.Expiry); takeover != want || expiry != want {
			t.Errorf("--max-failover %q: got %t and %t", limit, takeover, expiry)
		}
	}
}
