package pitfall

import (
	"iter"
	"maps"
	"slices"

	"lockcheck/model/murphi/syntax"
)

// suspends reports whether a rule is a fault that real timers may outlast. A crash ends
// them. A freeze stops them, which a restart covers and a running timer would not.
func suspends(r *syntax.Rule) bool {
	return isFault(r) && !r.Off && r.Ann.Fault.Kind != "crash" && r.Ann.Fault.Kind != "freeze"
}

// interruption is a fault that strikes in a state in which a step is enabled.
type interruption struct {
	state int32
	step  *step
	fault edge
}

// strikes returns the interruptions of a rule by the faults that suspend its party.
func (g *graph) strikes(r *syntax.Rule) iter.Seq[interruption] {
	return func(yield func(interruption) bool) {
		for n := range g.each(g.visited) {
			for _, e := range g.edges[n] {
				if e.rule != r {
					continue
				}
				for _, fault := range g.edges[n] {
					if suspends(fault.rule) && sameParty(fault.step, e.step) && !yield(interruption{n, e.step, fault}) {
						return
					}
				}
			}
		}
	}
}

// returns reports whether the fault disables the step, and the end of the fault enables it
// again without asking for a restart.
func (g *graph) returns(x interruption) bool {
	during := g.across(x.fault, x.step)
	return !g.enabled(x.fault.to, during) && slices.ContainsFunc(g.enabledBy(x.state, x.fault), func(end edge) bool {
		return !g.ordinary[end.rule] && !restartsTimer(end.rule, x.step.rule) && g.enabled(end.to, g.across(end, during))
	})
}

// testFor returns the conjunct of the step's guard that the fault makes false, such as
// !cut[c]. It returns nil unless every variable in that marks a fault.
func (g *graph) testFor(x interruption) syntax.Expr {
	other := func(v *syntax.VarDecl) bool { return !g.marksFault(v) }
	for _, part := range conjuncts(x.step.rule.GuardWithoutTop()) {
		if !g.holds(part, x.fault.to, g.across(x.fault, x.step)) && readBy(part).reads.first(other) == nil {
			return part
		}
	}
	return nil
}

// marksFault reports whether a variable keeps its initial value in runs without faults, and
// in a pause.
func (g *graph) marksFault(v *syntax.VarDecl) bool {
	if g.changing == nil && g.starts > 0 {
		g.changing = variables{}
		start := g.values(0)
		for n := range g.each(g.visited[:min(g.faultFree, maxProbed)]) {
			for i, value := range g.values(n) {
				if value != start[i] {
					g.changing[g.cellVariables()[i]] = true
				}
			}
		}
		for _, r := range g.program.Tree.Rules {
			if stalls(r) {
				maps.Copy(g.changing, bodyOf(r).writes)
			}
		}
	}
	return !g.changing[v]
}

// sameParty reports whether two steps can concern one party: they do not name different
// clients, or different nodes.
func sameParty(a, b *step) bool {
	for i, q := range a.rule.Params {
		isFirst := slices.IndexFunc(a.rule.Params, func(p *syntax.Quantifier) bool { return sameType(p.Type, q.Type) }) == i
		j := slices.IndexFunc(b.rule.Params, func(p *syntax.Quantifier) bool { return sameType(p.Type, q.Type) })
		if isFirst && j >= 0 && !q.Type.Ordinal && a.args[i] != b.args[j] {
			return false
		}
	}
	return true
}
