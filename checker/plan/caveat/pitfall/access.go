package pitfall

import (
	"maps"
	"slices"
	"strings"

	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// code answers what can be read off a model's source, and caches the answers.
type code struct {
	model  *syntax.Model
	roles  map[string][]*syntax.Rule // see hasRole
	bodies map[*syntax.Rule]*access
	calls  map[*syntax.Func]*access

	read     variables // see onlyRecords
	verdicts variables // see observedVariables
}

func newCode(m *syntax.Model) *code {
	return &code{
		model:  m,
		roles:  map[string][]*syntax.Rule{},
		bodies: map[*syntax.Rule]*access{},
		calls:  map[*syntax.Func]*access{},
	}
}

// anyRule reports whether the model has a matching rule.
func (c *code) anyRule(matches func(*syntax.Rule) bool) bool {
	return slices.ContainsFunc(c.model.Rules, matches)
}

// isRule returns a test that matches only r.
func isRule(r *syntax.Rule) func(*syntax.Rule) bool {
	return func(other *syntax.Rule) bool { return other == r }
}

// hasRole reports whether a rule has a role such as "expire", be it declared or inferred.
func (c *code) hasRole(r *syntax.Rule, role string) bool {
	if _, known := c.roles[role]; !known {
		c.roles[role] = roles.Rules(c.model, role)
	}
	return slices.Contains(c.roles[role], r)
}

// delivers reports whether a rule is the arrival of a write at storage. Its role says so, or a
// label of storage such as D1.
func (c *code) delivers(r *syntax.Rule) bool {
	return !isFault(r) && !c.onlyReads(r) && (c.hasRole(r, "deliver") || strings.HasPrefix(r.Ann.Line, "D"))
}

// onlyReads reports whether a rule serves a read, and has no role of a write. It may still change
// storage, which remembers the token of a fenced read.
func (c *code) onlyReads(r *syntax.Rule) bool {
	return c.hasRole(r, "read") && !c.hasRole(r, "deliver") && !c.hasRole(r, "accept") && !c.hasRole(r, "write")
}

// body returns the variables that a rule's body reads and writes.
func (c *code) body(r *syntax.Rule) *access {
	if c.bodies[r] == nil {
		c.bodies[r] = newAccess(c.calls)
		c.bodies[r].stmts(r.Body)
	}
	return c.bodies[r]
}

// reads returns the variables of an expression, which may be nil.
func (c *code) reads(e syntax.Expr) variables {
	a := newAccess(c.calls)
	a.expr(e)
	return a.reads
}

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

func (vs variables) any(matches func(*syntax.VarDecl) bool) bool { return vs.first(matches) != nil }

func (vs variables) has(v *syntax.VarDecl) bool { return vs[v] }

// inStorage reports whether a variable belongs to the storage that the lock protects, and not to the
// lock service or a client.
func inStorage(v *syntax.VarDecl) bool { return v.Owner == syntax.OwnerStorage }

// access says which variables some code uses, in the functions that it calls too. It leaves
// out the code that the values of the constants switch off.
type access struct {
	reads, writes variables
	tests         variables // read by its conditions
	calls         map[*syntax.Func]*access
}

// newAccess returns an empty access. calls caches those of functions, and may be shared.
func newAccess(calls map[*syntax.Func]*access) *access {
	return &access{variables{}, variables{}, variables{}, calls}
}

// expr records the variables that an expression uses.
func (a *access) expr(e syntax.Expr) {
	syntax.InspectExpr(e, func(e syntax.Expr) (descend bool) {
		if _, fixed := syntax.Decided(e); fixed {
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
			holds, fixed := syntax.Decided(e.C)
			if !fixed {
				return true
			}
			if holds {
				a.expr(e.X)
			} else {
				a.expr(e.Y)
			}
			return false
		case *syntax.Call:
			a.call(e.Func, e.Args)
		}
		return true
	})
}

// test records the variables of a condition, both as tested and as read.
func (a *access) test(e syntax.Expr) {
	condition := *a
	condition.reads = a.tests // whatever it reads is tested
	condition.expr(e)
	maps.Copy(a.reads, a.tests)
}

// call records what a function uses. An argument that is passed by reference counts as written.
func (a *access) call(f *syntax.Func, args []syntax.Expr) {
	if a.calls[f] == nil { // otherwise it is known, or the call is recursive
		a.calls[f] = newAccess(a.calls)
		a.calls[f].stmts(f.Body)
	}
	maps.Copy(a.reads, a.calls[f].reads)
	maps.Copy(a.writes, a.calls[f].writes)
	maps.Copy(a.tests, a.calls[f].tests)
	for i, p := range f.Params {
		if p.Var {
			a.write(args[i])
		}
	}
}

// write records an assignment to a state variable, or to a part of one.
func (a *access) write(designator syntax.Expr) {
	if v := stateVariable(designator); v != nil {
		a.writes[v] = true
	}
}

// stmts records the variables that some statements use.
func (a *access) stmts(list []syntax.Stmt) {
	for _, s := range list {
		switch s := s.(type) {
		case *syntax.Assign:
			a.write(s.Dst)
			if choice, ok := s.Src.(*syntax.Cond); ok {
				a.test(choice.C)
			}
			a.expr(s.Src)
		case *syntax.ClearStmt:
			a.write(s.X)
		case *syntax.UndefineStmt:
			a.write(s.X)
		case *syntax.IfStmt:
			a.ifStmt(s)
		case *syntax.SwitchStmt:
			a.test(s.X)
			for _, body := range syntax.PossibleBodies(s) {
				a.stmts(body)
			}
		default:
			if f, args := syntax.Callee(s); f != nil {
				a.call(f, args)
			}
			for _, e := range syntax.StmtExprs(s) {
				a.expr(e)
			}
			for _, body := range syntax.Bodies(s) {
				a.stmts(body)
			}
		}
	}
}

// ifStmt records the conditions of an if statement, and the clauses that the constants do not rule out.
func (a *access) ifStmt(s *syntax.IfStmt) {
	for _, clause := range s.Clauses {
		a.test(clause.Cond)
		alwaysTaken, fixed := syntax.Decided(clause.Cond)
		if alwaysTaken || !fixed {
			a.stmts(clause.Body)
		}
		if alwaysTaken {
			return
		}
	}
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

func conjuncts(e syntax.Expr) []syntax.Expr { return operands(syntax.And, e) }

// operands splits a chain such as a & b & c. A nil expression has none.
func operands(op syntax.Op, e syntax.Expr) []syntax.Expr {
	if e == nil {
		return nil
	}
	if b, ok := e.(*syntax.Binary); ok && b.Op == op {
		return append(operands(op, b.X), operands(op, b.Y)...)
	}
	return []syntax.Expr{e}
}

// join is the opposite of operands. It skips nil parts, and its result is only for printing.
func join(op syntax.Op, parts ...syntax.Expr) (e syntax.Expr) {
	for _, part := range parts {
		if e == nil {
			e = part
		} else if part != nil {
			e = &syntax.Binary{Op: op, X: e, Y: part}
		}
	}
	return e
}

func negation(e syntax.Expr) syntax.Expr {
	if not, ok := e.(*syntax.Unary); ok && not.Op == syntax.Not {
		return not.X
	}
	return &syntax.Unary{Op: syntax.Not, X: e}
}
