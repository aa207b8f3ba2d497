package typecheck

import (
	"math"

	"lockcheck/model/murphi/internal/diag"
	"lockcheck/model/murphi/syntax"
)

// maxAliasSize bounds the nodes of an alias after nested aliases are expanded,
// since the analyses expand them.
const maxAliasSize = 10_000

// setType records the type of any expression.
func setType(e syntax.Expr, t *syntax.Type) { e.(interface{ SetType(*syntax.Type) }).SetType(t) }

// expr resolves and types e.
func (c *checker) expr(e syntax.Expr) {
	setType(e, c.typeOf(e))
}

// boolean resolves e and requires a boolean.
func (c *checker) boolean(e syntax.Expr, what string) {
	c.expr(e)
	if t := e.Of(); t != syntax.Boolean && t != invalid {
		c.Errorf(e, "type", "compare it with something", "%s must be a boolean, not a %s", what, t)
	}
}

func (c *checker) typeOf(e syntax.Expr) *syntax.Type {
	switch e := e.(type) {
	case *syntax.Int:
		return syntax.IntegerType
	case *syntax.Ident:
		return c.identType(e)
	case *syntax.FieldExpr:
		return c.fieldType(e)
	case *syntax.IndexExpr:
		return c.indexType(e)
	case *syntax.Unary:
		return c.unaryType(e)
	case *syntax.Binary:
		return c.binaryType(e)
	case *syntax.Cond:
		return c.condType(e)
	case *syntax.Quant:
		c.push()
		c.quantifier(e.Var)
		c.boolean(e.Body, "the body of a quantifier")
		c.pop()
		return syntax.Boolean
	case *syntax.Call:
		f := c.call(e, e.Name, e.Args)
		if e.Func = f; f == nil {
			return invalid
		}
		if f.Result == nil {
			c.Errorf(e, "type", "call it as a statement", "%s is a procedure and has no value", f.Name)
			return invalid
		}
		return f.ResultType
	case *syntax.IsUndefined:
		c.expr(e.X)
		if t := e.X.Of(); t == invalid {
			return syntax.Boolean
		} else if _, root := syntax.RootOf(e.X); root == nil {
			c.Errorf(e.X, "type", "", "isundefined takes a variable, parameter or part of one")
		} else if !t.Simple() {
			c.Errorf(e.X, "type", "test one of its fields or elements", "isundefined takes a single value, not a %s", t)
		}
		return syntax.Boolean
	}
	return invalid
}

func (c *checker) identType(e *syntax.Ident) *syntax.Type {
	n := c.lookup(e.Name)
	switch d := n.(type) {
	case *syntax.ConstDecl:
		e.Decl = d
		return d.Type
	case *syntax.EnumMember:
		e.Decl = d
		return d.Type
	case *syntax.VarDecl:
		e.Decl = d
		return d.Type
	case *syntax.Param:
		e.Decl = d
		return d.Type
	case *syntax.Quantifier:
		e.Decl = d
		return d.Type
	case *syntax.AliasDecl:
		e.Decl = d
		return d.Value.Of()
	}
	c.unknown(e, e.Name, "value")
	return invalid
}

func (c *checker) fieldType(e *syntax.FieldExpr) *syntax.Type {
	c.expr(e.X)
	t := e.X.Of()
	if t == invalid {
		return invalid
	}
	if t.Kind != syntax.Record {
		c.Errorf(e, "type", "", "%s is a %s and has no fields", syntax.PrintExpr(e.X), t)
		return invalid
	}
	var names []string
	for i, f := range t.Fields {
		if f.Name == e.Name {
			e.Field = i
			return f.Type
		}
		names = append(names, f.Name)
	}
	c.Errorf(e, "name", diag.DidYouMean(e.Name, names), "%s has no field %s", t, e.Name)
	return invalid
}

func (c *checker) indexType(e *syntax.IndexExpr) *syntax.Type {
	c.expr(e.X)
	c.expr(e.Index)
	t, i := e.X.Of(), e.Index.Of()
	if t == invalid {
		return invalid
	}
	if t.Kind != syntax.Array {
		c.Errorf(e, "type", "", "%s is a %s, not an array", syntax.PrintExpr(e.X), t)
		return invalid
	}
	if !c.assignable(e.Index, t.Index, i) {
		c.Errorf(e.Index, "type", "", "%s is indexed by %s, not by a %s", syntax.PrintExpr(e.X), t.Index, i)
	} else {
		c.warnOutOfRange(e.Index, t.Index, "index")
	}
	return t.Elem
}

