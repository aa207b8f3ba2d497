package pitfall

import (
	"maps"
	"slices"

	"lockcheck/model/murphi/syntax"
)

// judged returns the variables in which the invariants look for a bad write.
func (c *code) judged() variables {
	if c.verdicts == nil {
		c.verdicts = variables{}
		for _, p := range c.model.Properties {
			if p.Prop == syntax.Invariant {
				maps.Copy(c.verdicts, c.reads(p.Expr))
			}
		}
		maps.DeleteFunc(c.verdicts, func(v *syntax.VarDecl, _ bool) bool { return !v.History && !inStorage(v) && !c.onlyRecords(v) })
	}
	return c.verdicts
}

// invariants returns those with some titles.
func (c *code) invariants(titles []string) []*syntax.Rule {
	return slices.DeleteFunc(slices.Clone(c.model.Properties), func(p *syntax.Rule) bool {
		return p.Prop != syntax.Invariant || !slices.Contains(titles, p.Title)
	})
}

// Unjudged is a write to storage that the invariant about writes cannot see, because its code
// assigns no variable that an invariant reads.
type Unjudged struct {
	Write, Property *syntax.Rule
	Variable        *syntax.VarDecl // what the other writes set for the property
}

func (c *code) unjudged(checked []string) (all []Unjudged) {
	isWrite := func(r *syntax.Rule) bool {
		return !isFault(r) && !c.is(r, "acquire") && (c.is(r, "accept") || c.body(r).writes.any(inStorage))
	}
	// Where no write sets the variable, the invariant is inert or not about writes.
	setByWrite := func(v *syntax.VarDecl) bool {
		return c.judged()[v] && slices.ContainsFunc(c.model.Rules, func(r *syntax.Rule) bool { return c.changesData(r) && c.body(r).writes[v] })
	}
	// A step without a role may only prepare a write, unless it changes data that no delivery uses.
	separate := func(v *syntax.VarDecl) bool {
		return inStorage(v) && !slices.ContainsFunc(c.model.Rules, func(r *syntax.Rule) bool {
			return c.delivers(r) && (c.body(r).reads[v] || c.body(r).writes[v] || c.reads(r.Guard)[v])
		})
	}
	for _, r := range c.model.Rules {
		if !c.delivers(r) && !c.is(r, "write") && !c.body(r).writes.any(separate) || !isWrite(r) || c.body(r).writes.any(c.judged().has) {
			continue
		}
		for _, p := range c.invariants(checked) {
			if v := c.reads(p.Expr).first(setByWrite); v != nil {
				all = append(all, Unjudged{r, p, v})
				break
			}
		}
	}
	return all
}

// idleDelivery returns the last rule that delivers a write to storage, if no state of the sample shows
// the effect of one. Those effects are in storage, or in variables that only deliveries assign.
func (g *graph) idleDelivery() (delivery *syntax.Rule) {
	has := func(role string) bool {
		return slices.ContainsFunc(g.model.Rules, func(r *syntax.Rule) bool { return g.is(r, role) })
	}
	if has("accept") && has("reject") { // the search shows which of them fires, even if a write leaves no trace
		return nil
	}
	effects := variables{}
	for _, r := range g.model.Rules {
		if g.delivers(r) && g.changesData(r) {
			delivery = r
			maps.Copy(effects, g.body(r).writes)
		}
	}
	for _, r := range g.model.Rules {
		maps.DeleteFunc(effects, func(v *syntax.VarDecl, _ bool) bool { return !inStorage(v) && !g.delivers(r) && g.body(r).writes[v] })
	}
	// A variable that records only violations never changes in a safe model.
	if len(g.visited) == 0 || !effects.any(func(v *syntax.VarDecl) bool { return !v.History && !g.judged()[v] }) {
		return nil
	}
	cells, start := g.cellVariables(), g.values(0)
	for _, state := range g.visited {
		for i, value := range g.values(state) {
			if effects[cells[i]] && value != start[i] {
				return nil
			}
		}
	}
	return delivery
}
