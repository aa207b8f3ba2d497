package murphi

import "slices"

// maxConstraints bounds the constraints in force at one point; the oldest are dropped.
const maxConstraints = 32

// constraint bounds the value of an expression, as `n < 2` bounds n.
type constraint struct {
	expr   Expr
	lo, hi int64
}

// narrowed returns a copy of c whose intervals take guards and conditions into
// account: inside `if n < 2`, n + 1 is at most 2. This costs a pass over the
// model, so callers use it only to confirm a finding.
func (c *checker) narrowed() *checker {
	result := *c
	result.intervals, result.mayFails = map[Expr][2]int64{}, map[failKey]*doubt{}
	n := narrower{base: c, result: &result}
	for _, f := range c.model.Funcs {
		n.stmts(f.Body, nil)
	}
	for _, r := range c.model.allRules() {
		n.expr(r.Guard, nil)
		n.expr(r.Expr, nil)
		n.stmts(r.Body, n.assume(r.Guard, true, nil))
	}
	return &result
}

// narrower records the interval of each expression that a constraint bounds.
type narrower struct{ base, result *checker }

func (n narrower) stmts(list []Stmt, known []constraint) {
	for _, s := range list {
		known = n.stmt(s, known)
	}
}

// stmt returns the constraints that hold after s.
func (n narrower) stmt(s Stmt, known []constraint) []constraint {
	exprs := stmtExprs(s)
	if slices.ContainsFunc(exprs, func(e Expr) bool { return changes(e) != nil }) {
		for _, body := range bodies(s) {
			n.stmts(body, nil)
		}
		return nil
	}
	switch s := s.(type) {
	case *IfStmt:
		return n.ifStmt(s, known)
	case *WhileStmt:
		known = n.surviving(known, s)
	}
	for _, e := range exprs {
		n.expr(e, known)
	}
	after := n.surviving(known, s)
	if _, loop := s.(*ForStmt); loop {
		known = after
	}
	for _, body := range bodies(s) {
		n.stmts(body, known)
	}
	return after
}

func (n narrower) ifStmt(s *IfStmt, known []constraint) []constraint {
	otherwise := known
	for _, cl := range s.Clauses {
		n.expr(cl.Cond, otherwise)
		n.stmts(cl.Body, n.assume(cl.Cond, true, otherwise))
		otherwise = n.assume(cl.Cond, false, otherwise)
	}
	if leaves(s) {
		known = otherwise
	}
	return n.surviving(known, s)
}

// surviving returns the constraints that read nothing which s may write.
func (n narrower) surviving(known []constraint, s Stmt) []constraint {
	if len(known) == 0 {
		return nil
	}
	accesses := n.base.effectOf([]Stmt{s}).accesses
	overwritten := func(read access) bool {
		return slices.ContainsFunc(accesses, func(a access) bool { return a.write != noWrite && !a.apart(read, nil) })
	}
	return slices.DeleteFunc(slices.Clone(known), func(k constraint) bool {
		reads := n.base.effectOf([]Stmt{&ReturnStmt{X: k.expr}}).accesses
		return slices.ContainsFunc(reads, overwritten)
	})
}

// expr narrows e, which may be nil, and its operands.
func (n narrower) expr(e Expr, known []constraint) {
	switch x := e.(type) {
	case nil, *Int:
		return
	case *Cond:
		n.expr(x.C, known)
		n.expr(x.X, n.assume(x.C, true, known))
		n.expr(x.Y, n.assume(x.C, false, known))
	case *Binary:
		n.expr(x.X, known)
		if x.Op == And || x.Op == Or || x.Op == Implies {
			known = n.assume(x.X, x.Op != Or, known)
		}
		n.expr(x.Y, known)
	default:
		for _, operand := range operands(e) {
			n.expr(operand, known)
		}
	}
	for _, k := range known {
		if identical(k.expr, e) {
			if lo, hi := n.result.interval(e); max(lo, k.lo) <= min(hi, k.hi) {
				n.result.intervals[e] = [2]int64{max(lo, k.lo), min(hi, k.hi)}
			}
		}
	}
}

var (
	negated  = map[Op]Op{Lt: Ge, Le: Gt, Eq: Ne, Ne: Eq, Ge: Lt, Gt: Le}
	mirrored = map[Op]Op{Lt: Gt, Le: Ge, Eq: Eq, Ne: Ne, Ge: Le, Gt: Lt}
)

// assume adds the constraints that follow from cond having the given value.
func (n narrower) assume(cond Expr, value bool, known []constraint) []constraint {
	if not, ok := cond.(*Unary); ok {
		return n.assume(not.X, !value, known)
	}
	b, ok := cond.(*Binary)
	switch {
	case !ok:
		return known
	case b.Op == And && value, b.Op == Or && !value, b.Op == Implies && !value:
		return n.assume(b.Y, value, n.assume(b.X, b.Op != Or, known))
	case !b.X.Of().numeric():
		return known
	}
	op := b.Op
	if !value {
		op = negated[op]
	}
	known = slices.Concat(n.compare(b.X, op, b.Y), n.compare(b.Y, mirrored[op], b.X), known)
	return known[:min(len(known), maxConstraints)]
}

// compare returns what `x op y` implies for x and for x - y.
func (n narrower) compare(x Expr, op Op, y Expr) []constraint {
	lo, hi := n.result.interval(x)
	if lo == hi {
		return nil
	}
	yLo, yHi := n.result.interval(y)
	difference := &Binary{Op: Sub, X: x, Y: y}
	switch {
	case op == Lt && yHi > minInt:
		return []constraint{{x, lo, yHi - 1}}
	case op == Le:
		return []constraint{{x, lo, yHi}}
	case op == Eq:
		return []constraint{{x, yLo, yHi}}
	case op == Ge:
		return []constraint{{x, yLo, hi}, {difference, 0, maxInt}}
	case op == Gt && yLo < maxInt:
		return []constraint{{x, yLo + 1, hi}, {difference, 1, maxInt}}
	case op == Ne && yLo == yHi && yLo == lo:
		return []constraint{{x, lo + 1, hi}}
	case op == Ne && yLo == yHi && yHi == hi:
		return []constraint{{x, lo, hi - 1}}
	}
	return nil
}

// identical reports whether x and y are written alike. Unlike sameExpr it does
// not follow aliases, whose indexes may have changed since they were bound.
func identical(x, y Expr) bool {
	switch a := x.(type) {
	case *Int:
		b, ok := y.(*Int)
		return ok && a.Value == b.Value
	case *Ident:
		b, ok := y.(*Ident)
		return ok && a.Decl == b.Decl
	case *FieldExpr:
		b, ok := y.(*FieldExpr)
		return ok && a.Field == b.Field && identical(a.X, b.X)
	case *IndexExpr:
		b, ok := y.(*IndexExpr)
		return ok && identical(a.X, b.X) && identical(a.Index, b.Index)
	case *Binary:
		b, ok := y.(*Binary)
		return ok && a.Op == b.Op && identical(a.X, b.X) && identical(a.Y, b.Y)
	case *Call:
		b, ok := y.(*Call)
		return ok && a.Func == b.Func && slices.EqualFunc(a.Args, b.Args, identical)
	}
	return false
}