// warnOutOfRange warns about a constant outside the range of its destination.
func (c *checker) warnOutOfRange(e syntax.Expr, t *syntax.Type, what string) {
	if t.Kind != syntax.Range {
		return
	}
	if v, err := syntax.Fold(e); err == nil && (v < t.Lo || v > t.Hi) {
		c.Warnf(e, "range", "", "the %s %d is outside %d..%d: this fails whenever it runs", what, v, t.Lo, t.Hi)
	}
}

func (c *checker) unaryType(e *syntax.Unary) *syntax.Type {
	if e.Op == syntax.Not {
		c.boolean(e.X, "the operand of !")
		return syntax.Boolean
	}
	c.expr(e.X)
	if t := e.X.Of(); !t.Numeric() {
		c.Errorf(e.X, "type", "", "only a number can be negated, not a %s", t)
		return invalid
	}
	return syntax.IntegerType
}

func (c *checker) binaryType(e *syntax.Binary) *syntax.Type {
	c.expr(e.X)
	c.expr(e.Y)
	x, y := e.X.Of(), e.Y.Of()
	if x == invalid || y == invalid {
		return resultOf(e.Op)
	}
	// & and | are logical between booleans and bitwise between numbers.
	if x.Numeric() && e.Op == syntax.And {
		e.Op = syntax.BitAnd
	} else if x.Numeric() && e.Op == syntax.Or {
		e.Op = syntax.BitOr
	}
	switch e.Op {
	case syntax.Implies, syntax.Or, syntax.And:
		c.requireBoolean(e.X, "the left operand")
		c.requireBoolean(e.Y, "the right operand")
	case syntax.Eq, syntax.Ne:
		if !c.assignable(e, x, y) {
			c.Errorf(e, "type", c.mismatchHint(x, y), "a %s cannot be compared with a %s", x, y)
		}
	case syntax.Lt, syntax.Le, syntax.Ge, syntax.Gt:
		if !x.Numeric() || !y.Numeric() {
			c.Errorf(e, "type", orderHint(x, y), "only numbers are ordered; the operands are a %s and a %s", x, y)
		}
	default:
		if !x.Numeric() || !y.Numeric() {
			c.Errorf(e, "type", orderHint(x, y), "arithmetic needs numbers; the operands are a %s and a %s", x, y)
			return invalid
		}
		if mint := mintedType(e); mint != nil {
			return mint
		}
	}
	return resultOf(e.Op)
}

func (c *checker) requireBoolean(e syntax.Expr, what string) {
	if t := e.Of(); t != syntax.Boolean {
		c.Errorf(e, "type", "compare it with something", "%s must be a boolean, not a %s", what, t)
	}
}

// mintedType returns the ordinal type that e mints, if e is `v + 1` of a v of
// such a type.
func mintedType(e *syntax.Binary) *syntax.Type {
	if one, ok := e.Y.(*syntax.Int); ok && e.Op == syntax.Add && one.Value == 1 && e.X.Of().Ordinal {
		return e.X.Of()
	}
	return nil
}

func resultOf(op syntax.Op) *syntax.Type {
	switch op {
	case syntax.Implies, syntax.Or, syntax.And, syntax.Lt, syntax.Le, syntax.Eq, syntax.Ne, syntax.Ge, syntax.Gt:
		return syntax.Boolean
	}
	return syntax.IntegerType
}

// orderHint explains why scalarset values have no order and no arithmetic.
func orderHint(x, y *syntax.Type) string {
	if x.Kind == syntax.Scalarset || y.Kind == syntax.Scalarset {
		return "values of a scalarset are interchangeable: if they had an order or numbers, renaming them would change what the model does"
	}
	return ""
}

// mismatchHint explains the less obvious mismatches.
func (c *checker) mismatchHint(x, y *syntax.Type) string {
	switch {
	case x.Kind == syntax.Scalarset && y.Kind == syntax.Scalarset:
		return "each scalarset declaration is a type of its own"
	case x.Kind == syntax.Scalarset && y.Numeric() || y.Kind == syntax.Scalarset && x.Numeric():
		return "values of a scalarset are interchangeable and have no numbers: a literal would single one of them out"
	case x.Kind == syntax.Scalarset && y.Kind == syntax.Enum || y.Kind == syntax.Scalarset && x.Kind == syntax.Enum:
		return "for \"nobody\", write `undefine x` and test it with `isundefined(x)`"
	}
	return ""
}

func (c *checker) condType(e *syntax.Cond) *syntax.Type {
	c.boolean(e.C, "the condition of ? :")
	c.expr(e.X)
	c.expr(e.Y)
	x, y := e.X.Of(), e.Y.Of()
	switch {
	case x == y:
		return x
	case x == invalid || y == invalid:
		return invalid
	case !c.assignable(e, x, y):
		c.Errorf(e, "type", c.mismatchHint(x, y), "the branches of ? : differ: a %s and a %s", x, y)
		return invalid
	case !x.Numeric():
		return x
	case x.Ordinal:
		return x
	case y.Ordinal:
		return y
	}
	return syntax.IntegerType
}

