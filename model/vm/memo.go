package vm

import (
	"encoding/binary"
	"math/bits"
	"slices"
)

// memo describes a block of rules whose outcomes a machine can cache.
//
// Invariant: what the block does (whether it fires, which bits it writes, what
// it mints, which cover statements it reaches) is a function of the bits that it
// may read. Other outcomes, such as failures, are not cached: the block is run.
type memo struct {
	entry    int
	words    []memoWord // that the block reads or writes; nil if it is not cacheable
	rule     int
	instance uint32

	keepsRanks bool // it writes no ordinal
}

type memoWord struct {
	reads uint64
	index uint8
}

// memoTable is one machine's direct-mapped cache of a block's outcomes. It starts
// small and doubles while it misses.
type memoTable struct {
	memo
	slots  []outcome // len(words) per entry
	shift  uint8     // turns a hash into an entry number
	credit int64     // see learnCost
	misses int       // since the table last grew
}

// outcome is the effect of a block on one word, given the bits that it reads.
type outcome struct {
	key, keep, set uint64
	// The rest is valid in the first word of an entry.
	kind   outcomeKind
	extras uint32 // index in Machine.extras, if kind is firesWithExtras
}

type outcomeKind uint32

const (
	unknown outcomeKind = iota
	mustRun
	firesWithExtras
	disabled
	fires
)

// extras is what a block does besides writing bits.
type extras struct {
	minted []minting
	covers []int
}

const (
	maxMemoWords = 8
	maxReadBits  = 64 // beyond this, keys rarely recur
	minMemoBits  = 2  // log2 of the entries in a table
	maxMemoBits  = 12
	maxOutcomes  = 1 << 17 // beyond these 4 MiB, no table of a machine grows
	maxExtras    = 1 << 16
	hashFactor   = 0x9e3779b97f4a7c15

	// Learning an outcome is slower than running the block, so each lookup earns
	// one credit, and learning spends learnCost.
	learnCost = 16
)

// memoize finds the cacheable blocks of the chain.
func (ch *chain) memoize(b *bytecode) {
	ch.memos = make([]memo, len(ch.blocks))
	for i := range ch.blocks {
		ch.memos[i] = newMemo(b, int(ch.groups[i/64].entries[i%64]), ch.blocks[i].to)
	}
}

func newMemo(b *bytecode, entry, to int) memo {
	m := memo{entry: entry, rule: -1}
	reads, writes, ok := b.uses(entry, to)
	m.keepsRanks = ok
	for _, leaves := range b.ordinals {
		for _, n := range leaves {
			f := &b.layout.fields[n]
			m.keepsRanks = m.keepsRanks && writes[f.word]>>f.shift&f.mask == 0
		}
	}
	for _, in := range b.code[entry:to] {
		if in.op == opFire {
			ok = ok && m.rule < 0 && in.a == 0
			m.rule, m.instance = int(in.t), uint32(in.x)
		}
	}
	read := 0
	for w := range b.layout.words {
		read += bits.OnesCount64(reads[w])
		if reads[w]|writes[w] != 0 {
			m.words = append(m.words, memoWord{reads[w], uint8(w)})
		}
	}
	if !ok || m.rule < 0 || len(m.words) > maxMemoWords || read > maxReadBits {
		m.words = nil
	}
	return m
}

// nextBlock continues a chain, applying cached outcomes directly. It returns the
// entry of the next block that must be run, or -1.
func (m *Machine) nextBlock(b *bytecode, number chainNumber) int {
	at, ch := &m.places[number], &b.chains[number]
	for at.left != 0 || at.advance(ch, &m.work) {
		i := bits.TrailingZeros64(at.left) & 63
		at.left &= at.left - 1
		if ch.memos == nil {
			return int(ch.groups[at.group-1].entries[i])
		}
		t := &m.tables[(at.group-1)*64+i]
		switch kind, entry := m.lookup(t); kind {
		case mustRun:
			return t.entry
		case fires:
			for i, w := range t.words[:len(entry)] {
				word := &m.work[w.index&wordMask]
				*word = *word&entry[i].keep | entry[i].set
			}
			m.fire(b, t.rule, t.instance, 0)
		}
	}
	return -1
}

