package typecheck

import (
	"fmt"

	"lockcheck/model/murphi/syntax"
)

// stmts resolves and types statements.
func (c *checker) stmts(list []syntax.Stmt) {
	for i, s := range list {
		list[i] = c.lowerUndefined(s)
		c.stmt(list[i])
	}
}

func (c *checker) stmt(s syntax.Stmt) {
	switch s := s.(type) {
	case *syntax.Assign:
		c.assign(s)
	case *syntax.PropStmt:
		c.propStmt(s)
	case *syntax.AliasStmt:
		c.push()
		for _, a := range s.Aliases {
			c.aliasDecl(a)
		}
		c.stmts(s.Body)
		c.pop()
	case *syntax.ClearStmt:
		c.expr(s.X)
		c.writable(s.X, "cleared")
	case *syntax.UndefineStmt:
		c.expr(s.X)
		c.writable(s.X, "undefined")
	case *syntax.ForStmt:
		c.push()
		c.quantifier(s.Var)
		c.stmts(s.Body)
		c.pop()
	case *syntax.IfStmt:
		for _, cl := range s.Clauses {
			if cl.Cond != nil {
				c.boolean(cl.Cond, "the condition of if")
			}
			c.stmts(cl.Body)
		}
	case *syntax.PutStmt:
		if s.X != nil {
			c.expr(s.X)
		}
	case *syntax.ReturnStmt:
		c.returnStmt(s)
	case *syntax.CallStmt:
		s.Func = c.call(s, s.Name, s.Args)
	case *syntax.WhileStmt:
		c.boolean(s.Cond, "the condition of while")
		c.stmts(s.Body)
	case *syntax.SwitchStmt:
		c.switchStmt(s)
	}
}

func (c *checker) assign(s *syntax.Assign) {
	c.expr(s.Dst)
	c.expr(s.Src)
	c.writable(s.Dst, "assigned to")
	dst, src := s.Dst.Of(), s.Src.Of()
	if dst == invalid || src == invalid {
		return
	}
	if !c.assignable(s, dst, src) {
		c.Errorf(s.Src, "type", c.mismatchHint(dst, src), "%s is a %s; this is a %s", syntax.PrintExpr(s.Dst), dst, src)
		return
	}
	c.warnOutOfRange(s.Src, dst, "value")
}

// writable requires that e is a variable or a part of one.
func (c *checker) writable(e syntax.Expr, verb string) {
	if e.Of() == invalid {
		return
	}
	if why := readOnly(e); why != "" {
		c.Errorf(e, "type", "", "%s cannot be %s: %s", syntax.PrintExpr(e), verb, why)
	}
}

func (c *checker) propStmt(s *syntax.PropStmt) {
	c.boolean(s.Expr, "a property")
	switch s.Prop {
	case syntax.Invariant:
		s.Index = len(c.model.Asserts)
		c.model.Asserts = append(c.model.Asserts, s)
	case syntax.Cover:
		s.Index = len(c.model.CoverStmts)
		c.model.CoverStmts = append(c.model.CoverStmts, s)
	case syntax.Liveness:
		c.Errorf(s, "type", "write it at top level", "liveness applies to whole runs and cannot be a statement")
	}
}

func (c *checker) returnStmt(s *syntax.ReturnStmt) {
	if s.X != nil {
		c.expr(s.X)
	}
	if c.fn != nil {
		c.info.Returns[s] = c.fn
	}
	switch {
	case c.fn == nil && s.X != nil:
		c.Errorf(s, "type", "write `return;`", "a rule returns no value")
	case c.fn == nil:
	case c.fn.Result == nil && s.X != nil:
		c.Errorf(s, "type", "write `return;`, or give "+c.fn.Name+" a result type", "procedure %s returns no value", c.fn.Name)
	case c.fn.Result != nil && s.X == nil:
		c.Errorf(s, "type", "", "function %s must return a %s", c.fn.Name, c.fn.ResultType)
	case s.X != nil && s.X.Of() != invalid && c.fn.ResultType != invalid:
		if !c.assignable(s.X, c.fn.ResultType, s.X.Of()) {
			c.Errorf(s.X, "type", c.mismatchHint(c.fn.ResultType, s.X.Of()), "function %s returns a %s; this is a %s", c.fn.Name, c.fn.ResultType, s.X.Of())
		} else {
			c.warnOutOfRange(s.X, c.fn.ResultType, "result")
		}
	}
}

func (c *checker) switchStmt(s *syntax.SwitchStmt) {
	c.expr(s.X)
	t := s.X.Of()
	if !t.Simple() {
		c.Errorf(s.X, "type", "", "switch needs a single value, not a %s", t)
		t = invalid
	}
	for _, cs := range s.Cases {
		for _, l := range cs.Labels {
			c.expr(l)
			if l.Of() != invalid && t != invalid && !c.assignable(l, t, l.Of()) {
				c.Errorf(l, "type", c.mismatchHint(t, l.Of()), "the switch is over a %s; this label is a %s", t, l.Of())
			}
		}
		c.stmts(cs.Body)
	}
}

func plural(n int, word string) string {
	if n == 1 {
		return "1 " + word
	}
	return fmt.Sprintf("%d %ss", n, word)
}
