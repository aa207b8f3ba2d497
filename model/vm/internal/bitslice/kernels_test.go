package bitslice

import (
	"math/rand/v2"
	"slices"
	"testing"
)

// lanes holds the value of a number in each state.
type lanes [States]int64

// setOf returns the states that satisfy a condition.
func setOf(holds func(state int) bool) Plane {
	var words [4]uint64
	for state := range States {
		if holds(state) {
			words[state/64] |= 1 << (state % 64)
		}
	}
	return Plane{words[0], words[1], words[2], words[3]}
}

func (l *lanes) number() (n Number) {
	for i := range n {
		n[i] = setOf(func(state int) bool { return l[state]>>i&1 != 0 })
	}
	return n
}

// randomLanes favours values that are equal, differ in one bit, or lie at the limits.
func randomLanes(rnd *rand.Rand) (l lanes) {
	for state := range l {
		choices := []int64{0, -1, Undefined, Undefined + 1, -Undefined - 1, 1 << rnd.IntN(SignBit), rnd.Int64()}
		l[state] = wrapped(choices[rnd.IntN(len(choices))])
	}
	return l
}

func wrapped(k int64) int64 { return k << (64 - numberBits) >> (64 - numberBits) }

// randomSet returns a non-empty set, which may begin in any word.
func randomSet(rnd *rand.Rand) Plane {
	first, share := rnd.IntN(States)*rnd.IntN(2), 1+rnd.IntN(4)
	return setOf(func(state int) bool { return state == first || state > first && rnd.IntN(share) == 0 })
}

func TestKernelsAgreeWithArithmetic(t *testing.T) { checkKernels(t) }

// checkKernels compares each kernel with a calculation on one state at a time.
func checkKernels(t *testing.T) {
	rnd := rand.New(rand.NewPCG(1, 2))
	for round := range 300 {
		a, b, c, states := randomLanes(rnd), randomLanes(rnd), randomLanes(rnd), randomSet(rnd)
		x, y, width := a.number(), b.number(), round%(numberBits+1)
		low := int64(1)<<width - 1
		expect := func(kernel string, holds bool) {
			t.Helper()
			if !holds {
				t.Fatalf("round %d: %s is wrong", round, kernel)
			}
		}
		where := func(holds func(state int) bool) Plane { return setOf(holds).And(states) }
		updated := func(old lanes, value func(state int) int64) Number {
			for _, state := range states.List(new([States]uint8)) {
				old[state] = value(int(state))
			}
			return old.number()
		}

		expect("Equal", x.Equal(&y, states) == where(func(i int) bool { return a[i] == b[i] }))
		expect("Less", x.Less(&y, states) == where(func(i int) bool { return a[i] < b[i] }))
		expect("Undefined", x.Undefined(states) == where(func(i int) bool { return a[i] == Undefined }))
		expect("AllZero", AllZero(x[:width], states) == where(func(i int) bool { return a[i]&low == 0 }))

		k, same := x.AnyValue(states)
		first := states.List(new([States]uint8))[0]
		expect("AnyValue", k == a[first] && same == where(func(i int) bool { return a[i] == k }))

		n := c.number()
		AssignPlanes(n[:width], x[:], states)
		expect("AssignPlanes", n == updated(c, func(i int) int64 { return a[i]&low | c[i]&^low }))

		n.Widen(x[:width])
		expect("Widen", slices.Equal(n[:width], x[:width]) && slices.Equal(n[width:], make([]Plane, numberBits-width)))

		sum := func(i int) int64 { return a[i] + b[i] }
		overflow := where(func(i int) bool { return min(a[i], b[i], sum(i), -sum(i)) <= Undefined })
		n = c.number()
		expect("Add", n.Add(&x, &y, states) == overflow && n == updated(c, sum))
		n = x
		expect("Add to the first operand", n.Add(&n, &y, states) == overflow && n == updated(a, sum))
		n = y
		expect("Add to the second operand", n.Add(&x, &n, states) == overflow && n == updated(b, sum))

		var words Column
		for i := range words {
			words[i] = rnd.Uint64()
		}
		var planes [64]Plane
		words.Transpose(&planes)
		for bit := range planes {
			expect("Transpose", planes[bit] == setOf(func(i int) bool { return words[i]>>bit&1 != 0 }))
		}
		expect("an operand", x == a.number() && y == b.number())
	}
}
