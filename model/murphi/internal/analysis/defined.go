package analysis

import (
	"maps"
	"slices"

	"lockcheck/model/murphi/syntax"
)

// definedness records which locations may be undefined: those that a start state
// leaves unset, that an undefine reaches, or that receive a copy of another such
// location.
type definedness struct {
	maybeUndefined map[location]bool
	copies         []copyEdge
	byValue        []copyEdge           // simple arguments, which facts may prove defined
	tracked        map[syntax.Decl]bool // variables for which facts are kept
}

// location is a variable and a path of fields (".f") and elements ("[]", which
// stands for all indexes).
type location struct {
	root syntax.Decl
	path string
}

// copyEdge says that undefinedness flows from one location to another, leaf by
// leaf.
type copyEdge struct {
	from, to location
	typ      *syntax.Type
}

// locationOf returns the location of e, following aliases; ok is false if e is
// not a designator.
func locationOf(e syntax.Expr) (p location, ok bool) {
	switch x := e.(type) {
	case *syntax.Ident:
		switch d := x.Decl.(type) {
		case *syntax.AliasDecl:
			return locationOf(d.Value)
		case *syntax.VarDecl, *syntax.Param, *syntax.Quantifier:
			return location{root: d}, true
		}
	case *syntax.FieldExpr:
		p, ok = locationOf(x.X)
		p.path += "." + x.Name
	case *syntax.IndexExpr:
		p, ok = locationOf(x.X)
		p.path += "[]"
	}
	return p, ok
}

// eachLeaf calls visit for every location of a simple type within p.
func (p location) eachLeaf(t *syntax.Type, visit func(location)) {
	switch t.Kind {
	case syntax.Record:
		for _, f := range t.Fields {
			location{p.root, p.path + "." + f.Name}.eachLeaf(f.Type, visit)
		}
	case syntax.Array:
		location{p.root, p.path + "[]"}.eachLeaf(t.Elem, visit)
	default:
		visit(p)
	}
}

// findDefinedness computes an.defined for the whole model.
func (an *analyzer) findDefinedness() {
	d := &definedness{maybeUndefined: map[location]bool{}, tracked: map[syntax.Decl]bool{}}
	for _, r := range an.model.Starts {
		defined := an.initialised(r)
		for _, v := range an.model.Vars {
			location{root: v}.eachLeaf(v.Type, func(p location) {
				if !defined[p] {
					d.maybeUndefined[p] = true
				}
			})
		}
	}
	for _, f := range an.model.Funcs {
		d.code(f.Locals, f.Body, nil)
	}
	for _, rules := range [][]*syntax.Rule{an.model.Starts, an.model.Rules, an.model.Properties} {
		for _, r := range rules {
			d.code(r.Locals, r.Body, append(r.HeaderExprs(), r.AliasExprs()...))
		}
	}
	an.defined = d
	// Facts matter only for variables that may be undefined under the worst
	// assumption: that every argument passes its undefinedness on.
	worst := maps.Clone(d.maybeUndefined)
	propagate(worst, slices.Concat(d.copies, d.byValue))
	for p := range worst {
		d.tracked[p.root] = true
	}
	// An argument that is known to be defined leaves the parameter defined.
	w := &failureWalker{an: an, onlyFacts: true, onCall: func(f *syntax.Func, args []syntax.Expr, facts []syntax.Expr) {
		for i, p := range f.Params {
			if from, ok := locationOf(args[i]); ok && d.tracked[from.root] && !p.Var && p.Type.Simple() && !known(facts, args[i]) {
				d.copies = append(d.copies, copyEdge{from, location{root: p}, p.Type})
			}
		}
	}}
	w.model()
	propagate(d.maybeUndefined, d.copies)
}

// propagate spreads undefinedness along copies until a fixed point is reached.
func propagate(undefined map[location]bool, copies []copyEdge) {
	for changed := true; changed; {
		changed = false
		for _, cp := range copies {
			cp.from.eachLeaf(cp.typ, func(p location) {
				if !undefined[p] {
					return
				}
				if to := (location{cp.to.root, cp.to.path + p.path[len(cp.from.path):]}); !undefined[to] {
					undefined[to], changed = true, true
				}
			})
		}
	}
}

