package relevance

import (
	"cmp"
	"math/bits"

	"lockcheck/model/murphi/syntax"
)

// values is a set of small integers or enum indices. The zero set belongs to a
// variable that has not been assigned.
type values uint64

const (
	isFalse values = 1 << 0
	isTrue  values = 1 << 1
	unknown        = ^values(0) // any value, also one outside 0..62
)

func only(n int64) values {
	if n < 0 || n > 62 {
		return unknown
	}
	return 1 << n
}

func (v values) single() bool { return bits.OnesCount64(uint64(v)) == 1 }

func truth(b bool) values {
	if b {
		return isTrue
	}
	return isFalse
}

func not(v values) values { return v&isFalse<<1 | v&isTrue>>1 }

func or(x, y values) values { return (x|y)&isTrue | x&y&isFalse }

func equal(x, y values) values {
	if x&y == 0 || x == y && x.single() {
		return truth(x == y)
	}
	return isFalse | isTrue
}

// eval returns the values that e, which may be nil, can have. If there is only
// one and e has no side effect, the reads of the subject within e do not count.
func (a *analysis) eval(e syntax.Expr) values {
	before, effects := a.reads, a.effects
	v := cmp.Or(a.expr(e), unknown)
	if v.single() && a.effects == effects {
		a.reads = before
	}
	return v
}

func (a *analysis) expr(e syntax.Expr) values {
	switch e := e.(type) {
	case *syntax.Int:
		return only(e.Value)
	case *syntax.Ident:
		switch d := e.Decl.(type) {
		case *syntax.EnumMember:
			return only(d.Index)
		case *syntax.ConstDecl:
			return a.constant(d)
		case *syntax.AliasDecl:
			return a.summarise(d, func() { a.current.result = a.eval(d.Value) }).result
		}
		return a.load(e)
	case *syntax.FieldExpr, *syntax.IndexExpr:
		return a.load(e)
	case *syntax.IsUndefined:
		a.cell(e.X)
	case *syntax.Unary:
		if x := a.eval(e.X); e.Op == syntax.Not {
			return not(x)
		}
	case *syntax.Binary:
		return a.binary(e)
	case *syntax.Cond:
		switch a.eval(e.C) {
		case isTrue:
			return a.eval(e.X)
		case isFalse:
			return a.eval(e.Y)
		}
		return a.eval(e.X) | a.eval(e.Y)
	case *syntax.Quant:
		a.quantifier(e.Var)
		return a.eval(e.Body) | truth(e.All) // the range may be empty
	case *syntax.Call:
		return a.call(e.Func, e.Args)
	case nil:
	default:
		a.opaque()
	}
	return unknown
}

func (a *analysis) binary(e *syntax.Binary) values {
	x := a.eval(e.X)
	if e.Op == syntax.Implies {
		x = not(x)
	}
	switch e.Op {
	case syntax.And:
		if x == isFalse {
			return x
		}
		return not(or(not(x), not(a.eval(e.Y))))
	case syntax.Or, syntax.Implies:
		if x == isTrue {
			return x
		}
		return or(x, a.eval(e.Y))
	case syntax.Eq:
		return equal(x, a.eval(e.Y))
	case syntax.Ne:
		return not(equal(x, a.eval(e.Y)))
	}
	a.eval(e.Y)
	return unknown
}

func (a *analysis) constant(c *syntax.ConstDecl) values {
	if c == a.subject {
		a.reads++
		return unknown
	}
	if n, ok := a.Constants[c]; ok {
		return only(n)
	}
	return a.summarise(c, func() { a.current.result = a.eval(c.Value) }).result
}

// load returns the values of a designator.
func (a *analysis) load(e syntax.Expr) values {
	v := a.cells[a.cell(e)]
	if !e.Of().Simple() { // whole arrays and records are not tracked
		return unknown
	}
	return v
}

// cell visits the indices of a designator and returns its key in a.cells.
func (a *analysis) cell(e syntax.Expr) any {
	switch e := e.(type) {
	case *syntax.Ident:
		if alias, ok := e.Decl.(*syntax.AliasDecl); ok {
			return a.cell(alias.Value)
		}
		return e.Decl
	case *syntax.FieldExpr:
		a.cell(e.X)
		return e.Name
	case *syntax.IndexExpr:
		a.eval(e.Index)
		return a.cell(e.X)
	}
	a.eval(e)
	return nil
}

func (a *analysis) call(f *syntax.Func, args []syntax.Expr) values {
	for i, param := range f.Params {
		a.store(param, a.eval(args[i]))
		if param.Var {
			a.store(a.cell(args[i]), unknown)
		}
	}
	s := a.summarise(f, func() {
		for _, param := range f.Params {
			a.typeExpr(param.TypeExpr)
		}
		a.typeExpr(f.Result)
		a.declarations(f.Locals)
		a.block(f.Body)
	})
	if !f.Pure {
		a.effects++
	}
	if !s.done { // a recursive call
		return unknown
	}
	return s.result
}

// summarise runs visit once per pass for each key, and counts one read of the
// subject for every use of a key that depends on it.
func (a *analysis) summarise(key any, visit func()) *summary {
	s := a.calls[key]
	if s == nil {
		s = &summary{}
		a.calls[key] = s
		caller, before, effects := a.current, a.reads, a.effects
		a.current = s
		visit()
		s.depends, s.effects, s.done = a.reads > before, a.effects > effects, true
		a.current, a.reads = caller, before
	}
	if s.effects {
		a.effects++
	}
	if s.depends {
		a.reads++
	}
	return s
}
