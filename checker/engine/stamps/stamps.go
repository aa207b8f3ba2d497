// Package stamps reduces the states of a model whose job reads before it writes. It derives a model
// in which all stale reads have one number. README.md says why that is sound.
//
// A stamp is what a write carries for the observer, including the number of the read that it is based on.
package stamps

import (
	"slices"

	"lockcheck/model/murphi/syntax"
)

// Tidy returns a copy of a checked model, in which each rule that may accept a write ends by calling the
// observer's tidy_stamp on every stamp in the state. The copy has the same variables, rule instances and
// properties, so a path through one is a path through the other. It is only for running: its Items are
// still those of m.
//
// It returns m itself if that would save nothing, or if the model could notice it.
func Tidy(m *syntax.Model) *syntax.Model {
	o := findObserver(m)
	if o == nil || !o.getsReads() || o.isInspected() {
		return m
	}

	tidied := new(*m)
	tidyAll := newTidyAll(tidied, o)
	tidied.Funcs = append(slices.Clip(m.Funcs), tidyAll)
	tidied.Rules = slices.Clone(m.Rules)
	for i, r := range m.Rules {
		if calls(r.Body, o.noteAccept) {
			tidied.Rules[i] = endingWith(r, callOf(tidyAll))
		}
	}
	return tidied
}

// endingWith returns a copy of a rule that runs one more statement, wherever its body ends.
func endingWith(r *syntax.Rule, last syntax.Stmt) *syntax.Rule {
	r = new(*r)
	r.Body = append(beforeReturns(r.Body, last), last)
	return r
}

// beforeReturns returns a copy of some statements, with one more before each return.
func beforeReturns(list []syntax.Stmt, added syntax.Stmt) (copied []syntax.Stmt) {
	for _, s := range list {
		switch original := s.(type) {
		case *syntax.ReturnStmt:
			copied = append(copied, added)
		case *syntax.AliasStmt:
			s = &syntax.AliasStmt{Span: original.Span, Aliases: original.Aliases, Body: beforeReturns(original.Body, added)}
		case *syntax.ForStmt:
			s = &syntax.ForStmt{Span: original.Span, Var: original.Var, Body: beforeReturns(original.Body, added)}
		case *syntax.WhileStmt:
			s = &syntax.WhileStmt{Span: original.Span, Cond: original.Cond, Body: beforeReturns(original.Body, added)}
		case *syntax.IfStmt:
			branches := &syntax.IfStmt{Span: original.Span}
			for _, c := range original.Clauses {
				branches.Clauses = append(branches.Clauses, &syntax.IfClause{Span: c.Span, Cond: c.Cond, Body: beforeReturns(c.Body, added)})
			}
			s = branches
		case *syntax.SwitchStmt:
			cases := &syntax.SwitchStmt{Span: original.Span, X: original.X}
			for _, c := range original.Cases {
				cases.Cases = append(cases.Cases, &syntax.SwitchCase{Span: c.Span, Labels: c.Labels, Body: beforeReturns(c.Body, added)})
			}
			s = cases
		}
		copied = append(copied, s)
	}
	return copied
}
