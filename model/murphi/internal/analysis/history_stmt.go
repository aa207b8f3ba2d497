package analysis

import (
	"fmt"

	"lockcheck/model/murphi/syntax"
)

// stmts checks code that changes the state. If only is set, the code is
// control-dependent on history and may update nothing else.
func (w *historyWalker) stmts(list []syntax.Stmt, only bool) {
	for _, s := range list {
		w.stmt(s, only)
	}
}

func (w *historyWalker) stmt(s syntax.Stmt, only bool) {
	const branch = "a branch that depends on history may only update history"
	if only || w.onlyUpdates([]syntax.Stmt{s}) && writesSome(s) {
		w.an.historyCode[s] = true
	}
	if _, isIf := s.(*syntax.IfStmt); !isIf {
		for _, e := range syntax.StmtExprs(s) {
			w.impureCalls(e, only)
		}
	}
	switch s := s.(type) {
	case *syntax.Assign:
		w.assign(s, only)
	case *syntax.ClearStmt:
		w.write(s, s.X, only)
	case *syntax.UndefineStmt:
		w.write(s, s.X, only)
	case *syntax.IfStmt:
		w.ifStmt(s, only)
	case *syntax.ForStmt:
		for _, e := range s.Var.RangeExprs() {
			w.mustNotRead(e, "here it bounds a loop")
		}
		w.stmts(s.Body, only)
	case *syntax.AliasStmt:
		for _, a := range s.Aliases {
			w.alias(a.Value)
		}
		w.stmts(s.Body, only)
	case *syntax.CallStmt:
		w.callStmt(s, only)
	case *syntax.PropStmt:
		if only && s.Prop == syntax.Assume {
			w.an.Errorf(s, "history", "", "%s: an assume drops the step", branch)
		}
		if w.read(s.Expr) != nil {
			w.an.historyCode[s] = true
		}
	case *syntax.SwitchStmt:
		for _, e := range syntax.StmtExprs(s) {
			w.mustNotRead(e, "here it decides a switch; an if may read it if its branches only update history")
		}
		for _, cs := range s.Cases {
			w.stmts(cs.Body, only)
		}
	case *syntax.WhileStmt:
		w.mustNotRead(s.Cond, "here it decides a loop")
		if only {
			w.an.Errorf(s, "history", "use for", "%s: a while loop might not end", branch)
		}
		w.stmts(s.Body, only)
	case *syntax.ReturnStmt:
		if only {
			w.an.Errorf(s, "history", "", "%s: a return skips the remaining statements", branch)
		}
	case *syntax.ErrorStmt:
		if only {
			w.an.Errorf(s, "history", "use assert", "%s: an error ends the run", branch)
		}
	case *syntax.PutStmt:
		if s.X != nil {
			w.mustNotRead(s.X, "put prints it in the middle of a rule")
		}
	}
}

func (w *historyWalker) assign(s *syntax.Assign, only bool) {
	if n := w.indexes(s.Dst); n != nil && !w.updates(s.Dst) {
		w.leak(n, "here it decides which element is assigned")
		return
	}
	if w.updates(s.Dst) {
		if !only && w.read(s.Src) == nil {
			w.rejectImpureCall(s.Src, "the update of a history variable calls %s, which changes more than history")
		}
		return
	}
	a, isPlace := accessOf(s.Src)
	if keepsApart := isPlace && s.Src.Of() == s.Dst.Of() && !w.isHistory(a) && hasHistory(s.Dst.Of()); keepsApart {
		if n := w.indexes(s.Src); n != nil {
			w.leak(n, "here it decides what is copied")
		}
	} else if n := w.read(s.Src); n != nil {
		w.leak(n, fmt.Sprintf("here it flows to %s, which is not", syntax.PrintExpr(s.Dst)))
		return
	}
	if only {
		w.an.Errorf(s, "history", "", "%s is not history, but history decides whether it is assigned", syntax.PrintExpr(s.Dst))
	}
}

