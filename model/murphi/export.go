package murphi

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/model/murphi/syntax"
)

// ExportOptions say what an export leaves out.
type ExportOptions struct {
	// Properties are the invariants and liveness properties to keep, by
	// title; nil keeps all.
	Properties      []string
	WithoutCovers   bool
	WithoutLiveness bool
}

// Export writes a model that Configure and Check have been through as plain
// Murphi that means the same check: parts in place, parameters chosen, budgets
// as the variables that they are, faults that are off with a false guard. Ordinals
// become the bounded ranges that they are written as, which the header states.
//
// A protocol's liveness must be reached without faults and optional rules, which plain Murphi
// cannot say. So a variable turns true at any moment and stays so; from then
// on those rules are disabled, and what was asked for must be reachable then. A state in which
// the tokens have run out counts as a goal, because the protocol could go on from there.
func Export(m *syntax.Model, opt ExportOptions) string {
	x := &exporter{opt: opt}
	hasFaults := m.Annotated() && len(m.FaultKinds()) > 0
	hasOptional := slices.ContainsFunc(m.Rules, func(r *syntax.Rule) bool { return r.Ann.Optional })
	exportsLiveness := !opt.WithoutLiveness && x.keepsLiveness(m)
	if exportsLiveness && (hasFaults || hasOptional) {
		x.calm = (&configurer{model: m}).freshName("calm")
	}
	var outOfTokens *syntax.Func
	if exportsLiveness {
		outOfTokens = outOfTokensFunc(m)
	}
	if outOfTokens != nil {
		x.outOfTokens = outOfTokens.Name
	}
	items := x.items(m.Items)
	if outOfTokens != nil { // after all that the guards use, and before the properties
		rules := slices.DeleteFunc(slices.Clone(items), func(it syntax.Item) bool { return !isRuleItem(it) })
		items = slices.Concat(slices.DeleteFunc(items, isRuleItem), []syntax.Item{outOfTokens}, rules)
	}
	if x.calm != "" {
		at := slices.IndexFunc(items, isRuleItem)
		items = slices.Insert(items, at, syntax.Item(&syntax.VarDecl{Name: x.calm, TypeExpr: &syntax.TypeName{Name: "boolean"}, Last: true}), syntax.Item(x.calmRule()))
	}
	items, restoreArguments := withUnsetVariables(m, items)
	defer restoreArguments()
	defer bitwiseForRumur(m)()
	return exportHeader(m) + withoutAnnotations(syntax.Print(&syntax.Model{Items: items}))
}

// exportHeader returns the only annotations of an export, which other checkers
// read as comments. They make lockcheck state the bound on tokens in its result,
// and keep it from reporting their exhaustion as a deadlock.
func exportHeader(m *syntax.Model) string {
	var head syntax.Head
	title := "exported"
	if len(m.Ordinals) > 0 {
		top := m.Ordinals[0].Hi
		for _, t := range m.Ordinals {
			top = min(top, t.Hi)
		}
		title += fmt.Sprintf(", at most %d tokens", top)
		head.Assumes = []string{fmt.Sprintf("tokens are bounded: the result holds for runs that issue at most %d tokens (grants)", top)}
	}
	if p := m.Head.Protocol; p != nil {
		head.Protocol = &syntax.ProtocolAnn{Name: p.Name + "-export", Title: p.Title + " (" + title + ")"}
	}
	if text := syntax.Print(&syntax.Model{Head: head}); text != "" {
		return text + "\n"
	}
	return ""
}

// conjoin returns `x & guard`, or x if there is no guard.
func conjoin(x, guard syntax.Expr) syntax.Expr {
	if guard == nil {
		return x
	}
	return &syntax.Binary{Op: syntax.And, X: x, Y: guard}
}

type exporter struct {
	opt  ExportOptions
	calm string // the variable; "" when there is none
	// outOfTokens is the function; "" when there is none.
	outOfTokens string
}

