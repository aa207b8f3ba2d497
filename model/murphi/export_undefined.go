package murphi

import (
	"slices"

	"lockcheck/model/murphi/syntax"
)

// withUnsetVariables replaces each argument `undefined`, which older releases of Rumur lack, by a
// variable that nothing assigns. It returns the items with those variables, and a function that
// restores the model's arguments.
func withUnsetVariables(m *syntax.Model, items []syntax.Item) (_ []syntax.Item, restore func()) {
	variables := map[*syntax.Param]string{}
	written := map[*syntax.Ident]string{}
	m.InspectCode(func(n syntax.Node) {
		callee, args := syntax.Callee(n)
		for i, arg := range args {
			if !syntax.IsUnset(arg) {
				continue
			}
			word, p := arg.(*syntax.Ident), callee.Params[i]
			if variables[p] == "" {
				variables[p] = (&configurer{model: m}).freshName("undefined_" + callee.Name + "_" + p.Name)
				items = insertBefore(items, callee, &syntax.VarDecl{Name: variables[p], TypeExpr: p.TypeExpr, Last: true})
			}
			if _, isRenamed := written[word]; !isRenamed { // the rules in an alias share its value
				written[word] = word.Name
				word.Name = variables[p]
			}
		}
	})
	return items, func() {
		for word, name := range written {
			word.Name = name
		}
	}
}

// insertBefore puts an item before the copy of a function.
func insertBefore(items []syntax.Item, f *syntax.Func, item syntax.Item) []syntax.Item {
	at := slices.IndexFunc(items, func(it syntax.Item) bool {
		copied, isFunc := it.(*syntax.Func)
		return isFunc && copied.Name == f.Name
	})
	return slices.Insert(items, at, item)
}
