package symmetry

// Where nothing ties elements to each other and the key of a lane is one word,
// a canonical form is found type by type: the lanes are sorted, and lanes that
// are equal can be exchanged.

// independent reports whether that is so.
func (p *Packing) independent() bool {
	for i := range p.lanes {
		if p.lanes[i].words > 1 {
			return false
		}
	}
	return !p.ties
}

// sortLanes brings the lanes of all types in order.
func (s *Scratch) sortLanes(state []uint64, perm []uint8) {
	copy(perm, s.r.local)
	for j := range s.p.lanes {
		k := &s.p.lanes[j]
		if k.words == 0 {
			continue
		}
		keys := s.key[k.lo:k.hi]
		k.fill(0, state, keys)
		if _, atLeast := ascending(keys); atLeast {
			continue
		}
		order := s.order[k.lo:k.hi]
		sortOrder(order, keys)
		renaming := s.perm[k.lo:k.hi]
		for at, e := range order {
			renaming[e] = uint8(at)
		}
		if perm != nil {
			copy(perm[k.lo:k.hi], renaming)
		}
		k.rearrange(state, keys, order, renaming)
	}
}

// sortOrder sets order to the indices of the keys, smallest key first.
func sortOrder(order []int32, keys []uint64) {
	for i, key := range keys {
		at := i
		for ; at > 0 && keys[order[at-1]] > key; at-- {
			order[at] = order[at-1]
		}
		order[at] = int32(i)
	}
}

// rearrange puts the lane order[i] in place i, for all i, and renames what
// refers to them. Each key must hold its whole lane.
func (k *laneKeys) rearrange(state, keys []uint64, order []int32, renaming []uint8) {
	for to, from := range order {
		if to != int(from) {
			k.layouts[to].scatter(state, keys[from])
		}
	}
	for i := range k.globals {
		g := &k.globals[i]
		if v := g.value(state); v != Undefined {
			g.set(state, uint64(int64(renaming[v])-g.bias))
		}
	}
}
