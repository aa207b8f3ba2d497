package analysis

import "lockcheck/model/murphi/syntax"

// History variables must not influence a run. Their values may flow only to other
// history variables, properties and output, and updating them must not fail.

// historyWalker is a taint analysis that tracks values derived from history.
type historyWalker struct {
	an       *analyzer
	params   map[*syntax.Param]bool // may hold history: given by some call
	plainRef map[*syntax.Param]bool // by reference, and given something else by some call
	visiting map[*syntax.Func]bool
	reads    map[*syntax.Func]bool // what funcReads found, as far as params are known
	only     map[*syntax.Func]bool // what onlyHistory found, likewise
}

func (an *analyzer) checkHistory() {
	if !an.hasHistory() {
		return
	}
	w := &historyWalker{an: an, params: map[*syntax.Param]bool{}, plainRef: map[*syntax.Param]bool{}, visiting: map[*syntax.Func]bool{}}
	w.resetCaches()
	w.findParams()
	for _, f := range an.model.Funcs {
		w.assumes(f.Body)
		if !f.Pure {
			w.stmts(f.Body, false)
		}
	}
	for _, r := range an.model.AllRules() {
		w.rule(r)
	}
	if an.Failed() || len(an.historyFailures()) == 0 {
		return
	}
	for _, d := range an.narrowed().historyFailures() {
		if an.refuseAtOrigin(d) {
			continue
		}
		an.Errorf(d.at, "history", "guard it with a direct test, such as `if n < MAX` or `if !isundefined(x)`",
			"an update of a history variable must not fail: %s", d.reason)
	}
}

// historyFailures returns the places where an update of history may fail.
func (an *analyzer) historyFailures() (found []failure) {
	w := &failureWalker{an: an, asserts: true, onFailure: func(d failure, inHistory bool) {
		if inHistory {
			found = append(found, d)
		}
	}}
	w.model()
	return found
}

// resetCaches drops the memoized results for functions.
func (w *historyWalker) resetCaches() {
	w.reads, w.only = map[*syntax.Func]bool{}, map[*syntax.Func]bool{}
}

func (an *analyzer) hasHistory() bool {
	for _, v := range an.model.Vars {
		if v.History || hasHistory(v.Type) {
			return true
		}
	}
	return false
}

// hasHistory reports whether values of t have history fields.
func hasHistory(t *syntax.Type) bool {
	switch t.Kind {
	case syntax.Array:
		return hasHistory(t.Elem)
	case syntax.Record:
		for _, f := range t.Fields {
			if f.History || hasHistory(f.Type) {
				return true
			}
		}
	}
	return false
}

// isHistory reports whether the place is in a history variable or field, or
// in a parameter that may hold history.
func (w *historyWalker) isHistory(a access) bool {
	switch d := a.root.(type) {
	case *syntax.VarDecl:
		if d.History {
			return true
		}
	case *syntax.Param:
		if w.params[d] {
			return true
		}
	}
	for _, s := range a.path {
		if s.field != nil && s.field.History {
			return true
		}
	}
	return false
}

// updates reports whether writing the place changes nothing but history.
func (w *historyWalker) updates(dst syntax.Expr) bool {
	a, ok := accessOf(dst)
	if !ok || !w.isHistory(a) {
		return false
	}
	p, isParam := a.root.(*syntax.Param)
	return !isParam || !w.plainRef[p] || fieldHistory(a)
}

func fieldHistory(a access) bool {
	for _, s := range a.path {
		if s.field != nil && s.field.History {
			return true
		}
	}
	return false
}

// read returns the first place in e that reads history, or nil.
func (w *historyWalker) read(e syntax.Expr) syntax.Node {
	switch x := e.(type) {
	case *syntax.Ident, *syntax.FieldExpr, *syntax.IndexExpr:
		a, ok := accessOf(e)
		if ok && (w.isHistory(a) || hasHistory(e.Of())) {
			return e
		}
		return w.indexes(e)
	case *syntax.Call:
		for i, arg := range x.Args {
			if n := w.arg(arg, x.Func.Params[i]); n != nil {
				return n
			}
		}
		if w.funcReads(x.Func) {
			return e
		}
		return nil
	case *syntax.IsUndefined:
		return w.read(x.X)
	case *syntax.Binary: // like Operands, but without allocating
		if n := w.read(x.X); n != nil {
			return n
		}
		return w.read(x.Y)
	}
	for _, sub := range syntax.Operands(e) {
		if n := w.read(sub); n != nil {
			return n
		}
	}
	return nil
}

// indexes looks for history in the indexes of a designator, or in the value
// that an alias stands for.
func (w *historyWalker) indexes(e syntax.Expr) syntax.Node {
	switch x := e.(type) {
	case *syntax.FieldExpr:
		return w.indexes(x.X)
	case *syntax.IndexExpr:
		if n := w.indexes(x.X); n != nil {
			return n
		}
		return w.read(x.Index)
	case *syntax.Ident:
		if a, ok := x.Decl.(*syntax.AliasDecl); ok {
			if isDesignator(a.Value) {
				return w.indexes(a.Value)
			}
			return w.read(a.Value)
		}
	}
	return nil
}

