package murphi

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"lockcheck/model/murphi/syntax"
)

// A globalName is declared at the top level. Each kind has a namespace of its own.
type globalName struct{ kind, name string }

// hideLibraryNames renames what a library part declares under a name that the user's files declare
// too, and returns a warning for each. Parts gain names in any release, which must not stop a
// stored model. The user's files and the parts each keep their own meaning of the name.
func hideLibraryNames(m *syntax.Model) (warnings syntax.Diagnostics) {
	library := map[string]bool{}
	for _, s := range m.Sources {
		if s.Library {
			library[s.Name] = true
		}
	}
	if len(library) == 0 {
		return nil
	}
	inLibrary := func(n syntax.Node) bool { return library[n.Place().Start.File] }
	own := map[globalName]syntax.Node{}
	inspectGlobals(m, func(g globalName, n syntax.Node) {
		if !inLibrary(n) && (own[g] == nil || !isAssertion(n)) {
			own[g] = n
		}
	})
	names, durations := map[string]string{}, map[string]string{}
	inspectGlobals(m, func(g globalName, n syntax.Node) {
		if own[g] == nil || !inLibrary(n) || isAssertion(own[g]) && !isAssertion(n) {
			return
		}
		warnings = append(warnings, syntax.Diagnostic{Severity: syntax.Warning, Span: own[g].Place(), Code: "name",
			Message: fmt.Sprintf("the library's %s also declares the %s %s, and keeps using its own", n.Place().Start.File, g.kind, g.name),
			Hint:    "rename yours to remove this warning"})
		suffix := "-library"
		if g.kind == "name" {
			suffix = "_" // which the value of a flag omits
		}
		for own[g] != nil {
			g.name += suffix
		}
		switch n := n.(type) {
		case *syntax.ParamAnn:
			n.Flag = g.name
		case *syntax.Rule:
			n.Name = g.name
		case *syntax.PropStmt:
			n.Message = g.name
		case *syntax.DurationAnn:
			durations[n.Name] = strings.ToUpper(strings.ReplaceAll(g.name, "-", "_"))
			n.Name = durations[n.Name]
		default:
			names[*identifier(n)] = g.name
		}
	})
	if warnings == nil {
		return nil
	}
	var fields []*syntax.VarDecl // which have their record's namespace
	inspectNodes(reflect.ValueOf(m), func(n syntax.Node) {
		if !inLibrary(n) {
			return
		}
		switch n := n.(type) {
		case *syntax.RecordExpr:
			fields = append(fields, n.Fields...)
		case *syntax.VarDecl:
			if slices.Contains(fields, n) {
				return
			}
		case *syntax.Func:
			n.Observe = n.Observe && names[n.Name] == ""
		case *syntax.Bound:
			if name := durations[n.Name()]; name != "" {
				n.Text = name
			}
		}
		if id := identifier(n); id != nil && names[*id] != "" {
			*id = names[*id]
		}
	})
	return warnings
}

// inspectGlobals visits the declarations of a model's global names.
func inspectGlobals(m *syntax.Model, visit func(globalName, syntax.Node)) {
	for _, d := range m.Head.Durations {
		visit(globalName{"flag", d.Flag()}, d)
	}
	visitAssertion := func(n syntax.Node) {
		if isAssertion(n) {
			visit(globalName{"property", n.(*syntax.PropStmt).Message}, n)
		}
	}
	syntax.InspectRules(m.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
		syntax.Inspect(r.Body, visitAssertion)
		if r.Kind == syntax.Property && r.Name != "" {
			visit(globalName{"property", r.Name}, r)
		}
	})
	for _, item := range m.Items {
		if id := identifier(item); id != nil {
			visit(globalName{"name", *id}, item)
		}
		switch d := item.(type) {
		case *syntax.Func:
			syntax.Inspect(d.Body, visitAssertion)
		case *syntax.ConstDecl:
			if d.Param != nil {
				visit(globalName{"flag", d.Param.Flag}, d.Param)
			}
		case *syntax.TypeDecl, *syntax.VarDecl:
			inspectNodes(reflect.ValueOf(d), func(n syntax.Node) {
				if member, ok := n.(*syntax.EnumMember); ok {
					visit(globalName{"name", member.Name}, member)
				}
			})
		}
	}
}

// isAssertion reports whether a node is an assert statement with a name. A result lists it as a property.
// A user's assertion never displaces an invariant of the library, which a check may select by its name.
func isAssertion(n syntax.Node) bool {
	s, isProperty := n.(*syntax.PropStmt)
	return isProperty && s.Prop == syntax.Invariant && s.Message != ""
}

// identifier returns the Murphi identifier that a node declares or refers to, or nil.
func identifier(n syntax.Node) *string {
	switch n := n.(type) {
	case *syntax.ConstDecl, *syntax.TypeDecl, *syntax.VarDecl, *syntax.EnumMember, *syntax.Func, *syntax.Param,
		*syntax.Quantifier, *syntax.AliasDecl, *syntax.TypeName, *syntax.Ident, *syntax.Call, *syntax.CallStmt:
		return reflect.ValueOf(n).Elem().FieldByName("Name").Addr().Interface().(*string)
	case *syntax.FaultAnn:
		return &n.Per
	}
	return nil
}

// inspectNodes visits every node below v, annotations included. The tree must not be
// type-checked, because that adds cycles.
func inspectNodes(v reflect.Value, visit func(syntax.Node)) {
	inspectValues(v, func(v reflect.Value) {
		if v.Kind() != reflect.Pointer || v.IsNil() {
			return
		}
		if n, ok := v.Interface().(syntax.Node); ok {
			visit(n)
		}
	})
}

// inspectValues visits v and then every exported value below it.
func inspectValues(v reflect.Value, visit func(reflect.Value)) {
	if !v.IsValid() || !v.CanInterface() {
		return
	}
	visit(v)
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		inspectValues(v.Elem(), visit)
	case reflect.Slice:
		for i := range v.Len() {
			inspectValues(v.Index(i), visit)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			inspectValues(v.Field(i), visit)
		}
	}
}
