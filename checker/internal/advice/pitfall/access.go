package pitfall

import (
	"maps"
	"slices"

	"lockcheck/model/murphi/syntax"
)

// variables is a set of state variables.
type variables map[*syntax.VarDecl]bool

// first returns the variable that is declared first among those that match, or nil.
func (vs variables) first(matches func(*syntax.VarDecl) bool) (first *syntax.VarDecl) {
	for v := range vs {
		if matches(v) && (first == nil || v.Slot < first.Slot) {
			first = v
		}
	}
	return first
}

func (vs variables) overlaps(other variables) bool {
	return vs.first(func(v *syntax.VarDecl) bool { return other[v] }) != nil
}

// access says which variables some code uses, in the functions that it calls too. It leaves
// out the code that the values of the constants switch off.
type access struct {
	reads, writes variables
	tests         variables // read by its conditions
	decisions     []decision
	calls         map[*syntax.Func]*access
}

// decision is a condition in a body, and what depends on it.
type decision struct{ tests, writes variables }

func newAccess(calls map[*syntax.Func]*access) *access {
	return &access{reads: variables{}, writes: variables{}, tests: variables{}, calls: calls}
}

// bodyOf returns the access of a rule's body.
func bodyOf(r *syntax.Rule) *access {
	a := newAccess(map[*syntax.Func]*access{})
	a.stmts(r.Body)
	return a
}

// readBy returns the access of an expression, which may be nil.
func readBy(e syntax.Expr) *access {
	a := newAccess(map[*syntax.Func]*access{})
	a.expr(e)
	return a
}

func (a *access) add(b *access) {
	maps.Copy(a.reads, b.reads)
	maps.Copy(a.writes, b.writes)
	maps.Copy(a.tests, b.tests)
	a.decisions = append(a.decisions, b.decisions...)
}

func (a *access) expr(e syntax.Expr) {
	syntax.InspectExpr(e, func(e syntax.Expr) bool {
		if _, fixed := constant(e); fixed {
			return false
		}
		switch e := e.(type) {
		case *syntax.Ident:
			if alias, ok := e.Decl.(*syntax.AliasDecl); ok {
				a.expr(alias.Value)
			} else if v := stateVariable(e); v != nil {
				a.reads[v] = true
			}
		case *syntax.Cond:
			if c, fixed := constant(e.C); fixed {
				a.expr(map[bool]syntax.Expr{true: e.X, false: e.Y}[c])
				return false
			}
		case *syntax.Call:
			a.call(e.Func, e.Args)
		}
		return true
	})
}

func (a *access) call(f *syntax.Func, args []syntax.Expr) {
	if a.calls[f] == nil { // otherwise it is known, or the call is recursive
		a.calls[f] = newAccess(a.calls)
		a.calls[f].stmts(f.Body)
		// A function's own conditions are merged, or nested calls would multiply them.
		a.calls[f].decisions = merged(a.calls[f].decisions)
	}
	a.add(a.calls[f])
	for i, p := range f.Params {
		if p.Var {
			a.write(args[i])
		}
	}
}

// merged joins the decisions about the same variables.
func merged(all []decision) (joined []decision) {
	for _, d := range all {
		i := slices.IndexFunc(joined, func(other decision) bool { return maps.Equal(other.writes, d.writes) })
		if i < 0 {
			i, joined = len(joined), append(joined, decision{variables{}, d.writes})
		}
		maps.Copy(joined[i].tests, d.tests)
	}
	return joined
}

func (a *access) write(designator syntax.Expr) {
	if v := stateVariable(designator); v != nil {
		a.writes[v] = true
	}
}

func (a *access) stmts(list []syntax.Stmt) {
	for _, s := range list {
		tests, effects := newAccess(a.calls), newAccess(a.calls)
		switch s := s.(type) {
		case *syntax.Assign:
			effects.write(s.Dst)
			if choice, ok := s.Src.(*syntax.Cond); ok {
				tests.expr(choice.C)
			}
			effects.expr(s.Src)
		case *syntax.ClearStmt:
			effects.write(s.X)
		case *syntax.UndefineStmt:
			effects.write(s.X)
		case *syntax.IfStmt:
			for _, clause := range s.Clauses {
				taken, fixed := constant(clause.Cond)
				if tests.expr(clause.Cond); taken || !fixed {
					effects.stmts(clause.Body)
				}
				if taken {
					break
				}
			}
		case *syntax.SwitchStmt:
			tests.expr(s.X)
			for _, body := range possibleCases(s) {
				effects.stmts(body)
			}
		default:
			if f, args := syntax.Callee(s); f != nil {
				effects.call(f, args)
			}
			for _, e := range syntax.StmtExprs(s) {
				effects.expr(e)
			}
			for _, body := range syntax.Bodies(s) {
				effects.stmts(body)
			}
		}
		a.add(tests)
		a.add(effects)
		maps.Copy(a.tests, tests.reads)
		if len(tests.reads) > 0 && len(effects.writes) > 0 {
			a.decisions = append(a.decisions, decision{tests.reads, effects.writes})
		}
	}
}

// possibleCases returns the bodies that a switch can run.
func possibleCases(s *syntax.SwitchStmt) (bodies [][]syntax.Stmt) {
	value, fixed := syntax.ConstValue(s.X)
	for _, c := range s.Cases {
		possible := !fixed || c.Labels == nil
		for _, label := range c.Labels {
			v, known := syntax.ConstValue(label)
			if fixed && known && v == value {
				return append(bodies, c.Body)
			}
			possible = possible || !known
		}
		if possible {
			bodies = append(bodies, c.Body)
		}
	}
	return bodies
}

// constant returns the value of a condition that the constants decide, as in FENCED & x.
func constant(e syntax.Expr) (value, fixed bool) {
	switch e := e.(type) {
	case nil:
		return false, false
	case *syntax.Unary:
		if e.Op == syntax.Not {
			value, fixed = constant(e.X)
			return fixed && !value, fixed
		}
	case *syntax.Binary:
		if e.Op == syntax.And || e.Op == syntax.Or {
			x, fixedX := constant(e.X)
			y, fixedY := constant(e.Y)
			if deciding := e.Op == syntax.Or; fixedX && x == deciding || fixedY && y == deciding {
				return deciding, true
			}
			return fixedX && fixedY && x, fixedX && fixedY
		}
	}
	v, fixed := syntax.ConstValue(e)
	return fixed && v != 0, fixed
}

// stateVariable returns the variable that a designator is part of, or nil if that is a local
// one or a fault's budget.
func stateVariable(designator syntax.Expr) *syntax.VarDecl {
	_, root := syntax.RootOf(designator)
	if v, ok := root.(*syntax.VarDecl); ok && !v.Local && v.Budget == "" {
		return v
	}
	return nil
}
