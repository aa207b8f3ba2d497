package stamps

import "lockcheck/model/murphi/syntax"

// A generator writes code for a checked model, so it resolves each name and sets each type itself.
// Its names therefore cannot clash with the model's.
type generator struct {
	model    *syntax.Model // which numbers the new loop variables
	observer *observer
}

// newTidyAll returns a procedure that tidies every stamp in the state of m.
func newTidyAll(m *syntax.Model, o *observer) *syntax.Func {
	g := generator{m, o}
	tidyAll := &syntax.Func{Span: o.tidyStamp.Span, Name: "tidy all stamps"}
	for _, v := range m.Vars {
		variable := typed(&syntax.Ident{Name: v.Name, Decl: v}, v.Type)
		tidyAll.Body = append(tidyAll.Body, g.tidy(variable)...)
	}
	return tidyAll
}

// tidy returns the statements that tidy each stamp within a designator.
func (g generator) tidy(e syntax.Expr) (list []syntax.Stmt) {
	t := e.Of()
	if t == g.observer.stamp {
		return g.forEach(g.observer.resource, func(r syntax.Expr) []syntax.Stmt {
			return []syntax.Stmt{callOf(g.observer.tidyStamp, e, r)}
		})
	}
	if t.Kind == syntax.Array {
		return g.forEach(t.Index, func(index syntax.Expr) []syntax.Stmt {
			return g.tidy(typed(&syntax.IndexExpr{X: e, Index: index}, t.Elem))
		})
	}
	for i, f := range t.Fields {
		field := typed(&syntax.FieldExpr{X: e, Name: f.Name, Field: i}, f.Type)
		list = append(list, g.tidy(field)...)
	}
	return list
}

// forEach returns a loop over the values of a type, or nothing if its body is empty.
func (g generator) forEach(t *syntax.Type, bodyFor func(value syntax.Expr) []syntax.Stmt) []syntax.Stmt {
	each := &syntax.Quantifier{Name: "each", TypeExpr: &syntax.TypeName{Name: t.String()}, Type: t}
	body := bodyFor(typed(&syntax.Ident{Name: each.Name, Decl: each}, t))
	if body == nil {
		return nil
	}
	g.model.AssignNumber(each)
	return []syntax.Stmt{&syntax.ForStmt{Var: each, Body: body}}
}

func callOf(procedure *syntax.Func, args ...syntax.Expr) syntax.Stmt {
	return &syntax.CallStmt{Span: procedure.Span, Name: procedure.Name, Func: procedure, Args: args}
}

type typeSetter interface {
	syntax.Expr
	SetType(*syntax.Type)
}

func typed(e typeSetter, t *syntax.Type) syntax.Expr {
	e.SetType(t)
	return e
}
