package vm

import (
	"math/bits"
	"slices"

	"lockcheck/model"
	"lockcheck/model/vm/internal/bitslice"
)

// batch holds states that are expanded together, one block at a time.
type batch struct {
	vector
	states []uint64
	words  []bitslice.Column

	// The blocks that the vector left to the machine, as sets by group.
	allAside   []uint64          // in all states
	eachAside  []bitslice.Column // by state
	unfinished bitslice.Plane    // the states that have any
	off        []uint64

	wantSources bool
	sources     []uint8               // by successor
	piece       func(sources []uint8) // nil if successors accumulate

	firedBlocks, firedStates int // in this batch
	skip                     int // batches to expand one state at a time

	outcomes outcomes // see InspectEach

	patched        bitslice.Column
	listed, differ [bitslice.States]uint8
}

func newBatch(p *Program) *batch {
	b := p.main
	words, groups := b.layout.words, len(b.chains[ruleChain].groups)
	return &batch{
		vector: vector{
			code: b, src: make([][64]bitslice.Plane, words), work: make([][64]bitslice.Plane, words),
			written: make([]uint64, words), regs: make([]bitslice.Number, min(b.frame, maxVectorFrame)),
		},
		words:    make([]bitslice.Column, words),
		allAside: make([]uint64, groups), eachAside: make([]bitslice.Column, groups), off: make([]uint64, groups),
	}
}

// load starts a batch, and returns the set of its states.
func (b *batch) load(states []uint64) bitslice.Plane {
	words := len(b.words)
	b.states = states
	for w := range b.words {
		values := b.words[w][:len(states)/words]
		for i := range values {
			values[i] = states[i*words+w]
		}
		b.words[w].Transpose(&b.src[w])
	}
	copy(b.work, b.src)
	b.firedBlocks, b.firedStates = 0, 0
	return bitslice.FirstStates(len(states) / words)
}

func (b *batch) state(i uint8) []uint64 { return b.states[int(i)*len(b.words):][:len(b.words)] }

// pieceWords is roughly the most successor words that a caller gets at once.
const pieceWords = 1 << 14

// full reports whether the successors so far should be flushed.
func (b *batch) full(out *model.Successors) bool {
	return b.piece != nil && len(out.States) >= pieceWords
}

func (b *batch) flush(out *model.Successors) {
	b.piece(b.sources)
	b.sources = b.sources[:0]
	out.Reset()
}

// skippedBatches follow a sparse batch before the vector is tried again.
const skippedBatches = 32

// judgeDensity skips the next batches if many blocks fired in about one state each, as
// in a transition table. The guard filter is then faster than the vector.
func (b *batch) judgeDensity() {
	if b.firedBlocks >= bitslice.States/2 && b.firedStates < 2*b.firedBlocks {
		b.skip = skippedBatches
	}
}

// apply runs a rule's block, and appends its successors as the effect left them. It
// returns the block's opFire and their sources, or nil.
func (b *batch) apply(block int, all bitslice.Plane, covers []bool, successors *[]uint64) (fire *instr, sources []uint8) {
	fire = b.run(&b.code.chains[ruleChain].blocks[block], all, covers)
	if !b.aside.Empty() {
		b.postpone(block, all)
	}
	if fire == nil {
		return nil, nil
	}
	first, words := len(*successors), len(b.words)
	sources = b.fired.List(&b.listed)
	*successors = slices.Grow(*successors, len(sources)*words)[:first+len(sources)*words]
	for w := range words {
		b.write((*successors)[first+w:], w, sources)
	}
	b.firedBlocks, b.firedStates = b.firedBlocks+1, b.firedStates+len(sources)
	return fire, sources
}

// write writes word w of each successor. Few bits change, most of them to the same
// value in all, so patching the sources is cheaper than transposing back.
func (b *batch) write(dst []uint64, w int, sources []uint8) {
	values, keep, set := &b.words[w], ^uint64(0), uint64(0)
	for left := b.written[w]; left != 0; left &= left - 1 {
		i, bit := bits.TrailingZeros64(left), left&-left
		ones := b.work[w][i].And(b.fired)
		switch differ := ones.Xor(b.src[w][i].And(b.fired)); {
		case differ.Empty():
		case ones.Empty():
			keep &^= bit
		case ones == b.fired:
			set |= bit
		default:
			if values != &b.patched {
				b.patched, values = *values, &b.patched
			}
			for _, state := range differ.List(&b.differ) {
				b.patched[state] ^= bit
			}
		}
	}
	gather(values, dst, len(b.words), sources, keep, set)
}

// gather is not inlined, because its loop would run out of registers.
//
//go:noinline
func gather(c *bitslice.Column, dst []uint64, stride int, states []uint8, keep, set uint64) {
	values := c[:]
	for j, i := range states {
		dst[j*stride] = values[i]&keep | set
	}
}

// postpone leaves a block to finishBatch in the states that the vector set aside.
func (b *batch) postpone(block int, all bitslice.Plane) {
	group, bit := block/64, uint64(1)<<(block%64)
	if b.unfinished = b.unfinished.Or(b.aside); b.aside == all {
		b.allAside[group] |= bit
		return
	}
	for _, i := range b.aside.List(&b.listed) {
		b.eachAside[group][i] |= bit
	}
}

// outcomes holds what the vector found in a batch, as a linked list for each state.
type outcomes struct {
	first, last [bitslice.States]int32 // index in items plus 1, or 0
	items       []outcome
	successors  []uint64       // not canonical yet; those of rules precede all verdicts in items
	unevaluated bitslice.Plane // the states in which a property was set aside
}

type outcome struct {
	by   *instr // an opFire or an opVerdict
	next int32
}

func (o *outcomes) reset() { *o = outcomes{items: o.items[:0], successors: o.successors[:0]} }

func (o *outcomes) add(by *instr, states []uint8) {
	for _, i := range states {
		o.items = append(o.items, outcome{by: by})
		n := int32(len(o.items))
		if o.last[i] == 0 {
			o.first[i] = n
		} else {
			o.items[o.last[i]-1].next = n
		}
		o.last[i] = n
	}
}
