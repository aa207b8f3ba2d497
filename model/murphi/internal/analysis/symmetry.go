package analysis

import (
	"fmt"

	"lockcheck/model/murphi/syntax"
)

// A scalarset is symmetric if permuting its values in a state permutes them in
// all successors. What can break this are loops, clear, and quantifiers or
// rulesets of assumptions whose body may fail or has side effects.

const allowedInLoops = "a loop may write elements indexed by its variable that no other iteration reads, and may use x := x + e, x | e, x & e, x := constant, if e > x then x := e"

func (an *analyzer) checkSymmetry() {
	if len(an.model.Scalarsets) == 0 {
		return
	}
	for _, use := range an.info.Mixed {
		an.asymmetric(use.Type, use.At, "it is mixed with another scalarset of the same size")
	}
	an.unsetTargets = nil
	w := &failureWalker{an: an, onlyFacts: true, onQuantifier: an.quantifierOrder, onAssign: an.noteUnsetTarget}
	w.model()
	clear(an.funcEffects) // they depend on unsetTargets
	for _, f := range an.model.Funcs {
		an.scalarsetStmts(f.Body)
	}
	for _, r := range an.model.AllRules() {
		an.scalarsetStmts(r.Body)
		if r.Kind == syntax.Property && r.Prop == syntax.Liveness {
			an.livenessParams(r)
		}
		if r.Kind == syntax.Property && r.Prop == syntax.Assume {
			an.assumptionParams(r)
		}
	}
}

// noteUnsetTarget finds the updates x := e | x of an x that may be undefined. They do
// not commute, because a true e defines x without reading it.
func (an *analyzer) noteUnsetTarget(s *syntax.Assign, facts []syntax.Expr) {
	b, ok := s.Src.(*syntax.Binary)
	if ok && (b.Op == syntax.And || b.Op == syntax.Or) && an.sameExpr(s.Dst, b.Y) && an.mayFail(b.Y, facts) != nil {
		if an.optimistic = true; an.strict {
			include(&an.unsetTargets, s)
		}
	}
}

// assumptionParams turns symmetry off for the parameters of an assumption that may
// fail. Like forall, it stops at the first instance that is false.
func (an *analyzer) assumptionParams(r *syntax.Rule) {
	w := &failureWalker{an: an}
	for _, e := range r.AliasExprs() {
		w.indexes(e, nil, false)
	}
	w.expr(r.Expr, nil, false)
	for _, q := range r.Params {
		if d := w.first(); d != nil && q.Type.Kind == syntax.Scalarset {
			an.asymmetric(q.Type, d.at, "this assumption may fail for one value and be false for another: "+d.reason)
		}
	}
}

// orderDependent reports a use of t that depends on the order of its values: an error
// in an annotated model; in a plain one it ends the symmetry of t.
func (an *analyzer) orderDependent(t *syntax.Type, at syntax.Node, hint, format string, args ...any) {
	message := fmt.Sprintf(format, args...)
	if an.refusesOrderDependence() {
		an.Errorf(at, "scalarset", hint, "%s", message)
		return
	}
	an.asymmetric(t, at, message)
}

func (an *analyzer) refusesOrderDependence() bool { return an.model.Annotated() && !an.strict }

// asymmetric turns symmetry off for t and warns once.
func (an *analyzer) asymmetric(t *syntax.Type, at syntax.Node, why string) {
	t.Asymmetric = true
	if an.symmetry && !an.warned[t] {
		an.warned[t] = true
		an.Warnf(at, "symmetry", "states that differ by a renaming of "+t.String()+" are explored separately", "symmetry of %s is off: %s", t, why)
	}
}

// livenessParams switches symmetry off for the parameters of a liveness
// property: its instances are reached from one state at different times.
func (an *analyzer) livenessParams(r *syntax.Rule) {
	for _, q := range r.Params {
		if q.Type.Kind == syntax.Scalarset {
			an.asymmetric(q.Type, r, "liveness "+r.Title+" is checked for each value separately")
		}
	}
}

func (an *analyzer) scalarsetStmts(list []syntax.Stmt) {
	syntax.InspectStmts(list, func(s syntax.Stmt) {
		switch s := s.(type) {
		case *syntax.ForStmt:
			if s.Var.Type.Kind == syntax.Scalarset {
				an.scalarsetLoop(s)
			}
		case *syntax.ClearStmt:
			if t := scalarsetIn(s.X.Of()); t != nil {
				an.orderDependent(t, s, "assign a value, or use undefine", "clear gives %s the least value of %s, but these values are interchangeable: none of them is the least", syntax.PrintExpr(s.X), t)
			}
		}
	}, func(syntax.Expr) {})
}

// scalarsetIn returns a scalarset among the values (not the indexes) of t.
func scalarsetIn(t *syntax.Type) *syntax.Type {
	switch t.Kind {
	case syntax.Scalarset:
		return t
	case syntax.Array:
		return scalarsetIn(t.Elem)
	case syntax.Record:
		for _, f := range t.Fields {
			if s := scalarsetIn(f.Type); s != nil {
				return s
			}
		}
	}
	return nil
}

