package vm

import (
	"slices"

	"lockcheck/model/murphi/syntax"
)

// A guess is the value that a condition takes if it depends on a forgotten stall.
type guess int8

const (
	guessFalse guess = -1
	noGuess    guess = 0 // the analysis must show that its value does not matter
	guessTrue  guess = 1
)

// ifEquals returns the guess for x, if g is that for "x = value".
func (g guess) ifEquals(value bool) guess {
	if value {
		return g
	}
	return -g
}

// conjunct compiles a conjunct of a guard: it goes to next unless it is true. Without stalls, it is
// true if any forgotten values would make it so.
func (c *compiler) conjunct(e syntax.Expr, next *label) {
	if c.forgetsStalls && c.mayGuess(e) {
		c.branchGuessing(e, guessTrue, false, next)
		return
	}
	c.branch(e, false, next)
}

// mayGuess reports whether a condition tests a forgotten value and cannot fail. In one that can, a
// guess might skip the operand that fails. It leaves the code as it was.
func (c *compiler) mayGuess(e syntax.Expr) bool {
	from, traps, barrier := len(c.code), len(c.traps), c.barrier
	c.branch(e, false, c.newLabel())
	testsStall := slices.ContainsFunc(c.code[from:], func(in instr) bool { return in.op == opJumpUnknown })
	canFail := len(c.traps) > traps
	c.code, c.traps, c.barrier = c.code[:from], c.traps[:traps], barrier
	return testsStall && !canFail
}

// branchOnStall compiles e and reports true if it compares a leaf with one of its merged values.
func (c *compiler) branchOnStall(e syntax.Expr, g guess, want bool, l *label) bool {
	operand, value := e, int64(1) // a boolean stands for its own test
	equals, isConstant := true, true
	if test, isBinary := e.(*syntax.Binary); isBinary && (test.Op == syntax.Eq || test.Op == syntax.Ne) {
		operand = test.X
		equals = test.Op == syntax.Eq
		value, isConstant = c.fold(test.Y)
	}

	n, isLeaf := c.knownLeaf(operand)
	if !isConstant || !isLeaf || !c.layout.fields[n].merges(value) {
		return false
	}
	c.branchMerged(n, value, g.ifEquals(equals), want == equals, l)
	return true
}

// branchMerged jumps to l if "leaf n has a merged value" is want. The state says only whether
// the leaf has any of them, so the guess decides the rest.
func (c *compiler) branchMerged(n int, value int64, g guess, want bool, l *label) {
	end := c.newLabel()
	yes, no := l, end
	if !want {
		yes, no = end, l
	}

	f := &c.layout.fields[n]
	if g != guessFalse && !c.layout.isForgotten(n) {
		c.branchBits(f, f.merged.stored(), false, no)
	}
	switch g {
	case guessFalse:
		c.goTo(no)
	case noGuess:
		c.jump(instr{op: opJumpUnknown, x: int64(n), y: value - f.bias}, no)
		fallthrough
	case guessTrue:
		c.goTo(yes)
	}
	c.here(end)
}

// skip makes an instruction do nothing.
func (b *bytecode) skip(pc int) { b.code[pc] = instr{op: opJump, t: int32(pc + 1)} }

// knownBits says that some bits of a word of the state have certain values.
type knownBits struct {
	word       uint8
	mask, code int64
}

// dropIdleStores removes each store of the code that a leaf is known to have already. Otherwise
// `if body = well then body := shaken; end` would seem to tell those merged values apart.
func (b *bytecode) dropIdleStores() {
	loops := map[int]bool{}
	for pc, in := range b.code {
		if in.op >= opNext && in.op <= opJumpIsnt && int(in.t) <= pc {
			loops[int(in.t)] = true
		}
	}

	// arriving holds what is known on all the ways to an instruction that have been seen.
	arriving := map[int][]knownBits{}
	flow := func(to int, known []knownBits) {
		if others, seen := arriving[to]; seen {
			known = slices.DeleteFunc(slices.Clone(known), func(k knownBits) bool { return !slices.Contains(others, k) })
		}
		arriving[to] = known
	}
	for _, st := range b.stretches { // the machine also enters the code there
		flow(st.from, nil)
		flow(st.next, nil)
	}

	for pc, in := range b.code {
		known, reached := arriving[pc]
		delete(arriving, pc)
		if loops[pc] || in.op == opBlock || in.op == opEnd {
			known, reached = nil, true
		}
		if !reached {
			continue
		}

		operand := knownBits{in.w, in.x, in.y}
		switch {
		case in.op == opJump:
			flow(int(in.t), known)
			continue
		case in.op == opJumpIs:
			flow(int(in.t), append(slices.Clip(known), operand))
		case in.op == opJumpIsnt:
			flow(int(in.t), known)
			known = append(slices.Clip(known), operand)
		case in.op >= opNext && in.op <= opJumpIsnt:
			flow(int(in.t), known)
		case in.op == opStoreBits && slices.Contains(known, operand):
			b.skip(pc)
		case !b.plain(pc, pc+1, readOnly):
			known = nil
		}
		flow(pc+1, known)
	}
}
