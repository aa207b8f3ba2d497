package murphi

import (
	"fmt"
	"math"
	"math/big"
	"strconv"
	"strings"
	"time"

	"lockcheck/model/murphi/syntax"
)

const (
	// maxLiteral bounds the length of a literal, maxPlaces the digits that a
	// percentage or number has after the point.
	maxLiteral = 60
	maxPlaces  = 12
	// maxBits bounds what an expression comes to on its way.
	maxBits = 2048
)

var (
	maxTime = new(big.Rat).SetInt64(math.MaxInt64) // as in Go: about 292 years
	one     = big.NewRat(1, 1)
	hundred = big.NewRat(100, 1)
)

// literalValue returns the exact value of a literal: nanoseconds for a time,
// a hundredth for 1%. The error says what is wrong with the literal.
func literalValue(text string) (*big.Rat, error) {
	if len(text) > maxLiteral {
		return nil, fmt.Errorf("has too many digits")
	}
	if n, isSmall := smallLiteral(text); isSmall {
		return new(big.Rat).SetInt64(n), nil
	}
	sum := new(big.Rat)
	for rest := text; rest != ""; {
		n := 0
		for n < len(rest) && (isDigit(rest[n]) || rest[n] == '.') {
			n++
		}
		v, ok := new(big.Rat).SetString(rest[:n])
		if !ok {
			return nil, fmt.Errorf("is not a number")
		}
		unit := n
		for n < len(rest) && !isDigit(rest[n]) {
			n++
		}
		if size := syntax.UnitSize(rest[unit:n]); size > 0 {
			v.Mul(v, new(big.Rat).SetInt64(size))
		} else if point := strings.IndexByte(rest, '.'); point >= 0 && unit-point-1 > maxPlaces {
			return nil, fmt.Errorf("has more than %d digits after the point", maxPlaces)
		}
		if rest[unit:n] == "%" {
			v.Quo(v, hundred)
		}
		sum.Add(sum, v)
		rest = rest[n:]
	}
	last := text[len(text)-1]
	switch isTime := !isDigit(last) && last != '%'; {
	case sum.Cmp(maxTime) > 0 && isTime:
		return nil, fmt.Errorf("is too long: the longest duration is %s", durationText(maxTime))
	case sum.Cmp(maxTime) > 0:
		return nil, fmt.Errorf("is too large")
	case isTime && !sum.IsInt():
		return nil, fmt.Errorf("is finer than a nanosecond")
	}
	return sum, nil
}

// smallLiteral returns the value of a whole number below 1024, with at most one unit of time. Most
// literals are such, and fractions would make each plan parse them slowly.
func smallLiteral(text string) (int64, bool) {
	unit := strings.TrimLeft(text, "0123456789")
	size := int64(1)
	if unit != "" {
		size = syntax.UnitSize(unit)
	}
	n, err := strconv.ParseUint(strings.TrimSuffix(text, unit), 10, 10)
	return int64(n) * size, err == nil && size > 0
}

// evalBound evaluates the expression exactly; names holds the values of
// durations.
func evalBound(b *syntax.Bound, names map[string]*big.Rat) (*big.Rat, *boundError) {
	if b.X == nil {
		if name := b.Name(); name != "" {
			return names[name], nil
		}
		v, err := literalValue(b.Text)
		if err != nil {
			return nil, &boundError{at: b.Span, message: b.Text + " " + err.Error()}
		}
		return v, nil
	}
	x, problem := evalBound(b.X, names)
	if problem != nil {
		return nil, problem
	}
	v := new(big.Rat)
	if b.Op == syntax.Neg {
		return v.Neg(x), nil
	}
	y, problem := evalBound(b.Y, names)
	if problem != nil {
		return nil, problem
	}
	if b.IsCall() {
		return evalCall(b, x, y)
	}
	switch b.Op {
	case syntax.Add:
		v.Add(x, y)
	case syntax.Sub:
		v.Sub(x, y)
	case syntax.Mul:
		v.Mul(x, y)
	case syntax.Div:
		if y.Sign() == 0 {
			return nil, &boundError{at: b.Span, message: fmt.Sprintf("%s divides by zero", b)}
		}
		v.Quo(x, y)
	}
	if v.Num().BitLen() > maxBits || v.Denom().BitLen() > maxBits {
		return nil, &boundError{at: b.Span, message: fmt.Sprintf("%.60s overflows", b)}
	}
	return v, nil
}

// quantityText writes a value as people write it.
func quantityText(v *big.Rat, d Dimension) string {
	switch d {
	case TimeSpan:
		return durationText(v)
	case Percentage:
		return decimalText(new(big.Rat).Mul(v, hundred)) + "%"
	}
	return decimalText(v)
}

// durationText writes nanoseconds in Go's syntax, without parts that are 0.
func durationText(v *big.Rat) string {
	n := new(big.Int).Quo(v.Num(), v.Denom())
	if !n.IsInt64() {
		return decimalText(new(big.Rat).Quo(v, big.NewRat(3600e9, 1))) + "h"
	}
	text := time.Duration(n.Int64()).String()
	for _, zero := range []string{"m0s", "h0m"} {
		if strings.HasSuffix(text, zero) {
			text = text[:len(text)-2]
		}
	}
	if !v.IsInt() {
		text = "about " + text
	}
	return text
}

// decimalText writes a number with as many digits as it needs, at most 12
// after the point.
func decimalText(v *big.Rat) string {
	text := v.FloatString(maxPlaces)
	text = strings.TrimRight(strings.TrimRight(text, "0"), ".")
	if exact, ok := new(big.Rat).SetString(text); !ok || exact.Cmp(v) != 0 {
		text = "about " + text
	}
	return text
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

// Evaluate returns the value of an expression such as "min(TTL/3, 10s)", given the values
// of the names in it.
func Evaluate(expression string, names map[string]*big.Rat) (*big.Rat, error) {
	b := syntax.ParseBound(expression)
	valid := b != nil
	if valid {
		b.Leaves(func(leaf *syntax.Bound) { valid = valid && (leaf.Name() == "" || names[leaf.Name()] != nil) })
	}
	if valid {
		if v, err := evalBound(b, names); err == nil {
			return v, nil
		}
	}
	return nil, fmt.Errorf("cannot evaluate %q", expression)
}
