package pitfall

import (
	"slices"

	"lockcheck/model/murphi/syntax"
)

// maxInlined bounds how many calls in a guard are replaced by the function's expression.
const maxInlined = 64

// during returns the condition of the interrupted timer without the tests that the fault makes
// false. It returns nil unless the result equals the condition in every run without faults, so
// that a timer which follows it changes nothing else.
func (g *graph) during(x interruption) syntax.Expr {
	rule, renamed := x.step.rule, g.across(x.fault, x.step)
	inlined := 0
	// without returns nil for "true".
	var without func(e syntax.Expr) syntax.Expr
	without = func(e syntax.Expr) syntax.Expr {
		switch e := e.(type) {
		case *syntax.Binary:
			if e.Op == syntax.And || e.Op == syntax.Or {
				return rejoin(e, without(e.X), without(e.Y))
			}
		case *syntax.Call:
			if body := inline(e); body != nil && inlined < maxInlined {
				inlined++
				if rest := without(body); rest != body {
					return rest
				}
			}
		}
		if g.holds(e, x.state, x.step) && !g.holds(e, x.fault.to, renamed) {
			return nil
		}
		return e
	}
	while := without(condition(rule))
	if while == nil {
		always := &syntax.Ident{Name: "true", Decl: syntax.Boolean.Members[1]}
		always.SetType(syntax.Boolean)
		while = always
	}
	if !g.holds(while, x.fault.to, renamed) || !g.equalsCondition(while, rule) {
		return nil
	}
	return while
}

// rejoin returns a conjunction or disjunction with other operands, of which nil is true.
func rejoin(e *syntax.Binary, x, y syntax.Expr) syntax.Expr {
	switch {
	case x == e.X && y == e.Y:
		return e
	case x != nil && y != nil:
		joined := *e
		joined.X, joined.Y = x, y
		return &joined
	case e.Op == syntax.Or:
		return nil
	case x != nil:
		return x
	}
	return y
}

func (g *graph) holds(e syntax.Expr, state int32, s *step) bool {
	g.enter(state)
	holds, _ := g.probe.Evaluate(e, s.rule, s.args, false)
	return holds
}

// equalsCondition reports whether an expression is true just where the rule's timer runs, in the
// states that need no fault.
func (g *graph) equalsCondition(e syntax.Expr, r *syntax.Rule) bool {
	for n := range g.each(g.visited[:g.faultFree]) {
		g.enter(n)
		for _, args := range g.probe.Instances(r) {
			runs := slices.ContainsFunc(g.edges[n], func(e edge) bool { return e.rule == r && slices.Equal(e.args, args) })
			if r.Ann.Delay.While != nil {
				runs, _ = g.probe.Evaluate(r.Ann.Delay.While, r, args, false)
			}
			if holds, failure := g.probe.Evaluate(e, r, args, false); holds != runs || failure != nil {
				return false
			}
		}
	}
	return true
}

// inline returns the value of a call in terms of its arguments, or nil unless the function
// only returns an expression without quantifiers.
func inline(call *syntax.Call) syntax.Expr {
	f := call.Func
	if len(f.Body) != 1 || len(f.Locals) > 0 {
		return nil
	}
	result, ok := f.Body[0].(*syntax.ReturnStmt)
	if !ok {
		return nil
	}
	var substitute func(e syntax.Expr) syntax.Expr
	substitute = func(e syntax.Expr) syntax.Expr {
		switch e := e.(type) {
		case *syntax.Ident:
			if i := slices.IndexFunc(f.Params, func(p *syntax.Param) bool { return e.Decl == syntax.Decl(p) }); i >= 0 {
				return call.Args[i]
			}
		case *syntax.FieldExpr:
			c := *e
			c.X = substitute(e.X)
			return &c
		case *syntax.IndexExpr:
			c := *e
			c.X, c.Index = substitute(e.X), substitute(e.Index)
			return &c
		case *syntax.Unary:
			c := *e
			c.X = substitute(e.X)
			return &c
		case *syntax.IsUndefined:
			c := *e
			c.X = substitute(e.X)
			_, designated := syntax.RootOf(c.X)
			ok = ok && designated != nil
			return &c
		case *syntax.Binary:
			c := *e
			c.X, c.Y = substitute(e.X), substitute(e.Y)
			return &c
		case *syntax.Cond:
			c := *e
			c.C, c.X, c.Y = substitute(e.C), substitute(e.X), substitute(e.Y)
			return &c
		case *syntax.Call:
			c := *e
			c.Args = make([]syntax.Expr, len(e.Args))
			for i, arg := range e.Args {
				c.Args[i] = substitute(arg)
			}
			return &c
		case *syntax.Quant:
			ok = false
		}
		return e
	}
	if body := substitute(result.X); ok {
		return body
	}
	return nil
}
