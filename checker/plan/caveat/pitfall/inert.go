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
	Uncalled *syntax.Func    // a procedure that would change the variable, but that nothing calls; or nil
}

// inert finds the checked invariants that cannot fail.
func (c *code) inert(checked []string) (all []Inert) {
	inRules := assignmentsOf(c.model.Rules)
	changeable := changeableVariables(c.model, inRules)
	for _, p := range c.invariants(checked) {
		if isTautology(p.Expr) {
			all = append(all, Inert{Property: p})
		} else if v := c.unchangedRecord(p, inRules, changeable); v != nil {
			all = append(all, Inert{p, v, c.uncalledSetter(v, inRules)})
		}
	}
	return all
}

// uncalledSetter returns a procedure that assigns v, and that neither a rule nor a start state calls.
func (c *code) uncalledSetter(v *syntax.VarDecl, inRules assignments) *syntax.Func {
	atStart := assignmentsOf(c.model.Starts)
	for _, f := range c.model.Funcs {
		body := newAccess(c.calls)
		body.stmts(f.Body)
		if body.writes[v] && !inRules.visited[f] && !atStart.visited[f] {
			return f
		}
	}
	return nil
}

// unchangedRecord returns a variable that has to change for an invariant to fail and cannot, or nil.
func (c *code) unchangedRecord(invariant *syntax.Rule, inRules assignments, changeable variables) *syntax.VarDecl {
	read := c.reads(invariant.Expr)
	if len(read) > 0 && !read.any(changeable.has) {
		return read.first(read.has)
	}

	// In `if turn < last_writer then stale := true`, last_writer records the run too.
	deciding := variables{}
	for v := range read {
		if !v.History {
			continue
		}
		for _, e := range inRules.decidedBy[v] {
			maps.Copy(deciding, c.reads(e))
		}
	}
	return deciding.first(func(v *syntax.VarDecl) bool {
		// A boolean or an enum that only the start state sets describes the setup, as remote[c] does.
		isRecord := v.Owner == syntax.OwnerEnvironment && elementType(v.Type).Kind != syntax.Enum
		return isRecord && !changeable[v] && !read[v]
	})
}

// elementType returns the type of the values in an array of any depth, or else t itself.
func elementType(t *syntax.Type) *syntax.Type {
	for t.Kind == syntax.Array {
		t = t.Elem
	}
	return t
}

// changeableVariables returns the variables to which some rule may give another value than the first.
func changeableVariables(m *syntax.Model, inRules assignments) variables {
	initial := assignmentsOf(m.Starts)
	inProperties := assignmentsOf(m.Properties)

	changeable := variables{}
	for v, later := range inRules.values {
		restoresInitialValue := later.isLiteral && later == initial.values[v]

		// A start state may skip its assignment, or set only a part of an array.
		mayBeUndefined := inRules.undefinedIsUsed[v] || inProperties.undefinedIsUsed[v]
		if mayBeUndefined || !restoresInitialValue {
			changeable[v] = true
		}
	}
	return changeable
}

// literal returns the value of an expression that its literals decide, as in `true | stale`.
// Unlike syntax.Decided, it takes a named constant as unknown, because that may follow a parameter.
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
	case *syntax.Call:
		return literalResult(e.Func)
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

// literalResult returns the result of a function whose body starts with a statement such as
// `return true`. It follows no further call, because that may be recursive.
func literalResult(f *syntax.Func) (value int64, known bool) {
	if len(f.Body) == 0 {
		return 0, false
	}
	first, returns := f.Body[0].(*syntax.ReturnStmt)
	if !returns {
		return 0, false
	}
	if name, ok := first.X.(*syntax.Ident); ok {
		return literal(name)
	}
	return 0, false
}
