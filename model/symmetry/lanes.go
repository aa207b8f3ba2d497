package symmetry

import (
	"math/bits"
	"slices"
)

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
	own       bool
	word, bit uint8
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
			x.fields = append(x.fields, p.fields[g.slots[t*g.width+g.refs[i].family]])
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
	// References are costly to read, and needed only to break ties. Whether there is a tie
	// does not depend on names, so all states of a class still get the same keys.
	if len(k.refs) == 0 || !hasDuplicate(keys) {
		return
	}
	for i := range k.refs {
		x := &k.refs[i]
		if int(x.word) != word {
			continue
		}
		for e := range keys {
			switch v := x.fields[e].value(s); {
			case v == Undefined:
			case x.own && v == int64(e):
				keys[e] |= 2 << (x.bit & 63)
			default:
				keys[e] |= 1 << (x.bit & 63)
			}
		}
	}
}

func hasDuplicate(keys []uint64) bool {
	for i, key := range keys {
		if slices.Contains(keys[:i], key) {
			return true
		}
	}
	return false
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
