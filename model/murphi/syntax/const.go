package syntax

import (
	"fmt"
	"math"
	"math/bits"
)

// ConstValue is like [Fold] but only reports whether e has a constant value.
func ConstValue(e Expr) (value int64, ok bool) {
	v, err := Fold(e)
	return v, err == nil
}

// FoldError says that an expression is not constant or that its evaluation fails.
type FoldError struct {
	At      Node
	Problem string // "" when it is simply not constant
}

func (e *FoldError) Error() string { return e.Problem }

// Fold evaluates a resolved expression made of numbers, constants, enum members
// and operators. Its error is a [*FoldError].
func Fold(e Expr) (int64, error) {
	switch e := e.(type) {
	case *Int:
		return e.Value, nil
	case *Ident:
		switch d := e.Decl.(type) {
		case *ConstDecl:
			return d.Val, nil
		case *EnumMember:
			return d.Index, nil
		case *AliasDecl:
			return Fold(d.Value)
		}
	case *Unary:
		x, err := Fold(e.X)
		if err != nil {
			return 0, err
		}
		return foldUnary(e, x)
	case *Binary:
		return foldBinary(e)
	case *Cond:
		v, err := Fold(e.C)
		if err != nil {
			return 0, err
		}
		x, err := Fold(e.X)
		y, err2 := Fold(e.Y)
		if v == 0 {
			x, err, err2 = y, err2, err
		}
		// The operand that is not taken must be constant, but need not have
		// a value.
		if n, ok := err2.(*FoldError); ok && n.Problem == "" {
			return 0, err2
		}
		return x, err
	}
	return 0, &FoldError{At: e}
}

func foldUnary(e *Unary, x int64) (int64, error) {
	switch e.Op {
	case Not:
		return truth(x == 0), nil
	case BitNot:
		return ^x, nil
	}
	if x == math.MinInt64 {
		return 0, &FoldError{e, fmt.Sprintf("-(%d) overflows 64 bits", x)}
	}
	return -x, nil
}

func foldBinary(e *Binary) (int64, error) {
	x, errX := Fold(e.X)
	y, errY := Fold(e.Y)
	// -> | and & do not look at the second operand when the first decides.
	if errX == nil && (e.Op == And && x == 0 || e.Op == Implies && x == 0 || e.Op == Or && x != 0) {
		if n, ok := errY.(*FoldError); ok && n.Problem == "" {
			return 0, errY
		}
		return truth(e.Op != And), nil
	}
	if errX != nil {
		return 0, errX
	}
	if errY != nil {
		return 0, errY
	}
	switch e.Op {
	case Implies, Or, And:
		return truth(y != 0), nil
	case Lt:
		return truth(x < y), nil
	case Le:
		return truth(x <= y), nil
	case Eq:
		return truth(x == y), nil
	case Ne:
		return truth(x != y), nil
	case Ge:
		return truth(x >= y), nil
	case Gt:
		return truth(x > y), nil
	case BitOr:
		return x | y, nil
	case BitAnd:
		return x & y, nil
	case BitXor:
		return x ^ y, nil
	}
	v, problem := Arithmetic(e.Op, x, y)
	if problem != "" {
		return 0, &FoldError{e, problem}
	}
	return v, nil
}

// Arithmetic computes x op y; problem says why there is no result.
func Arithmetic(op Op, x, y int64) (v int64, problem string) {
	overflow := false
	switch op {
	case Add:
		v = x + y
		overflow = x > 0 && y > 0 && v <= 0 || x < 0 && y < 0 && v >= 0
	case Sub:
		v = x - y
		overflow = x >= 0 && y < 0 && v < 0 || x < 0 && y > 0 && v >= 0
	case Mul:
		v, overflow = multiply(x, y)
	case Div, Mod:
		if y == 0 {
			return 0, "division by zero"
		}
		if overflow = x == math.MinInt64 && y == -1; overflow {
			break
		}
		if v = x % y; op == Div {
			v = x / y
		}
	case Shl:
		return shift(x, y), ""
	case Shr:
		return shift(x, -max(y, -math.MaxInt64)), ""
	}
	if overflow {
		return 0, fmt.Sprintf("the result of %d %s %d overflows 64 bits", x, op, y)
	}
	return v, ""
}

func multiply(x, y int64) (v int64, overflow bool) {
	hi, lo := bits.Mul64(magnitude(x), magnitude(y))
	if negative := (x < 0) != (y < 0); negative {
		return -int64(lo), hi != 0 || lo > 1<<63
	}
	return int64(lo), hi != 0 || lo >= 1<<63
}

func magnitude(x int64) uint64 {
	if x < 0 {
		return -uint64(x)
	}
	return uint64(x)
}

// shift shifts x to the left by n, or to the right by -n, keeping the sign.
func shift(x, n int64) int64 {
	switch {
	case n <= -64 || n >= 64:
		return 0
	case n < 0:
		return x >> uint(-n)
	}
	return x << uint(n)
}

func truth(b bool) int64 {
	if b {
		return 1
	}
	return 0
}

// Count returns how many values the variable takes, if its bounds are
// constant; else -1. A ruleset's parameters always have constant bounds.
func (q *Quantifier) Count() int64 {
	if q.TypeExpr != nil {
		return q.Type.Count()
	}
	from, to, by, ok := q.Steps()
	if !ok {
		return -1
	}
	if by < 0 {
		from, to, by = -from, -to, -by
	}
	if from > to {
		return 0
	}
	if n := (uint64(to) - uint64(from)) / uint64(by); n < math.MaxInt64 {
		return int64(n) + 1
	}
	return math.MaxInt64
}

// Steps returns the constant bounds of the range form; ok is false if they
// are not constant. In the type form they are the type's bounds.
func (q *Quantifier) Steps() (from, to, by int64, ok bool) {
	if q.TypeExpr != nil {
		from, to = q.Type.Bounds()
		return from, to, 1, true
	}
	from, ok1 := ConstValue(q.From)
	to, ok2 := ConstValue(q.To)
	by, ok3 := int64(1), true
	if q.By != nil {
		by, ok3 = ConstValue(q.By)
	}
	return from, to, by, ok1 && ok2 && ok3 && by != 0
}
