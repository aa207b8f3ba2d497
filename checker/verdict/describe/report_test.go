package describe_test

import (
	"slices"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// A highlight that names no rule or parameter of its spec would silently do nothing.
func TestHighlightsFitTheirSpecs(t *testing.T) {
	for _, name := range []string{"ttl", "redlock", "zkqueue", "etcd", "chubby", "semaphore", "pg-advisory"} {
		target, _ := plan.Library(name)
		var rules []string
		syntax.InspectRules(target.Peek().Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) { rules = append(rules, r.Name) })
		if target.Entry.Highlights() == nil {
			t.Errorf("%s has no highlight", name)
		}
		for _, highlight := range target.Entry.Highlights() {
			for flag, value := range highlight.When {
				if problem, _ := murphi.CheckParam(target.Peek(), flag, value); problem != "" {
					t.Errorf("%s: %s", name, problem)
				}
			}
			for _, rule := range highlight.Rules {
				if !slices.Contains(rules, rule) {
					t.Errorf("%s has no rule %s", name, rule)
				}
			}
		}
	}
}
