package bitslice

const (
	numberBits = 12
	SignBit    = numberBits - 1
	// Undefined stands for vm.Undefined, and is likewise the least value.
	Undefined = -1 << SignBit
)

// Number holds a small two's-complement integer for each state of a batch, lowest
// bit first. Its methods read and write only the given states.
type Number [numberBits]Plane

// Fill sets n to a small constant in all states.
func (n *Number) Fill(k int64) {
	for i := range n {
		n[i] = Uniform(uint64(k >> i))
	}
}

func (n *Number) Assign(m *Number, states Plane) { AssignPlanes(n[:], m[:], states) }

// Undefined returns the states in which n is Undefined.
func (n *Number) Undefined(states Plane) Plane {
	if states = states.And(n[SignBit]); states.Empty() {
		return states
	}
	return AllZero(n[:SignBit], states)
}

const LeastCommon = -16

// Most constants are among these numbers, which all machines share and none may change.
var (
	CommonNumbers   [256]Number // from LeastCommon on
	UndefinedNumber Number
)

func init() {
	for i := range CommonNumbers {
		CommonNumbers[i].Fill(LeastCommon + int64(i))
	}
	UndefinedNumber.Fill(Undefined)
}
