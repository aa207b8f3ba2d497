package views

import (
	"slices"

	"lockcheck/model"
	"lockcheck/model/murphi/syntax"
)

// A flag is a variable that records a violation, for the invariant `!flag`. A step that sets one
// often depends on further clients, as in `if exists c ... then flag := true`. Following such
// steps would take much wider states, so a proof rewrites them.

// trapFlags replaces `flag := true` with an error if `!flag` is one of the
// properties. A proof then shows that the statement never runs, and need not
// follow its effect. If nothing reads the flag, the statement does nothing instead.
// It returns the properties by the places of the errors.
func trapFlags(m *syntax.Model, properties []string) map[syntax.Pos]string {
	checked := flagsOf(model.Evaluated(m, properties))
	unread := unreadFlags(m, properties)

	traps := map[syntax.Pos]string{}
	var replace func([]syntax.Stmt)
	replace = func(list []syntax.Stmt) {
		for i, st := range list {
			for _, body := range syntax.Bodies(st) {
				replace(body)
			}
			switch flag, value := constantStore(st); {
			case flag == nil || value == 0:
			case checked[flag.Decl] != "":
				list[i] = &syntax.ErrorStmt{Span: st.Place()}
				traps[st.Place().Start] = checked[flag.Decl]
			case unread[flag.Decl] != "":
				list[i] = &syntax.IfStmt{Span: st.Place()}
			}
		}
	}
	for _, f := range m.Funcs {
		replace(f.Body)
	}
	for _, r := range m.Rules {
		replace(r.Body)
	}
	return traps
}

// flagsOf returns the names of the invariants `!flag` among some properties, by their flags.
func flagsOf(properties []*syntax.Rule) map[syntax.Decl]string {
	flags := map[syntax.Decl]string{}
	for _, r := range properties {
		if not, ok := r.Expr.(*syntax.Unary); ok && not.Op == syntax.Not && r.Prop == syntax.Invariant {
			if id, ok := not.X.(*syntax.Ident); ok {
				flags[id.Decl] = r.Title
			}
		}
	}
	return flags
}

// unreadFlags is [flagsOf] for the flags that only properties outside the proof depend on.
func unreadFlags(m *syntax.Model, properties []string) map[syntax.Decl]string {
	flags := flagsOf(m.Properties)
	stored := map[*syntax.Ident]bool{}
	visit := func(n syntax.Node) {
		if flag, _ := constantStore(n); flag != nil {
			stored[flag] = true
		}
		if id, ok := n.(*syntax.Ident); ok && !stored[id] {
			delete(flags, id.Decl)
		}
	}
	visitExpr := func(e syntax.Expr) {
		if e != nil {
			syntax.InspectExpr(e, func(e syntax.Expr) bool { visit(e); return true })
		}
	}

	for _, f := range m.Funcs {
		syntax.Inspect(f.Body, visit)
	}
	evaluated := model.Evaluated(m, properties)
	for _, r := range slices.Concat(m.Starts, m.Rules, m.Properties) {
		for _, decl := range r.Scope {
			if alias, ok := decl.(*syntax.AliasDecl); ok {
				delete(flags, alias) // its variable may be read under another name
				visitExpr(alias.Value)
			}
		}
		visitExpr(r.Guard)
		syntax.Inspect(r.Body, visit)
		if r.Prop == syntax.Assume || slices.Contains(evaluated, r) {
			visitExpr(r.Expr)
		}
	}
	return flags
}

// constantStore returns the two sides of `name := constant`, or nil for any other node.
func constantStore(n syntax.Node) (name *syntax.Ident, value int64) {
	set, ok := n.(*syntax.Assign)
	if !ok {
		return nil, 0
	}
	value, ok = syntax.ConstValue(set.Src)
	if !ok {
		return nil, 0
	}
	name, _ = set.Dst.(*syntax.Ident)
	return name, value
}

// onlyTests reports whether some statements do nothing but evaluate conditions that write nothing.
func onlyTests(list ...syntax.Stmt) bool {
	only := true
	syntax.Inspect(list, func(n syntax.Node) {
		switch n := n.(type) {
		case *syntax.Call:
			only = only && n.Func.Pure
		case *syntax.IfStmt, syntax.Expr:
		default:
			only = false
		}
	})
	return only
}
