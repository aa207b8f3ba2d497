// Package typecheck resolves the names and types of a parsed model in place. It
// also validates annotations and enforces the size limits.
package typecheck

import (
	"fmt"
	"slices"
	"sort"

	"lockcheck/model/murphi/internal/diag"
	"lockcheck/model/murphi/syntax"
)

// Options are the inputs of Check besides the model.
type Options struct {
	Consts     map[string]int64 // overrides top-level constants by name
	FaultKinds []string         // the kinds that annotations may name
}

// Info holds the results of Check that are not stored in the tree.
type Info struct {
	Types    map[syntax.TypeExpr]*syntax.Type
	Returns  map[*syntax.ReturnStmt]*syntax.Func // the function around each return statement
	Stepless []*syntax.Quantifier                // ranges with a variable bound and no `by`
	Mixed    []MixedUse
}

// MixedUse is a use of a scalarset in place of another one of the same size.
type MixedUse struct {
	Type *syntax.Type
	At   syntax.Node
}

// Check resolves the names and types of m in place and reports to r.
func Check(m *syntax.Model, opt Options, r *diag.Reporter) *Info {
	c := &checker{
		Reporter: r, model: m, opt: opt,
		info:       &Info{Types: map[syntax.TypeExpr]*syntax.Type{}, Returns: map[*syntax.ReturnStmt]*syntax.Func{}},
		overridden: map[string]bool{},
		counts:     map[string]int{},
		aliasSize:  map[*syntax.AliasDecl]int{},

		missingByName: map[string]*missingName{},
	}
	// Drop earlier results, so that a model can be checked again.
	*m = syntax.Model{Sources: m.Sources, Head: m.Head, Items: m.Items, Numbers: 1}
	c.push()
	c.declareBuiltins()
	c.items(m.Items, nil)
	c.constOverridesUsed()
	c.requireStartState()
	c.annotations()
	c.reportCauses()
	if !c.Failed() {
		c.limits()
	}
	return c.info
}

// checker is the state of one Check.
type checker struct {
	*diag.Reporter
	model *syntax.Model
	opt   Options
	info  *Info

	scopes     []scope
	overridden map[string]bool // the keys of opt.Consts that were found
	rule       *syntax.Rule    // being checked, or nil
	fn         *syntax.Func    // being checked, or nil
	locals     int             // next slot in the frame
	counts     map[string]int  // rules of each kind so far, to title unnamed ones
	aliasSize  map[*syntax.AliasDecl]int

	rulesByName map[string][]*syntax.Rule // for annotations, which are checked after all rules

	missing       []*missingName // in the order of their first uses
	missingByName map[string]*missingName
}

// items checks items in order; a name is visible from its declaration on. The
// slice around holds the enclosing quantifiers and aliases.
func (c *checker) items(items []syntax.Item, around []syntax.Decl) {
	for _, it := range items {
		switch it := it.(type) {
		case *syntax.ConstDecl:
			c.constDecl(it)
			c.model.Consts = append(c.model.Consts, it)
		case *syntax.TypeDecl:
			c.typeDecl(it)
			c.model.Types = append(c.model.Types, it)
		case *syntax.VarDecl:
			c.varDecl(it)
			it.Slot = len(c.model.Vars)
			c.model.Vars = append(c.model.Vars, it)
		case *syntax.Func:
			c.function(it)
		case *syntax.Rule:
			c.ruleItem(it, around)
		case *syntax.Ruleset:
			c.ruleset(it, around)
		case *syntax.AliasRule:
			c.push()
			inner := slices.Clip(around)
			for _, a := range it.Aliases {
				c.aliasDecl(a)
				inner = append(inner, a)
			}
			c.items(it.Items, inner)
			c.pop()
		}
	}
}

