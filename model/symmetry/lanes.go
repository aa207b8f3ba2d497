package symmetry

import "math/bits"

// laneKeys computes numbers from the lanes of a type, several words of them:
// two lanes are equal exactly if all their words are.
type laneKeys struct {
	lo, hi  int // elements
	pieces  []keyPiece
	layouts []keyLayout // of the pieces: by word of the key, then by lane
	globals []keyGlobal
	refs    []keyRef
	words   int
}

// keyPiece puts a piece of each lane into a word of its key.
type keyPiece struct {
	at        []position
	mask      uint64
	word, bit uint8
}

// keyGlobal sets a bit in the key of the lane that a slot without indices
// names.
type keyGlobal struct {
	bitField
	at, bit uint8
}

// keyRef sets bits that say what a slot of the lane refers to, as far as that
// is said without names: to something, to the lane itself.
type keyRef struct {
	fields    []bitField // by lane
	slots     []refSlot  // the same, prepared for mark
	own       bool
	word, bit uint8
}

// refSlot holds the codes with which a slot refers to nothing and to its own lane, shifted
// into place. Where there is no such code, it holds bits that the slot never has.
type refSlot struct {
	mask, nothing, itself uint64
	word                  uint8
}

func newRefSlot(f bitField, lane int, own bool) refSlot {
	mask := f.mask << f.shift
	slot := refSlot{mask: mask, nothing: ^mask, itself: ^mask, word: f.word}
	if f.undef {
		slot.nothing = 0
	}
	if code := uint64(int64(lane) - f.bias); own && code <= f.mask {
		slot.itself = code << f.shift
	}
	return slot
}

// mark adds 0 to a lane's key if its slot refers to nothing, 2 if to the lane itself, and
// otherwise 1. The cases are unpredictable, so it is written to compile without branches.
//
//go:noinline
func (x *keyRef) mark(s, keys []uint64) {
	slots := x.slots[:len(keys)]
	other := uint64(1) << (x.bit & 63)
	for e := range slots {
		slot := &slots[e]
		code := s[slot.word] & slot.mask
		kind := other
		if code == slot.itself {
			kind = 2 * other
		}
		if code == slot.nothing {
			kind = 0
		}
		keys[e] |= kind
	}
}

func (p *Packing) laneKeys(typ int, pieces []piece) laneKeys {
	r := p.r
	k := laneKeys{lo: int(r.base[typ]), hi: int(r.base[typ+1])}
	var used []int
	room := func(n int) (word, bit uint8) {
		i := 0
		for i < len(used) && used[i]+n > 64 {
			i++
		}
		if i == len(used) {
			used = append(used, 0)
		}
		used[i] += n
		return uint8(i), uint8(used[i] - n)
	}
	for _, c := range pieces {
		if c.compare != 0 {
			w, b := room(bits.Len64(c.compare))
			k.pieces = append(k.pieces, keyPiece{c.at, c.compare, w, b})
		}
	}
	g := &r.groups[typ]
	for i := range g.refs {
		x := keyRef{own: g.refs[i].own}
		for t := range g.tuples {
			f := p.fields[g.slots[t*g.width+g.refs[i].family]]
			x.fields = append(x.fields, f)
			x.slots = append(x.slots, newRefSlot(f, t, x.own))
		}
		x.word, x.bit = room(2)
		k.refs = append(k.refs, x)
	}
	for _, slot := range g.globals {
		w, b := room(1)
		k.globals = append(k.globals, keyGlobal{p.fields[slot], w, b})
	}
	k.words = len(used)
	k.layouts = make([]keyLayout, max(k.words, 1)*(k.hi-k.lo))
	for _, c := range k.pieces {
		layouts := k.layouts[int(c.word)*(k.hi-k.lo):]
		for e, at := range c.at {
			layouts[e] = layouts[e].with(at, c.mask, c.bit)
		}
	}
	return k
}

// fill computes one word of the key of each lane.
func (k *laneKeys) fill(word int, s []uint64, keys []uint64) {
	gather(keys, k.layouts[word*len(keys):], s)
	for i := range k.globals {
		if g := &k.globals[i]; int(g.at) == word {
			if v := g.value(s); v != Undefined {
				keys[v] |= 1 << (g.bit & 63)
			}
		}
	}
	for i := range k.refs {
		if x := &k.refs[i]; int(x.word) == word {
			x.mark(s, keys)
		}
	}
}

// ascending reports whether each key is greater than the one before it, or at
// least not smaller.
func ascending(keys []uint64) (strictly, atLeast bool) {
	strictly = true
	for i := 1; i < len(keys); i++ {
		if keys[i] <= keys[i-1] {
			if keys[i] < keys[i-1] {
				return false, false
			}
			strictly = false
		}
	}
	return strictly, true
}

// move is the pieces of a group, to be moved with its tuples.
type move struct {
	group  *group
	pieces []piece
}

// move makes s, which is equal to from, the state renamed by perm.
func (p *Packing) move(s, from []uint64, perm []uint8) {
	for i := range p.moves {
		m := &p.moves[i]
		g := m.group
		for t := range g.tuples {
			to := t
			for q, e := range g.elems[t*g.arity : (t+1)*g.arity] {
				to += int(g.stride[q]) * (int(perm[e]) - int(p.r.local[e]))
			}
			if to == t {
				continue
			}
			for j := range m.pieces {
				c := &m.pieces[j]
				x, y := c.at[t], c.at[to]
				bits := from[x.word] >> (x.shift & 63) & c.mask
				s[y.word] = s[y.word]&^(c.mask<<(y.shift&63)) | bits<<(y.shift&63)
			}
		}
	}
	for _, x := range p.r.scalars {
		f := &p.fields[x.slot]
		if v := f.value(s); v != Undefined {
			f.set(s, uint64(int64(perm[int(x.base)+int(v)])-f.bias))
		}
	}
}