// scalarsetLoop checks that the iterations of a loop commute.
func (an *analyzer) scalarsetLoop(s *syntax.ForStmt) {
	t := s.Var.Type
	x := an.effectOf(s.Body)
	for _, p := range []struct {
		at           syntax.Node
		what, reason string
		hint         string
	}{
		{x.returns, "returns", "the first value to do so depends on the order", "use exists or forall; to pick a value, let a ruleset choose it"},
		{x.mints, "increments an ordinal", "who gets the lower value depends on the order", "use a separate rule instance for each " + t.String()},
		{x.puts, "prints", "what is printed first depends on the order", "print outside the loop"},
		{x.errors, "reaches an error statement", "which iteration stops the step depends on the order", "use an assertion with forall"},
	} {
		if p.at != nil {
			an.orderDependent(t, p.at, p.hint, "a loop over %s %s, but its values are interchangeable: %s", t, p.what, p.reason)
			return
		}
	}
	inner := loopVars(s.Body)
	for _, a := range x.accesses {
		if a.write == noWrite || inner[a.root] {
			continue
		}
		if a.root == syntax.Decl(s.Var) {
			an.orderDependent(t, a.at, "use another variable", "a loop over %s changes its own variable, so its iterations may overlap", t)
			return
		}
		for _, b := range x.accesses {
			if !a.disjoint(b, s.Var) && !commute(a, b) {
				an.reportConflict(t, a, b)
				return
			}
		}
	}
	an.abortsInLoop(s, x)
}

// reportConflict reports that two iterations access the same location.
func (an *analyzer) reportConflict(t *syntax.Type, a, b access) {
	what := "writes"
	if b.write == noWrite {
		what = "reads"
	}
	if a.at == b.at {
		what += " it too"
	} else {
		what += " " + placeText(b.at)
	}
	an.orderDependent(t, a.at, allowedInLoops, "a loop over %s writes %s in one iteration and %s in another, so the outcome depends on the order of the values, which are interchangeable", t, placeText(a.at), what)
}

// placeText prints the designator or call that makes an access.
func placeText(n syntax.Node) string {
	switch n := n.(type) {
	case syntax.Expr:
		return syntax.PrintExpr(n)
	case *syntax.CallStmt:
		return syntax.PrintExpr(&syntax.Call{Name: n.Name, Args: n.Args})
	}
	return "something"
}

// commute reports whether two writes give the same in either order.
func commute(a, b access) bool {
	if a.write != b.write {
		return false
	}
	switch a.write {
	case writeConstant:
		return a.value == b.value
	case writeAccumulate:
		return a.op == b.op && a.value == b.value
	}
	return false
}

// abortsInLoop checks that a step which one iteration aborts ends the same way in
// any order.
func (an *analyzer) abortsInLoop(s *syntax.ForStmt, x *effect) {
	if len(x.aborts) == 0 {
		return
	}
	var at syntax.Node
	for _, n := range x.aborts {
		if at == nil || n.Place().Start.Before(at.Place().Start) {
			at = n
		}
	}
	onlyCovers := len(x.aborts) == 1 && x.aborts["cover"] != nil
	fails := an.stmtsMayFail(s.Body, nil, true)
	if len(x.aborts) > 1 || fails != nil {
		why := "which of several properties fails first"
		if fails != nil {
			why = "whether the property or a failure comes first (" + fails.reason + ")"
		} else if onlyCovers {
			return
		}
		an.orderDependent(s.Var.Type, at, "state it once, with forall, outside the loop", "in a loop over %s, whose values are interchangeable, %s depends on their order", s.Var.Type, why)
	}
}

// loopVars returns the variables of the loops in a body, new in each iteration.
func loopVars(list []syntax.Stmt) map[syntax.Decl]bool {
	vars := map[syntax.Decl]bool{}
	syntax.InspectStmts(list, func(s syntax.Stmt) {
		if f, ok := s.(*syntax.ForStmt); ok {
			vars[f.Var] = true
		}
	}, func(syntax.Expr) {})
	return vars
}

// quantifierOrder checks that the outcome of a quantifier over a scalarset does
// not depend on which value is tried first.
func (an *analyzer) quantifierOrder(q *syntax.Quant, facts []syntax.Expr) {
	if call := firstImpureCall(q.Body); call != nil {
		an.orderDependent(q.Var.Type, call, "use a loop with x := f(...) | x, which tries every value",
			"this quantifier over %s calls %s, which changes something, until a value decides it; how many values are tried depends on their order, but they are interchangeable", q.Var.Type, call.Name)
		return
	}
	var effects summary
	if an.collect(&effects).expr(q.Body); len(effects.mints) > 0 {
		an.asymmetric(q.Var.Type, q, "this quantifier increments an ordinal, which may fail for some values only")
	}
	w := &failureWalker{an: an}
	w.expr(q.Body, facts, true)
	for _, d := range w.found {
		if d.always && !mentions(d.at, q.Var) {
			continue // fails for every value alike
		}
		if an.refusesOrderDependence() && an.refuseAtOrigin(d) {
			return
		}
		hint := "test it first: `!isundefined(x) & ...`"
		if f, _ := syntax.Callee(d.at); f != nil {
			hint = fmt.Sprintf("in %s (line %d), %s", f.Name, f.Start.Line, hint)
		}
		an.orderDependent(q.Var.Type, d.at, hint,
			"%s, so this quantifier over %s may fail at one value and be decided by another; the outcome depends on their order, but they are interchangeable", d.reason, q.Var.Type)
		return
	}
}

// mentions reports whether n may refer to q.
func mentions(n syntax.Node, q *syntax.Quantifier) bool {
	e, ok := n.(syntax.Expr)
	if !ok {
		return true
	}
	found := false
	syntax.InspectExpr(e, func(e syntax.Expr) bool {
		if id, ok := e.(*syntax.Ident); ok && id.Decl == syntax.Decl(q) {
			found = true
		}
		return true
	})
	return found
}
