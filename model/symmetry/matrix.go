package symmetry

import (
	"math/bits"
	"slices"
)

// matrix is a fast path for quorum protocols: a few clients (the rows), some
// nodes (the columns), and a cell of data for each pair.
//
// Once the order of the rows is fixed, columns are independent of each other,
// so sorting them is enough. The canonical form has the smallest sorted columns
// over all row orders that sort the rows' lanes. That set of candidates is the
// same for all states of a class, and it usually has one member.
//
// A column's key holds, from the lowest bit: its index, one cell per row, and
// its lane. A reference from a column to a row is a bit in that row's cell.
type matrix struct {
	rows, cols *laneKeys
	layouts    []keyLayout // by column
	refs       []rowRef
	cellBits   uint8
	orders     [][]int32 // all orders of the rows, the identity first
	covered    bitSet    // the bits of a state that are in column keys
}

// rowRef translates between a column's reference to a row and a bit of its key.
type rowRef struct {
	fields []bitField          // by column
	mask   uint64              // the bits of all rows
	bitOf  [maxRows + 1]uint64 // by code; 0 if undefined
	codeOf [65]uint8           // by trailing zeros of the masked key
}

const (
	maxRows    = 4
	indexBits  = 4
	maxColumns = 1 << indexBits
)

// newMatrix returns the fast path with the given type as rows, or nil if it
// does not apply.
func (p *Packing) newMatrix(rowType int) *matrix {
	if !p.isMatrix(rowType) {
		return nil
	}
	rows := p.r.sizes[rowType]
	m := &matrix{rows: &p.lanes[rowType], cols: &p.lanes[1-rowType], orders: allOrders(rows)}
	m.layouts = make([]keyLayout, p.r.sizes[1-rowType])
	used := indexBits
	add := func(at []position, mask uint64) {
		for col := range m.layouts {
			m.layouts[col] = m.layouts[col].with(at[col], mask, uint8(used))
		}
		used += bits.Len64(mask)
	}
	for row := range rows {
		used += len(m.cols.refs)
		for _, pair := range p.moves[2:] {
			for _, c := range pair.pieces {
				add(pair.group.positionsOf(int32(m.rows.lo+row), c.at), c.mask)
			}
		}
	}
	m.cellBits = uint8((used - indexBits) / rows)
	for _, c := range m.cols.pieces {
		add(c.at, c.mask)
	}
	if used > 64 {
		return nil
	}
	for i, ref := range m.cols.refs {
		x := rowRef{fields: ref.fields}
		for row := range rows {
			bit, code := indexBits+i+row*int(m.cellBits), int64(row)-ref.fields[0].bias
			if code < 0 || code > maxRows {
				return nil
			}
			x.mask |= 1 << bit
			x.bitOf[code], x.codeOf[bit] = 1<<bit, uint8(code)
		}
		m.refs = append(m.refs, x)
	}
	for i := range p.r.groups {
		if i != rowType {
			for _, slot := range p.r.groups[i].slots {
				m.covered.add(&p.fields[slot])
			}
		}
	}
	return m
}

// isMatrix reports whether there are two types, tied only by arrays over both
// and by references from columns to rows.
func (p *Packing) isMatrix(rowType int) bool {
	r := p.r
	if len(r.sizes) != 2 || r.sizes[rowType] > maxRows || r.sizes[1-rowType] > maxColumns {
		return false
	}
	rows, cols := &p.lanes[rowType], &p.lanes[1-rowType]
	return rows.words <= 1 && len(rows.refs) == 0 && len(cols.globals) == 0 &&
		!slices.ContainsFunc(cols.refs, func(x keyRef) bool { return x.own }) &&
		!slices.ContainsFunc(r.groups[2:], func(g group) bool {
			return g.arity != 2 || g.types[0] == g.types[1] || len(g.refs) > 0
		})
}

// positionsOf selects the positions of the tuples that contain an element.
func (g *group) positionsOf(elem int32, byTuple []position) []position {
	var selected []position
	for t, at := range byTuple {
		if slices.Contains(g.elems[t*g.arity:][:g.arity], elem) {
			selected = append(selected, at)
		}
	}
	return selected
}

