package pitfall

import (
	"maps"
	"slices"

	"lockcheck/model/murphi/syntax"
)

// observedVariables returns the variables in which the invariants look for a bad write: the data in
// storage, and records such as stale. The lock's own state, such as its holder, is not among them.
func (c *code) observedVariables() variables {
	if c.verdicts != nil {
		return c.verdicts
	}

	c.verdicts = variables{}
	for _, p := range c.model.Properties {
		if p.Prop != syntax.Invariant {
			continue
		}
		for v := range c.reads(p.Expr) {
			if v.History || inStorage(v) || c.onlyRecords(v) {
				c.verdicts[v] = true
			}
		}
	}
	return c.verdicts
}

// invariants returns the model's invariants that have one of the titles.
func (c *code) invariants(titles []string) []*syntax.Rule {
	return slices.DeleteFunc(slices.Clone(c.model.Properties), func(p *syntax.Rule) bool {
		return p.Prop != syntax.Invariant || !slices.Contains(titles, p.Title)
	})
}

// Unobserved is a write to storage that the invariant about writes cannot see, because its code
// assigns no variable that an invariant reads.
type Unobserved struct {
	Write, Property *syntax.Rule
	Variable        *syntax.VarDecl // what the other writes set for the property
}

// unobserved finds the writes that bypass a checked invariant, as a second write path does if it
// forgets to update stale.
func (c *code) unobserved(checked []string) (all []Unobserved) {
	observed := c.observedVariables()

	// Where no write sets the variable, the invariant is inert or not about writes.
	setByWrite := func(v *syntax.VarDecl) bool {
		return observed[v] && c.anyRule(func(r *syntax.Rule) bool { return c.changesData(r) && c.body(r).writes[v] })
	}
	for _, r := range c.model.Rules {
		if !c.completesWrite(r) || c.body(r).writes.any(observed.has) {
			continue
		}
		for _, p := range c.invariants(checked) {
			if v := c.reads(p.Expr).first(setByWrite); v != nil {
				all = append(all, Unobserved{Write: r, Property: p, Variable: v})
				break
			}
		}
	}
	return all
}

// completesWrite reports whether a client's write takes effect in a rule. Such a rule must update
// what the invariants read, or they miss the write.
func (c *code) completesWrite(r *syntax.Rule) bool {
	if isFault(r) || c.hasRole(r, "acquire") || c.onlyReads(r) { // the last two may tell storage of the new token
		return false
	}
	writes := c.body(r).writes
	if c.delivers(r) || c.hasRole(r, "write") {
		return c.hasRole(r, "accept") || writes.any(inStorage)
	}

	// A step without a role may only prepare a write, unless it changes data that no delivery uses.
	return writes.any(func(v *syntax.VarDecl) bool { return inStorage(v) && !c.usedByDelivery(v) })
}

// usedByDelivery reports whether the arrival of a request at storage reads or writes a variable.
func (c *code) usedByDelivery(v *syntax.VarDecl) bool {
	return c.anyRule(func(r *syntax.Rule) bool {
		return c.delivers(r) && (c.body(r).reads[v] || c.body(r).writes[v] || c.reads(r.Guard)[v])
	})
}

// ineffectiveDelivery returns the last rule that delivers a write to storage, if no state of the
// sample shows the effect of a write. Storage that rejects everything is safe for the wrong reason.
// If the model has noticed a refusal, its history changes without an accepted write, and so does not count.
func (g *graph) ineffectiveDelivery(refuses bool) *syntax.Rule {
	modelHas := func(role string) bool {
		return g.anyRule(func(r *syntax.Rule) bool { return g.hasRole(r, role) })
	}
	if modelHas("accept") && modelHas("reject") { // the search shows which of them fires, even if a write leaves no trace
		return nil
	}

	// A variable that records only violations never changes in a safe model.
	effects, delivery := g.effectsOfWrites()
	shouldChange := func(v *syntax.VarDecl) bool { return !v.History && !g.observedVariables()[v] }
	if len(g.visited) == 0 || !effects.any(shouldChange) {
		return nil
	}

	cells := g.cellVariables()
	start := g.values(0)
	for _, state := range g.visited {
		for i, value := range g.values(state) {
			showsWrite := effects[cells[i]] && (!refuses || !cells[i].History)
			if showsWrite && value != start[i] {
				return nil
			}
		}
	}
	return delivery
}

// effectsOfWrites returns the variables that show that storage has accepted a write, and the last
// rule that delivers one. Outside storage, a variable shows that only if no other rule assigns it.
func (c *code) effectsOfWrites() (effects variables, lastDelivery *syntax.Rule) {
	effects = variables{}
	for _, r := range c.model.Rules {
		if c.delivers(r) && c.changesData(r) {
			lastDelivery = r
			maps.Copy(effects, c.body(r).writes)
		}
	}

	for _, r := range c.model.Rules {
		if !c.delivers(r) {
			maps.DeleteFunc(effects, func(v *syntax.VarDecl, _ bool) bool { return !inStorage(v) && c.body(r).writes[v] })
		}
	}
	return effects, lastDelivery
}
