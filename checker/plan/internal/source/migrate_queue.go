package source

import (
	"io/fs"
	"slices"
	"strings"

	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// adaptHandovers lets a copy of zkqueue.murphi from 0.8.0 or earlier work with today's
// zkqueue-helpers.murphi. Such a copy reserves no grant numbers, and calls pass_on, which
// ignores them. The helpers cannot redefine pass_on, because the user's own queue-moves.murphi
// may declare it.
func adaptHandovers(m *syntax.Model) {
	plain := findProcedure(m, "pass_on")
	ordered := findProcedure(m, "pass_on_in_order")
	reserve := findProcedure(m, "reserve_grant")
	create := findProcedure(m, "create")
	drop := findProcedure(m, "drop_unused_numbers") // only today's helpers have it
	if slices.Contains([]*syntax.Func{plain, ordered, reserve, create, drop}, nil) {
		return
	}

	calls := callsAfter(m, ordered, plain.Name)
	if calls == nil {
		return
	}
	reservesItself := callsAfter(m, create, reserve.Name) != nil

	switch {
	case isReleasedHandover(plain):
		for _, call := range calls {
			call.Name = ordered.Name
		}
		if !reservesItself {
			callFirst(create, reserve)
		}
	case !reservesItself: // the user's edits must run, so pass_on makes every grant
		ordered.Body = []syntax.Stmt{
			&syntax.CallStmt{Span: ordered.Span, Name: drop.Name},
			&syntax.CallStmt{Span: ordered.Span, Name: plain.Name},
		}
	}
}

// callFirst makes caller begin by passing its parameters to callee.
func callFirst(caller, callee *syntax.Func) {
	call := &syntax.CallStmt{Span: caller.Span, Name: callee.Name}
	for _, p := range caller.Params {
		call.Args = append(call.Args, &syntax.Ident{Span: p.Span, Name: p.Name})
	}
	caller.Body = append([]syntax.Stmt{call}, caller.Body...)
}

// isReleasedHandover reports whether f is the library's pass_on, apart from comments and layout.
func isReleasedHandover(f *syntax.Func) bool {
	const part = "part/queue-moves.murphi"
	text, _ := fs.ReadFile(specs.Files(), part) // embedded
	library, _ := syntax.Parse(&syntax.Source{Name: part, Text: string(text)})

	printBody := func(f *syntax.Func) string {
		return syntax.PrintRule(&syntax.Rule{Locals: f.Locals, Body: f.Body})
	}
	return printBody(f) == printBody(findProcedure(library, "pass_on"))
}

// findProcedure returns the first procedure of that name, or nil. The loader appends underscores
// to a library's name that the user declares too.
func findProcedure(m *syntax.Model, name string) *syntax.Func {
	for _, item := range m.Items {
		if f, ok := item.(*syntax.Func); ok && strings.TrimRight(f.Name, "_") == name {
			return f
		}
	}
	return nil
}

// callsAfter returns the calls of a procedure in the declarations and rules that follow first.
func callsAfter(m *syntax.Model, first syntax.Item, name string) (calls []*syntax.CallStmt) {
	collect := func(n syntax.Node) {
		if call, ok := n.(*syntax.CallStmt); ok && call.Name == name {
			calls = append(calls, call)
		}
	}
	later := m.Items[slices.Index(m.Items, first)+1:]
	for _, item := range later {
		if f, ok := item.(*syntax.Func); ok {
			syntax.Inspect(f.Body, collect)
		}
	}
	syntax.InspectRules(later, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
		syntax.Inspect(r.Body, collect)
	})
	return calls
}
