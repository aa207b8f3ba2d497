package stamps

import (
	"slices"
	"strings"

	"lockcheck/model/murphi/syntax"
)

// An observer is the library's part/observer.murphi within a checked model.
type observer struct {
	model *syntax.Model
	file  string

	stamp, resource, turn, readNumber          *syntax.Type
	tidyStamp, noteStart, noteRead, noteAccept *syntax.Func
}

// findObserver returns nil unless the model includes the library's observer, and that can tidy a stamp.
// A private copy does not count, because an edit may have broken the argument.
func findObserver(m *syntax.Model) *observer {
	i := slices.IndexFunc(m.Sources, func(s *syntax.Source) bool {
		return s.Library && strings.HasSuffix(s.Name, "part/observer.murphi")
	})
	if i < 0 {
		return nil
	}

	o := &observer{model: m, file: m.Sources[i].Name}
	o.tidyStamp = o.procedure("tidy_stamp")
	if o.tidyStamp == nil { // that of an earlier release
		return nil
	}
	o.noteStart = o.procedure("note_start")
	o.noteRead = o.procedure("note_read")
	o.noteAccept = o.procedure("note_accept")
	o.stamp = o.tidyStamp.Params[0].Type
	o.resource = o.tidyStamp.Params[1].Type
	o.turn = o.stamp.Fields[0].Type
	o.readNumber = o.stamp.Fields[1].Type.Elem
	return o
}

// procedure returns one of the observer's, or nil. Its name ends in underscores if the user has taken it.
func (o *observer) procedure(name string) *syntax.Func {
	for _, f := range o.model.Funcs {
		if o.declares(f) && strings.TrimRight(f.Name, "_") == name {
			return f
		}
	}
	return nil
}

func (o *observer) declares(n syntax.Node) bool { return n.Place().Start.File == o.file }

// getsReads reports whether a rule can report a read, with the model's constants.
func (o *observer) getsReads() bool {
	return slices.ContainsFunc(o.model.Properties, func(r *syntax.Rule) bool {
		needsReads := r.Ann.WhenCalled != nil && r.Ann.WhenCalled.Name == o.noteRead.Name
		return needsReads && !r.Uncalled
	})
}

// isInspected reports whether the model's own code could tell two stale reads apart, or make one current.
// It may only copy and clear whole stamps, and pass them to the observer.
func (o *observer) isInspected() bool {
	inspected := o.restartsNumbers()
	visit := func(n syntax.Node) { inspected = inspected || o.inspects(n) }

	for _, f := range o.model.Funcs {
		if !o.declares(f) {
			syntax.Inspect(f.Body, visit)
		}
	}
	for _, r := range o.model.AllRules() {
		if o.declares(r) {
			continue
		}
		for _, q := range r.Params {
			visit(q)
		}
		for _, e := range slices.Concat(r.AliasExprs(), r.HeaderExprs()) {
			syntax.InspectExpr(e, func(e syntax.Expr) bool {
				visit(e)
				return !slices.Contains(r.TopConjuncts, e) // an export needs `turns < TOP`
			})
		}
		syntax.Inspect(r.Body, visit)
	}
	return inspected
}

// restartsNumbers reports whether note_start may follow a read, whose number would then be used again.
func (o *observer) restartsNumbers() bool {
	starts := func(r *syntax.Rule) bool { return calls(r.Body, o.noteStart) }
	reads := func(r *syntax.Rule) bool { return calls(r.Body, o.noteRead) }
	return slices.ContainsFunc(o.model.Rules, starts) || slices.ContainsFunc(o.model.Starts, reads)
}

// inspects reports whether a node, apart from its operands, uses the numbers of turns or reads.
func (o *observer) inspects(n syntax.Node) bool {
	switch n := n.(type) {
	case *syntax.Quantifier:
		return o.isNumbers(n.Type)
	case *syntax.Binary:
		comparesWhole := !n.X.Of().Simple()
		return comparesWhole && o.containsNumber(n.X.Of())
	case syntax.Expr:
		return o.isNumbers(n.Of()) || o.containsLookalike(n.Of())
	}
	return false
}

// containsLookalike reports whether t has a record of the model's own with the fields of a stamp. Records
// are compatible by their structure, so that may hold a stamp under other types.
func (o *observer) containsLookalike(t *syntax.Type) bool {
	if t.Kind == syntax.Array {
		return o.containsLookalike(t.Elem)
	}
	sameName := func(a, b *syntax.VarDecl) bool { return a.Name == b.Name }
	if t != o.stamp && slices.EqualFunc(t.Fields, o.stamp.Fields, sameName) {
		return true
	}
	return slices.ContainsFunc(t.Fields, func(f *syntax.VarDecl) bool { return o.containsLookalike(f.Type) })
}

// isNumbers reports whether t is the number of a turn or read, or an array of those.
func (o *observer) isNumbers(t *syntax.Type) bool {
	for t.Kind == syntax.Array {
		t = t.Elem
	}
	return t == o.turn || t == o.readNumber
}

func (o *observer) containsNumber(t *syntax.Type) bool {
	if t.Kind == syntax.Array {
		return o.containsNumber(t.Elem)
	}
	return o.isNumbers(t) || slices.ContainsFunc(t.Fields, func(f *syntax.VarDecl) bool { return o.containsNumber(f.Type) })
}

// calls reports whether some statements call a procedure, directly or not.
func calls(body []syntax.Stmt, procedure *syntax.Func) bool {
	called := map[*syntax.Func]bool{}
	var visit func(syntax.Node)
	visit = func(n syntax.Node) {
		if f, _ := syntax.Callee(n); f != nil && !called[f] {
			called[f] = true
			syntax.Inspect(f.Body, visit)
		}
	}
	syntax.Inspect(body, visit)
	return called[procedure]
}
