package analysis

import (
	"fmt"

	"lockcheck/model/murphi/syntax"
)

// ordinalWalker checks that the model behaves the same under any order-preserving
// renaming of ordinal values, so that the engine may replace them by their ranks.
type ordinalWalker struct {
	an   *analyzer
	tops map[syntax.Expr]bool // the conjuncts v < TOP
	fn   *syntax.Func
}

func (an *analyzer) checkOrdinals() {
	if len(an.model.Ordinals) == 0 {
		return
	}
	w := &ordinalWalker{an: an, tops: map[syntax.Expr]bool{}}
	an.ordinalIndexes()
	for _, f := range an.model.Funcs {
		w.fn = f
		w.stmts(f.Body)
	}
	w.fn = nil
	for _, r := range an.model.Starts {
		w.rule(r)
	}
	for _, r := range an.model.Rules {
		an.topConjuncts(r, w.tops)
		w.rule(r)
		if r.Guard != nil && an.prints(r.Guard) {
			an.Errorf(r.Guard, "ordinal", "put it into the body",
				"the guard of %s prints: guards see the ranks of tokens, not their values", r.Describe())
		}
	}
	for _, r := range an.model.Properties {
		w.rule(r)
	}
}

// prints reports whether evaluating e may run a put statement.
func (an *analyzer) prints(e syntax.Expr) bool {
	s := &summary{}
	an.collect(s).expr(e)
	return s.puts
}

func (w *ordinalWalker) rule(r *syntax.Rule) {
	for _, d := range r.Scope {
		switch d := d.(type) {
		case *syntax.AliasDecl:
			w.expr(d.Value)
		case *syntax.Quantifier:
			if d.TypeExpr == nil {
				w.bounds(d)
			} else if d.Type.Ordinal && r.Kind != syntax.SimpleRule {
				w.an.Errorf(r, "ordinal", "only a rule may choose; put this outside the ruleset over "+d.Type.String(),
					"%s ranges over each %s %s, but the set of values changes from state to state", r.Title, d.Type, d.Name)
			}
		}
	}
	for _, e := range r.HeaderExprs() {
		w.expr(e)
	}
	w.stmts(r.Body)
	for _, re := range r.Ann.Restarts {
		for i, a := range re.Args {
			if target := w.an.findRule(re.Rule); target != nil && i < len(target.Params) {
				w.flow(a, target.Params[i].Type, "a parameter", nil)
			}
		}
	}
}

func (an *analyzer) findRule(name string) *syntax.Rule {
	for _, r := range an.model.Rules {
		if r.Name == name {
			return r
		}
	}
	return nil
}

func (w *ordinalWalker) stmts(list []syntax.Stmt) {
	syntax.InspectStmts(list, func(s syntax.Stmt) {
		switch s := s.(type) {
		case *syntax.Assign:
			w.flow(s.Src, s.Dst.Of(), "", s.Dst)
		case *syntax.ForStmt:
			w.loop(s.Var, "a loop")
		case *syntax.ReturnStmt:
			if s.X != nil && w.fn != nil {
				w.flow(s.X, w.fn.ResultType, "the result of "+w.fn.Name, nil)
			}
		case *syntax.CallStmt:
			w.args(s.Func, s.Args)
		case *syntax.SwitchStmt:
			w.labels(s)
		}
	}, w.expr)
}

func (w *ordinalWalker) expr(e syntax.Expr) {
	syntax.InspectExpr(e, func(e syntax.Expr) bool {
		switch x := e.(type) {
		case *syntax.Unary:
			if x.X.Of().Ordinal {
				w.arithmetic(x, x.X.Of())
			}
		case *syntax.Binary:
			w.binary(x)
		case *syntax.Cond:
			if t := x.Of(); t.Numeric() {
				w.flow(x.X, t, "this ? :", nil)
				w.flow(x.Y, t, "this ? :", nil)
			}
		case *syntax.IndexExpr:
			w.flow(x.Index, x.X.Of().Index, "the index of ", x.X)
		case *syntax.Quant:
			w.loop(x.Var, "a quantifier")
		case *syntax.Call:
			w.args(x.Func, x.Args)
		}
		return true
	})
}

func (w *ordinalWalker) arithmetic(e syntax.Expr, t *syntax.Type) {
	w.an.Errorf(e, "ordinal", "only v + 1 creates a new value",
		"%s is an ordinal: only the order of its values is kept, so %s has no meaning once values are replaced by their ranks", t, syntax.PrintExpr(e))
}

func (w *ordinalWalker) binary(e *syntax.Binary) {
	x, y := e.X.Of(), e.Y.Of()
	if !x.Ordinal && !y.Ordinal || w.tops[e] {
		return
	}
	switch e.Op {
	case syntax.Lt, syntax.Le, syntax.Eq, syntax.Ne, syntax.Ge, syntax.Gt:
		if x.Ordinal {
			w.flow(e.Y, x, "", e.X)
		} else {
			w.flow(e.X, y, "", e.Y)
		}
	default:
		if !e.Of().Ordinal {
			w.arithmetic(e, ordinalOf(x, y))
		}
	}
}

func ordinalOf(x, y *syntax.Type) *syntax.Type {
	if x.Ordinal {
		return x
	}
	return y
}

