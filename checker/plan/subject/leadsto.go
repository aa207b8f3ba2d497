package subject

import (
	"slices"

	"lockcheck/model/murphi/syntax"
)

// Triggers returns the covers that declare a leads-to property: whenever one holds, its goal must
// follow.
func Triggers(m *syntax.Model) []*syntax.Rule {
	return slices.DeleteFunc(slices.Clone(m.Properties), func(r *syntax.Rule) bool {
		return r.Ann.LeadsTo == nil || r.SwitchedOff()
	})
}

// LeadsToNames returns the leads-to properties that can be requested.
func LeadsToNames(m *syntax.Model) []string {
	var names []string
	for _, r := range Triggers(m) {
		names = append(names, r.Title)
	}
	if names == nil && Believes(m) != nil {
		return []string{StarvationFreedom}
	}
	return names
}

// StarvationProperty returns "for each client, true leads to believes(c)". Fairness
// makes a client that is not waiting request the lock, so only one that has left is exempt.
// m is a checked model that has [Believes].
func StarvationProperty(m *syntax.Model) syntax.Item {
	believes := Believes(m)
	at := believes.Span
	clientType := &syntax.TypeName{Span: at, Name: believes.Params[0].Type.String()}
	eachClient := &syntax.Quantifier{Span: at, Name: "c", TypeExpr: clientType}
	var served syntax.Expr = &syntax.Call{Span: at, Name: believes.Name, Args: []syntax.Expr{&syntax.Ident{Span: at, Name: "c"}}}
	if left := leftVariable(m, believes.Params[0].Type); left != nil {
		hasLeft := &syntax.IndexExpr{Span: at, X: &syntax.Ident{Span: at, Name: left.Name}, Index: &syntax.Ident{Span: at, Name: "c"}}
		served = &syntax.Binary{Span: at, Op: syntax.Or, X: served, Y: hasLeft}
	}

	trigger := &syntax.Rule{
		Span: at, Kind: syntax.Property, Prop: syntax.Cover, Name: StarvationFreedom,
		Expr: &syntax.Ident{Span: at, Name: "true"},
		Ann: syntax.RuleAnn{
			LeadsTo:   served,
			Means:     "every client keeps getting the lock",
			Violation: "from some point on, a client never gets the lock",
		},
	}
	return &syntax.Ruleset{Span: at, Params: []*syntax.Quantifier{eachClient}, Items: []syntax.Item{trigger}}
}

// leftVariable returns the variable that says which clients have left, or nil. Only an optional step
// can let a client leave: under fairness, any other would excuse every client in the end.
func leftVariable(m *syntax.Model, client *syntax.Type) *syntax.VarDecl {
	if !slices.ContainsFunc(m.Rules, func(r *syntax.Rule) bool { return r.Ann.Optional }) {
		return nil
	}
	for _, v := range m.Vars {
		isFlagPerClient := v.Type.Kind == syntax.Array && v.Type.Index == client && v.Type.Elem == syntax.Boolean
		if v.Role == "left" && isFlagPerClient {
			return v
		}
	}
	return nil
}

// WithGoals follows each trigger with a cover for its goal, so that goals are
// type-checked and compiled like any other property.
func WithGoals(items []syntax.Item) []syntax.Item {
	var all []syntax.Item
	for _, item := range items {
		all = append(all, item)
		switch item := item.(type) {
		case *syntax.Ruleset:
			item.Items = WithGoals(item.Items)
		case *syntax.AliasRule:
			item.Items = WithGoals(item.Items)
		case *syntax.Rule:
			if goal := item.Ann.LeadsTo; goal != nil {
				all = append(all, &syntax.Rule{Span: goal.Place(), Kind: syntax.Property, Prop: syntax.Cover, Expr: goal})
			}
		}
	}
	return all
}

// StarvationFreedom is the leads-to property of a lock that declares none.
const StarvationFreedom = "starvation-freedom"