// impureCalls rejects calls that change protocol state where history may decide
// whether they run.
func (w *historyWalker) impureCalls(e syntax.Expr, only bool) {
	if only || w.read(e) != nil {
		w.rejectImpureCall(e, "%s changes more than history, but history may decide whether it is called")
	}
}

// rejectImpureCall reports the first call in e that changes protocol state.
func (w *historyWalker) rejectImpureCall(e syntax.Expr, format string) {
	if call := w.impureCall(e); call != nil {
		w.an.Errorf(call, "history", "call it in a separate statement", format, call.Func.Name)
	}
}

// impureCall returns the first call in e that changes more than history.
func (w *historyWalker) impureCall(e syntax.Expr) *syntax.Call {
	var first *syntax.Call
	syntax.InspectExpr(e, func(e syntax.Expr) bool {
		if call, ok := e.(*syntax.Call); ok && first == nil && !call.Func.Pure && !w.onlyHistory(call.Func) {
			first = call
		}
		return first == nil
	})
	return first
}

// write checks a statement that makes dst undefined or clears it.
func (w *historyWalker) write(s syntax.Stmt, dst syntax.Expr, only bool) {
	switch n := w.indexes(dst); {
	case w.updates(dst):
	case n != nil:
		w.leak(n, "here it decides which element is changed")
	case only:
		w.an.Errorf(s, "history", "", "%s is not history, but history decides whether it is changed", syntax.PrintExpr(dst))
	}
}

// ifStmt treats every branch from the first condition that reads history as
// control-dependent on history.
func (w *historyWalker) ifStmt(s *syntax.IfStmt, only bool) {
	for _, cl := range s.Clauses {
		if cl.Cond != nil {
			w.impureCalls(cl.Cond, only)
			only = only || w.read(cl.Cond) != nil
		}
		w.an.historyConds[cl] = only
		w.stmts(cl.Body, only)
	}
}

// writesSome reports whether s, or a statement in it, changes anything.
func writesSome(s syntax.Stmt) bool {
	found := false
	syntax.InspectStmts([]syntax.Stmt{s}, func(s syntax.Stmt) {
		switch s.(type) {
		case *syntax.Assign, *syntax.ClearStmt, *syntax.UndefineStmt, *syntax.CallStmt:
			found = true
		}
	}, func(syntax.Expr) {})
	return found
}

func (w *historyWalker) callStmt(s *syntax.CallStmt, only bool) {
	for i, p := range s.Func.Params {
		if !s.Func.Pure {
			continue
		}
		if n := w.arg(s.Args[i], p); n != nil {
			w.leak(n, "here it is passed to a call whose result is unused")
		}
	}
	if only && !w.onlyHistory(s.Func) {
		w.an.Errorf(s, "history", "", "%s changes more than history, but history decides whether it is called", s.Name)
	}
}

// onlyHistory reports whether a procedure does nothing but update history.
func (w *historyWalker) onlyHistory(f *syntax.Func) bool {
	if w.visiting[f] {
		return true
	}
	if only, ok := w.only[f]; ok {
		return only
	}
	w.visiting[f] = true
	defer delete(w.visiting, f)
	w.only[f] = w.onlyUpdates(f.Body)
	return w.only[f]
}

// onlyUpdates reports whether statements do nothing but update history.
func (w *historyWalker) onlyUpdates(list []syntax.Stmt) bool {
	all := true
	syntax.InspectStmts(list, func(s syntax.Stmt) {
		switch s := s.(type) {
		case *syntax.Assign:
			all = all && w.updates(s.Dst)
		case *syntax.ClearStmt:
			all = all && w.updates(s.X)
		case *syntax.UndefineStmt:
			all = all && w.updates(s.X)
		case *syntax.CallStmt:
			all = all && w.onlyHistory(s.Func)
		case *syntax.WhileStmt, *syntax.ErrorStmt, *syntax.PutStmt:
			all = false
		case *syntax.PropStmt:
			all = all && s.Prop != syntax.Assume
		}
	}, func(e syntax.Expr) {
		all = all && w.impureCall(e) == nil
	})
	return all
}
