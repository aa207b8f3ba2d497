package interpreter

import (
	"fmt"
	"slices"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Machine is a checked model made ready to run.
type Machine struct {
	Model  *syntax.Model
	Ranks  bool  // ordinals stand for their order only
	offset []int // of the variables
	cells  int
	top    map[syntax.Expr]bool   // the conjuncts `v < TOP`
	places map[*syntax.Type][]int // of an ordinal type: the cells of that type
}

// NewMachine prepares a checked model. With ranks, its ordinals stand for their order only.
func NewMachine(m *syntax.Model, ranks bool) *Machine {
	x := &Machine{Model: m, Ranks: ranks, top: map[syntax.Expr]bool{}, places: map[*syntax.Type][]int{}}
	for _, v := range m.Vars {
		x.offset = append(x.offset, x.cells)
		at := x.cells
		fresh(v.Type).leaves(func(p place) {
			if p.typ.Ordinal {
				x.places[p.typ] = append(x.places[p.typ], at)
			}
			at++
		})
		x.cells = at
	}
	for _, r := range m.Rules {
		for _, e := range r.TopConjuncts {
			x.top[e] = true
		}
	}
	return x
}

// run is one evaluation: of a guard, a body or a property in a state.
type run struct {
	*Machine
	state        []Cell
	frames       []*frame // the rule's first, then one for each running call
	spare        []*frame // of calls that have returned
	instructions int
	work         int                // expressions evaluated
	pastTop      bool               // conjuncts `v < TOP` are true
	covered      map[int]bool       // cover statements that held; nil: none
	read         func(place)        // told of every variable that is read; may be nil
	calls        func(*syntax.Func) // told of every call; may be nil
	begins       func()             // told of every statement that begins; may be nil
	assigned     func(syntax.Stmt)  // told of every assignment and `clear` after it; may be nil
}

// frame holds the variables of a rule or of a call.
type frame struct {
	vars   scope
	fn     *syntax.Func // nil for a rule
	result place
}

// scope is a few variables by what declares them.
type scope []variable

type variable struct {
	decl syntax.Decl
	place
}

// of returns a variable.
func (s scope) of(d syntax.Decl) place {
	for i := range s {
		if s[i].decl == d {
			return s[i].place
		}
	}
	return place{}
}

// set adds a variable, or puts it in the place of what d declared before.
func (s *scope) set(d syntax.Decl, p place) {
	s.drop(d)
	*s = append(*s, variable{d, p})
}

// drop takes a variable out of the scope.
func (s *scope) drop(d syntax.Decl) {
	*s = slices.DeleteFunc(*s, func(v variable) bool { return v.decl == d })
}

func (m *Machine) run(state []Cell) *run {
	// One allocation serves most runs, which have few variables and calls.
	all := new(struct {
		run           run
		first, second frame
		vars          [2][2]variable
		frames, spare [3]*frame
	})
	all.first.vars, all.second.vars = all.vars[0][:0], all.vars[1][:0]
	all.frames[0], all.spare[0] = &all.first, &all.second
	all.run = run{Machine: m, state: state, frames: all.frames[:1], spare: all.spare[:1]}
	return &all.run
}

// newFrame returns an empty frame for a call.
func (r *run) newFrame(f *syntax.Func) *frame {
	if len(r.spare) == 0 {
		return &frame{vars: make(scope, 0, len(f.Params)+len(f.Locals)), fn: f}
	}
	reused := r.spare[len(r.spare)-1]
	r.spare = r.spare[:len(r.spare)-1]
	*reused = frame{vars: reused.vars[:0], fn: f}
	return reused
}

// vars returns the innermost frame's variables.
func (r *run) vars() *scope { return &r.frames[len(r.frames)-1].vars }

// Stopped is what ends an evaluation early: a failure, or an assume statement
// that does not hold.
type Stopped struct {
	Failure *murphi.Failure
	Assume  syntax.Expr
}

// attempt runs f and returns why it ended early, or nil.
func attempt(f func()) (s *Stopped) {
	defer func() {
		if p := recover(); p != nil {
			early, ok := p.(*Stopped)
			if !ok {
				panic(p)
			}
			s = early
		}
	}()
	f()
	return nil
}

// fail ends the evaluation.
func (r *run) fail(kind murphi.FailureKind, at syntax.Node, format string, args ...any) {
	f := &murphi.Failure{Kind: kind, Assert: -1, Detail: fmt.Sprintf(format, args...)}
	if at != nil {
		f.At = at.Place()
	}
	panic(&Stopped{Failure: f})
}

// instruction counts the rounds of loops and the calls of one evaluation.
func (r *run) instruction() {
	if r.instructions++; r.instructions > murphi.MaxInstructions {
		r.fail(murphi.TooLong, nil, "more than %d instructions", murphi.MaxInstructions)
	}
}

// fits reports whether n is a value of the simple type t.
func (m *Machine) fits(t *syntax.Type, n int64) bool {
	if t.Ordinal && m.Ranks {
		return n >= 0
	}
	lo, hi := t.Bounds()
	return lo <= n && n <= hi
}

// store assigns n to the simple variable p; at is the expression that gave n.
func (r *run) store(p place, n int64, at syntax.Expr) {
	if !r.fits(p.typ, n) {
		r.fail(murphi.ValueOutOfRange, at, "%d is outside %s", n, p.typ)
	}
	p.cells[0] = Cell{n, true}
}

// enter opens the scope of a rule for an instance: its parameters, with values
// as given by resolve, its aliases and its local variables.
func (r *run) enter(rule *syntax.Rule, values []int64) {
	for _, d := range rule.Scope {
		switch d := d.(type) {
		case *syntax.Quantifier:
			r.vars().set(d, holding(d.Type, values[0]))
			values = values[1:]
		case *syntax.AliasDecl:
			r.bind(d)
		}
	}
	r.locals(rule.Locals)
}

// locals makes the local variables of a rule or function.
func (r *run) locals(items []syntax.Item) {
	for _, it := range items {
		if v, ok := it.(*syntax.VarDecl); ok {
			r.vars().set(v, fresh(v.Type))
		}
	}
}

// bind makes an alias the place that a designator means now, or the value that
// another expression has now.
func (r *run) bind(a *syntax.AliasDecl) {
	p := r.place(a.Value)
	if !designator(a.Value) {
		p.cells = slices.Clone(p.cells)
	}
	r.vars().set(a, p)
}

// designator reports whether e names a variable rather than a value.
func designator(e syntax.Expr) bool {
	switch e := e.(type) {
	case *syntax.Ident:
		switch e.Decl.(type) {
		case *syntax.ConstDecl, *syntax.EnumMember:
			return false
		}
		return true
	case *syntax.FieldExpr, *syntax.IndexExpr:
		return true
	}
	return false
}

// rounds runs body for every value of q, in order, until it answers false.
// Each round has a variable of its own, which the body may change.
func (r *run) rounds(q *syntax.Quantifier, at syntax.Node, body func() bool) {
	from, to, by := r.bounds(q, at)
	for n := from; ; n += by {
		r.instruction()
		r.vars().set(q, holding(q.Type, n))
		more := body()
		r.vars().drop(q)
		// The distance to the end is compared unsigned: n + by may not be a
		// number any more.
		if !more || by > 0 && uint64(to-n) < uint64(by) || by < 0 && uint64(n-to) < -uint64(by) {
			return
		}
	}
}

// bounds returns the first value of q, the last that it may have, and the step.
func (r *run) bounds(q *syntax.Quantifier, at syntax.Node) (from, to, by int64) {
	if q.TypeExpr != nil {
		lo, hi := q.Type.Bounds()
		return lo, hi, 1
	}
	from, to = r.value(q.From), r.value(q.To)
	switch {
	case q.By != nil:
		by = r.value(q.By)
	case from <= to:
		by = 1
	default:
		by = -1
	}
	if by == 0 || from < to && by < 0 || from > to && by > 0 {
		r.fail(murphi.BadStep, at, "a step of %d does not lead from %d to %d", by, from, to)
	}
	return from, to, by
}

// Undefined returns the state before a start state, in which every variable is undefined.
func (m *Machine) Undefined() []Cell { return make([]Cell, m.cells) }

// HasSameLayout reports whether another machine has each variable at the same place in a state.
func (m *Machine) HasSameLayout(other *Machine) bool {
	return m.cells == other.cells && slices.Equal(m.offset, other.offset)
}
