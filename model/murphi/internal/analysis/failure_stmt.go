package analysis

import (
	"slices"

	"lockcheck/model/murphi/syntax"
)

// funcMayFail returns a place where a call of f may fail, whatever its
// arguments, or nil.
func (an *analyzer) funcMayFail(f *syntax.Func, asserts bool) *failure {
	key := failKey{f, asserts}
	if d, ok := an.mayFails[key]; ok {
		return d
	}
	an.mayFails[key] = &failure{at: f, reason: "it is recursive and may exceed the call depth"}
	w := &failureWalker{an: an, asserts: asserts}
	w.stmts(f.Body, nil)
	if f.Result != nil && !alwaysReturns(f.Body) {
		w.record(f, false, "it may end without a result")
	}
	an.mayFails[key] = w.first()
	return w.first()
}

type failKey struct {
	f       *syntax.Func
	asserts bool
}

// stmtsMayFail returns a place where statements may fail, or nil.
func (an *analyzer) stmtsMayFail(list []syntax.Stmt, facts []syntax.Expr, asserts bool) *failure {
	w := &failureWalker{an: an, asserts: asserts}
	w.stmts(list, facts)
	return w.first()
}

// stmts checks statements in order and returns the facts that hold afterwards.
func (w *failureWalker) stmts(list []syntax.Stmt, facts []syntax.Expr) []syntax.Expr {
	for _, s := range list {
		facts = w.stmt(s, facts[:min(len(facts), maxFacts):min(len(facts), maxFacts)])
	}
	return facts
}

func (w *failureWalker) stmt(s syntax.Stmt, facts []syntax.Expr) []syntax.Expr {
	if outside := w.inHistory; !outside && w.an.historyCode[s] {
		w.inHistory = true
		defer func() { w.inHistory = false }()
	}
	if len(facts) > 0 {
		facts = w.an.unaffected(facts, syntax.StmtExprs(s)...)
	}
	switch s := s.(type) {
	case *syntax.Assign:
		if w.onAssign != nil {
			w.onAssign(s, facts)
		}
		return w.assign(s, facts)
	case *syntax.IfStmt:
		return w.ifStmt(s, facts)
	case *syntax.ForStmt:
		w.bounds(s.Var, s, facts, false)
		facts = w.after(s, facts)
		w.stmts(s.Body, facts)
		return facts
	case *syntax.WhileStmt:
		w.record(s, false, "a while loop may not terminate")
		w.expr(s.Cond, nil, false)
		w.stmts(s.Body, nil)
		return nil
	case *syntax.SwitchStmt:
		w.expr(s.X, facts, false)
		for _, cs := range s.Cases {
			for _, l := range cs.Labels {
				w.expr(l, facts, false)
			}
			w.stmts(cs.Body, facts)
		}
	case *syntax.AliasStmt:
		for _, a := range s.Aliases {
			w.indexes(a.Value, facts, false)
		}
		return w.stmts(s.Body, facts)
	case *syntax.ReturnStmt:
		if s.X != nil {
			w.expr(s.X, facts, false)
			w.result(s)
		}
	case *syntax.PropStmt:
		w.expr(s.Expr, facts, false)
		if s.Prop == syntax.Assume || !w.asserts {
			w.record(s, false, "it may fail or reach a property")
		}
	case *syntax.ErrorStmt:
		w.record(s, false, "it may reach an error statement")
	case *syntax.ClearStmt:
		w.indexes(s.X, facts, false)
	case *syntax.UndefineStmt:
		w.indexes(s.X, facts, false)
	case *syntax.PutStmt:
		if s.X != nil {
			w.indexes(s.X, facts, false)
		}
	case *syntax.CallStmt:
		w.call(s, s.Func, s.Args, facts, false)
	default:
		w.unknown(s)
		return nil
	}
	return w.after(s, facts)
}

