package analysis

import (
	"math"

	"lockcheck/model/murphi/syntax"
)

// interval bounds the value of a numeric expression by the types of its operands.
func (an *analyzer) interval(e syntax.Expr) (lo, hi int64) {
	if known, ok := an.intervals[e]; ok {
		return known[0], known[1]
	}
	lo, hi = an.findInterval(e)
	an.intervals[e] = [2]int64{lo, hi}
	return lo, hi
}

func (an *analyzer) findInterval(e syntax.Expr) (lo, hi int64) {
	if v, err := syntax.Fold(e); err == nil {
		return v, v
	}
	switch x := e.(type) {
	case *syntax.Ident:
		if a, ok := x.Decl.(*syntax.AliasDecl); ok {
			return an.interval(a.Value)
		}
		return x.Of().Bounds()
	case *syntax.FieldExpr, *syntax.IndexExpr, *syntax.Call:
		return e.Of().Bounds()
	case *syntax.Unary:
		if lo, hi = an.interval(x.X); x.Op == syntax.Neg && lo != math.MinInt64 {
			return -hi, -lo
		}
	case *syntax.Cond:
		lo, hi = an.interval(x.X)
		lo2, hi2 := an.interval(x.Y)
		return min(lo, lo2), max(hi, hi2)
	case *syntax.Binary:
		if lo, hi, ok := an.binaryInterval(x); ok {
			return lo, hi
		}
	}
	return math.MinInt64, math.MaxInt64
}

// binaryInterval bounds x op y; ok is false if the operator is not supported or
// the result may overflow.
func (an *analyzer) binaryInterval(e *syntax.Binary) (lo, hi int64, ok bool) {
	a, b := an.interval(e.X)
	c, d := an.interval(e.Y)
	var corners [4]int64
	switch e.Op {
	case syntax.Add, syntax.Sub, syntax.Mul:
		for i, p := range [4][2]int64{{a, c}, {a, d}, {b, c}, {b, d}} {
			v, problem := syntax.Arithmetic(e.Op, p[0], p[1])
			if problem != "" {
				return 0, 0, false
			}
			corners[i] = v
		}
		return min(corners[0], corners[1], corners[2], corners[3]), max(corners[0], corners[1], corners[2], corners[3]), true
	case syntax.Mod:
		if a >= 0 && c >= 0 && d > 0 {
			return 0, min(b, d-1), true
		}
	case syntax.Div:
		if a >= 0 && c >= 0 && d > 0 {
			return a / d, b / max(c, 1), true
		}
	case syntax.BitAnd:
		if a >= 0 && c >= 0 {
			return 0, min(b, d), true
		}
	}
	return 0, 0, false
}
