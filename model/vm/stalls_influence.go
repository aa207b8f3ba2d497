package vm

import (
	"fmt"

	"lockcheck/model/murphi/syntax"
)

// neededStalls returns, by slot, the merged codes whose test can change the state, a failure, whether a
// rule fires, or an undecided property. It reports false if the code cannot be analysed.
//
// It computes the cone of influence of all slots, with one more slot for each merged code. An
// instruction reads that if it would need to tell the code from the others.
func neededStalls(b *bytecode, ordinals []*syntax.Type, decided map[int]bool) (needed map[string]mergedCodes, ok bool) {
	a := newInfluence(b, ordinals)
	for slot := range len(a.slots) {
		a.kept.SetBit(&a.kept, slot, 1)
	}

	type mergedCode struct {
		leaf int // the first of its slot
		code uint64
		slot int // that stands for it
	}
	var all []mergedCode
	for n, f := range b.layout.fields {
		for code := range uint64(maxMergedCodes) {
			if !f.merged.has(code) {
				continue
			}
			name := fmt.Sprint(b.layout.leaves[n].slot, "=", code)
			if _, seen := a.slots[name]; !seen {
				a.slots[name] = len(a.slots)
				all = append(all, mergedCode{n, code, a.slots[name]})
			}
		}
	}
	if !a.describeAll(decided) {
		return nil, false
	}

	for pc, in := range b.code {
		e := &a.effects[pc]
		onlyConstants := in.op == opJumpIs || in.op == opJumpIsnt || in.op == opStoreBits // the compiler has merged those
		for _, m := range all {
			slot := a.slotOf[m.leaf]
			tests := in.op == opJumpUnknown && a.slotOf[in.x] == slot && uint64(in.y) == m.code
			movesValue := !onlyConstants && e.reads.Bit(slot)|e.writes.Bit(slot) == 1
			if tests || movesValue {
				e.reads.SetBit(&e.reads, m.slot, 1)
			}
		}
	}
	a.pass()

	needed = map[string]mergedCodes{}
	for _, m := range all {
		if a.read.Bit(m.slot) == 1 {
			needed[b.layout.leaves[m.leaf].slot] |= 1 << m.code
		}
	}
	return needed, true
}
