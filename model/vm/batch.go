package vm

import (
	"math/bits"
	"slices"

	"lockcheck/model"
)

var _ model.Batcher = (*Machine)(nil)

const batchStates = 256

// BatchSize implements [model.Batcher].
func (m *Machine) BatchSize() int {
	const maxSuccessors = 64 * batchStates
	instances := int64(1)
	for _, t := range m.p.rules {
		instances += int64(t.count)
	}
	return int(max(1, min(maxSuccessors/instances, batchStates)))
}

// ExpandAll implements [model.Batcher]. For the simplest models call overhead
// would dominate, so it applies one block at a time to many states.
func (m *Machine) ExpandAll(states []uint64, out *model.Successors) {
	b := m.p.main
	ch := &b.chains[ruleChain]
	if b.layout.words > 1 || m.reduce != nil || m.p.hasAssumes || len(ch.groups) != 1 || ch.memos == nil {
		for s := range slices.Chunk(states, b.layout.words) {
			m.Expand(s, out)
		}
		return
	}
	m.mode, m.out = expanding, out
	var blocks, selected [batchStates]uint64
	for batch := range slices.Chunk(states, batchStates) {
		for left := ch.groups[0].candidates(batch, &blocks); left != 0; left &= left - 1 {
			block := bits.TrailingZeros64(left)
			m.applyBlock(block, selectStates(&selected, batch, &blocks, block))
		}
	}
	m.noteRoom()
}

// candidates finds the blocks that may do something in each one-word state, and
// returns their union.
func (g *group) candidates(states []uint64, blocks *[batchStates]uint64) (union uint64) {
	sets := blocks[:len(states)]
	for i := range sets {
		sets[i] = g.blocks
	}
	for _, t := range g.tests {
		for i, s := range states {
			sets[i] &= t.sets[uint8(s>>(t.shift&63))]
		}
	}
	for _, set := range sets {
		union |= set
	}
	return union
}

// selectStates returns, in dst, the states that have a block as a candidate.
//
//go:noinline
func selectStates(dst *[batchStates]uint64, states []uint64, blocks *[batchStates]uint64, block int) []uint64 {
	n, bit := uint(0), uint64(1)<<block
	for i, set := range blocks[:len(states)] {
		dst[n%batchStates] = states[i]
		if set&bit != 0 {
			n++
		}
	}
	return dst[:n]
}

// applyBlock appends the successors of one-word states under one block. It
// overwrites the states.
func (m *Machine) applyBlock(block int, states []uint64) {
	b, t, out := m.p.main, &m.tables[block], m.out
	for len(states) > 0 {
		if n := t.fireCached(states); n > 0 {
			out.States = append(out.States, states[:n]...)
			out.Enabled[t.rule] += uint64(n)
			out.Taken[t.rule] += uint64(n)
			t.credit += int64(n)
			states = states[n:]
			continue
		}
		m.set(states[:1])
		m.places[ruleChain] = chainPlace{group: 1, left: 1 << block}
		if pc := m.nextBlock(b, ruleChain); pc >= 0 {
			m.run(b, pc, 0)
		}
		states = states[1:]
	}
}

// fireCached replaces leading states by their successors, as long as these are
// cached and have no extras, and returns their number.
//
//go:noinline
func (t *memoTable) fireCached(states []uint64) int {
	if t.slots == nil {
		return 0
	}
	slots, reads, shift := t.slots, t.words[0].reads, t.shift&63
	for i, s := range states {
		o := &slots[s&reads*hashFactor>>shift]
		if o.key != s&reads || o.kind != fires {
			return i
		}
		states[i] = s&o.keep | o.set
	}
	return len(states)
}

// AllQuiet implements [model.Batcher].
func (m *Machine) AllQuiet(states []uint64, ev *model.Evaluation) bool {
	groups := m.p.main.chains[propertyChain].groups
	if m.p.main.layout.words > 1 || len(groups) != 1 {
		return false
	}
	m.settle(ev)
	var blocks [batchStates]uint64
	for batch := range slices.Chunk(states, batchStates) {
		if groups[0].candidates(batch, &blocks)&^m.places[propertyChain].off[0] != 0 {
			return false
		}
	}
	return true
}
