// Package relevance finds out, without a search, which parameters and rules can
// affect a check.
//
// It is a flow-insensitive abstract interpretation. Each variable has the set of
// values that reachable code may assign to it; all elements of an array share
// one set, as do all record fields of one name. The parameter under test takes
// every value at once. It is irrelevant if no reachable guard, statement, type
// or property then depends on it.
//
// The analysis over-approximates: a parameter that it calls relevant may still
// change nothing. It ignores run-time errors in an operand that cannot change
// the value of its expression, so no verdict may rest on it.
package relevance

import (
	"slices"

	"lockcheck/model/murphi/syntax"
)

// Any, as the value of a constant, stands for all of its values at once.
const Any = -1

// Scenario is a configuration of a type-checked model.
type Scenario struct {
	Model     *syntax.Model
	Constants map[*syntax.ConstDecl]int64 // override the model's values
	Faults    map[string]bool             // the enabled kinds
	Timed     bool                        // delay annotations count
}

// Depends reports whether the value of a constant may affect the check.
func (s Scenario) Depends(c *syntax.ConstDecl) bool { return s.analyse(c).reads > 0 }

// LiveRules returns the rules that may be enabled in some reachable state.
func (s Scenario) LiveRules() []*syntax.Rule { return s.analyse(nil).live }

type analysis struct {
	Scenario
	subject *syntax.ConstDecl // the parameter under test, or nil
	cells   map[any]values    // by declaration, or by name for a field

	// The rest is per pass.
	changed bool             // a cell has grown
	reads   int              // uses of subject that may matter
	effects int              // side effects and assertions visited
	calls   map[any]*summary // by function or constant
	current *summary         // of the function or rule being analysed
	live    []*syntax.Rule
}

// summary is what a function or constant evaluates to.
type summary struct {
	result  values
	depends bool // on the subject
	effects bool
	done    bool
}

// analyse repeats passes over the model until no cell grows.
func (s Scenario) analyse(subject *syntax.ConstDecl) *analysis {
	cells := map[any]values{}
	for {
		a := &analysis{Scenario: s, subject: subject, cells: cells, calls: map[any]*summary{}, current: &summary{}}
		a.pass()
		if !a.changed || a.reads > 0 {
			return a
		}
	}
}

func (a *analysis) pass() {
	a.declarations(a.Model.Items)
	for _, r := range a.Model.Starts {
		a.rule(r)
	}
	for _, r := range a.Model.Rules {
		if f := r.Ann.Fault; f != nil && !a.Faults[f.Kind] {
			continue
		}
		if r.Guard == nil || a.eval(r.Guard) != isFalse {
			a.live = append(a.live, r)
			a.rule(r)
		}
	}
	for _, r := range a.Model.Properties {
		a.rule(r)
		a.eval(r.Ann.When)
		a.eval(r.Expr)
	}
}

func (a *analysis) rule(r *syntax.Rule) {
	for _, d := range r.Scope {
		switch d := d.(type) {
		case *syntax.Quantifier:
			a.quantifier(d)
		case *syntax.AliasDecl:
			a.eval(d.Value)
		}
	}
	if d := r.Ann.Delay; d != nil && a.Timed {
		a.eval(d.While)
	}
	a.declarations(r.Locals)
	a.block(r.Body)
}

// declarations visits the expressions that determine the sizes of types.
func (a *analysis) declarations(items []syntax.Item) {
	for _, item := range items {
		switch d := item.(type) {
		case *syntax.TypeDecl:
			a.typeExpr(d.Expr)
		case *syntax.VarDecl:
			a.typeExpr(d.TypeExpr)
		}
	}
}

func (a *analysis) typeExpr(t syntax.TypeExpr) {
	switch t := t.(type) {
	case *syntax.RangeExpr:
		a.eval(t.Lo)
		a.eval(t.Hi)
	case *syntax.ScalarsetExpr:
		a.eval(t.Size)
	case *syntax.ArrayExpr:
		a.typeExpr(t.Index)
		a.typeExpr(t.Elem)
	case *syntax.RecordExpr:
		for _, f := range t.Fields {
			a.typeExpr(f.TypeExpr)
		}
	}
}

func (a *analysis) quantifier(q *syntax.Quantifier) {
	a.store(q, unknown)
	a.typeExpr(q.TypeExpr)
	a.eval(q.From)
	a.eval(q.To)
	a.eval(q.By)
}

// block visits the reachable statements and reports whether they always return.
func (a *analysis) block(body []syntax.Stmt) (returns bool) {
	return slices.ContainsFunc(body, a.statement)
}

func (a *analysis) statement(s syntax.Stmt) (returns bool) {
	switch s := s.(type) {
	case *syntax.Assign:
		a.store(a.cell(s.Dst), a.eval(s.Src))
	case *syntax.ClearStmt:
		a.havoc(a.cell(s.X), s.X.Of())
	case *syntax.UndefineStmt:
		a.cell(s.X)
	case *syntax.PropStmt:
		a.eval(s.Expr)
		a.effects++
	case *syntax.PutStmt:
		a.eval(s.X)
	case *syntax.ErrorStmt:
		a.effects++
	case *syntax.CallStmt:
		a.call(s.Func, s.Args)
	case *syntax.ReturnStmt:
		a.current.result |= a.eval(s.X)
		return true
	case *syntax.AliasStmt:
		for _, d := range s.Aliases {
			a.eval(d.Value)
		}
		return a.block(s.Body)
	case *syntax.ForStmt:
		a.quantifier(s.Var)
		a.block(s.Body)
	case *syntax.WhileStmt:
		if a.eval(s.Cond) != isFalse {
			a.block(s.Body)
		}
	case *syntax.IfStmt:
		return a.branches(len(s.Clauses), func(i int) (values, []syntax.Stmt) {
			if c := s.Clauses[i]; c.Cond != nil {
				return a.eval(c.Cond), c.Body
			}
			return isTrue, s.Clauses[i].Body
		})
	case *syntax.SwitchStmt:
		x := a.eval(s.X)
		return a.branches(len(s.Cases), func(i int) (values, []syntax.Stmt) {
			c := s.Cases[i]
			matches := truth(len(c.Labels) == 0)
			for _, label := range c.Labels {
				matches = or(matches, equal(x, a.eval(label)))
			}
			return matches, c.Body
		})
	default:
		a.opaque()
	}
	return false
}

// branches visits the arms of an if or switch that may be taken, and reports
// whether the statement always returns.
func (a *analysis) branches(n int, arm func(i int) (condition values, body []syntax.Stmt)) bool {
	returns := true
	for i := range n {
		condition, body := arm(i)
		if condition != isFalse && !a.block(body) {
			returns = false
		}
		if condition == isTrue {
			return returns
		}
	}
	return false
}

func (a *analysis) store(cell any, v values) {
	if old := a.cells[cell]; old|v != old {
		a.cells[cell], a.changed = old|v, true
	}
}

// havoc lets a cell of type t, and all fields in it, hold any value.
func (a *analysis) havoc(cell any, t *syntax.Type) {
	a.store(cell, unknown)
	for t.Kind == syntax.Array {
		t = t.Elem
	}
	for _, f := range t.Fields {
		a.havoc(f.Name, f.Type)
	}
}

// opaque accounts for an unknown kind of node, which may read the subject.
func (a *analysis) opaque() {
	a.effects++
	if a.subject != nil {
		a.reads++
	}
}
