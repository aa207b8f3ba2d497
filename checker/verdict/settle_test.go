package verdict_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/config/options"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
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

func TestEachOtherValueIsAGapInFigures(t *testing.T) {
	otherValue := options.Doubt{Why: "it may be 5s", Flags: map[string]string{"ttl": "5s"}}
	withoutValue := options.Doubt{Why: "it is about another guarantee"} // Settle has judged that one
	p := fencedPlan(t)
	p.Doubts = &plan.Doubts{All: []options.Doubt{otherValue, withoutValue, otherValue}}

	gaps := plantest.Must(verdict.ForFigures(p)).Request.Gaps
	if !slices.Equal(gaps, []checker.Gap{verdict.GapOf(&otherValue)}) {
		t.Errorf("got %v", gaps)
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