func (x *exporter) keepsLiveness(m *syntax.Model) bool {
	return slices.ContainsFunc(m.Properties, func(r *syntax.Rule) bool { return r.Prop == syntax.Liveness && x.keeps(r) })
}

// keeps reports whether a property is wanted.
func (x *exporter) keeps(r *syntax.Rule) bool {
	switch r.Prop {
	case syntax.Cover:
		return !x.opt.WithoutCovers && !r.SwitchedOff()
	case syntax.Liveness:
		return !x.opt.WithoutLiveness && x.chosen(r)
	case syntax.Invariant:
		return x.chosen(r)
	}
	return true
}

func (x *exporter) chosen(r *syntax.Rule) bool {
	return x.opt.Properties == nil || slices.Contains(x.opt.Properties, r.Title)
}

// items copies items, rules changed and properties chosen. The model itself
// stays as it is.
func (x *exporter) items(items []syntax.Item) []syntax.Item {
	var all []syntax.Item
	for _, it := range items {
		switch it := it.(type) {
		case *syntax.Rule:
			if it.Kind != syntax.Property || x.keeps(it) {
				all = append(all, x.rule(*it))
			}
		case *syntax.Ruleset:
			if inner := x.items(it.Items); len(inner) > 0 {
				all = append(all, &syntax.Ruleset{Span: it.Span, Params: it.Params, Items: inner})
			}
		case *syntax.AliasRule:
			if inner := x.items(it.Items); len(inner) > 0 {
				all = append(all, &syntax.AliasRule{Span: it.Span, Aliases: it.Aliases, Items: inner})
			}
		case *syntax.ConstDecl:
			d := *it
			if v, ok := syntax.ConstValue(d.Value); ok && v != d.Val {
				d.Value = constExpr(d.Value.Place(), d.Type, d.Val)
			}
			all = append(all, &d)
		case *syntax.Func:
			f := *it
			f.Observe = false
			if x.opt.WithoutCovers {
				f.Body = withoutCovers(f.Body)
			}
			all = append(all, &f)
		default:
			all = append(all, it)
		}
	}
	return all
}

func (x *exporter) rule(r syntax.Rule) *syntax.Rule {
	if x.opt.WithoutCovers {
		r.Body = withoutCovers(r.Body)
	}
	if x.outOfTokens != "" && r.Kind == syntax.Property && r.Prop == syntax.Liveness {
		r.Expr = &syntax.Binary{Op: syntax.Or, X: r.Expr, Y: &syntax.Call{Name: x.outOfTokens}}
	}
	notCalm := func() syntax.Expr { return &syntax.Unary{Op: syntax.Not, X: &syntax.Ident{Name: x.calm}} }
	switch {
	case r.Kind == syntax.SimpleRule && r.Off:
		// The old guard stays: the symmetry check needs what it proves about the body.
		r.Guard = conjoin(&syntax.Ident{Name: "false"}, r.Guard)
	case x.calm == "":
	case r.Kind == syntax.SimpleRule && !r.Reliable():
		r.Guard = conjoin(notCalm(), r.Guard)
	case r.Kind == syntax.StartState:
		start := &syntax.Assign{Dst: &syntax.Ident{Name: x.calm}, Src: &syntax.Ident{Name: "false"}}
		r.Body = append([]syntax.Stmt{start}, r.Body...)
	case r.Kind == syntax.Property && r.Prop == syntax.Liveness:
		r.Expr = &syntax.Binary{Op: syntax.Or, X: notCalm(), Y: r.Expr}
	}
	r.Ann = syntax.RuleAnn{}
	return &r
}

