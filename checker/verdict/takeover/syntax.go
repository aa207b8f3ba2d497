package takeover

import (
	"slices"

	"lockcheck/checker/plan/subject"
	"lockcheck/model/murphi/syntax"
)

// This file reads and builds the parts of an unchecked model.

func parseCondition(text string) syntax.Expr {
	condition, _ := syntax.ParseExpr(&syntax.Source{Name: "takeover", Text: text})
	return condition
}

// parseRule parses a rule of the observer, to take its annotations or its body.
func parseRule(annotations, statements string) *syntax.Rule {
	text := `rule ""  ` + annotations + "\ntrue ==> begin " + statements + " end;"
	return subject.ParseObserver(text, "").Items[0].(*syntax.Rule)
}

// require adds a condition to the guard of a rule. It comes last, so it may rely on what the guard has tested.
func require(r *syntax.Rule, condition syntax.Expr) {
	if r.Guard == nil {
		r.Guard = condition
		return
	}
	r.Guard = &syntax.Binary{Op: syntax.And, X: r.Guard, Y: condition}
}

// prepend puts statements before those of a rule, which may end early with `return`.
func prepend(r *syntax.Rule, statements string) {
	r.Body = slices.Concat(parseRule("", statements).Body, r.Body)
}

func disable(r *syntax.Rule) {
	r.Guard = parseCondition("false")
	if r.Ann.Delay != nil {
		r.Ann.Delay.While = nil
	}
}

func cloneRule(r *syntax.Rule) *syntax.Rule {
	return (&syntax.Model{Items: []syntax.Item{r}}).Clone().Items[0].(*syntax.Rule)
}

func cloneExpr(e syntax.Expr) syntax.Expr { return cloneRule(&syntax.Rule{Guard: e}).Guard }

// namesOfType returns the name of a type and its aliases.
func namesOfType(m *syntax.Model, name string) []string {
	names := []string{name}
	for _, item := range m.Items {
		if decl, isType := item.(*syntax.TypeDecl); isType && isNamed(decl.Expr, names) {
			names = append(names, decl.Name)
		}
	}
	return names
}

// paramsOfType returns the names of the parameters whose type has one of these names.
func paramsOfType(params []*syntax.Quantifier, types []string) (names []string) {
	for _, param := range params {
		if isNamed(param.TypeExpr, types) {
			names = append(names, param.Name)
		}
	}
	return names
}

func isNamed(t syntax.TypeExpr, names []string) bool {
	named, ok := t.(*syntax.TypeName)
	return ok && slices.Contains(names, named.Name)
}

// isSpelled reports whether an expression has some text.
func isSpelled(e syntax.Expr, text string) bool { return syntax.PrintExpr(e) == text }

// variableNamed returns a state variable, or nil.
func variableNamed(m *syntax.Model, name string) *syntax.VarDecl {
	for _, item := range m.Items {
		if v, isVariable := item.(*syntax.VarDecl); isVariable && v.Name == name {
			return v
		}
	}
	return nil
}

// withoutTiming returns a condition as an untimed check has it, and whether that differs.
func withoutTiming(m *syntax.Model, condition syntax.Expr) (untimed syntax.Expr, differs bool) {
	untimed = cloneExpr(condition)
	syntax.InspectExpr(untimed, func(e syntax.Expr) bool {
		if name, isName := e.(*syntax.Ident); isName && isTimingConstant(m, name.Name) {
			name.Name = "false"
			differs = true
		}
		return true
	})
	return untimed, differs
}

// isTimingConstant reports whether a name is that of the constant with `--! timing`.
func isTimingConstant(m *syntax.Model, name string) bool {
	return slices.ContainsFunc(m.Items, func(item syntax.Item) bool {
		decl, isConst := item.(*syntax.ConstDecl)
		return isConst && decl.Timing && decl.Name == name
	})
}

// funcNamed returns a function or procedure, or nil.
func funcNamed(m *syntax.Model, name string) *syntax.Func {
	for _, item := range m.Items {
		if f, isFunc := item.(*syntax.Func); isFunc && f.Name == name {
			return f
		}
	}
	return nil
}

func hasProperty(m *syntax.Model, name string) bool {
	return slices.ContainsFunc(m.Properties, func(r *syntax.Rule) bool { return r.Title == name && !r.Uncalled })
}

// follow visits some statements, and those of the functions and procedures that they call, directly or not.
// visit gets the name that the given client has there, which is "" if it is not passed on.
func follow(m *syntax.Model, body []syntax.Stmt, client string, visit func(n syntax.Node, client string)) {
	visited := map[[2]string]bool{}
	var walk func(body []syntax.Stmt, client string)
	walk = func(body []syntax.Stmt, client string) {
		syntax.Inspect(body, func(n syntax.Node) {
			visit(n, client)

			callee, args := calleeOf(m, n)
			if callee == nil {
				return
			}
			param := ""
			if i := slices.IndexFunc(args, func(arg syntax.Expr) bool { return isSpelled(arg, client) }); i >= 0 {
				param = callee.Params[i].Name
			}
			if key := [2]string{callee.Name, param}; !visited[key] {
				visited[key] = true
				walk(callee.Body, param)
			}
		})
	}
	walk(body, client)
}

// followCondition is [follow] for a condition, which may be nil.
func followCondition(m *syntax.Model, condition syntax.Expr, client string, visit func(n syntax.Node, client string)) {
	follow(m, []syntax.Stmt{&syntax.ReturnStmt{X: condition}}, client, visit)
}

// calleeOf returns what a node calls, or nil. It leaves out the library's observer, whose procedures call
// each other.
func calleeOf(m *syntax.Model, n syntax.Node) (*syntax.Func, []syntax.Expr) {
	switch call := n.(type) {
	case *syntax.Call:
		return funcNamed(m, call.Name), call.Args
	case *syntax.CallStmt:
		if !isNote(call) {
			return funcNamed(m, call.Name), call.Args
		}
	}
	return nil, nil
}