func (c *checker) constDecl(d *syntax.ConstDecl) {
	c.expr(d.Value)
	d.Type = d.Value.Of()
	switch v, err := syntax.Fold(d.Value); {
	case d.Type == invalid:
	case err != nil:
		c.foldError(err, "constant "+d.Name)
	case !d.Type.Simple():
		c.Errorf(d.Value, "type", "", "constant %s is a %s; only numbers and enum members can be constants", d.Name, d.Type)
	default:
		d.Val = v
	}
	if v, ok := c.opt.Consts[d.Name]; ok && len(c.scopes) == 1 {
		c.overridden[d.Name] = true
		if lo, hi := d.Type.Bounds(); v < lo || v > hi {
			c.Errorf(d, "const", "", "%d is not a value of constant %s, which is a %s", v, d.Name, d.Type)
		} else {
			d.Val = v
		}
	}
	c.declare(d.Name, d)
}

func (c *checker) constOverridesUsed() {
	names := make([]string, 0, len(c.opt.Consts))
	for name := range c.opt.Consts {
		if !c.overridden[name] {
			names = append(names, name)
		}
	}
	sort.Strings(names)
	for _, name := range names {
		c.Errorf(c.fileStart(), "const", diag.DidYouMean(name, c.globalNames()), "the model has no constant %s", name)
	}
}

// fileStart is the position of errors that concern the whole model.
func (c *checker) fileStart() syntax.Node {
	p := syntax.Pos{Line: 1, Col: 1}
	if len(c.model.Sources) > 0 {
		p.File = c.model.Sources[0].Name
	}
	return syntax.Span{Start: p, End: p}
}

func (c *checker) typeDecl(d *syntax.TypeDecl) {
	t := c.typeExpr(d.Expr)
	d.Type = t
	_, named := d.Expr.(*syntax.TypeName)
	if t.Decl == nil && t != syntax.IntegerType && t != invalid {
		t.Decl = d
	}
	if d.Ordinal {
		switch {
		case t == invalid:
		case named || t.Kind != syntax.Range:
			c.Errorf(d, "annotation", "write `type "+d.Name+": 0..TOP;`", "annotation ordinal belongs on a range; %s is a %s", d.Name, t)
		case t.Lo != 0:
			c.Errorf(d.Expr, "annotation", "write 0.."+fmt.Sprint(t.Hi), "an ordinal starts at 0, which means \"none\"; %s starts at %d", d.Name, t.Lo)
		default:
			t.Ordinal = true
			c.model.Ordinals = append(c.model.Ordinals, t)
		}
	}
	if d.Names != nil {
		c.scalarsetNames(d)
	}
	c.declare(d.Name, d)
}

func (c *checker) varDecl(d *syntax.VarDecl) {
	d.Type = c.typeExpr(d.TypeExpr)
	c.declare(d.Name, d)
}

func (c *checker) function(f *syntax.Func) {
	c.push()
	for _, p := range f.Params {
		p.Type = c.typeExpr(p.TypeExpr)
	}
	if f.Result != nil {
		f.ResultType = c.typeExpr(f.Result)
	}
	c.declare(f.Name, f) // a function may call itself
	c.push()             // Rumur lets a parameter hide the function's name; harmless
	for _, p := range f.Params {
		c.declare(p.Name, p)
	}
	c.fn, c.locals = f, 0
	c.localDecls(f.Locals)
	c.stmts(f.Body)
	if f.Exhaustive {
		c.requireExhaustive(f)
	}
	c.fn = nil
	c.pop()
	c.pop()
	c.declare(f.Name, f)
	c.model.Funcs = append(c.model.Funcs, f)
}

// localDecls declares the constants, types and variables of a rule or function.
func (c *checker) localDecls(items []syntax.Item) {
	for _, it := range items {
		switch it := it.(type) {
		case *syntax.ConstDecl:
			c.constDecl(it)
		case *syntax.TypeDecl:
			c.typeDecl(it)
		case *syntax.VarDecl:
			c.varDecl(it)
			it.Local, it.Slot = true, c.locals
			c.locals++
		}
	}
}