// lookup returns what a block does in m.work: disabled, fires or mustRun.
func (m *Machine) lookup(t *memoTable) (outcomeKind, []outcome) {
	t.credit++
	entry, ok := t.find(&m.work)
	if !ok {
		if t.credit < learnCost || t.words == nil {
			return mustRun, nil
		}
		entry = m.learn(t)
	}
	switch o := &entry[0]; {
	case o.kind != firesWithExtras:
		return o.kind, entry
	case m.applyExtras(&m.extras[o.extras]):
		return fires, entry
	}
	return mustRun, nil
}

// find returns the entry for a state, and whether it holds that state's outcome.
func (t *memoTable) find(s *[maxWords]uint64) ([]outcome, bool) {
	if t.slots == nil {
		return nil, false
	}
	var hash, differ uint64
	for _, w := range t.words {
		hash = (bits.RotateLeft64(hash, 29) ^ s[w.index&wordMask]&w.reads) * hashFactor
	}
	entry := t.slots[int(hash>>(t.shift&63))*len(t.words):][:len(t.words)]
	for i, w := range t.words {
		differ |= s[w.index&wordMask]&w.reads ^ entry[i].key
	}
	return entry, differ == 0 && entry[0].kind != unknown
}

// learn traces a block in m.work and caches its outcome.
func (m *Machine) learn(t *memoTable) []outcome {
	t.credit -= learnCost
	t.misses++
	switch {
	case t.slots == nil:
		m.resize(t, minMemoBits)
	case t.misses > 1<<(64-t.shift) && 64-t.shift < maxMemoBits && m.outcomes < maxOutcomes:
		m.resize(t, 64-t.shift+1)
	}
	r, n := &m.tracer, m.p.main.layout.words
	copy(r.state[:n], m.work[:n])
	clear(r.written[:n])
	r.minted, r.covers = r.minted[:0], r.covers[:0]
	end := r.trace(t.entry, -1, -1)

	entry, _ := t.find(&m.work)
	for i, w := range t.words {
		written := r.written[w.index]
		entry[i] = outcome{key: m.work[w.index] & w.reads, keep: ^written, set: r.state[w.index] & written, kind: mustRun}
	}
	switch o, simple := &entry[0], len(r.minted)+len(r.covers) == 0; {
	case end == idle && simple:
		o.kind = disabled
	case end == fired && simple:
		o.kind = fires
	case end == fired && len(m.extras) < maxExtras:
		o.kind, o.extras = firesWithExtras, m.internExtras(r)
	}
	return entry
}

// resize replaces a table by an empty one with 1<<size entries.
func (m *Machine) resize(t *memoTable, size uint8) {
	m.outcomes += len(t.words)<<size - len(t.slots)
	t.slots, t.shift, t.misses = make([]outcome, len(t.words)<<size), 64-size, 0
}

// internExtras returns the index in m.extras of what a trace minted and covered.
func (m *Machine) internExtras(r *tracer) uint32 {
	key := binary.AppendVarint(make([]byte, 0, 32), int64(len(r.minted)))
	for _, mint := range r.minted {
		key = binary.AppendVarint(binary.AppendVarint(key, int64(mint.typ)), mint.v)
	}
	for _, c := range r.covers {
		key = binary.AppendVarint(key, int64(c))
	}
	n, ok := m.extrasIndex[string(key)]
	if !ok {
		n = uint32(len(m.extras))
		m.extrasIndex[string(key)] = n
		m.extras = append(m.extras, extras{slices.Clone(r.minted), slices.Clone(r.covers)})
	}
	return n
}

// applyExtras reports whether nothing in the state is above what is minted, and
// if so records the cover statements.
func (m *Machine) applyExtras(x *extras) bool {
	if m.out.WantCoverings && len(x.covers) > 0 {
		return false // only the code knows which are in the guard
	}
	b := m.p.main
	for _, mint := range x.minted {
		for _, n := range b.ordinals[mint.typ] {
			if b.layout.fields[n].load(&m.work) > mint.v {
				return false
			}
		}
	}
	for _, c := range x.covers {
		m.out.CoverStmts[c] = true
	}
	return true
}
