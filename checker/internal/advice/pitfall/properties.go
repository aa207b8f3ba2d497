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

// Inert is an invariant that cannot fail, because no rule sets a variable that records the
// run for it. Rewriting a rule easily drops such an assignment.
type Inert struct {
	Property *syntax.Rule
	Variable *syntax.VarDecl
}

func (c *code) inert(checked []string) (all []Inert) {
	assigned, seen := variables{}, map[*syntax.Func]bool{}
	for _, r := range c.model.Rules {
		collectAssigned(r.Body, assigned, seen)
	}
	for _, p := range c.invariants(checked) {
		own := c.reads(p.Expr)
		records := maps.Clone(own)
		for _, r := range c.model.Rules {
			if c.body(r).writes.any(func(v *syntax.VarDecl) bool { return own[v] && v.History }) {
				maps.Copy(records, c.body(r).tests)
			}
		}
		unset := records.first(func(v *syntax.VarDecl) bool {
			return !assigned[v] && (own[v] && !own.any(assigned.has) || !own[v] && v.Owner == syntax.OwnerEnvironment)
		})
		if unset != nil {
			all = append(all, Inert{p, unset})
		}
	}
	return all
}

// collectAssigned adds the variables that some code assigns with any values of the constants.
func collectAssigned(body []syntax.Stmt, assigned variables, seen map[*syntax.Func]bool) {
	a := &access{writes: assigned}
	syntax.Inspect(body, func(n syntax.Node) {
		switch n := n.(type) {
		case *syntax.Assign:
			a.write(n.Dst)
		case *syntax.ClearStmt:
			a.write(n.X)
		case *syntax.UndefineStmt:
			a.write(n.X)
		}
		f, args := syntax.Callee(n)
		if f == nil {
			return
		}
		for i, p := range f.Params {
			if p.Var {
				a.write(args[i])
			}
		}
		if !seen[f] {
			seen[f] = true
			collectAssigned(f.Body, assigned, seen)
		}
	})
}