func (w *failureWalker) assign(s *syntax.Assign, facts []syntax.Expr) []syntax.Expr {
	w.indexes(s.Dst, facts, false)
	w.expr(s.Src, facts, false)
	w.checkRange(s.Src, s.Dst.Of(), "the value", false)
	if w.an.defined.untracked(s.Dst) {
		return w.after(s, w.an.withFacts(facts, w.an.factsOfStored(s.Src)))
	}
	after := slices.Concat([]syntax.Expr{s.Dst}, w.an.factsOfStored(s.Src), facts)
	u := w.an.killSetOf(s)
	after = after[:1+len(slices.DeleteFunc(after[1:], u.kills))]
	if !s.Dst.Of().Simple() || u.changesIndex(s.Dst) { // it may name another place then
		return after[1:]
	}
	return after
}

// result checks a returned number against the function's result type.
func (w *failureWalker) result(s *syntax.ReturnStmt) {
	if f := w.an.info.Returns[s]; f != nil {
		w.checkRange(s.X, f.ResultType, "the result", false)
	}
}

func (w *failureWalker) ifStmt(s *syntax.IfStmt, facts []syntax.Expr) []syntax.Expr {
	after := facts
	for _, cl := range s.Clauses {
		inner := facts
		if cl.Cond != nil {
			facts = w.an.unaffected(facts, cl.Cond)
			outside := w.inHistory
			w.inHistory = outside || w.an.historyConds[cl]
			w.expr(cl.Cond, facts, false)
			w.inHistory = outside
			inner = w.assume(facts, cl.Cond, true)
			facts = w.assume(facts, cl.Cond, false)
			facts = facts[:min(len(facts), maxFacts)] // or a long elsif chain takes quadratic time
		}
		w.stmts(cl.Body, inner)
	}
	// What all conditions left known holds after branches that leave.
	if len(s.Clauses) > 0 && branchesReturn(s) {
		after = facts
	}
	return w.after(s, after)
}

// branchesReturn reports whether every branch with a condition ends in a return.
func branchesReturn(s *syntax.IfStmt) bool {
	for _, cl := range s.Clauses {
		if cl.Cond != nil && !alwaysReturns(cl.Body) {
			return false
		}
	}
	return true
}

// after drops the facts that s may invalidate.
func (w *failureWalker) after(s syntax.Stmt, facts []syntax.Expr) []syntax.Expr {
	if len(facts) == 0 {
		return nil
	}
	u := w.an.killSetOf(s)
	if !slices.ContainsFunc(facts, u.kills) {
		return facts
	}
	return slices.DeleteFunc(slices.Clone(facts), u.kills)
}

// alwaysReturns reports whether every path reaches a return or error statement.
func alwaysReturns(list []syntax.Stmt) bool {
	for _, s := range list {
		switch s := s.(type) {
		case *syntax.ReturnStmt, *syntax.ErrorStmt:
			return true
		case *syntax.AliasStmt:
			if alwaysReturns(s.Body) {
				return true
			}
		case *syntax.IfStmt:
			all, hasElse := true, false
			for _, cl := range s.Clauses {
				all = all && alwaysReturns(cl.Body)
				hasElse = hasElse || cl.Cond == nil
			}
			if all && hasElse {
				return true
			}
		case *syntax.SwitchStmt:
			goesOn := slices.ContainsFunc(s.Cases, func(cs *syntax.SwitchCase) bool { return !alwaysReturns(cs.Body) })
			if !goesOn && s.Total() {
				return true
			}
		}
	}
	return false
}

// model walks every function and rule, assuming each rule's guard in its body.
func (w *failureWalker) model() {
	for _, f := range w.an.model.Funcs {
		w.stmts(f.Body, nil)
	}
	for _, r := range w.an.model.AllRules() {
		for _, e := range r.AliasExprs() {
			w.indexes(e, nil, false)
		}
		var facts []syntax.Expr
		if r.Guard != nil {
			w.expr(r.Guard, nil, false)
			facts = w.an.factsOf(r.Guard, true)
		}
		if r.Expr != nil {
			w.expr(r.Expr, nil, false)
		}
		if r.Ann.Delay != nil && r.Ann.Delay.While != nil {
			w.expr(r.Ann.Delay.While, nil, false)
		}
		w.stmts(r.Body, facts)
	}
}
