package pitfall

import (
	"iter"
	"slices"

	"lockcheck/model/murphi/syntax"
)

func isFault(r *syntax.Rule) bool { return r.Ann.Fault != nil }

func isPause(r *syntax.Rule) bool { return isFault(r) && !r.Off && r.Ann.Fault.Kind == "pause" }

// stalls reports whether a rule stops a whole client, whether or not it is switched on.
func stalls(r *syntax.Rule) bool {
	return isFault(r) && (r.Ann.Fault.Kind == "pause" || r.Ann.Fault.Kind == "freeze")
}

// suspends reports whether a rule is a fault that real timers may outlast. A crash ends
// them. A freeze stops them, which a restart covers and a running timer would not.
func suspends(r *syntax.Rule) bool {
	return isFault(r) && !r.Off && r.Ann.Fault.Kind != "crash" && r.Ann.Fault.Kind != "freeze"
}

// recovers reports whether only a fault leads to a rule, as to the end of a pause.
func (g *graph) recovers(r *syntax.Rule) bool { return !isFault(r) && !g.ordinary[r] }

// recovery returns a site during a fault, and those on the way to the fault's end.
func (g *graph) recovery(during site) iter.Seq[site] {
	return g.around(during, func(_ site, e edge) bool { return g.recovers(e.rule) })
}

// interruption is a fault that strikes the party of an enabled step.
type interruption struct {
	fault          *syntax.Rule
	before, during site
}

// strikes returns a few interruptions of a rule by each fault that matches.
func (g *graph) strikes(r *syntax.Rule, matches func(*syntax.Rule) bool) iter.Seq[interruption] {
	return func(yield func(interruption) bool) {
		tried := map[*syntax.Rule]int{}
		for _, at := range g.sites[r] {
			if !g.can(at, func(f *syntax.Rule) bool { return matches(f) && tried[f] < maxTried }) {
				continue
			}
			for e, during := range g.moves(at) {
				if !matches(e.rule) || tried[e.rule] == maxTried {
					continue
				} else if tried[e.rule]++; !yield(interruption{e.rule, at, during}) {
					return
				}
			}
		}
	}
}

// pauseBlocks reports whether a pause can disable a rule.
func (g *graph) pauseBlocks(r *syntax.Rule) bool {
	for x := range g.strikes(r, isPause) {
		if !g.enabled(x.during) {
			return true
		}
	}
	return false
}

// returns reports whether the fault disables the step, and the end of the fault enables it
// again without asking for a restart.
func (g *graph) returns(x interruption) bool {
	if g.enabled(x.during) {
		return false
	}
	for end, after := range g.moves(x.during) {
		if g.recovers(end.rule) && g.isNew(x, end.rule) && !restartsTimer(end.rule, x.before.rule) && g.enabled(after) {
			return true
		}
	}
	return false
}

// isNew reports whether the party could not take a rule before the fault.
func (g *graph) isNew(x interruption, r *syntax.Rule) bool {
	return !g.can(x.before, func(other *syntax.Rule) bool { return other == r })
}

// split divides a condition of the interrupted step into the conjuncts that the fault makes
// false, such as !cut[c], and the rest. Both are nil unless the former test only for faults.
func (g *graph) split(x interruption, condition syntax.Expr) (tests, rest syntax.Expr) {
	for _, part := range conjuncts(condition) {
		switch {
		case g.holds(part, x.during):
			rest = join(syntax.And, rest, part)
		case g.reads(part).any(g.changes):
			return nil, nil
		default:
			tests = join(syntax.And, tests, part)
		}
	}
	return tests, rest
}

// changes reports whether a variable changes in a run without faults.
func (g *graph) changes(v *syntax.VarDecl) bool {
	if g.changing == nil && g.starts > 0 {
		g.changing = variables{}
		start, cells := g.values(0), g.cellVariables()
		values := slices.Clone(start)
		for _, n := range g.visited[:g.faultFree] {
			g.program.Unpack(g.states.State(int(n)), values)
			for i, value := range values {
				if value != start[i] {
					g.changing[cells[i]] = true
				}
			}
		}
	}
	return g.changing[v]
}

// marksFault reports whether only faults other than a pause change a variable.
func (g *graph) marksFault(v *syntax.VarDecl) bool {
	return !slices.ContainsFunc(g.model.Rules, func(r *syntax.Rule) bool { return stalls(r) && g.body(r).writes[v] }) && !g.changes(v)
}
