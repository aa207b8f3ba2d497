package resolve

import (
	"slices"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// The flag behind the observer's order between resources nearly doubles the states of a model with two.
// So a check that does not select that invariant has a model which never sets the flag.

// isExtra reports whether a property is of that kind: no check needs it, unless it selects it.
func isExtra(property *syntax.Rule) bool {
	return property.Ann.OnRequest && property.Ann.WhenSeveral != nil
}

// unrequestedExtras names such properties that the check is sure to omit. rs.model is not checked yet.
func (rs *resolver) unrequestedExtras() (names []string) {
	selects := func(item syntax.Item) bool {
		constant, isConst := item.(*syntax.ConstDecl)
		return isConst && constant.Selects != nil
	}
	if request.AllProperties(rs.req) || rs.lock.Facts().Properties != nil || slices.ContainsFunc(rs.model.Items, selects) {
		return nil
	}
	for _, item := range rs.model.Items {
		property, isRule := item.(*syntax.Rule)
		if !isRule || !isExtra(property) || property.Name == "" {
			continue
		}
		isNamed := func(typed string) bool { return subject.Fold(typed) == subject.Fold(property.Name) }
		if !slices.ContainsFunc(rs.req.Properties, isNamed) {
			names = append(names, property.Name)
		}
	}
	return names
}

// untrack applies [murphi.Untrack] to the named properties of a model that is not checked yet.
func untrack(m *syntax.Model, names []string) {
	isNamed := map[string]bool{}
	for _, name := range names {
		isNamed[name] = true
	}
	var invariants []*syntax.Rule
	for _, item := range m.Items {
		if property, isRule := item.(*syntax.Rule); isRule && isExtra(property) && isNamed[property.Name] {
			invariants = append(invariants, property)
		}
	}
	murphi.Untrack(m, invariants)
}
