package vm

// opcodeSet is a set of operations.
type opcodeSet [64]bool

func opcodes(list ...opcode) (s opcodeSet) {
	for _, o := range list {
		s[o] = true
	}
	return s
}

// with returns s and more.
func (s opcodeSet) with(list ...opcode) opcodeSet {
	for _, o := range list {
		s[o] = true
	}
	return s
}

var (
	// readOnly operations read the state at places known to the compiler,
	// calculate and jump.
	readOnly = opcodes(opSet, opMove, opLoad, opLoadDef, opRange, opAddFast, opAddK, opReset,
		opJump, opJumpEq, opJumpNe, opJumpLt, opJumpLe, opJumpEqK, opJumpNeK, opJumpLtK, opJumpGtK, opJumpIs, opJumpIsnt)
	// analysable operations are those whose writes keepsRanks knows.
	analysable = readOnly.with(opUndef, opDefined, opStore, opStoreBits, opRoom, opFail, opMint, opTopBit, opCover,
		opRefLocal, opRefStep, opRefAdd, opGet, opGetAny, opPut,
		opAdd, opSub, opMul, opDiv, opMod, opBitAnd, opBitOr, opBitXor, opShl, opShr, opFire, opBlock)
)

// plain reports whether instructions [from, to) are in a set of operations.
func (b *bytecode) plain(from, to int, set opcodeSet) bool {
	for i := from; i < to; i++ {
		if o := b.code[i].op; int(o) >= len(set) || !set[o] {
			return false
		}
	}
	return true
}

// tracer executes readOnly code on a state of its own. It is for questions about
// code, not for speed; what it does with an operation is what Machine.run does.
type tracer struct {
	code  *bytecode
	regs  []int64
	state [maxWords]uint64
}

// ending says how a trace came to its end.
type ending uint8

const (
	arrived ending = iota // at the one place given
	refused               // at the other
	odd                   // it failed, or cannot be followed
)

// mostTraced bounds a trace.
const mostTraced = 10_000

func newTracer(b *bytecode) tracer { return tracer{code: b, regs: make([]int64, b.frame)} }

// trace executes code from pc on until it comes to one of two places, or ends.
func (r *tracer) trace(pc, to, no int) ending {
	for range mostTraced {
		switch pc {
		case to:
			return arrived
		case no:
			return refused
		}
		in := &r.code.code[pc]
		pc++
		if in.op >= opJump && in.op <= opJumpIsnt {
			if r.jumps(in) {
				pc = int(in.t)
			}
		} else if !r.step(in) {
			return odd
		}
	}
	return odd
}

// jumps reports whether a jump is taken.
func (r *tracer) jumps(in *instr) bool {
	v := r.regs
	switch in.op {
	case opJumpEq:
		return v[in.a] == v[in.b]
	case opJumpNe:
		return v[in.a] != v[in.b]
	case opJumpLt:
		return v[in.a] < v[in.b]
	case opJumpLe:
		return v[in.a] <= v[in.b]
	case opJumpEqK:
		return v[in.a] == in.x
	case opJumpNeK:
		return v[in.a] != in.x
	case opJumpLtK:
		return v[in.a] < in.x
	case opJumpGtK:
		return v[in.a] > in.x
	case opJumpIs:
		return r.state[in.w]&uint64(in.x) == uint64(in.y)
	case opJumpIsnt:
		return r.state[in.w]&uint64(in.x) != uint64(in.y)
	}
	return true
}

// step executes any other operation. It reports false if that fails.
func (r *tracer) step(in *instr) bool {
	s, v := &r.state, r.regs
	switch in.op {
	case opSet:
		v[in.a] = in.x
	case opMove:
		v[in.a] = v[in.b]
	case opAddFast:
		v[in.a] = v[in.b] + v[in.c]
	case opAddK:
		v[in.a] = v[in.b] + in.x
	case opLoad, opLoadDef:
		code := s[in.w] >> in.shift & uint64(in.x)
		v[in.a] = int64(code) + in.y
		return in.op == opLoad || code != 0
	case opRange:
		return v[in.a] >= in.x && v[in.a] <= in.y
	default:
		return in.op == opReset
	}
	return true
}

// keepsRanks reports whether instructions [from, to) certainly write no ordinal.
func (b *bytecode) keepsRanks(from, to int) bool {
	if !b.plain(from, to, analysable) {
		return false
	}
	var writes [maxWords]uint64
	for _, in := range b.code[from:to] {
		switch in.op {
		case opStore:
			writes[in.w] |= uint64(in.x) << in.shift
		case opStoreBits:
			writes[in.w] |= uint64(in.x)
		case opPut:
			if in.t == slotsUnknown {
				return false
			}
			for i := range b.layout.leaves {
				if _, ok := within(b.layout.leaves[i].slot, b.parts[in.t]); ok {
					f := &b.layout.fields[i]
					writes[f.word] |= f.mask << f.shift
				}
			}
		}
	}
	for _, leaves := range b.ordinals {
		for _, n := range leaves {
			if f := &b.layout.fields[n]; writes[f.word]>>f.shift&f.mask != 0 {
				return false
			}
		}
	}
	return true
}