// untracked reports whether e is always defined, so that it needs no fact.
func (d *definedness) untracked(e syntax.Expr) bool {
	_, root := syntax.RootOf(e)
	return !d.tracked[root]
}

func (d *definedness) code(locals []syntax.Item, body []syntax.Stmt, exprs []syntax.Expr) {
	for _, it := range locals {
		if v, ok := it.(*syntax.VarDecl); ok {
			d.taint(location{root: v}, v.Type)
		}
	}
	for _, e := range exprs {
		d.expr(e)
	}
	syntax.InspectStmts(body, func(s syntax.Stmt) {
		switch s := s.(type) {
		case *syntax.UndefineStmt:
			if p, ok := locationOf(s.X); ok {
				d.taint(p, s.X.Of())
			}
		case *syntax.Assign:
			if !s.Dst.Of().Simple() {
				d.copy(s.Src, s.Dst)
			}
		case *syntax.CallStmt:
			d.args(s.Func, s.Args)
		}
	}, d.expr)
}

func (d *definedness) expr(e syntax.Expr) {
	syntax.InspectExpr(e, func(e syntax.Expr) bool {
		if call, ok := e.(*syntax.Call); ok {
			d.args(call.Func, call.Args)
		}
		return true
	})
}

func (d *definedness) taint(p location, t *syntax.Type) {
	p.eachLeaf(t, func(p location) { d.maybeUndefined[p] = true })
}

// copy records that dst becomes src, parts that are undefined included.
func (d *definedness) copy(src, dst syntax.Expr) {
	to, _ := locationOf(dst)
	if from, ok := locationOf(src); ok {
		d.copies = append(d.copies, copyEdge{from, to, dst.Of()})
	} else {
		d.taint(to, dst.Of())
	}
}

// args links parameters to arguments. Undefinedness flows in, and out again
// through a reference parameter.
func (d *definedness) args(f *syntax.Func, args []syntax.Expr) {
	for i, p := range f.Params {
		to := location{root: p}
		from, ok := locationOf(args[i])
		switch {
		case ok && (p.Var || !p.Type.Simple()):
			d.copies = append(d.copies, copyEdge{from, to, p.Type})
			if p.Var {
				d.copies = append(d.copies, copyEdge{to, from, p.Type})
			}
		case !p.Type.Simple():
			d.taint(to, p.Type)
		case ok:
			d.byValue = append(d.byValue, copyEdge{from, to, p.Type})
		}
	}
}

// initialised returns the locations that start state r always sets.
func (an *analyzer) initialised(r *syntax.Rule) map[location]bool {
	left := maxInitSteps
	w := &initWalker{an: an, done: map[location]bool{}, loops: map[syntax.Decl]*syntax.Type{}, names: map[syntax.Decl]location{}, calls: map[*syntax.Func]bool{}, budget: &left}
	w.stmts(r.Body)
	return w.done
}

// maxInitSteps bounds the statements followed in a start state, because nested
// calls multiply. A typical start state needs hundreds.
const maxInitSteps = 100_000

// initWalker follows the code that always runs.
type initWalker struct {
	an      *analyzer
	done    map[location]bool
	loops   map[syntax.Decl]*syntax.Type // variables that take all values of a type
	names   map[syntax.Decl]location     // what parameters by reference stand for
	calls   map[*syntax.Func]bool        // being followed
	stopped bool                         // a return may have been passed
	budget  *int                         // statements that may still be followed
}

func (w *initWalker) stmts(list []syntax.Stmt) {
	for _, s := range list {
		if *w.budget--; !w.stopped && *w.budget > 0 {
			w.stmt(s)
		}
	}
}

func (w *initWalker) stmt(s syntax.Stmt) {
	switch s := s.(type) {
	case *syntax.Assign:
		w.set(s.Dst)
	case *syntax.ClearStmt:
		w.set(s.X)
	case *syntax.ReturnStmt:
		w.stopped = true
	case *syntax.AliasStmt:
		w.stmts(s.Body)
	case *syntax.ForStmt:
		if _, _, by, ok := s.Var.Steps(); ok && (by == 1 || by == -1) && !w.an.assigns(s) {
			w.loops[s.Var] = s.Var.Type
		}
		w.stmts(s.Body)
		delete(w.loops, s.Var)
		w.stopped = w.stopped || returns(s.Body)
	case *syntax.IfStmt:
		w.branches(s)
	case *syntax.CallStmt:
		w.call(s)
	}
}

