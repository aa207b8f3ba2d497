package murphi

import (
	"reflect"
	"slices"

	"lockcheck/model/murphi/syntax"
)

// Untrack keeps the history flag of an invariant `!flag` from being set, so that a check which omits
// that invariant does not visit each state once with the flag and once without. The invariant is then
// meaningless. Untrack does nothing if anything else reads the flag. m must not be checked yet.
func Untrack(m *syntax.Model, invariant *syntax.Rule) {
	not, isUnary := invariant.Expr.(*syntax.Unary)
	if !isUnary || not.Op != syntax.Not {
		return
	}
	flag, isName := not.X.(*syntax.Ident)
	isHistory := func(item syntax.Item) bool {
		v, isVar := item.(*syntax.VarDecl)
		return isVar && v.Name == flag.Name && v.History
	}
	if !isName || !slices.ContainsFunc(m.Items, isHistory) {
		return
	}

	var settings []syntax.Stmt
	reads := 0
	inspectNodes(reflect.ValueOf(m), func(n syntax.Node) {
		switch n := n.(type) {
		case *syntax.Ident:
			if n != flag && n.Name == flag.Name {
				reads++
			}
		case *syntax.Assign:
			dst, isName := n.Dst.(*syntax.Ident)
			if value, isLiteral := n.Src.(*syntax.Ident); isName && isLiteral && dst.Name == flag.Name {
				reads-- // the name on its left is visited next
				if value.Name == "true" {
					settings = append(settings, n)
				}
			}
		}
	})
	if reads == 0 {
		removeStatements(m, settings)
	}
}

// removeStatements deletes statements from m, and each `if` that has no other effect.
func removeStatements(m *syntax.Model, statements []syntax.Stmt) {
	isRemoved := func(s syntax.Stmt) bool {
		if branch, isIf := s.(*syntax.IfStmt); isIf && len(branch.Clauses) == 1 {
			arm := branch.Clauses[0]
			return len(arm.Body) == 1 && slices.Contains(statements, arm.Body[0]) && !mayHaveEffect(m, arm.Cond)
		}
		return slices.Contains(statements, s)
	}
	inspectValues(reflect.ValueOf(m), func(v reflect.Value) {
		if v.Type() == reflect.TypeFor[[]syntax.Stmt]() && v.CanAddr() {
			body := v.Addr().Interface().(*[]syntax.Stmt)
			*body = slices.DeleteFunc(*body, isRemoved)
		}
	})
}

// mayHaveEffect reports whether e calls a function that does more than return an expression without calls.
func mayHaveEffect(m *syntax.Model, e syntax.Expr) bool {
	return slices.ContainsFunc(calleesOf(e), func(name string) bool {
		return !slices.ContainsFunc(m.Items, func(item syntax.Item) bool {
			f, isFunc := item.(*syntax.Func)
			if !isFunc || f.Name != name || len(f.Body) != 1 {
				return false
			}
			_, returns := f.Body[0].(*syntax.ReturnStmt)
			return returns && calleesOf(f) == nil
		})
	})
}

func calleesOf(n syntax.Node) (names []string) {
	inspectNodes(reflect.ValueOf(n), func(n syntax.Node) {
		if call, isCall := n.(*syntax.Call); isCall {
			names = append(names, call.Name)
		}
	})
	return names
}
