package interpreter

import (
	"maps"
	"slices"

	"lockcheck/model"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Why says why something is wrong in the last state of a run.
type Why struct {
	Expr          string      // the expression, with the values of its parameters
	FalseConjunct string      // the part to blame, likewise
	Values        []model.Var // the variables that this part reads
	Failure       *murphi.Failure
	Starved       string // the client c of a goal that begins with believes(c)
}

// Why says why a top-level property is false in the last state: for the first
// values of its parameters for which it is. It reports false if the property
// holds there.
func (run *Run) Why(p *syntax.Rule) (Why, bool) {
	x := run.Machine
	for _, args := range x.Instances(p, run.Last) {
		if holds, early := x.Property(p, args, run.Last, x.Look(run.Last)); holds || early != nil {
			continue
		}
		b := run.blamer(p, args)
		why := Why{Expr: b.text(p.Expr)}
		attempt(func() {
			b.enter(p, args)
			b.blame(p.Expr)
		})
		why.FalseConjunct, why.Values = b.conjunct, b.values
		return why, true
	}
	return Why{}, false
}

// WhyFailed says how a failure came about for which wanted answers true: that
// of the last step, or the first one in the last state, when its guards, then
// its properties and then the conditions of its clocks are evaluated.
func (run *Run) WhyFailed(wanted func(*murphi.Failure) bool) (Why, bool) {
	if f := run.Failure; f != nil {
		why := Why{Failure: f, Values: run.trail}
		if f.Kind == murphi.AssertFailed {
			b := run.blamer(run.failed.Rule, run.failed.Values)
			why.Expr = b.text(run.Machine.Model.Asserts[f.Assert].Expr)
			why.FalseConjunct = why.Expr
		}
		return why, wanted(f)
	}
	x := run.Machine
	try := func(rule *syntax.Rule, args []int64, e syntax.Expr) (Why, bool) {
		values, ok := x.Resolve(rule, args, run.Last)
		if e == nil || !ok {
			return Why{}, false
		}
		b := run.blamer(rule, values)
		early := attempt(func() {
			b.enter(rule, values)
			b.leaf(e)
		})
		if early == nil || early.Failure == nil || !wanted(early.Failure) {
			return Why{}, false
		}
		return Why{Expr: b.conjunct, FalseConjunct: b.conjunct, Values: b.values, Failure: early.Failure}, true
	}
	first := func(rules []*syntax.Rule, of func(*syntax.Rule) syntax.Expr) (Why, bool) {
		for _, rule := range rules {
			if rule.Off || rule.Prop == syntax.Assume {
				continue
			}
			for _, args := range x.Instances(rule, run.Last) {
				if why, found := try(rule, args, of(rule)); found {
					return why, true
				}
			}
		}
		return Why{}, false
	}
	why, found := first(x.Model.Rules, func(r *syntax.Rule) syntax.Expr { return r.Guard })
	if !found {
		why, found = first(x.Model.Properties, func(r *syntax.Rule) syntax.Expr { return r.Expr })
	}
	if !found {
		why, found = first(x.Model.Rules, while)
	}
	return why, found
}

// blamer looks for the part of an expression that makes it false.
type blamer struct {
	*run
	printer  *Printer
	names    map[syntax.Decl]string // what parameters are printed as
	conjunct string
	values   []model.Var
}

func (run *Run) blamer(rule *syntax.Rule, values []int64) *blamer {
	b := &blamer{run: run.Machine.run(slices.Clone(run.Last)), printer: run.Printer, names: map[syntax.Decl]string{}}
	for i, q := range rule.Params {
		b.names[q] = b.printer.Value(q.Type, values[i])
	}
	return b
}

// blame descends from e, which is false, through conjunctions, quantifiers,
// aliases and functions that are a single expression.
func (b *blamer) blame(e syntax.Expr) {
	switch e := e.(type) {
	case *syntax.Binary:
		if e.Op == syntax.And {
			if b.truth(e.X) {
				b.blame(e.Y)
			} else {
				b.blame(e.X)
			}
			return
		}
	case *syntax.Quant:
		if e.All {
			b.witness(e, func() bool { return b.truth(e.Body) }, e.Body)
			return
		}
	case *syntax.Unary:
		if e.Op == syntax.Not && b.blameNot(e.X) {
			return
		}
	case *syntax.Ident:
		if a, ok := e.Decl.(*syntax.AliasDecl); ok {
			b.blame(a.Value)
			return
		}
	case *syntax.Call:
		if b.blameCall(e) {
			return
		}
	}
	b.leaf(e)
}

// blameNot descends into !e.
func (b *blamer) blameNot(e syntax.Expr) bool {
	switch e := e.(type) {
	case *syntax.Unary:
		if e.Op == syntax.Not {
			b.blame(e.X)
			return true
		}
	case *syntax.Binary:
		if e.Op == syntax.Or {
			if b.truth(e.X) {
				b.blame(not(e.X))
			} else {
				b.blame(not(e.Y))
			}
			return true
		}
	case *syntax.Quant:
		if !e.All {
			b.witness(e, func() bool { return !b.truth(e.Body) }, not(e.Body))
			return true
		}
	}
	return false
}

// opposite turns a comparison into its denial.
var opposite = map[syntax.Op]syntax.Op{
	syntax.Eq: syntax.Ne, syntax.Ne: syntax.Eq,
	syntax.Lt: syntax.Ge, syntax.Ge: syntax.Lt,
	syntax.Le: syntax.Gt, syntax.Gt: syntax.Le,
}

// not denies e, without a sign of negation where there is a way.
func not(e syntax.Expr) syntax.Expr {
	if b, ok := e.(*syntax.Binary); ok && opposite[b.Op] != syntax.NoOp {
		denied := &syntax.Binary{Span: b.Span, Op: opposite[b.Op], X: b.X, Y: b.Y}
		denied.SetType(syntax.Boolean)
		return denied
	}
	n := &syntax.Unary{Span: e.Place(), Op: syntax.Not, X: e}
	n.SetType(syntax.Boolean)
	return n
}

// witness blames the body of a quantifier for the first value that is not good.
func (b *blamer) witness(e *syntax.Quant, good func() bool, body syntax.Expr) {
	b.rounds(e.Var, e, func() bool {
		if good() {
			return true
		}
		b.names[e.Var] = b.printer.Value(e.Var.Type, b.vars().of(e.Var).cells[0].n)
		b.blame(body)
		return false
	})
}

// blameCall descends into a function that only returns an expression. Its
// arguments must be names and constants: what is put in for the parameters is
// to be readable.
func (b *blamer) blameCall(e *syntax.Call) bool {
	f := e.Func
	if len(f.Body) != 1 || len(f.Locals) > 0 {
		return false
	}
	ret, ok := f.Body[0].(*syntax.ReturnStmt)
	if !ok {
		return false
	}
	inner := &frame{vars: make(scope, 0, len(f.Params)+len(f.Locals)), fn: f}
	for i, p := range f.Params {
		if p.Var || !p.Type.Simple() || !b.readable(e.Args[i]) {
			return false
		}
		inner.vars.set(p, b.argument(e.Args[i], p.Type))
		b.names[p] = b.printer.Value(p.Type, inner.vars.of(p).cells[0].n)
	}
	b.frames = append(b.frames, inner)
	b.blame(ret.X)
	b.frames = b.frames[:len(b.frames)-1]
	return true
}

// readable reports whether e is a constant, or a name that stands for a value.
func (b *blamer) readable(e syntax.Expr) bool {
	id, ok := e.(*syntax.Ident)
	if !ok {
		_, ok = e.(*syntax.Int)
		return ok
	}
	_, named := b.names[id.Decl]
	return named || !designator(e)
}

// leaf notes an expression and the variables that it reads.
func (b *blamer) leaf(e syntax.Expr) {
	b.conjunct = b.text(e)
	reads := &reads{}
	b.read = reads.note(b.run)
	early := attempt(func() { b.truth(e) })
	b.read = nil
	b.values = b.printer.reads(reads)
	if early != nil {
		panic(early)
	}
}

// index returns which simple variable of the state p is. All places in a state
// are slices of it that reach to the end of its capacity, so their own tells
// where they begin.
func (r *run) index(p place) (int, bool) {
	state, part := r.state[:cap(r.state)], p.cells[:cap(p.cells)]
	if len(state) == 0 || len(part) > len(state) || &part[len(part)-1] != &state[len(state)-1] {
		return 0, false
	}
	return len(state) - len(part), true
}

// text prints an expression with parameters replaced by their values.
func (b *blamer) text(e syntax.Expr) string {
	return syntax.PrintExpr(named(e, maps.Clone(b.names)))
}

// named returns a copy of e in which names stand for values.
func named(e syntax.Expr, names map[syntax.Decl]string) syntax.Expr {
	switch e := e.(type) {
	case *syntax.Ident:
		if name, ok := names[e.Decl]; ok {
			return &syntax.Ident{Span: e.Span, Name: name}
		}
	case *syntax.FieldExpr:
		return &syntax.FieldExpr{Span: e.Span, X: named(e.X, names), Name: e.Name}
	case *syntax.IndexExpr:
		return &syntax.IndexExpr{Span: e.Span, X: named(e.X, names), Index: named(e.Index, names)}
	case *syntax.Unary:
		return &syntax.Unary{Span: e.Span, Op: e.Op, X: named(e.X, names)}
	case *syntax.Binary:
		return &syntax.Binary{Span: e.Span, Op: e.Op, X: named(e.X, names), Y: named(e.Y, names), Double: e.Double}
	case *syntax.Cond:
		return &syntax.Cond{Span: e.Span, C: named(e.C, names), X: named(e.X, names), Y: named(e.Y, names)}
	case *syntax.Quant:
		return &syntax.Quant{Span: e.Span, All: e.All, Var: e.Var, Body: named(e.Body, names)}
	case *syntax.Call:
		c := &syntax.Call{Span: e.Span, Name: e.Name}
		for _, a := range e.Args {
			c.Args = append(c.Args, named(a, names))
		}
		return c
	case *syntax.IsUndefined:
		return &syntax.IsUndefined{Span: e.Span, X: named(e.X, names)}
	}
	return e
}
