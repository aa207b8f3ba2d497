package vm

import (
	"math"
	"math/bits"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

func truth(b bool) int64 {
	if b {
		return 1
	}
	return 0
}

// compare applies a boolean operator to two values.
func compare(o syntax.Op, x, y int64) bool {
	switch o {
	case syntax.Implies:
		return x == 0 || y != 0
	case syntax.Or:
		return x != 0 || y != 0
	case syntax.And:
		return x != 0 && y != 0
	case syntax.Lt:
		return x < y
	case syntax.Le:
		return x <= y
	case syntax.Eq:
		return x == y
	case syntax.Ne:
		return x != y
	case syntax.Ge:
		return x >= y
	}
	return x > y
}

// calculate applies an arithmetic operator. The failure is 0 if there is none.
func calculate(o syntax.Op, x, y int64) (int64, murphi.FailureKind) {
	ok, v := true, int64(0)
	switch o {
	case syntax.Add:
		v, ok = addInt(x, y)
	case syntax.Sub:
		v, ok = subInt(x, y)
	case syntax.Mul:
		v, ok = mulInt(x, y)
	case syntax.Div, syntax.Mod:
		return divide(o, x, y)
	case syntax.Shl, syntax.Shr:
		return shift(o, x, y), 0
	case syntax.BitOr:
		v = x | y
	case syntax.BitAnd:
		v = x & y
	case syntax.BitXor:
		v = x ^ y
	}
	if !ok {
		return 0, murphi.Overflow
	}
	return v, 0
}

func divide(o syntax.Op, x, y int64) (int64, murphi.FailureKind) {
	switch {
	case y == 0:
		return 0, murphi.DivisionByZero
	case y == -1 && x == math.MinInt64:
		return 0, murphi.Overflow
	case o == syntax.Div:
		return x / y, 0
	}
	return x % y, 0
}

// shift drops the bits that leave the 64; a negative amount shifts the other
// way; shifted all the way, every value is 0.
func shift(o syntax.Op, x, y int64) int64 {
	left := (o == syntax.Shl) == (y >= 0)
	n := magnitude(y)
	switch {
	case n >= 64:
		return 0
	case left:
		return x << n
	}
	return x >> n
}

func addInt(x, y int64) (int64, bool) {
	v := x + y
	return v, (v > x) == (y > 0)
}

func subInt(x, y int64) (int64, bool) {
	v := x - y
	return v, (v < x) == (y > 0)
}

func mulInt(x, y int64) (int64, bool) {
	neg := (x < 0) != (y < 0)
	hi, lo := bits.Mul64(magnitude(x), magnitude(y))
	switch {
	case hi != 0:
		return 0, false
	case neg:
		return -int64(lo), lo <= 1<<63
	}
	return int64(lo), lo <= math.MaxInt64
}

func magnitude(x int64) uint64 {
	if x < 0 {
		return -uint64(x)
	}
	return uint64(x)
}

// nextValue returns the value after v in a loop, unless v is the last.
func nextValue(v, to, by int64) (int64, bool) {
	next, ok := addInt(v, by)
	return next, ok && (by > 0 && next <= to || by < 0 && next >= to)
}

// operators maps arithmetic instructions to the operators of the language.
var operators = [...]syntax.Op{
	opAdd: syntax.Add, opSub: syntax.Sub, opMul: syntax.Mul, opDiv: syntax.Div, opMod: syntax.Mod,
	opBitAnd: syntax.BitAnd, opBitOr: syntax.BitOr, opBitXor: syntax.BitXor, opShl: syntax.Shl, opShr: syntax.Shr,
}
