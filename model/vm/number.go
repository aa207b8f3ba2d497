package vm

const (
	numberBits = 12
	numberMask = 1<<numberBits - 1
	signBit    = numberBits - 1
	// smallUndefined stands for [Undefined], and is likewise the least value.
	smallUndefined = -1 << signBit
)

// number holds a small two's-complement integer for each state of a batch, lowest
// bit first. Its methods read and write only the given states.
type number [numberBits]plane

// small converts a constant for a number, and reports whether it fits.
func small(k int64) (int64, bool) {
	if k == Undefined {
		return smallUndefined, true
	}
	return k, smallUndefined < k && k < -smallUndefined
}

// fill sets n to a small constant in all states.
func (n *number) fill(k int64) {
	for i := range n {
		n[i] = uniform(uint64(k >> i))
	}
}

func (n *number) assign(m *number, states plane) {
	for i := range n {
		n[i].assign(m[i], states)
	}
}

// undefined returns the states in which n is smallUndefined.
func (n *number) undefined(states plane) plane {
	if states = states.and(n[signBit]); states.empty() {
		return states
	}
	return matching(n[:], numberMask>>1, 0, states)
}

func (n *number) equal(m *number, states plane) plane {
	for i := range n {
		states = states.andNot(n[i].xor(m[i]))
	}
	return states
}

func (n *number) less(m *number, states plane) plane {
	var less plane // the highest bit that differs decides
	for i := range signBit {
		less = less.xor(less.xor(m[i]).and(n[i].xor(m[i])))
	}
	return less.xor(less.xor(n[signBit]).and(n[signBit].xor(m[signBit]))).and(states)
}

// add sets n to x + y, and returns the states in which an operand or the sum is not
// small.
func (n *number) add(x, y *number, states plane) (overflow plane) {
	overflow = x.undefined(states).or(y.undefined(states))
	var carry, carryIn plane
	for i := range n {
		differ := x[i].xor(y[i])
		carryIn, carry = carry, x[i].and(y[i]).or(differ.and(carry))
		n[i].assign(differ.xor(carryIn), states)
	}
	return overflow.or(carry.xor(carryIn).and(states)).or(n.undefined(states))
}

// anyValue returns a value that n has in a non-empty set of states, and where.
func (n *number) anyValue(states plane) (k int64, where plane) {
	for i := range n {
		if zero := states.andNot(n[i]); zero.empty() {
			k |= 1 << i
		} else {
			states = zero
		}
	}
	return k << (64 - numberBits) >> (64 - numberBits), states
}
