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

	var assigned []*syntax.Ident // the names on the right of its assignments
	otherUses := 0
	inspectNodes(reflect.ValueOf(m), func(n syntax.Node) {
		switch n := n.(type) {
		case *syntax.Ident:
			if n != flag && n.Name == flag.Name {
				otherUses++
			}
		case *syntax.Assign:
			dst, isName := n.Dst.(*syntax.Ident)
			if value, isLiteral := n.Src.(*syntax.Ident); isName && isLiteral && dst.Name == flag.Name {
				assigned = append(assigned, value)
			}
		}
	})
	if otherUses != len(assigned) {
		return
	}
	for _, value := range assigned {
		if value.Name == "true" {
			value.Name = "false"
		}
	}
}
