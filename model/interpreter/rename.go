package interpreter

import "lockcheck/model/murphi/syntax"

// Renaming gives the image of each value of some scalarset types.
type Renaming = map[*syntax.Type][]int64

// Renamed returns a copy of a state with every scalarset value, and every
// index by one, renamed.
func (m *Machine) Renamed(cells []Cell, p Renaming) []Cell {
	next := make([]Cell, len(cells))
	from, to := m.run(cells), m.run(next)
	for _, v := range m.Model.Vars {
		rename(from.variable(v), to.variable(v), p)
	}
	return next
}

func rename(from, to place, p Renaming) {
	switch from.typ.Kind {
	case syntax.Record:
		at := 0
		for _, f := range from.typ.Fields {
			end := at + size(f.Type)
			rename(place{f.Type, from.cells[at:end]}, place{f.Type, to.cells[at:end]}, p)
			at = end
		}
	case syntax.Array:
		image := p[from.typ.Index]
		for i := range count(from.typ.Index) {
			j := i
			if image != nil {
				j = int(image[i])
			}
			rename(from.element(i), to.element(j), p)
		}
	default:
		to.cells[0] = from.cells[0]
		if from.typ.Kind != syntax.Scalarset || !from.cells[0].defined {
			return
		}
		if image := p[from.typ]; image != nil {
			to.cells[0].n = image[from.cells[0].n]
		}
	}
}
