package pitfall

import (
	"maps"
	"slices"

	"lockcheck/model/murphi/syntax"
)

// Inert is an invariant that cannot fail under any parameters or faults: it is constant, or no
// rule changes a variable that records the run for it. Rewriting a rule easily has that effect.
//
// This is read off the source, because in a correct lock no search sees such a variable change.
type Inert struct {
	Property *syntax.Rule
	Variable *syntax.VarDecl // nil if the invariant is constant
}

// inert finds the checked invariants that cannot fail.
func (c *code) inert(checked []string) (all []Inert) {
	changeable := changeableVariables(c.model)
	for _, p := range c.invariants(checked) {
		if value, known := literal(p.Expr); known && value != 0 {
			all = append(all, Inert{Property: p})
		} else if v := c.unchangedRecord(p, changeable); v != nil {
			all = append(all, Inert{p, v})
		}
	}
	return all
}

// unchangedRecord returns a variable that has to change for an invariant to fail and cannot, or nil.
func (c *code) unchangedRecord(invariant *syntax.Rule, changeable variables) *syntax.VarDecl {
	read := c.reads(invariant.Expr)
	if len(read) > 0 && !read.any(changeable.has) {
		return read.first(read.has)
	}

	// In `if turn < last_writer then stale := true`, last_writer records the run too.
	tested := variables{}
	for _, r := range c.model.Rules {
		setsHistory := c.body(r).writes.any(func(v *syntax.VarDecl) bool { return read[v] && v.History })
		if setsHistory {
			maps.Copy(tested, c.body(r).tests)
		}
	}
	return tested.first(func(v *syntax.VarDecl) bool {
		return !changeable[v] && !read[v] && v.Owner == syntax.OwnerEnvironment
	})
}

// changeableVariables returns those to which some rule may give another value than the first.
func changeableVariables(m *syntax.Model) variables {
	initial := assignmentsOf(m.Starts)
	changeable := variables{}
	for v, later := range assignmentsOf(m.Rules).values {
		restoresInitialValue := later.isLiteral && later == initial.values[v]
		if !restoresInitialValue {
			changeable[v] = true
		}
	}
	return changeable
}

// assignedValue is the one literal that some code assigns to a variable, if there is only one.
type assignedValue struct {
	isLiteral bool
	value     int64
}

// assignments holds what some rules assign under any parameters, in the functions that they call too.
type assignments struct {
	values  map[*syntax.VarDecl]assignedValue
	visited map[*syntax.Func]bool
}

func assignmentsOf(rules []*syntax.Rule) assignments {
	a := assignments{map[*syntax.VarDecl]assignedValue{}, map[*syntax.Func]bool{}}
	for _, r := range rules {
		a.visit(r.Body)
	}
	return a
}

// add records an assignment. A variable keeps a literal value only while all its assignments agree.
func (a assignments) add(designator syntax.Expr, value assignedValue) {
	v := stateVariable(designator)
	if v == nil {
		return
	}

	// A part of an array or record may start out undefined, although another has this value.
	whole := designator.Of() == v.Type
	earlier, seen := a.values[v]
	if !whole || seen && earlier != value {
		value = assignedValue{}
	}
	a.values[v] = value
}

// visit records the assignments of some statements, and of the functions that they call.
func (a assignments) visit(body []syntax.Stmt) {
	for _, s := range body {
		switch s := s.(type) {
		case *syntax.Assign:
			value, known := literal(s.Src)
			a.add(s.Dst, assignedValue{known, value})
		case *syntax.ClearStmt:
			a.add(s.X, assignedValue{})
		case *syntax.UndefineStmt:
			a.add(s.X, assignedValue{})
		}

		a.visitCall(s)
		for _, e := range syntax.StmtExprs(s) {
			syntax.InspectExpr(e, func(e syntax.Expr) bool {
				a.visitCall(e)
				return true
			})
		}
		for _, nested := range liveBodies(s) {
			a.visit(nested)
		}
	}
}

// visitCall records the assignments of the function that n calls, if n is a call. An argument that
// is passed by reference may get any value.
func (a assignments) visitCall(n syntax.Node) {
	f, args := syntax.Callee(n)
	if f == nil {
		return
	}
	for i, p := range f.Params {
		if p.Var {
			a.add(args[i], assignedValue{})
		}
	}
	if !a.visited[f] {
		a.visited[f] = true
		a.visit(f.Body)
	}
}

// liveBodies returns the bodies of a statement, without those behind a condition such as `if false`.
func liveBodies(s syntax.Stmt) (bodies [][]syntax.Stmt) {
	branches, ok := s.(*syntax.IfStmt)
	if !ok {
		return syntax.Bodies(s)
	}
	for _, clause := range branches.Clauses {
		value, known := literal(clause.Cond)
		if !known {
			bodies = append(bodies, clause.Body)
		} else if value != 0 {
			return append(bodies, clause.Body)
		}
	}
	return bodies
}

// literal returns the value of an expression that its literals decide, as in `true | stale`.
// Unlike [constant], it takes a named constant as unknown, because that may follow a parameter.
func literal(e syntax.Expr) (value int64, known bool) {
	switch e := e.(type) {
	case *syntax.Int:
		return e.Value, true
	case *syntax.Ident:
		if member, ok := e.Decl.(*syntax.EnumMember); ok {
			return member.Index, true
		}
	case *syntax.Quant:
		if e.Var.TypeExpr != nil { // a type is never empty, but a range may be
			return literal(e.Body)
		}
	case *syntax.Unary:
		if x, known := literal(e.X); known && e.Op == syntax.Not {
			return 1 - x, true
		}
	case *syntax.Binary:
		return literalBinary(e)
	}
	return 0, false
}

// literalBinary is [literal] for a binary operation. One operand can decide &, | and ->.
func literalBinary(e *syntax.Binary) (value int64, known bool) {
	if e.Op == syntax.Implies {
		return literal(join(syntax.Or, negation(e.X), e.Y))
	}

	var values []int64
	for _, operand := range []syntax.Expr{e.X, e.Y} {
		if value, known := literal(operand); known {
			values = append(values, value)
		}
	}
	switch {
	case e.Op == syntax.Or && slices.Contains(values, 1):
		return 1, true
	case e.Op == syntax.And && slices.Contains(values, 0):
		return 0, true
	case len(values) < 2:
		return 0, false
	case e.Op == syntax.Or || e.Op == syntax.And:
		return values[0], true
	}
	return syntax.ConstValue(e)
}
