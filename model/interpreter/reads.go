package interpreter

import (
	"slices"

	"lockcheck/model"
)

// reads are the variables of the state that an evaluation has read, in order,
// with the values that they had.
type reads struct {
	at    []int
	cells []Cell
}

// note returns a function that notes the variables that r reads.
func (n *reads) note(r *run) func(place) {
	return func(p place) {
		if i, ok := r.index(p); ok && !slices.Contains(n.at, i) {
			n.at, n.cells = append(n.at, i), append(n.cells, p.cells[0])
		}
	}
}

// reads prints variables that were read.
func (p *Printer) reads(n *reads) []model.Var {
	var all []model.Var
	for k, i := range n.at {
		if !p.hidden[i] {
			all = append(all, p.variable(i, n.cells[k]))
		}
	}
	return all
}

// GuardReads returns the cells of the state that the guard of a step reads, in order.
func (m *Machine) GuardReads(f *Fired) []int {
	if f.Rule.Guard == nil {
		return nil
	}
	cells, _ := m.cellsRead(f, func(r *run) { r.truth(f.Rule.Guard) })
	slices.Sort(cells)
	return cells
}

// EffectReads returns the cells of the state that the body of a step reads. It reports false if that ends early.
func (m *Machine) EffectReads(f *Fired) (cells []int, isComplete bool) {
	return m.cellsRead(f, func(r *run) { r.body(f.Rule.Body) })
}

func (m *Machine) cellsRead(f *Fired, evaluate func(*run)) (cells []int, isComplete bool) {
	r := m.run(slices.Clone(f.Before))
	seen := &reads{}
	r.read = seen.note(r)
	early := attempt(func() {
		r.enter(f.Rule, f.Values)
		evaluate(r)
	})
	return seen.at, early == nil
}
