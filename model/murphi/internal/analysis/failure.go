package analysis

import (
	"math"
	"slices"

	"lockcheck/model/murphi/syntax"
)

// failure is a possible run-time error.
type failure struct {
	at     syntax.Node
	reason string
	always bool // evaluated whenever the expression asked about is
	// For an undefined value, read is the expression that reads it, which may be in a callee of at.
	read   syntax.Expr
	origin *origin
}

// failureWalker finds possible run-time errors. Its methods pass along facts: the
// designators known to be defined.
type failureWalker struct {
	an        *analyzer
	asserts   bool // assert statements do not count
	onlyFacts bool // track facts only, not failures
	found     []failure
	// onFailure, if set, is called for every failure; inHistory says that it is in
	// code that updates history.
	onFailure func(d failure, inHistory bool)
	inHistory bool
	// onQuantifier, if set, is called for every quantifier over a scalarset with what
	// is known to be defined there.
	onQuantifier func(q *syntax.Quant, facts []syntax.Expr)
	// onAssign, if set, is called for every assignment with what is known before it.
	onAssign func(s *syntax.Assign, facts []syntax.Expr)
	// onCall, if set, is called for every call with what is known there.
	onCall func(f *syntax.Func, args []syntax.Expr, facts []syntax.Expr)
}

// mayFail returns the first place where evaluating e may fail, or nil.
func (an *analyzer) mayFail(e syntax.Expr, facts []syntax.Expr) *failure {
	w := &failureWalker{an: an}
	w.expr(e, facts, true)
	return w.first()
}

func (w *failureWalker) first() *failure {
	if len(w.found) == 0 {
		return nil
	}
	return &w.found[0]
}

func (w *failureWalker) record(at syntax.Node, always bool, why string) {
	w.add(failure{at: at, reason: why, always: always})
}

func (w *failureWalker) add(d failure) {
	w.found = append(w.found, d)
	if w.onFailure != nil {
		w.onFailure(d, w.inHistory)
	}
}

func (w *failureWalker) expr(e syntax.Expr, facts []syntax.Expr, always bool) {
	switch x := e.(type) {
	case *syntax.Int:
	case *syntax.Ident, *syntax.FieldExpr, *syntax.IndexExpr:
		w.indexes(e, facts, always)
		if w.onlyFacts || !e.Of().Simple() || w.an.defined.untracked(e) {
			return
		}
		if p, _ := locationOf(e); w.an.defined.maybeUndefined[p] != nil && !w.an.known(facts, e) {
			reason := syntax.PrintExpr(e) + " may be undefined"
			w.add(failure{at: e, reason: reason, always: always, read: e, origin: w.an.defined.maybeUndefined[p]})
		}
	case *syntax.IsUndefined:
		w.indexes(x.X, facts, always)
	case *syntax.Unary:
		w.expr(x.X, facts, always)
		if x.Op != syntax.Neg || w.onlyFacts {
			return
		}
		if lo, _ := w.an.interval(x.X); lo == math.MinInt64 {
			w.record(e, always, "the result may not fit in 64 bits")
		}
	case *syntax.Binary:
		w.binary(x, facts, always)
	case *syntax.Cond:
		w.expr(x.C, facts, always)
		w.expr(x.X, w.an.unaffected(w.assume(facts, x.C, true), x.X), false)
		w.expr(x.Y, w.an.unaffected(w.assume(facts, x.C, false), x.Y), false)
	case *syntax.Quant:
		w.bounds(x.Var, x, facts, always)
		if w.onQuantifier != nil && x.Var.Type.Kind == syntax.Scalarset {
			w.onQuantifier(x, facts)
		}
		w.expr(x.Body, facts, false)
	case *syntax.Call:
		w.call(x, x.Func, x.Args, facts, always)
	default:
		w.unknown(e)
	}
}

// unknown assumes the worst of a kind of node that the analyses do not handle.
func (w *failureWalker) unknown(n syntax.Node) {
	const why = "this construct is not analysed"
	w.record(n, false, why)
	for _, t := range w.an.model.Scalarsets {
		w.an.asymmetric(t, n, why)
	}
}

// assume returns facts plus those that follow from e having the given value. It
// does not modify facts.
func (w *failureWalker) assume(facts []syntax.Expr, e syntax.Expr, value bool) []syntax.Expr {
	return w.an.withFacts(facts, w.an.factsOf(e, value))
}

