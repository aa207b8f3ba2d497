package analysis

import (
	"maps"
	"slices"

	"lockcheck/model/murphi/syntax"
)

// followStart records the locations that start state r may leave undefined.
func (an *analyzer) followStart(r *syntax.Rule) {
	left := maxInitSteps
	w := &initWalker{an: an, done: map[location]string{}, loops: map[syntax.Decl]fullLoop{}, names: map[syntax.Decl]location{}, calls: map[*syntax.Func]bool{}, budget: &left}
	for i, s := range r.Body {
		w.earlyCopies(s, r)
		w.stmts(r.Body[i : i+1])
	}
	maps.Copy(an.defined.maybeUndefined, w.unset())
}

// unset returns the locations of the state that may not have been set yet.
func (w *initWalker) unset() map[location]*origin {
	unset := map[location]*origin{}
	for _, v := range w.an.model.Vars {
		declaration := &origin{v, "the start state may leave " + v.Name + " undefined"}
		location{root: v}.eachLeaf(v.Type, func(p location) {
			if _, done := w.done[p]; !done {
				unset[p] = declaration
			}
		})
	}
	return unset
}

// earlyCopies finds the records and arrays that s may copy before they are set:
// after `b := a; clear a`, b is undefined. It ignores the order within s, so a
// finding can turn symmetry off but never rejects a model.
func (w *initWalker) earlyCopies(s syntax.Stmt, r *syntax.Rule) {
	all, here := w.an.defined, &definedness{maybeUndefined: map[location]*origin{}}
	inspectReachable([]syntax.Stmt{s}, func(n syntax.Node) {
		if a, ok := n.(*syntax.Assign); ok && !a.Dst.Of().Simple() {
			to, _ := locationOf(a.Dst)
			here.copy(a.Src, to)
		}
	})
	if len(here.copies) == 0 {
		return
	}
	unset := w.unset()
	for _, d := range r.Scope {
		if a, ok := d.(*syntax.AliasDecl); ok { // bound before anything is set
			binding := &origin{a, a.Name + " is bound before the start state runs"}
			location{root: a}.eachLeaf(a.Value.Of(), func(p location) { unset[p] = binding })
		}
	}
	propagate(unset, all.copies)
	for _, cp := range here.copies {
		cp.from.eachLeaf(cp.typ, func(p location) {
			if unset[p] != nil && w.an.strict {
				all.taintLeaf(cp.target(p), unset[p])
			}
			w.an.optimistic = w.an.optimistic || unset[p] != nil
		})
	}
}

// fullLoop is a loop that visits all values of a type.
type fullLoop struct {
	typ   *syntax.Type
	depth rune // of its nesting
}

// maxInitSteps bounds the statements followed in a start state, because nested
// calls multiply. A typical start state needs hundreds.
const maxInitSteps = 100_000

// initWalker follows the code that always runs.
type initWalker struct {
	an      *analyzer
	done    map[location]string      // what is set; for a matrix, the depths of the loops that index it
	depth   rune                     // of the loops around
	loops   map[syntax.Decl]fullLoop // variables that take all values of a type
	names   map[syntax.Decl]location // what parameters by reference stand for
	calls   map[*syntax.Func]bool    // being followed
	stopped bool                     // a return may have been passed
	budget  *int                     // statements that may still be followed
}

func (w *initWalker) stmts(list []syntax.Stmt) {
	for _, s := range list {
		*w.budget--
		if !w.stopped && *w.budget > 0 {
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
	case *syntax.AliasStmt:
		w.stmts(s.Body)
	case *syntax.ForStmt:
		_, _, by, ok := s.Var.Steps()
		visitsEachValue := ok && (by == 1 || by == -1)
		if visitsEachValue && !w.an.assigns(s) && !returns(s.Body) {
			w.loops[s.Var] = fullLoop{s.Var.Type, w.depth}
		}
		w.depth++
		w.stmts(s.Body)
		w.depth--
		delete(w.loops, s.Var)
		w.stopped = w.stopped || returns(s.Body)
	case *syntax.IfStmt:
		w.branches(s)
	case *syntax.CallStmt:
		w.call(s)
	default:
		w.stopped = returns([]syntax.Stmt{s})
	}
}

// branches keeps what every branch sets.
func (w *initWalker) branches(s *syntax.IfStmt) {
	before := w.done
	var common map[location]string
	merge := func(done map[location]string) {
		if common == nil {
			common = done
			return
		}
		maps.DeleteFunc(common, func(p location, loops string) bool {
			other, ok := done[p]
			return !ok || other != loops // m[i][j] in one branch and m[j][i] in the other may leave gaps
		})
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
	inner := &initWalker{an: w.an, done: w.done, depth: w.depth, loops: map[syntax.Decl]fullLoop{}, names: map[syntax.Decl]location{}, calls: w.calls, budget: w.budget}
	for i, p := range s.Func.Params {
		if p.Var {
			if place, ok := w.place(s.Args[i], nil); ok {
				inner.names[p] = place
			}
		} else {
			inner.loops[p] = w.loops[variableOf(s.Args[i])]
		}
	}
	inner.stmts(s.Func.Body)
	w.done = inner.done
	delete(w.calls, s.Func)
}

func (w *initWalker) set(dst syntax.Expr) {
	var loops []rune
	place, ok := w.place(dst, &loops)
	if !ok {
		return
	}
	if len(loops) < 2 {
		loops = nil
	}
	place.eachLeaf(dst.Of(), func(p location) {
		if _, done := w.done[p]; !done {
			w.done[p] = string(loops)
		}
	})
}

// place returns the location of e if the enclosing loops make e reach all of its
// elements. Each loop variable may cover only one index.
func (w *initWalker) place(e syntax.Expr, used *[]rune) (location, bool) {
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
		loop := w.loops[variableOf(x.Index)]
		isUnusedLoop := used != nil && loop.typ != nil && !slices.Contains(*used, loop.depth)
		if !ok || !isUnusedLoop || !covers(loop.typ, x.X.Of().Index) {
			return location{}, false
		}
		*used = append(*used, loop.depth)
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
