package interpreter

import (
	"encoding/binary"

	"lockcheck/model/murphi/syntax"
)

// Cell is a variable of a simple type: a number, or undefined. Enum members
// and scalarset values count from 0.
type Cell struct {
	n       int64
	defined bool
}

// place is a variable of any type: the cells of its parts, in order. Places
// that share cells are the same variable, so a field, an element, an alias and
// a var parameter are all slices of what they are part of.
type place struct {
	typ   *syntax.Type
	cells []Cell
}

// fresh returns a new, undefined variable.
func fresh(t *syntax.Type) place { return place{t, make([]Cell, size(t))} }

// holding returns a new variable of a simple type with a value.
func holding(t *syntax.Type, n int64) place { return place{t, []Cell{{n, true}}} }

// size is the number of simple variables in a value of type t.
func size(t *syntax.Type) int {
	switch t.Kind {
	case syntax.Record:
		n := 0
		for _, f := range t.Fields {
			n += size(f.Type)
		}
		return n
	case syntax.Array:
		return count(t.Index) * size(t.Elem)
	}
	return 1
}

// count is the number of values of a simple type.
func count(t *syntax.Type) int {
	lo, hi := t.Bounds()
	return int(hi - lo + 1)
}

// field returns the i-th field of a record.
func (p place) field(i int) place {
	at := 0
	for _, f := range p.typ.Fields[:i] {
		at += size(f.Type)
	}
	t := p.typ.Fields[i].Type
	return place{t, p.cells[at:][:size(t)]}
}

// element returns the i-th element of an array, counted from 0.
func (p place) element(i int) place {
	n := len(p.cells) / count(p.typ.Index)
	return place{p.typ.Elem, p.cells[i*n:][:n]}
}

// leaves calls visit for every simple variable in p, in order.
func (p place) leaves(visit func(place)) {
	switch p.typ.Kind {
	case syntax.Record:
		for i := range p.typ.Fields {
			p.field(i).leaves(visit)
		}
	case syntax.Array:
		for i := range count(p.typ.Index) {
			p.element(i).leaves(visit)
		}
	default:
		visit(p)
	}
}

// equal compares two values of one type; undefined equals undefined.
func (p place) equal(q place) bool {
	for i, c := range p.cells {
		if d := q.cells[i]; c.defined != d.defined || c.defined && c.n != d.n {
			return false
		}
	}
	return true
}

// Key returns a text that is the same for equal states and no others.
func Key(state []Cell) string {
	b := make([]byte, 0, 2*len(state))
	for _, c := range state {
		if c.defined {
			b = binary.AppendVarint(append(b, 1), c.n)
		} else {
			b = append(b, 0)
		}
	}
	return string(b)
}
