package murphi

import "slices"

// maxFacts bounds what is remembered to be defined, and the work to find it.
const maxFacts = 200

// factsOf returns designators that are defined once e has evaluated to value.
// The result has no spare capacity, so appending to it copies.
func (c *checker) factsOf(e Expr, value bool) []Expr {
	f := &c.finder
	f.facts, f.left = f.facts[:0], 10*maxFacts
	f.find(e, value, func(d Expr) Expr { return d })
	return slices.Clip(slices.Clone(slices.DeleteFunc(f.facts, c.defined.untracked)))
}

// factFinder collects facts until there is nothing left to spend.
type factFinder struct {
	facts []Expr
	left  int
}

// find looks at e. as translates a designator to where factsOf was asked; it
// gives nil if it means nothing there.
func (f *factFinder) find(e Expr, value bool, as func(Expr) Expr) {
	if f.left--; f.left < 0 || len(f.facts) >= maxFacts {
		return
	}
	switch x := e.(type) {
	case *IsUndefined:
		if !value {
			f.add(as(x.X))
		}
	case *Unary:
		if x.Op == Not {
			f.find(x.X, !value, as)
		}
	case *Binary:
		switch {
		case x.Op == And && value, x.Op == Or && !value:
			f.find(x.X, value, as)
			f.find(x.Y, value, as)
		case x.Op == Implies && !value:
			f.find(x.X, true, as)
			f.find(x.Y, false, as)
		case (x.Op == Eq || x.Op == Ne) && x.X.Of() == Boolean:
			equal := value == (x.Op == Eq)
			f.compared(x.X, x.Y, equal, as)
			f.compared(x.Y, x.X, equal, as)
		case x.Op != And && x.Op != Or && x.Op != Implies:
			f.find(x.X, value, as)
			f.find(x.Y, value, as)
		}
	case *Ident, *FieldExpr, *IndexExpr:
		if isPlace(e) {
			f.add(as(e)) // it was read
		}
	case *Call:
		f.call(x, value, as)
	}
}

func (f *factFinder) add(d Expr) {
	if d != nil {
		f.facts = append(f.facts, d)
	}
}

// call looks into functions that only return an expression.
func (f *factFinder) call(x *Call, value bool, as func(Expr) Expr) {
	if len(x.Func.Body) != 1 || !x.Func.Pure {
		return
	}
	ret, ok := x.Func.Body[0].(*ReturnStmt)
	if !ok || ret.X == nil {
		return
	}
	f.find(ret.X, value, func(d Expr) Expr {
		if d = substitute(d, x.Func, x.Args); d == nil {
			return nil
		}
		return as(d)
	})
}

// compared adds the facts of boolean e, which was compared with other. Unless
// other is constant the value of e is unknown, so a fact must follow from both.
func (f *factFinder) compared(e, other Expr, equal bool, as func(Expr) Expr) {
	if v, ok := ConstValue(other); ok {
		f.find(e, (v != 0) == equal, as)
		return
	}
	start := len(f.facts)
	f.find(e, true, as)
	middle := len(f.facts)
	f.find(e, false, as)
	common := slices.DeleteFunc(f.facts[start:middle], func(d Expr) bool { return !known(f.facts[middle:], d) })
	f.facts = f.facts[:start+len(common)]
}