// quantifier resolves the variable of a loop, quantifier or ruleset and
// declares it in the present scope.
func (c *checker) quantifier(q *syntax.Quantifier) {
	if q.TypeExpr != nil {
		if q.Type = c.typeExpr(q.TypeExpr); !q.Type.Simple() {
			c.Errorf(q, "type", "use a range, an enum or a scalarset", "%s cannot range over a %s", q.Name, q.Type)
			q.Type = invalid
		}
		c.declare(q.Name, q)
		return
	}
	by, byConst := int64(1), true
	for _, e := range []syntax.Expr{q.From, q.To, q.By} {
		if e == nil {
			continue
		}
		c.expr(e)
		if t := e.Of(); !t.Numeric() {
			c.Errorf(e, "type", "", "the bounds of %s must be numbers; this is a %s", q.Name, t)
		}
	}
	if q.By != nil {
		v, err := syntax.Fold(q.By)
		if by, byConst = v, err == nil; byConst && by == 0 {
			c.Errorf(q.By, "type", "", "with step 0 the loop never ends")
		}
	}
	q.Type = &syntax.Type{Kind: syntax.Range, Lo: math.MinInt64, Hi: math.MaxInt64}
	from, err1 := syntax.Fold(q.From)
	to, err2 := syntax.Fold(q.To)
	if err1 == nil && err2 == nil {
		if byConst && (from < to && by < 0 || from > to && by > 0) {
			c.Errorf(q, "type", "", "from %d by %d never reaches %d", from, by, to)
		}
		q.Type.Lo, q.Type.Hi = min(from, to), max(from, to)
	} else if q.By == nil {
		c.info.Stepless = append(c.info.Stepless, q)
	}
	c.declare(q.Name, q)
}

// call resolves a call's function and arguments. It returns nil if the function
// is unknown.
func (c *checker) call(at syntax.Node, name string, args []syntax.Expr) *syntax.Func {
	for _, a := range args {
		if c.isUndefinedValue(a) {
			setType(a, invalid) // until its parameter gives it one
		} else {
			c.expr(a)
		}
	}
	f, ok := c.lookup(name).(*syntax.Func)
	if !ok {
		c.unknown(at, name, "function")
		return nil
	}
	if len(args) != len(f.Params) {
		c.Errorf(at, "type", "", "%s takes %s, not %d", name, plural(len(f.Params), "argument"), len(args))
		return f
	}
	for i, p := range f.Params {
		c.argument(args[i], p, name)
	}
	return f
}

func (c *checker) argument(a syntax.Expr, p *syntax.Param, name string) {
	if c.isUndefinedValue(a) {
		c.undefinedArgument(a.(*syntax.Ident), p, name)
		return
	}
	t := a.Of()
	if t == invalid || p.Type == invalid {
		return
	}
	if !c.assignable(a, p.Type, t) {
		c.Errorf(a, "type", c.mismatchHint(p.Type, t), "parameter %s of %s is a %s; this is a %s", p.Name, name, p.Type, t)
		return
	}
	if !p.Var {
		c.warnOutOfRange(a, p.Type, "argument")
		return
	}
	if why := readOnly(a); why != "" {
		c.Errorf(a, "type", "pass a variable", "%s may change its parameter %s, but %s", name, p.Name, why)
	} else if p.Type.Kind == syntax.Range && !c.identical(a, p.Type, t) {
		c.Errorf(a, "type", "give both the same type", "parameter %s of %s is changed in place and is a %s; this is a %s", p.Name, name, p.Type, t)
	}
}

// readOnly says why e cannot be changed, or "".
func readOnly(e syntax.Expr) string {
	id, root := syntax.RootOf(e)
	switch d := root.(type) {
	case *syntax.VarDecl, *syntax.Quantifier:
		return ""
	case *syntax.Param:
		if d.Var {
			return ""
		}
		return "parameter " + id.Name + " is read-only (declare it with var)"
	}
	return "this is not a variable"
}

// exprSize counts the nodes of e with its aliases expanded.
func exprSize(e syntax.Expr, known map[*syntax.AliasDecl]int) int {
	n := 0
	syntax.InspectExpr(e, func(e syntax.Expr) bool {
		n++
		if id, ok := e.(*syntax.Ident); ok {
			if a, ok := id.Decl.(*syntax.AliasDecl); ok {
				n += known[a]
			}
		}
		return n <= maxAliasSize
	})
	return n
}
