package resolve

import (
	"fmt"
	"slices"

	"lockcheck/checker/plan/subject"
	"lockcheck/model/murphi/syntax"
)

// This file gives the property mutual-exclusion to any model with `believes`. Most leases violate it in a
// pause, so only a request that names it gets it, and --property all does not.

const mutualExclusion = "mutual-exclusion"

const exclusionInvariant = `--! means "no two clients believe at once that they hold the lock"
--! violation "two clients believed at once that they held the lock"
--! severity 13 on-request
invariant "mutual-exclusion"
  forall c: %[1]s do forall d: %[1]s do c = d | !believes(c) | !believes(d) end end;
`

// missingExclusion returns the type of clients if the request names mutual-exclusion, and the model has
// `believes` but no property of that name. Otherwise it returns "".
func (rs *resolver) missingExclusion() (client string) {
	isExclusion := func(name string) bool { return subject.Fold(name) == mutualExclusion }
	if !slices.ContainsFunc(rs.req.Properties, isExclusion) {
		return ""
	}

	hasOwn := false
	syntax.InspectRules(rs.model.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
		hasOwn = hasOwn || r.Kind == syntax.Property && isExclusion(r.Name)
	})
	for _, item := range rs.model.Items {
		switch item := item.(type) {
		case *syntax.Func:
			hasOwn = hasOwn || assertsExclusion(item.Body)
			if item.Name != "believes" || len(item.Params) != 1 {
				continue
			}
			if named, ok := item.Params[0].TypeExpr.(*syntax.TypeName); ok {
				client = named.Name
			}
		default:
			syntax.InspectRules([]syntax.Item{item}, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
				hasOwn = hasOwn || assertsExclusion(r.Body)
			})
		}
	}
	if hasOwn {
		return ""
	}
	return client
}

func assertsExclusion(body []syntax.Stmt) (found bool) {
	syntax.Inspect(body, func(n syntax.Node) {
		assertion, ok := n.(*syntax.PropStmt)
		found = found || ok && subject.Fold(assertion.Message) == mutualExclusion
	})
	return found
}

// addExclusion adds the invariant to an unchecked model.
func addExclusion(m *syntax.Model, client string) {
	source := &syntax.Source{Name: mutualExclusion, Text: fmt.Sprintf(exclusionInvariant, client)}
	part, _ := syntax.Parse(source) // the text is ours
	m.Sources = append(m.Sources, source)
	m.Items = append(m.Items, part.Items...)
}