func (c *checker) ruleset(r *syntax.Ruleset, around []syntax.Decl) {
	c.push()
	inner := slices.Clip(around)
	for _, q := range r.Params {
		c.quantifier(q)
		if q.TypeExpr == nil {
			c.constantBounds(q)
		}
		inner = append(inner, q)
	}
	c.items(r.Items, inner)
	c.pop()
}

// constantBounds rejects a ruleset whose instances are not known in advance.
func (c *checker) constantBounds(q *syntax.Quantifier) {
	for _, e := range []syntax.Expr{q.From, q.To, q.By} {
		if e == nil || e.Of() == invalid {
			continue
		}
		if _, err := syntax.Fold(e); err != nil {
			c.Errorf(e, "type", "use constants only", "the bounds of a ruleset's parameter must be constant")
		}
	}
}

func (c *checker) ruleItem(r *syntax.Rule, around []syntax.Decl) {
	r.Scope, r.Params = slices.Clip(around), nil
	for _, d := range around {
		if q, ok := d.(*syntax.Quantifier); ok {
			r.Params = append(r.Params, q)
		}
	}
	m := c.model
	list := map[syntax.RuleKind]*[]*syntax.Rule{syntax.SimpleRule: &m.Rules, syntax.StartState: &m.Starts, syntax.Property: &m.Properties}[r.Kind]
	r.Index = len(*list)
	*list = append(*list, r)
	r.Title, r.Mints, r.TopConjuncts = c.title(r), nil, nil

	c.findActor(r)
	c.push()
	c.rule, c.locals = r, 0
	if r.Guard != nil {
		c.boolean(r.Guard, "the guard of "+r.Describe())
	}
	if r.Kind == syntax.Property {
		c.boolean(r.Expr, "a property")
	}
	c.localDecls(r.Locals)
	c.stmts(r.Body)
	c.ruleAnnotationExprs(r)
	c.rule = nil
	c.pop()
}

// title returns the rule's name, or its kind and its number among that kind.
func (c *checker) title(r *syntax.Rule) string {
	kind := [...]string{"rule", "start state", ""}[r.Kind]
	if r.Kind == syntax.Property {
		kind = [...]string{"invariant", "assumption", "cover", "liveness"}[r.Prop]
	}
	c.counts[kind]++
	if r.Name != "" {
		return r.Name
	}
	return fmt.Sprintf("%s %d", kind, c.counts[kind])
}

func (c *checker) aliasDecl(a *syntax.AliasDecl) {
	c.expr(a.Value)
	size := exprSize(a.Value, c.aliasSize)
	if size > maxAliasSize {
		c.Errorf(a, "limit", "use a function or a variable",
			"alias %s expands to more than %d expression nodes", a.Name, maxAliasSize)
		a.Value = &syntax.Int{Span: a.Value.Place()}
		setType(a.Value, invalid)
		size = 1
	}
	c.aliasSize[a] = size
	c.declare(a.Name, a)
}

// requireStartState rejects a model without a start state.
func (c *checker) requireStartState() {
	if len(c.model.Starts) == 0 {
		c.Errorf(c.fileStart(), "start", "write `startstate begin ... end;`", "the model has no start state")
	}
}

// clientLine reports whether a pseudo-code label is a client's: S stands for
// the lock service, D for storage, every other letter for a part of the client.
func clientLine(label string) bool { return label != "" && label[0] != 'S' && label[0] != 'D' }

// findActor determines r.ActorParam.
func (c *checker) findActor(r *syntax.Rule) {
	r.SetActorParam(-1)
	if c.model.Annotated() && (r.Ann.Fault != nil || !clientLine(r.Ann.Line)) {
		return
	}
	for i, q := range r.Params {
		if q.Type.Kind == syntax.Scalarset {
			r.SetActorParam(i)
			return
		}
	}
}
