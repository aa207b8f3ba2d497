package subject

import (
	"slices"
	"strings"

	"lockcheck/model/murphi/syntax"
)

// This file helps an analysis to add an observer to an unchecked model; see [plan.Change.Extend].

// ParseObserver parses a part of an observer, in which CLIENT_TYPE stands for the type of clients.
func ParseObserver(text, client string) *syntax.Model {
	text = strings.ReplaceAll(text, "CLIENT_TYPE", client)
	part, _ := syntax.Parse(&syntax.Source{Name: "observer", Text: text}) // the type check reports any error
	return part
}

// SplitRules separates the declarations of a model from its rules. A model may declare `believes` after a
// rule, so an observer that calls it from every rule must move the rules behind all declarations.
func SplitRules(m *syntax.Model) (declarations, rules []syntax.Item) {
	for _, item := range m.Items {
		switch item.(type) {
		case *syntax.Rule, *syntax.Ruleset, *syntax.AliasRule:
			rules = append(rules, item)
		default:
			declarations = append(declarations, item)
		}
	}
	return slices.Clip(declarations), rules
}

// Call returns the statement that calls a procedure with some variables.
func Call(procedure string, variables ...string) syntax.Stmt {
	stmt := &syntax.CallStmt{Name: procedure}
	for _, name := range variables {
		stmt.Args = append(stmt.Args, &syntax.Ident{Name: name})
	}
	return stmt
}
