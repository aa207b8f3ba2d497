package interpreter

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockcheck/model"
	"lockcheck/model/murphi/syntax"
)

// Printer prints values, as the model names them, and the paths of variables.
type Printer struct {
	*Machine
	paths   []string       // by cell of a state
	types   []*syntax.Type // by cell of a state
	history []bool         // by cell of a state
	hidden  []bool         // by cell of a state; see [syntax.VarDecl]
	tokens  map[*syntax.Type]ordinals
}

// ordinals are the values of one ordinal type that occur in a run.
type ordinals struct {
	values  []int64 // sorted and distinct, beginning with 0
	between bool    // one was chosen between two others, so all print as their rank
}

// NewPrinter returns a printer for a run. If the run chose ordinals between
// others, all that occur in it are numbered in their order.
func NewPrinter(m *Machine, all []Fired) *Printer {
	p := &Printer{Machine: m, tokens: map[*syntax.Type]ordinals{}}
	for _, v := range m.Model.Vars {
		p.path(v.Name, v.Type, v.History)
		p.hidden = append(p.hidden, slices.Repeat([]bool{v.Hidden}, len(p.paths)-len(p.hidden))...)
	}
	return p.with(all...)
}

// with returns a printer for p's run extended by steps. It does not change p.
func (p *Printer) with(steps ...Fired) *Printer {
	next := *p
	next.tokens = maps.Clone(p.tokens)
	add := func(t *syntax.Type, n int64) {
		if !t.Ordinal || !p.Ranks {
			return
		}
		seen := next.tokens[t]
		if seen.values == nil {
			seen.values = []int64{0}
		}
		if i, ok := slices.BinarySearch(seen.values, n); !ok {
			next.tokens[t] = ordinals{slices.Insert(slices.Clip(seen.values), i, n), seen.between || n%stride != 0}
		}
	}
	for _, f := range steps {
		for i, c := range f.After {
			if c.defined {
				add(p.types[i], c.n)
			}
		}
		for i, q := range f.Rule.Params {
			add(q.Type, f.Values[i])
		}
	}
	return &next
}

// path notes the paths of the simple variables in one variable.
func (p *Printer) path(name string, t *syntax.Type, history bool) {
	switch t.Kind {
	case syntax.Record:
		for _, f := range t.Fields {
			p.path(name+"."+f.Name, f.Type, history || f.History)
		}
	case syntax.Array:
		lo, hi := t.Index.Bounds()
		for n := lo; n <= hi; n++ {
			p.path(name+"["+p.Value(t.Index, n)+"]", t.Elem, history)
		}
	default:
		p.paths = append(p.paths, name)
		p.types = append(p.types, t)
		p.history = append(p.history, history)
	}
}

// Value prints a value of a simple type.
func (p *Printer) Value(t *syntax.Type, n int64) string {
	switch {
	case t.Kind == syntax.Enum:
		return t.Members[n].Name
	case t.Kind == syntax.Scalarset:
		return p.scalar(t, n)
	case t.Ordinal && p.Ranks:
		if rank, ok := slices.BinarySearch(p.tokens[t].values, n); ok && p.tokens[t].between {
			return fmt.Sprint(rank)
		}
		return fmt.Sprint(n / stride)
	}
	return fmt.Sprint(n)
}

// scalar prints a scalarset value: its name, or the first letter of the type
// and a number. Types that begin with the same letter keep their whole name.
func (p *Printer) scalar(t *syntax.Type, n int64) string {
	if t.Decl != nil && n < int64(len(t.Decl.Names)) {
		return t.Decl.Names[n]
	}
	short := initial(t)
	for _, other := range p.Model.Scalarsets {
		if other != t && initial(other) == short {
			return fmt.Sprint(strings.ToLower(scalarsetName(t)), n+1)
		}
	}
	return fmt.Sprint(short, n+1)
}

func scalarsetName(t *syntax.Type) string {
	if t.Decl == nil {
		return "scalarset"
	}
	return t.Decl.Name
}

func initial(t *syntax.Type) string { return strings.ToLower(scalarsetName(t)[:1]) }

// traceType describes a simple type to readers of a trace.
func traceType(t *syntax.Type) model.Type {
	typ := model.Type{Kind: model.Int}
	switch {
	case t == syntax.Boolean:
		typ.Kind = model.Bool
	case t.Kind == syntax.Enum:
		typ.Kind = model.Enum
	case t.Kind == syntax.Scalarset:
		typ.Kind = model.Scalar
	case t.Ordinal:
		typ.Kind = model.Ordinal
	}
	if t.Decl != nil {
		typ.Name = t.Decl.Name
	}
	return typ
}

// Variable returns the path of a state's i-th cell, its type, and whether it only records history.
func (p *Printer) Variable(i int) (path string, t *syntax.Type, isHistory bool) {
	return p.paths[i], p.types[i], p.history[i]
}
