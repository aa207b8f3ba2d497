package murphi

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"lockcheck/model/murphi/internal/diag"
	"lockcheck/model/murphi/internal/typecheck"
	"lockcheck/model/murphi/syntax"
)

// FaultKinds are the kinds of fault, each named the same in every model.
var FaultKinds = []string{
	"pause", "freeze", "crash", "renewal-stops",
	"delay", "loss", "duplicate", "reorder", "partition",
	"clock-jump", "drift", "reap", "session-late", "restart", "failover", "stale-leader",
}

// knownFaultKinds returns the standard fault kinds and those that m declares.
func knownFaultKinds(m *syntax.Model) []string {
	kinds := slices.Clone(FaultKinds)
	for _, k := range m.Head.FaultKinds {
		kinds = append(kinds, k.Name)
	}
	return kinds
}

// FaultMode says how a FaultSet chooses.
type FaultMode uint8

const (
	FaultsDefault FaultMode = iota // the model's default kinds, each unbounded
	FaultsAll                      // all kinds of the model, each unbounded
	FaultsListed                   // the kinds of the list; an empty list means none
)

// FaultSet says which kinds of fault may happen, and how often. The zero
// FaultSet is the model's default.
type FaultSet struct {
	Mode FaultMode
	List []FaultBudget // FaultsListed
}

// FaultBudget bounds one kind of fault.
type FaultBudget struct {
	Kind string
	Max  int // times per run, or per hold where the model says so; Unbounded
}

// Unbounded is the FaultBudget.Max of a kind that may happen any number of
// times.
const Unbounded = -1

const maxBudget = 1_000_000

// String writes the set as ParseFaults reads it.
func (s FaultSet) String() string {
	switch {
	case s.Mode == FaultsDefault:
		return "default"
	case s.Mode == FaultsAll:
		return "all"
	case len(s.List) == 0:
		return "none"
	}
	var parts []string
	for _, b := range s.List {
		parts = append(parts, b.String())
	}
	return strings.Join(parts, ",")
}

// String writes the budget as ParseFaults reads it.
func (b FaultBudget) String() string {
	if b.Max == Unbounded {
		return b.Kind
	}
	return fmt.Sprintf("%s=%d", b.Kind, b.Max)
}

// ParseFaults reads "default", "none", "all" or KIND[=N],... A kind without
// number is unbounded; kinds that are not named are off. Case and spaces
// are ignored. It accepts only the standard kinds; see [ParseFaultsFor].
func ParseFaults(text string) (FaultSet, error) { return ParseFaultsFor(&syntax.Model{}, text) }

// ParseFaultsFor is like [ParseFaults] but also accepts the kinds that m declares.
// If m is nil it accepts any well-formed name, which [Configure] checks later.
func ParseFaultsFor(m *syntax.Model, text string) (FaultSet, error) {
	text = strings.ToLower(strings.TrimSpace(text))
	switch text {
	case "default":
		return FaultSet{}, nil
	case "none":
		return FaultSet{Mode: FaultsListed}, nil
	case "all":
		return FaultSet{Mode: FaultsAll}, nil
	}
	set := FaultSet{Mode: FaultsListed}
	for _, part := range strings.Split(text, ",") {
		b, err := parseBudget(m, part)
		if err != nil {
			return FaultSet{}, err
		}
		for _, other := range set.List {
			if other.Kind == b.Kind {
				return FaultSet{}, fmt.Errorf("fault %s is named twice", b.Kind)
			}
		}
		set.List = append(set.List, b)
	}
	return set, nil
}

func parseBudget(m *syntax.Model, text string) (FaultBudget, error) {
	kind, number, bounded := strings.Cut(text, "=")
	kind, number = strings.ReplaceAll(strings.TrimSpace(kind), "_", "-"), strings.TrimSpace(number)
	if kind == "default" || kind == "none" || kind == "all" {
		return FaultBudget{}, fmt.Errorf("%s cannot be combined with other kinds or a number", kind)
	}
	kinds, known := FaultKinds, typecheck.IsFlagName(kind)
	if m != nil {
		kinds = knownFaultKinds(m)
		known = slices.Contains(kinds, kind)
	}
	if !known {
		if kind == "" {
			return FaultBudget{}, fmt.Errorf("a kind of fault is missing; write KIND or KIND=N, separated by commas")
		}
		choices := oneOf(kind, kinds)
		if related := diag.RelatedFault(kind, kinds); related != "" && diag.DidYouMean(kind, kinds) == "" {
			choices = "did you mean " + related + "? " + choices
		}
		return FaultBudget{}, fmt.Errorf("unknown kind of fault %q (%s)", kind, choices)
	}
	if !bounded {
		return FaultBudget{kind, Unbounded}, nil
	}
	n, err := strconv.Atoi(number)
	if err != nil || n < 0 || n > maxBudget {
		return FaultBudget{}, fmt.Errorf("the number of %s faults must be from 0 to %d, not %q", kind, maxBudget, number)
	}
	return FaultBudget{kind, n}, nil
}