// withFacts puts more before facts, unless it adds nothing.
func (an *analyzer) withFacts(facts, more []syntax.Expr) []syntax.Expr {
	if !slices.ContainsFunc(more, func(f syntax.Expr) bool { return !an.known(facts, f) }) {
		return facts
	}
	return append(more, facts...)
}

func (an *analyzer) known(facts []syntax.Expr, e syntax.Expr) bool {
	return slices.ContainsFunc(facts, func(f syntax.Expr) bool { return an.sameExpr(f, e) })
}

// indexes checks the indexes of designator e without reading its value.
func (w *failureWalker) indexes(e syntax.Expr, facts []syntax.Expr, always bool) {
	switch x := e.(type) {
	case *syntax.FieldExpr:
		w.indexes(x.X, facts, always)
	case *syntax.IndexExpr:
		w.indexes(x.X, facts, always)
		w.expr(x.Index, facts, always)
		w.checkRange(x.Index, x.X.Of().Index, "the index", always)
	case *syntax.Ident:
	default:
		w.expr(e, facts, always)
	}
}

// checkRange records a failure if e may lie outside t.
func (w *failureWalker) checkRange(e syntax.Expr, t *syntax.Type, what string, always bool) {
	if t.Kind != syntax.Range || t.Ordinal || w.onlyFacts {
		return
	}
	if lo, hi := w.an.interval(e); lo < t.Lo || hi > t.Hi {
		w.record(e, always, what+" may be outside "+t.String())
	}
}

func (w *failureWalker) binary(e *syntax.Binary, facts []syntax.Expr, always bool) {
	w.expr(e.X, facts, always)
	if e.Op == syntax.And || e.Op == syntax.Or || e.Op == syntax.Implies {
		w.expr(e.Y, w.an.unaffected(w.assume(facts, e.X, e.Op != syntax.Or), e.Y), false)
		return
	}
	w.expr(e.Y, facts, always)
	if e.Of().Ordinal || w.onlyFacts {
		return // minting is checked separately
	}
	switch e.Op {
	case syntax.Add, syntax.Sub, syntax.Mul:
		if _, _, ok := w.an.binaryInterval(e); !ok {
			w.record(e, always, "the result may not fit in 64 bits")
		}
	case syntax.Div, syntax.Mod:
		if lo, hi := w.an.interval(e.Y); lo <= 0 && hi >= 0 || lo <= -1 && hi >= -1 {
			w.record(e, always, "the divisor may be zero")
		}
	}
}

// bounds checks a loop's bounds and step.
func (w *failureWalker) bounds(q *syntax.Quantifier, loop syntax.Node, facts []syntax.Expr, always bool) {
	for _, e := range q.RangeExprs() {
		w.expr(e, facts, always)
	}
	if q.TypeExpr == nil && q.By != nil {
		if _, _, _, ok := q.Steps(); !ok {
			w.record(loop, always, "the step may be 0 or lead away from the end")
		}
	}
}

func (w *failureWalker) call(at syntax.Node, f *syntax.Func, args []syntax.Expr, facts []syntax.Expr, always bool) {
	if w.onCall != nil {
		w.onCall(f, args, facts)
	}
	for i, p := range f.Params {
		w.indexes(args[i], facts, always)
		if !p.Var {
			w.checkRange(args[i], p.Type, "the argument", always)
		}
	}
	if w.onlyFacts {
		return
	}
	if d := w.an.funcMayFail(f, w.asserts); d != nil {
		if w.onFailure != nil && !f.Pure && d.at != syntax.Node(f) {
			return // its own statements are reported separately
		}
		w.add(failure{at: at, reason: "in " + f.Name + ": " + d.reason, always: always, read: d.read, origin: d.origin})
	}
}

// refuseAtOrigin reports an error where the model's own file makes a value undefined that an included
// part reads, because users cannot add a test to the part. It does so once for each place. It returns
// false, and reports nothing, for any other failure.
func (an *analyzer) refuseAtOrigin(d failure) bool {
	if d.origin == nil {
		return false
	}
	own := an.model.Sources[0].Name
	place, read := d.origin.at.Place(), d.read.Place().Start
	if place.Start.File != own || read.File == own {
		return false
	}

	isSameError := func(earlier syntax.Diagnostic) bool { return earlier.Span == place && earlier.Severity == syntax.Error }
	if !slices.ContainsFunc(an.Diagnostics, isSameError) {
		an.Errorf(d.origin.at, "undefined", "give it a value, as `clear` does",
			"%s, but the value can reach %s:%d, which needs it to be defined", d.origin.what, read.File, read.Line)
	}
	return true
}