// branches keeps what every branch sets.
func (w *initWalker) branches(s *syntax.IfStmt) {
	before := w.done
	var common map[location]bool
	merge := func(done map[location]bool) {
		if common == nil {
			common = done
			return
		}
		maps.DeleteFunc(common, func(p location, _ bool) bool { return !done[p] })
	}
	open := true // whether control may still pass all conditions so far
	for _, cl := range s.Clauses {
		if cl.Cond != nil {
			if v, err := syntax.Fold(cl.Cond); err == nil && v == 0 {
				continue
			} else if err == nil {
				open = false
			}
		} else {
			open = false
		}
		w.done = maps.Clone(before)
		w.stmts(cl.Body)
		merge(w.done)
		w.stopped = w.stopped || returns(cl.Body)
		if !open {
			break
		}
	}
	if open {
		merge(before)
	}
	w.done = common
}

func (w *initWalker) call(s *syntax.CallStmt) {
	if w.calls[s.Func] {
		return
	}
	w.calls[s.Func] = true
	inner := &initWalker{an: w.an, done: w.done, loops: map[syntax.Decl]*syntax.Type{}, names: map[syntax.Decl]location{}, calls: w.calls, budget: w.budget}
	given := map[syntax.Decl]bool{} // loop variables that a parameter stands for: two of them would run in step
	for i, p := range s.Func.Params {
		if p.Var {
			if place, ok := w.place(s.Args[i], nil); ok {
				inner.names[p] = place
			}
		} else if v := variableOf(s.Args[i]); v != nil && w.loops[v] != nil && !given[v] {
			inner.loops[p], given[v] = w.loops[v], true
		}
	}
	inner.stmts(s.Func.Body)
	w.done = inner.done
	delete(w.calls, s.Func)
}

func (w *initWalker) set(dst syntax.Expr) {
	if place, ok := w.place(dst, map[syntax.Decl]bool{}); ok {
		place.eachLeaf(dst.Of(), func(p location) { w.done[p] = true })
	}
}

// place returns the location of e if the enclosing loops make e reach all of its
// elements. Each loop variable may cover only one index.
func (w *initWalker) place(e syntax.Expr, used map[syntax.Decl]bool) (location, bool) {
	switch x := e.(type) {
	case *syntax.Ident:
		switch d := x.Decl.(type) {
		case *syntax.VarDecl:
			return location{root: d}, true
		case *syntax.Param:
			p, ok := w.names[d]
			return p, ok
		case *syntax.AliasDecl:
			return w.place(d.Value, used)
		}
	case *syntax.FieldExpr:
		p, ok := w.place(x.X, used)
		return location{p.root, p.path + "." + x.Name}, ok
	case *syntax.IndexExpr:
		p, ok := w.place(x.X, used)
		v := variableOf(x.Index)
		t := x.X.Of().Index
		if !ok || v == nil || used == nil || used[v] || w.loops[v] == nil || !covers(w.loops[v], t) {
			return location{}, false
		}
		used[v] = true
		return location{p.root, p.path + "[]"}, true
	}
	return location{}, false
}

// covers reports whether the values of a include those of b.
func covers(a, b *syntax.Type) bool {
	return a == b || a.Kind == syntax.Range && b.Kind == syntax.Range && a.Lo <= b.Lo && a.Hi >= b.Hi
}

// assigns reports whether a loop may change its own variable.
func (an *analyzer) assigns(s *syntax.ForStmt) bool {
	_, written := an.killSetOf(s).roots.has(s.Var)
	return written
}

// returns reports whether code has a return statement.
func returns(list []syntax.Stmt) bool {
	found := false
	syntax.InspectStmts(list, func(s syntax.Stmt) {
		if _, ok := s.(*syntax.ReturnStmt); ok {
			found = true
		}
	}, func(syntax.Expr) {})
	return found
}