// budgets settles what is on: the budget of each kind, in the model's order.
func (c *configurer) budgets(set FaultSet) []FaultBudget {
	kinds := c.model.FaultKinds()
	on := map[string]int{}
	switch set.Mode {
	case FaultsDefault, FaultsAll:
		chosen := kinds
		if set.Mode == FaultsDefault {
			chosen = c.model.DefaultFaultKinds()
		}
		for _, kind := range chosen {
			on[kind] = Unbounded
		}
	default:
		for _, b := range set.List {
			switch {
			case !slices.Contains(kinds, b.Kind) && len(kinds) == 0:
				c.fail("", "fault %s does not apply: the model has no faults", b.Kind)
			case !slices.Contains(kinds, b.Kind):
				c.fail(oneOf(b.Kind, kinds), "fault %s is not modelled here", b.Kind)
			case b.Max != 0:
				on[b.Kind] = b.Max
			}
		}
	}
	var list []FaultBudget
	for _, kind := range kinds {
		if n, ok := on[kind]; ok {
			list = append(list, FaultBudget{kind, n})
		}
	}
	return list
}

// WithFaults returns the model that was configured with s, and its settings, for another set
// of faults. It copies only the rules of faults, and m is not modified. [Check] need not run
// again, because it treats all rules alike. A budget is code in the model, so WithFaults
// reports false if a kind of the set has another budget than it was configured with, and for
// an invalid set.
func WithFaults(m *syntax.Model, s Settings, set FaultSet) (*syntax.Model, Settings, bool) {
	c, view := &configurer{model: m}, *m
	s.Faults = c.budgets(set)
	for _, b := range s.Faults {
		counted := slices.ContainsFunc(s.counted, func(o FaultBudget) bool { return o.Kind == b.Kind })
		if (counted || b.Max != Unbounded) && !slices.Contains(s.counted, b) {
			return nil, s, false
		}
	}
	view.Rules = slices.Clone(m.Rules)
	var switched func(items []syntax.Item) []syntax.Item
	switched = func(items []syntax.Item) []syntax.Item {
		items = slices.Clone(items)
		for i, item := range items {
			switch it := item.(type) {
			case *syntax.Ruleset:
				items[i] = &syntax.Ruleset{Span: it.Span, Params: it.Params, Items: switched(it.Items)}
			case *syntax.AliasRule:
				items[i] = &syntax.AliasRule{Span: it.Span, Aliases: it.Aliases, Items: switched(it.Items)}
			case *syntax.Rule:
				if f := it.Ann.Fault; f != nil {
					r := *it
					r.Off = !slices.ContainsFunc(s.Faults, func(b FaultBudget) bool { return b.Kind == f.Kind })
					if items[i] = &r; view.Rules != nil { // nil before Check
						view.Rules[r.Index] = &r
					}
				}
			}
		}
		return items
	}
	view.Items = switched(m.Items)
	return &view, s, !c.diags.HasErrors()
}

// setFaults switches rules off and writes budgets into the model.
func (c *configurer) setFaults(set FaultSet) {
	c.settings.Faults = c.budgets(set)
	limits := map[string]int{}
	for _, b := range c.settings.Faults {
		limits[b.Kind] = b.Max
	}
	syntax.InspectRules(c.model.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
		if f := r.Ann.Fault; f != nil {
			_, on := limits[f.Kind]
			r.Off = !on
		}
	})
	for _, b := range c.settings.Faults {
		if b.Max != Unbounded {
			c.settings.counted = append(c.settings.counted, b)
			c.budget(b)
		}
	}
}

// budget counts a kind of fault down in a variable of the model.
func (c *configurer) budget(b FaultBudget) {
	v := &syntax.VarDecl{Name: c.freshName("budget_" + strings.ReplaceAll(b.Kind, "-", "_")), Last: true, Budget: b.Kind}
	var per *syntax.TypeName
	var name, until string
	syntax.InspectRules(c.model.Items, nil, func(r *syntax.Rule, params []*syntax.Quantifier) {
		f := r.Ann.Fault
		if f == nil || f.Kind != b.Kind {
			return
		}
		left := func() syntax.Expr { return &syntax.Ident{Name: v.Name} }
		if f.Per != "" {
			per, name, until = c.perType(r, params), f.Per, f.Until
			left = func() syntax.Expr {
				return &syntax.IndexExpr{X: &syntax.Ident{Name: v.Name}, Index: &syntax.Ident{Name: f.Per}}
			}
		}
		guard := syntax.Expr(&syntax.Binary{Op: syntax.Gt, X: left(), Y: &syntax.Int{Value: 0}})
		if r.Guard != nil {
			guard = &syntax.Binary{Span: r.Guard.Place(), Op: syntax.And, X: guard, Y: r.Guard}
		}
		r.Guard = guard
		spend := &syntax.Assign{Dst: left(), Src: &syntax.Binary{Op: syntax.Sub, X: left(), Y: &syntax.Int{Value: 1}}}
		r.Body = append([]syntax.Stmt{spend}, r.Body...)
	})
	if c.diags.HasErrors() {
		return
	}
	v.TypeExpr = &syntax.RangeExpr{Lo: &syntax.Int{Value: 0}, Hi: &syntax.Int{Value: int64(b.Max)}}
	start := syntax.Stmt(&syntax.Assign{Dst: &syntax.Ident{Name: v.Name}, Src: &syntax.Int{Value: int64(b.Max)}})
	var declaredBefore *syntax.Func // it renews the budget
	if per != nil {
		v.TypeExpr = &syntax.ArrayExpr{Index: per, Elem: v.TypeExpr}
		i := c.freshName("each")
		start = &syntax.ForStmt{
			Var:  &syntax.Quantifier{Name: i, TypeExpr: &syntax.TypeName{Name: per.Name}},
			Body: []syntax.Stmt{&syntax.Assign{Dst: &syntax.IndexExpr{X: &syntax.Ident{Name: v.Name}, Index: &syntax.Ident{Name: i}}, Src: &syntax.Int{Value: int64(b.Max)}}},
		}
		if procedure := c.model.Procedure(until); procedure != nil && !c.hasRule(until) {
			c.renewIn(procedure, v, b, per)
			declaredBefore = procedure
		} else {
			c.renew(v, b, per, name, until)
		}
	}
	syntax.InspectRules(c.model.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
		if r.Kind == syntax.StartState {
			r.Body = append([]syntax.Stmt{start}, r.Body...)
		}
	})
	c.insert(v, declaredBefore)
}