// withoutCovers copies statements, those below them included, and leaves out
// the covers.
func withoutCovers(list []syntax.Stmt) []syntax.Stmt {
	var all []syntax.Stmt
	for _, s := range list {
		switch s := s.(type) {
		case *syntax.PropStmt:
			if s.Prop == syntax.Cover {
				continue
			}
		case *syntax.AliasStmt:
			all = append(all, &syntax.AliasStmt{Span: s.Span, Aliases: s.Aliases, Body: withoutCovers(s.Body)})
			continue
		case *syntax.ForStmt:
			all = append(all, &syntax.ForStmt{Span: s.Span, Var: s.Var, Body: withoutCovers(s.Body)})
			continue
		case *syntax.WhileStmt:
			all = append(all, &syntax.WhileStmt{Span: s.Span, Cond: s.Cond, Body: withoutCovers(s.Body)})
			continue
		case *syntax.IfStmt:
			c := &syntax.IfStmt{Span: s.Span}
			for _, arm := range s.Clauses {
				c.Clauses = append(c.Clauses, &syntax.IfClause{Span: arm.Span, Cond: arm.Cond, Body: withoutCovers(arm.Body)})
			}
			all = append(all, c)
			continue
		case *syntax.SwitchStmt:
			c := &syntax.SwitchStmt{Span: s.Span, X: s.X}
			for _, arm := range s.Cases {
				c.Cases = append(c.Cases, &syntax.SwitchCase{Span: arm.Span, Labels: arm.Labels, Body: withoutCovers(arm.Body)})
			}
			all = append(all, c)
			continue
		}
		all = append(all, s)
	}
	return all
}

// calmRule is the rule after which only reliable rules fire.
func (x *exporter) calmRule() *syntax.Rule {
	return &syntax.Rule{
		Name:  "No more faults",
		Guard: &syntax.Unary{Op: syntax.Not, X: &syntax.Ident{Name: x.calm}},
		Body:  []syntax.Stmt{&syntax.Assign{Dst: &syntax.Ident{Name: x.calm}, Src: &syntax.Ident{Name: "true"}}},
	}
}

func isRuleItem(it syntax.Item) bool {
	switch it.(type) {
	case *syntax.Rule, *syntax.Ruleset, *syntax.AliasRule:
		return true
	}
	return false
}

// constExpr writes a value of a constant that Check was told to override.
func constExpr(at syntax.Span, t *syntax.Type, v int64) syntax.Expr {
	if t.Kind == syntax.Enum {
		return &syntax.Ident{Span: at, Name: t.Members[v].Name}
	}
	return intExpr(at, v)
}

// bitwiseForRumur writes x & y as (x + 0) & y where x has a named type: there
// Debian's Rumur takes & and | for logical operators. It returns a function
// that undoes it.
func bitwiseForRumur(m *syntax.Model) (undo func()) {
	var changed []*syntax.Binary
	look := func(e syntax.Expr) {
		syntax.InspectExpr(e, func(e syntax.Expr) bool {
			if b, ok := e.(*syntax.Binary); ok && (b.Op == syntax.BitAnd || b.Op == syntax.BitOr) && b.X.Of().Decl != nil {
				changed = append(changed, b)
			}
			return true
		})
	}
	for _, f := range m.Funcs {
		syntax.InspectStmts(f.Body, func(syntax.Stmt) {}, look)
	}
	for _, r := range m.AllRules() {
		for _, e := range append(r.HeaderExprs(), r.AliasExprs()...) {
			look(e)
		}
		syntax.InspectStmts(r.Body, func(syntax.Stmt) {}, look)
	}
	for _, b := range changed {
		b.X = &syntax.Binary{Op: syntax.Add, X: b.X, Y: &syntax.Int{}}
	}
	return func() {
		for _, b := range changed {
			b.X = b.X.(*syntax.Binary).X
		}
	}
}

// withoutAnnotations takes the annotations out of printed text.
func withoutAnnotations(text string) string {
	src := &syntax.Source{Name: "export", Text: text}
	syntax.Parse(src)
	lines := strings.Split(text, "\n")
	for _, c := range src.Comments {
		if i := c.Start.Line - 1; strings.HasPrefix(c.Text, syntax.AnnotationPrefix) {
			lines[i] = strings.TrimRight(lines[i][:c.Start.Col-1], " ")
			if lines[i] == "" {
				lines[i] = "\x00"
			}
		}
	}
	lines = slices.DeleteFunc(lines, func(l string) bool { return l == "\x00" })
	return strings.Join(lines, "\n")
}
