package views

import (
	"fmt"
	"slices"

	"lockcheck/model/murphi/syntax"
)

// scope says what names stand for, relative to the clients that code runs for:
// the parameters of a rule, or the variable of a loop over clients.
type scope map[syntax.Decl]role

type role byte

const (
	other role = iota
	self       // such a client
	own        // its data, or a variable that does not outlive the scope
)

func (s scope) roleOf(e syntax.Expr) role {
	switch e := e.(type) {
	case *syntax.Ident:
		return s[e.Decl]
	case *syntax.FieldExpr:
		return s.roleOf(e.X)
	case *syntax.IndexExpr:
		if s.roleOf(e.Index) == self {
			return own
		}
		return s.roleOf(e.X)
	}
	return other
}

func newScope(locals []syntax.Item) scope {
	s := scope{}
	for _, local := range locals {
		s[local] = own
	}
	return s
}

// analyzer computes the demand of code. It rejects what it does not know.
type analyzer struct {
	client *syntax.Type
	calls  map[callKey]demand
	active map[*syntax.Func]bool
}

type callKey struct {
	callee *syntax.Func
	roles  string // of the arguments
}

// rule returns the demand of a rule, start state or property, and the number of
// its client parameters.
func (a *analyzer) rule(r *syntax.Rule) (d demand, params int) {
	s, d := newScope(r.Locals), skip
	for _, decl := range r.Scope {
		switch decl := decl.(type) {
		case *syntax.AliasDecl:
			d = d.then(a.alias(s, decl))
		case *syntax.Quantifier:
			if decl.Type == a.client {
				s[decl] = self
				params++
			}
		}
	}
	if r.Kind == syntax.Property {
		return d.then(a.expr(s, r.Expr)), params
	}
	body := a.stmts(s, r.Body).done()
	if r.Guard != nil {
		body = a.expr(s, r.Guard).branch(body, impossible)
	}
	return d.then(body), params
}

func (a *analyzer) alias(s scope, decl *syntax.AliasDecl) demand {
	s[decl] = s.roleOf(decl.Value)
	return a.operands(s, decl.Value)
}

// operands evaluates those expressions that are not nil, and may then fail.
func (a *analyzer) operands(s scope, list ...syntax.Expr) demand {
	d := skip
	for _, e := range list {
		if e != nil {
			d = d.then(a.expr(s, e).done()).then(skip.or(failure))
		}
	}
	return d
}

func (a *analyzer) expr(s scope, e syntax.Expr) demand {
	if e.Of() == syntax.Boolean {
		if v, ok := syntax.ConstValue(e); ok {
			return constant(v != 0)
		}
	}
	if a.relatesClients(e.Of()) {
		return unsupported(e, relation(syntax.PrintExpr(e)))
	}
	switch e := e.(type) {
	case *syntax.Int, *syntax.Ident, *syntax.FieldExpr, *syntax.IndexExpr, *syntax.IsUndefined:
	case *syntax.Unary:
		if e.Op == syntax.Not {
			return a.expr(s, e.X).not()
		}
	case *syntax.Binary:
		return a.binary(s, e)
	case *syntax.Cond:
		return a.expr(s, e.C).branch(a.expr(s, e.X), a.expr(s, e.Y))
	case *syntax.Quant:
		if e.All {
			return a.exists(s, e, a.expr(s, e.Body).not()).not()
		}
		return a.exists(s, e, a.expr(s, e.Body))
	case *syntax.Call:
		return a.call(s, e.Func, e.Args).then(failure)
	default:
		return unsupported(e, "this kind of expression")
	}
	return a.operands(s, syntax.Operands(e)...).then(anyValue)
}

func (a *analyzer) binary(s scope, e *syntax.Binary) demand {
	switch {
	case e.Op == syntax.And:
		return a.expr(s, e.X).branch(a.expr(s, e.Y), constant(false))
	case e.Op == syntax.Or:
		return a.expr(s, e.X).branch(constant(true), a.expr(s, e.Y))
	case e.Op == syntax.Implies:
		return a.expr(s, e.X).branch(a.expr(s, e.Y), constant(true))
	case a.perClient(e.X.Of()):
		return unsupported(e, arrayComparison)
	case e.Of().Ordinal: // issuing a token fails if any client has a higher one
		return a.operands(s, e.X, e.Y).then(anyValue.or(failure.after(one)))
	}
	return a.operands(s, e.X, e.Y).then(anyValue)
}

const arrayComparison = "a comparison of whole arrays over clients"

// exists returns the demand of an existential quantifier, given that of its body.
func (a *analyzer) exists(s scope, e *syntax.Quant, body demand) demand {
	if q := e.Var; q.Type != a.client {
		earlier := body.no.repeated(q.Type.Count(), e)
		d := body.after(earlier)
		d.no = earlier
		return a.operands(s, q.From, q.To, q.By).then(d)
	}
	d := body.after(one)
	d.no = body.no.repeated(unbounded, e)
	return d
}

func (a *analyzer) call(s scope, f *syntax.Func, args []syntax.Expr) demand {
	if a.active[f] {
		return unsupported(f, "the recursive function "+f.Name)
	}
	inner, roles := newScope(f.Locals), make([]role, len(args))
	for i, arg := range args {
		roles[i] = s.roleOf(arg)
		inner[f.Params[i]] = roles[i]
	}
	key := callKey{f, string(roles)}
	body, ok := a.calls[key]
	if !ok {
		a.active[f] = true
		body = a.stmts(inner, f.Body)
		if f.Result != nil {
			body = body.then(failure)
		}
		a.active[f], a.calls[key] = false, body
	}
	return a.operands(s, args...).then(body)
}