// flow checks that e may be used as a value of type t. The text where, followed
// by the optional expression in, names the destination.
func (w *ordinalWalker) flow(e syntax.Expr, t *syntax.Type, where string, in syntax.Expr) {
	src := e.Of()
	if src == t || !src.Ordinal && !t.Ordinal || isOrdinalArithmetic(e) {
		return
	}
	if in != nil {
		where += syntax.PrintExpr(in)
	}
	switch v, err := syntax.Fold(e); {
	case !t.Ordinal:
		w.an.Errorf(e, "ordinal", "declare what receives it as "+src.String(),
			"a %s may not flow into %s, which is a %s: as a plain number it would show its rank, which changes from state to state", src, where, t)
	case src.Ordinal:
		w.an.Errorf(e, "ordinal", "",
			"a %s cannot be mixed with a %s in %s: each ordinal type is ranked separately, so their values cannot be compared or copied", src, t, where)
	case err == nil && v == 0:
	case err == nil:
		w.an.Errorf(e, "ordinal", w.an.topHint(e, t, in),
			"%s is an ordinal: %s names no value once values are replaced by their ranks; only 0 (none) does", t, syntax.PrintExpr(e))
	default:
		w.an.Errorf(e, "ordinal", "declare it as "+t.String(),
			"a number may not flow into %s, which is a %s: only the order of its values is kept, so a number names none of them", where, t)
	}
}

// isOrdinalArithmetic reports whether e is arithmetic on ordinals, which is
// reported separately.
func isOrdinalArithmetic(e syntax.Expr) bool {
	b, ok := e.(*syntax.Binary)
	return ok && !b.Of().Ordinal && b.Of().Numeric() && (b.X.Of().Ordinal || b.Y.Of().Ordinal)
}

// topHint explains how to bound an ordinal for checkers without ranks. bounded is what e is
// compared with or assigned to, or nil.
func (an *analyzer) topHint(e syntax.Expr, t *syntax.Type, bounded syntax.Expr) string {
	if v, err := syntax.Fold(e); err == nil && v == t.Hi {
		if _, literal := e.(*syntax.Int); literal {
			return "name the bound, `const TOP: " + syntax.PrintExpr(e) + ";`; then `v < TOP` may be a conjunct of the guard of a rule that computes v + 1"
		}
		if f := an.minterOf(bounded); f != nil {
			return fmt.Sprintf("`%s < %s` may be a conjunct of the guard of a rule that calls %s; is that call missing?", syntax.PrintExpr(bounded), syntax.PrintExpr(e), f.Name)
		}
		return "`v < " + syntax.PrintExpr(e) + "` may be a conjunct of the guard of a rule that computes v + 1"
	}
	return ""
}

// minterOf returns the first procedure that computes v + 1, or nil.
func (an *analyzer) minterOf(v syntax.Expr) *syntax.Func {
	for _, f := range an.model.Funcs {
		if v != nil && an.known(an.mintedBy(f.Body), v) {
			return f
		}
	}
	return nil
}

// loop rejects iteration over an ordinal type.
func (w *ordinalWalker) loop(q *syntax.Quantifier, what string) {
	if q.TypeExpr == nil {
		w.bounds(q)
		return
	}
	if q.Type.Ordinal {
		w.an.Errorf(q, "ordinal", "a `ruleset "+q.Name+": "+q.Type.String()+"` around a rule may choose a value",
			"%s over %s would see which numbers tokens have, and how many there can be; only their order is kept", what, q.Type)
	}
}

func (w *ordinalWalker) bounds(q *syntax.Quantifier) {
	for _, e := range q.RangeExprs() {
		if t := e.Of(); t.Ordinal {
			w.an.Errorf(e, "ordinal", "", "%s is an ordinal and cannot bound a loop: the distance between its values is not kept", t)
		}
	}
}

func (w *ordinalWalker) args(f *syntax.Func, args []syntax.Expr) {
	for i, p := range f.Params {
		if args[i].Of() != p.Type { // avoid formatting the message
			w.flow(args[i], p.Type, fmt.Sprintf("parameter %s of %s", p.Name, f.Name), nil)
		}
	}
}

func (w *ordinalWalker) labels(s *syntax.SwitchStmt) {
	t := s.X.Of()
	for _, cs := range s.Cases {
		for _, l := range cs.Labels {
			if v, err := syntax.Fold(l); t.Ordinal && (err != nil || v != 0) {
				w.an.Errorf(l, "ordinal", "use if",
					"%s is an ordinal: a switch over it may have no label but 0, since no other number names one of its values", t)
			} else if l.Of().Ordinal && !t.Ordinal {
				w.flow(l, t, "the switch", nil)
			}
		}
	}
}

// ordinalIndexes rejects arrays that are indexed by an ordinal.
func (an *analyzer) ordinalIndexes() {
	for te, t := range an.info.Types {
		if a, ok := te.(*syntax.ArrayExpr); ok && t.Kind == syntax.Array && t.Index.Ordinal {
			an.Errorf(a.Index, "ordinal", "index by something that does not grow, and store the "+t.Index.String()+" in the element",
				"%s is an ordinal and cannot index an array: with ranks its values have no bound and change from state to state", t.Index)
		}
	}
}
