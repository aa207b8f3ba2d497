package analysis

import (
	"math"
	"slices"

	"lockcheck/model/murphi/syntax"
)

// maxConstraints bounds the constraints in force at one point; the oldest are dropped.
const maxConstraints = 32

// constraint bounds the value of an expression, as `n < 2` bounds n.
type constraint struct {
	expr   syntax.Expr
	lo, hi int64
}

// narrowed returns a copy of c whose intervals take guards and conditions into
// account: inside `if n < 2`, n + 1 is at most 2. This costs a pass over the
// model, so callers use it only to confirm a finding.
func (an *analyzer) narrowed() *analyzer {
	result := *an
	result.intervals, result.mayFails = map[syntax.Expr][2]int64{}, map[failKey]*failure{}
	n := narrower{base: an, result: &result}
	for _, f := range an.model.Funcs {
		n.stmts(f.Body, nil)
	}
	for _, r := range an.model.AllRules() {
		n.expr(r.Guard, nil)
		n.expr(r.Expr, nil)
		n.stmts(r.Body, n.assume(r.Guard, true, nil))
	}
	return &result
}

// narrower records the interval of each expression that a constraint bounds.
type narrower struct{ base, result *analyzer }

func (n narrower) stmts(list []syntax.Stmt, known []constraint) {
	for _, s := range list {
		known = n.stmt(s, known)
	}
}

// stmt returns the constraints that hold after s.
func (n narrower) stmt(s syntax.Stmt, known []constraint) []constraint {
	exprs := syntax.StmtExprs(s)
	if slices.ContainsFunc(exprs, func(e syntax.Expr) bool { return firstImpureCall(e) != nil }) {
		for _, body := range syntax.Bodies(s) {
			n.stmts(body, nil)
		}
		return nil
	}
	switch s := s.(type) {
	case *syntax.IfStmt:
		return n.ifStmt(s, known)
	case *syntax.WhileStmt:
		known = n.surviving(known, s)
	}
	for _, e := range exprs {
		n.expr(e, known)
	}
	after := n.surviving(known, s)
	if _, loop := s.(*syntax.ForStmt); loop {
		known = after
	}
	for _, body := range syntax.Bodies(s) {
		n.stmts(body, known)
	}
	return after
}

func (n narrower) ifStmt(s *syntax.IfStmt, known []constraint) []constraint {
	otherwise := known
	for _, cl := range s.Clauses {
		n.expr(cl.Cond, otherwise)
		n.stmts(cl.Body, n.assume(cl.Cond, true, otherwise))
		otherwise = n.assume(cl.Cond, false, otherwise)
	}
	if branchesReturn(s) {
		known = otherwise
	}
	return n.surviving(known, s)
}

// surviving returns the constraints that read nothing which s may write.
func (n narrower) surviving(known []constraint, s syntax.Stmt) []constraint {
	if len(known) == 0 {
		return nil
	}
	accesses := n.base.effectOf([]syntax.Stmt{s}).accesses
	overwritten := func(read access) bool {
		return slices.ContainsFunc(accesses, func(a access) bool { return a.write != noWrite && !a.disjoint(read, nil) })
	}
	return slices.DeleteFunc(slices.Clone(known), func(k constraint) bool {
		reads := n.base.effectOf([]syntax.Stmt{&syntax.ReturnStmt{X: k.expr}}).accesses
		return slices.ContainsFunc(reads, overwritten)
	})
}

// expr narrows e, which may be nil, and its operands.
func (n narrower) expr(e syntax.Expr, known []constraint) {
	switch x := e.(type) {
	case nil, *syntax.Int:
		return
	case *syntax.Cond:
		n.expr(x.C, known)
		n.expr(x.X, n.assume(x.C, true, known))
		n.expr(x.Y, n.assume(x.C, false, known))
	case *syntax.Binary:
		n.expr(x.X, known)
		if x.Op == syntax.And || x.Op == syntax.Or || x.Op == syntax.Implies {
			known = n.assume(x.X, x.Op != syntax.Or, known)
		}
		n.expr(x.Y, known)
	default:
		for _, operand := range syntax.Operands(e) {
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
	negated  = map[syntax.Op]syntax.Op{syntax.Lt: syntax.Ge, syntax.Le: syntax.Gt, syntax.Eq: syntax.Ne, syntax.Ne: syntax.Eq, syntax.Ge: syntax.Lt, syntax.Gt: syntax.Le}
	mirrored = map[syntax.Op]syntax.Op{syntax.Lt: syntax.Gt, syntax.Le: syntax.Ge, syntax.Eq: syntax.Eq, syntax.Ne: syntax.Ne, syntax.Ge: syntax.Le, syntax.Gt: syntax.Lt}
)

// assume adds the constraints that follow from cond having the given value.
func (n narrower) assume(cond syntax.Expr, value bool, known []constraint) []constraint {
	if not, ok := cond.(*syntax.Unary); ok {
		return n.assume(not.X, !value, known)
	}
	b, ok := cond.(*syntax.Binary)
	switch {
	case !ok:
		return known
	case b.Op == syntax.And && value, b.Op == syntax.Or && !value, b.Op == syntax.Implies && !value:
		return n.assume(b.Y, value, n.assume(b.X, b.Op != syntax.Or, known))
	case !b.X.Of().Numeric():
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
func (n narrower) compare(x syntax.Expr, op syntax.Op, y syntax.Expr) []constraint {
	lo, hi := n.result.interval(x)
	if lo == hi {
		return nil
	}
	yLo, yHi := n.result.interval(y)
	difference := &syntax.Binary{Op: syntax.Sub, X: x, Y: y}
	switch {
	case op == syntax.Lt && yHi > math.MinInt64:
		return []constraint{{x, lo, yHi - 1}}
	case op == syntax.Le:
		return []constraint{{x, lo, yHi}}
	case op == syntax.Eq:
		return []constraint{{x, yLo, yHi}}
	case op == syntax.Ge:
		return []constraint{{x, yLo, hi}, {difference, 0, math.MaxInt64}}
	case op == syntax.Gt && yLo < math.MaxInt64:
		return []constraint{{x, yLo + 1, hi}, {difference, 1, math.MaxInt64}}
	case op == syntax.Ne && yLo == yHi && yLo == lo:
		return []constraint{{x, lo + 1, hi}}
	case op == syntax.Ne && yLo == yHi && yHi == hi:
		return []constraint{{x, lo, hi - 1}}
	}
	return nil
}
