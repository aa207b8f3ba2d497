package vm

import (
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// cost estimates code before it is compiled: how many tree nodes it amounts
// to, with loops unrolled and calls compiled in place, and how many instructions of the model
// (iterations and calls) one evaluation may take at most.
type cost struct{ nodes, steps int64 }

// much is what counts as unbounded; sums stay far from overflow.
const much = 1 << 40

func (k cost) plus(o cost) cost {
	return cost{min(k.nodes+o.nodes, much), min(k.steps+o.steps, much)}
}

// rounds is the cost of n rounds of a loop's body.
func (k *costs) rounds(body cost, n int64) cost {
	if n < 0 || n > murphi.MaxInstructions {
		n = 2 * murphi.MaxInstructions
	}
	sum := cost{body.nodes, min((body.steps+1)*n, much)}
	if unrolled := n * (body.nodes + 1); unrolled <= k.unroll {
		sum.nodes = unrolled
	}
	return sum
}

// costs remembers the cost of functions.
type costs struct {
	unroll int64 // see limits
	funcs  map[*syntax.Func]cost
	self   map[*syntax.Func]bool // calls itself
}

func newCosts(unroll int64) *costs {
	return &costs{unroll, map[*syntax.Func]cost{}, map[*syntax.Func]bool{}}
}

// function returns the cost of one call of f. A function that calls itself is
// unbounded; others can only call functions declared before them.
func (k *costs) function(f *syntax.Func) cost {
	if got, ok := k.funcs[f]; ok {
		return got
	}
	k.funcs[f] = cost{much, much} // what a call within f itself finds
	k.self[f] = calls(f.Body, f)
	got := k.stmts(f.Body).plus(cost{1, 1})
	k.funcs[f] = got
	return got
}

// call returns the cost of a call: of the body if that is compiled in place.
func (k *costs) call(f *syntax.Func) cost {
	got := k.function(f)
	if got.nodes > k.unroll {
		got.nodes = 1
	}
	return got
}

// recursive reports whether f calls itself.
func (k *costs) recursive(f *syntax.Func) bool {
	k.function(f)
	return k.self[f]
}

// calls reports whether the statements call f.
func calls(list []syntax.Stmt, f *syntax.Func) bool {
	found := false
	expr := func(e syntax.Expr) {
		syntax.InspectExpr(e, func(e syntax.Expr) bool {
			if e, ok := e.(*syntax.Call); ok && e.Func == f {
				found = true
			}
			return !found
		})
	}
	syntax.InspectStmts(list, func(s syntax.Stmt) {
		switch s := s.(type) {
		case *syntax.CallStmt:
			found = found || s.Func == f
		case *syntax.AliasStmt:
			for _, a := range s.Aliases {
				expr(a.Value)
			}
		}
	}, expr)
	return found
}

func (k *costs) exprs(list []syntax.Expr) cost {
	var sum cost
	for _, e := range list {
		sum = sum.plus(k.expr(e))
	}
	return sum
}

func (k *costs) expr(e syntax.Expr) cost {
	sum := cost{nodes: 1}
	switch e := e.(type) {
	case *syntax.FieldExpr:
		return sum.plus(k.expr(e.X))
	case *syntax.IndexExpr:
		return sum.plus(k.expr(e.X)).plus(k.expr(e.Index))
	case *syntax.Unary:
		return sum.plus(k.expr(e.X))
	case *syntax.Binary:
		return sum.plus(k.expr(e.X)).plus(k.expr(e.Y))
	case *syntax.Cond:
		return sum.plus(k.expr(e.C)).plus(k.expr(e.X)).plus(k.expr(e.Y))
	case *syntax.Quant:
		return sum.plus(k.bounds(e.Var)).plus(k.rounds(k.expr(e.Body), e.Var.Count()))
	case *syntax.Call:
		return sum.plus(k.exprs(e.Args)).plus(k.call(e.Func))
	case *syntax.IsUndefined:
		return sum.plus(k.expr(e.X))
	}
	return sum
}

func (k *costs) bounds(q *syntax.Quantifier) cost {
	var sum cost
	for _, e := range []syntax.Expr{q.From, q.To, q.By} {
		if e != nil {
			sum = sum.plus(k.expr(e))
		}
	}
	return sum
}

func (k *costs) stmts(list []syntax.Stmt) cost {
	var sum cost
	for _, s := range list {
		sum = sum.plus(k.stmt(s))
	}
	return sum
}

func (k *costs) stmt(s syntax.Stmt) cost {
	sum := cost{nodes: 1}
	switch s := s.(type) {
	case *syntax.Assign:
		return sum.plus(k.expr(s.Dst)).plus(k.expr(s.Src))
	case *syntax.PropStmt:
		return sum.plus(k.expr(s.Expr))
	case *syntax.AliasStmt:
		for _, a := range s.Aliases {
			sum = sum.plus(k.expr(a.Value))
		}
		return sum.plus(k.stmts(s.Body))
	case *syntax.ClearStmt:
		return sum.plus(k.expr(s.X))
	case *syntax.UndefineStmt:
		return sum.plus(k.expr(s.X))
	case *syntax.ForStmt:
		return sum.plus(k.bounds(s.Var)).plus(k.rounds(k.stmts(s.Body), s.Var.Count()))
	case *syntax.IfStmt:
		for _, cl := range s.Clauses {
			if cl.Cond != nil {
				sum = sum.plus(k.expr(cl.Cond))
			}
			sum = sum.plus(k.stmts(cl.Body))
		}
	case *syntax.PutStmt:
		if s.X != nil {
			return sum.plus(k.expr(s.X))
		}
	case *syntax.ReturnStmt:
		if s.X != nil {
			return sum.plus(k.expr(s.X))
		}
	case *syntax.CallStmt:
		return sum.plus(k.exprs(s.Args)).plus(k.call(s.Func))
	case *syntax.WhileStmt:
		return sum.plus(k.expr(s.Cond)).plus(k.stmts(s.Body)).plus(cost{steps: much})
	case *syntax.SwitchStmt:
		sum = sum.plus(k.expr(s.X))
		for _, cs := range s.Cases {
			sum = sum.plus(k.exprs(cs.Labels)).plus(k.stmts(cs.Body))
		}
	}
	return sum
}