// perType returns the type that a budget is counted over, by its name.
func (c *configurer) perType(r *syntax.Rule, params []*syntax.Quantifier) *syntax.TypeName {
	for _, q := range params {
		if t, ok := q.TypeExpr.(*syntax.TypeName); ok && q.Name == r.Ann.Fault.Per {
			return &syntax.TypeName{Name: t.Name}
		}
	}
	c.fail("", "rule %q: fault %s is counted per %s, which is not a parameter of a declared type", r.Name, r.Ann.Fault.Kind, r.Ann.Fault.Per)
	return nil
}

// renew restores the budget of one value of per when the rule named until
// fires.
func (c *configurer) renew(v *syntax.VarDecl, b FaultBudget, per *syntax.TypeName, name, until string) {
	found := false
	syntax.InspectRules(c.model.Items, nil, func(r *syntax.Rule, params []*syntax.Quantifier) {
		if r.Kind != syntax.SimpleRule || r.Name != until || found {
			return
		}
		var who *syntax.Quantifier
		for _, q := range params {
			if t, ok := q.TypeExpr.(*syntax.TypeName); ok && t.Name == per.Name && (who == nil || q.Name == name) {
				who = q
			}
		}
		if who != nil {
			full := &syntax.Assign{Dst: &syntax.IndexExpr{X: &syntax.Ident{Name: v.Name}, Index: &syntax.Ident{Name: who.Name}}, Src: &syntax.Int{Value: int64(b.Max)}}
			r.Body = append([]syntax.Stmt{full}, r.Body...)
			found = true
		}
	})
	if !found {
		c.fail("after `until`, name the rule with which a client acquires the lock", "fault %s is counted until rule %q, but there is no such rule with a parameter of type %s", b.Kind, until, per.Name)
	}
}

func (c *configurer) hasRule(name string) (found bool) {
	syntax.InspectRules(c.model.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) { found = found || r.Name == name })
	return found
}

// renewIn restores the budget of a procedure's first argument whenever the procedure is called.
func (c *configurer) renewIn(procedure *syntax.Func, v *syntax.VarDecl, b FaultBudget, per *syntax.TypeName) {
	if len(procedure.Params) == 0 {
		c.fail("", "fault %s is counted until %s, which has no parameter of type %s", b.Kind, procedure.Name, per.Name)
		return
	}
	left := &syntax.IndexExpr{X: &syntax.Ident{Name: v.Name}, Index: &syntax.Ident{Name: procedure.Params[0].Name}}
	full := &syntax.Assign{Dst: left, Src: &syntax.Int{Value: int64(b.Max)}}
	procedure.Body = append([]syntax.Stmt{full}, procedure.Body...)
}

// insert declares v before the first rule, and before a procedure that uses it, which may be nil.
func (c *configurer) insert(v *syntax.VarDecl, user *syntax.Func) {
	at := slices.IndexFunc(c.model.Items, func(it syntax.Item) bool {
		switch it.(type) {
		case *syntax.Rule, *syntax.Ruleset, *syntax.AliasRule:
			return true
		}
		return it == syntax.Item(user)
	})
	if at >= 0 {
		c.model.Items = slices.Insert(c.model.Items, at, syntax.Item(v))
	}
}

// freshName returns name, with underscores appended until it occurs nowhere in
// the model's text.
func (c *configurer) freshName(name string) string {
	used := func(s *syntax.Source) bool { return strings.Contains(s.Text, name) }
	for slices.ContainsFunc(c.model.Sources, used) {
		name += "_"
	}
	return name
}

// FaultList writes faults as --faults takes them.
func FaultList(faults []FaultBudget) string {
	return FaultSet{Mode: FaultsListed, List: faults}.String()
}