func (a *analyzer) stmts(s scope, list []syntax.Stmt) demand {
	d := skip
	for _, st := range list {
		d = d.then(a.stmt(s, st))
	}
	return d
}

func (a *analyzer) stmt(s scope, st syntax.Stmt) demand {
	switch st := st.(type) {
	case *syntax.Assign:
		return a.write(s, st.Dst, st.Src)
	case *syntax.ClearStmt:
		return a.write(s, st.X, nil)
	case *syntax.UndefineStmt:
		return a.write(s, st.X, nil)
	case *syntax.PutStmt:
		return a.operands(s, st.X)
	case *syntax.ErrorStmt:
		return failure
	case *syntax.CallStmt:
		return a.call(s, st.Func, st.Args).done()
	case *syntax.ReturnStmt:
		if st.X != nil && st.X.Of() == syntax.Boolean {
			return a.expr(s, st.X)
		}
		return a.operands(s, st.X).then(anyValue)
	case *syntax.PropStmt:
		return a.property(s, st)
	case *syntax.AliasStmt:
		d := skip
		for _, decl := range st.Aliases {
			d = d.then(a.alias(s, decl))
		}
		return d.then(a.stmts(s, st.Body))
	case *syntax.IfStmt:
		d := skip
		for _, c := range slices.Backward(st.Clauses) {
			if body := a.stmts(s, c.Body); c.Cond == nil {
				d = body
			} else {
				d = a.expr(s, c.Cond).branch(body, d)
			}
		}
		if d.shared == nil && d.next.n > 0 && onlyTests(st) { // it does not matter which branch is taken
			d.next = zero
		}
		return d
	case *syntax.SwitchStmt:
		if a.perClient(st.X.Of()) {
			return unsupported(st, arrayComparison)
		}
		d := skip
		for _, c := range slices.Backward(st.Cases) {
			d = a.stmts(s, c.Body).or(d)
			for _, label := range slices.Backward(c.Labels) {
				d = a.operands(s, label).or(skip).then(d)
			}
		}
		return a.operands(s, st.X).then(d)
	case *syntax.WhileStmt:
		return loop(st, unbounded, a.expr(s, st.Cond).branch(a.stmts(s, st.Body), skip))
	case *syntax.ForStmt:
		if q := st.Var; q.Type != a.client {
			return a.operands(s, q.From, q.To, q.By).then(loop(st, q.Type.Count(), a.stmts(s, st.Body)))
		}
		return a.broadcast(st)
	}
	return unsupported(st, "this kind of statement")
}

func (a *analyzer) write(s scope, dst, src syntax.Expr) demand {
	d := a.operands(s, dst, src)
	if s.roleOf(dst) != own {
		d.shared = dst
	}
	return d
}

func (a *analyzer) property(s scope, st *syntax.PropStmt) demand {
	d := a.expr(s, st.Expr)
	switch st.Prop {
	case syntax.Invariant:
		return d.branch(skip, failure)
	case syntax.Assume:
		d.shared = st
		return d.branch(skip, impossible)
	}
	return d.done()
}

// loop returns the demand of up to n iterations of body.
func loop(at syntax.Node, n int64, body demand) demand {
	all := body.next.repeated(n, at)
	d := body.or(failure).after(all)
	d.next = all
	return d
}

// broadcast returns the demand of a loop over clients. Each iteration must affect
// only its own client, so that removing a client just removes an iteration.
func (a *analyzer) broadcast(st *syntax.ForStmt) demand {
	body := a.stmts(scope{st.Var: self}, st.Body)
	switch e, isWrite := body.shared.(syntax.Expr); {
	case body.fail.why != nil:
		return body
	case isWrite:
		return unsupported(e, fmt.Sprintf("a loop over clients that writes %s, which is not indexed by %s", syntax.PrintExpr(e), st.Var.Name))
	case body.shared != nil || body.yes.or(body.no) != never:
		return unsupported(st, "a loop over clients that contains return, assume or another such loop")
	}
	all := body.next.repeated(unbounded, st)
	return demand{yes: never, no: never, next: all, fail: all.plus(one).plus(body.fail), shared: st}
}

// perClient reports whether t contains an array over clients.
func (a *analyzer) perClient(t *syntax.Type) bool {
	return contains(t, func(t *syntax.Type) bool { return t.Index == a.client })
}

// relatesClients reports whether t has data of one client that refers to others.
func (a *analyzer) relatesClients(t *syntax.Type) bool {
	return contains(t, func(t *syntax.Type) bool {
		return t.Index == a.client && contains(t.Elem, func(t *syntax.Type) bool { return t == a.client || t.Index == a.client })
	})
}

func relation(name string) string {
	return name + ", in which one client's data refers to other clients"
}

// contains reports whether t, or the type of one of its elements or fields, matches.
func contains(t *syntax.Type, match func(*syntax.Type) bool) bool {
	return t != nil && (match(t) || contains(t.Elem, match) ||
		slices.ContainsFunc(t.Fields, func(f *syntax.VarDecl) bool { return contains(f.Type, match) }))
}
