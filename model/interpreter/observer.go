package interpreter

import (
	"lockcheck/model"
	"lockcheck/model/murphi/syntax"
)

// Observer asks the observe functions about single states.
type Observer struct {
	printer *Printer
	cells   []Cell
	funcs   []string
}

// NewObserver returns an observer of states of m, a checked model, that asks
// the functions of the given names, or all.
func NewObserver(m *syntax.Model, ranks bool, funcs ...string) *Observer {
	x := NewMachine(m, ranks)
	return &Observer{NewPrinter(x, nil), x.Undefined(), funcs}
}

// Set makes the i-th simple variable, in the order of declaration, what it is
// in the state to be observed. n is a number, or the index of an enum member or
// scalarset value; an ordinal is its rank, if ranks are on.
func (o *Observer) Set(i int, n int64, defined bool) {
	if o.printer.types[i].Ordinal && o.printer.Ranks {
		n *= stride
	}
	o.cells[i] = Cell{n: n, defined: defined}
	if !defined {
		o.cells[i] = Cell{}
	}
}

// Observe returns what the observe functions say.
func (o *Observer) Observe() []model.Observation { return o.printer.observe(o.cells, o.funcs...) }

// Name prints a value of a simple type.
func (o *Observer) Name(t *syntax.Type, n int64) string { return o.printer.Value(t, n) }