// arg looks for history in an argument. A record passed to a parameter of its own
// type does not count, because its history fields stay marked.
func (w *historyWalker) arg(e syntax.Expr, p *syntax.Param) syntax.Node {
	if a, ok := accessOf(e); ok && e.Of() == p.Type && !w.isHistory(a) {
		return w.indexes(e)
	}
	return w.read(e)
}

// funcReads reports whether f's result may depend on history: through any read if
// f is pure, otherwise through a return statement.
func (w *historyWalker) funcReads(f *syntax.Func) bool {
	if w.visiting[f] {
		return false
	}
	if found, ok := w.reads[f]; ok {
		return found
	}
	w.visiting[f] = true
	defer delete(w.visiting, f)
	found := false
	look := func(e syntax.Expr) {
		found = found || w.read(e) != nil
	}
	syntax.InspectStmts(f.Body, func(s syntax.Stmt) {
		if r, ok := s.(*syntax.ReturnStmt); ok && !f.Pure && r.X != nil {
			look(r.X)
		}
	}, func(e syntax.Expr) {
		if f.Pure {
			look(e)
		}
	})
	w.reads[f] = found
	return found
}

// findParams finds the parameters that may hold history, iterating to a fixed
// point.
func (w *historyWalker) findParams() {
	for before := -1; before != len(w.params)+len(w.plainRef); {
		before = len(w.params) + len(w.plainRef)
		w.resetCaches()
		for _, f := range w.an.model.Funcs {
			w.calls(f.Body, nil)
		}
		for _, r := range w.an.model.AllRules() {
			w.calls(r.Body, append(r.HeaderExprs(), r.AliasExprs()...))
		}
	}
}

func (w *historyWalker) calls(list []syntax.Stmt, exprs []syntax.Expr) {
	visit := func(e syntax.Expr) {
		syntax.InspectExpr(e, func(e syntax.Expr) bool {
			if call, ok := e.(*syntax.Call); ok && !call.Func.Pure {
				w.pass(call.Func, call.Args)
			}
			return true
		})
	}
	for _, e := range exprs {
		visit(e)
	}
	syntax.InspectStmts(list, func(s syntax.Stmt) {
		if call, ok := s.(*syntax.CallStmt); ok && !call.Func.Pure {
			w.pass(call.Func, call.Args)
		}
	}, visit)
}

func (w *historyWalker) pass(f *syntax.Func, args []syntax.Expr) {
	for i, p := range f.Params {
		a, isPlace := accessOf(args[i])
		switch {
		case p.Var && isPlace && w.isHistory(a):
			w.params[p] = true
		case p.Var:
			w.plainRef[p] = true
		case w.arg(args[i], p) != nil:
			w.params[p] = true
		}
	}
}

// leak reports a flow of history into the protocol's state or control flow.
func (w *historyWalker) leak(n syntax.Node, what string) {
	text := "this"
	if e, ok := n.(syntax.Expr); ok {
		text = syntax.PrintExpr(e)
	}
	w.an.Errorf(n, "history", "use it in properties, observe functions, say, or to update history",
		"%s is history and must not affect the run, but %s", text, what)
}

// mustNotRead rejects history in e.
func (w *historyWalker) mustNotRead(e syntax.Expr, what string) {
	if n := w.read(e); n != nil {
		w.leak(n, what)
	}
}

func (w *historyWalker) rule(r *syntax.Rule) {
	for _, e := range r.AliasExprs() {
		w.alias(e)
	}
	if r.Guard != nil {
		w.guard(r, r.Guard)
	}
	if d := r.Ann.Delay; d != nil && d.While != nil {
		w.mustNotRead(d.While, "here it decides when "+r.Describe()+" may happen")
	}
	for _, re := range r.Ann.Restarts {
		for _, e := range re.Args {
			w.mustNotRead(e, "here it decides which clock restarts")
		}
	}
	if r.Kind == syntax.Property && r.Prop == syntax.Assume {
		w.mustNotRead(r.Expr, "an assume drops states and so changes the runs")
	}
	w.assumes(r.Body)
	w.stmts(r.Body, false)
}

// guard checks each conjunct, except those that are always true under ranks.
func (w *historyWalker) guard(r *syntax.Rule, e syntax.Expr) {
	for _, top := range r.TopConjuncts {
		if e == top {
			return
		}
	}
	if b, ok := e.(*syntax.Binary); ok && b.Op == syntax.And {
		w.guard(r, b.X)
		w.guard(r, b.Y)
		return
	}
	w.mustNotRead(e, "here it decides whether "+r.Describe()+" may happen")
}

// assumes rejects assume statements that read history.
func (w *historyWalker) assumes(list []syntax.Stmt) {
	syntax.InspectStmts(list, func(s syntax.Stmt) {
		if p, ok := s.(*syntax.PropStmt); ok && p.Prop == syntax.Assume {
			w.mustNotRead(p.Expr, "an assume drops states and so changes the runs")
		}
	}, func(syntax.Expr) {})
}

func (w *historyWalker) alias(e syntax.Expr) {
	if !isDesignator(e) {
		w.mustNotRead(e, "an alias takes its value")
	} else if n := w.indexes(e); n != nil {
		w.leak(n, "here it decides which element an alias stands for")
	}
}