// allOrders returns the permutations of 0..n-1, the identity first.
func allOrders(n int) [][]int32 {
	if n == 0 {
		return [][]int32{nil}
	}
	var all [][]int32
	for _, order := range allOrders(n - 1) {
		for at := n - 1; at >= 0; at-- {
			all = append(all, slices.Insert(slices.Clone(order), at, int32(n-1)))
		}
	}
	return all
}

// sortMatrix canonicalises a state whose ordinals are already ranked.
func (s *Scratch) sortMatrix(state, from []uint64, perm []uint8) {
	m := s.p.matrix
	lanes, columns := s.key[m.rows.lo:m.rows.hi], s.key[m.cols.lo:m.cols.hi]
	m.rows.fill(0, state, lanes)
	rowsSorted, _ := ascending(lanes)
	copy(perm, s.r.local)
	if rowsSorted && from != nil && m.covered.same(state, from) {
		return
	}
	m.load(state, columns)
	best := 0
	if rowsSorted {
		sortKeys(columns)
	} else {
		best = m.bestOrder(lanes, columns)
	}
	if best != 0 {
		renaming := s.perm[m.rows.lo:m.rows.hi]
		for at, row := range m.orders[best] {
			renaming[row] = uint8(at)
		}
		m.rows.rearrange(state, lanes, m.orders[best], renaming)
		if perm != nil {
			copy(perm[m.rows.lo:], renaming)
		}
	}
	for at, key := range columns {
		if col := int(key % maxColumns); best != 0 || col != at {
			m.store(state, at, key)
			if perm != nil {
				perm[m.cols.lo+col] = uint8(at)
			}
		}
	}
}

// load computes the key of every column.
func (m *matrix) load(state, columns []uint64) {
	gather(columns, m.layouts, state)
	for col := range columns {
		columns[col] |= uint64(col)
	}
	for i := range m.refs {
		x := &m.refs[i]
		for col := range columns {
			columns[col] |= x.bitOf[x.fields[col].code(state)]
		}
	}
}

// store writes a key into a column of the state.
func (m *matrix) store(state []uint64, col int, key uint64) {
	m.layouts[col].scatter(state, key)
	for i := range m.refs {
		x := &m.refs[i]
		x.fields[col].set(state, uint64(x.codeOf[bits.TrailingZeros64(key&x.mask)]))
	}
}

// bestOrder returns the index of the canonical row order, and replaces columns
// by the sorted keys under that order.
func (m *matrix) bestOrder(lanes, columns []uint64) int {
	var original, buf [maxColumns]uint64
	copy(original[:], columns)
	candidate, best := buf[:len(columns)], -1
	for i, order := range m.orders {
		if !sorts(order, lanes) {
			continue
		}
		m.permuteRows(candidate, original[:len(columns)], order)
		sortKeys(candidate)
		if best < 0 || lessColumns(candidate, columns) {
			best = i
			copy(columns, candidate)
		}
	}
	return best
}

// permuteRows copies keys, moving the cell of row order[i] to row i.
func (m *matrix) permuteRows(dst, src []uint64, order []int32) {
	copy(dst, src)
	mask := uint64(1)<<m.cellBits - 1
	for i, row := range order {
		from, to := (indexBits+uint8(row)*m.cellBits)&63, (indexBits+uint8(i)*m.cellBits)&63
		if from == to {
			continue
		}
		for col, key := range src {
			dst[col] ^= (key>>from ^ key>>to) & mask << to
		}
	}
}

func sorts(order []int32, keys []uint64) bool {
	for i := 1; i < len(order); i++ {
		if keys[order[i-1]] > keys[order[i]] {
			return false
		}
	}
	return true
}

// sortKeys is a branch-free insertion sort: for so few keys, mispredictions
// would cost more than the extra comparisons.
func sortKeys(keys []uint64) {
	for i, key := range keys {
		for j, other := range keys[:i] {
			keys[j], key = min(key, other), max(key, other)
		}
		keys[i] = key
	}
}

// lessColumns compares lexicographically, ignoring the indices.
func lessColumns(a, b []uint64) bool {
	for i := range a {
		if x, y := a[i]>>indexBits, b[i]>>indexBits; x != y {
			return x < y
		}
	}
	return false
}
