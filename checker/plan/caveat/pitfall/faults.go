package pitfall

import (
	"iter"
	"slices"

	"lockcheck/model/murphi/syntax"
)

func isFault(r *syntax.Rule) bool { return r.Ann.Fault != nil }

// isPause reports whether a rule is a pause that the check enables.
func isPause(r *syntax.Rule) bool { return isFault(r) && !r.Off && r.Ann.Fault.Kind == "pause" }

// stalls reports whether a rule stops a whole client, whether or not it is switched on.
func stalls(r *syntax.Rule) bool {
	return isFault(r) && (r.Ann.Fault.Kind == "pause" || r.Ann.Fault.Kind == "freeze")
}

// suspends reports whether a rule is an enabled fault in which real timers keep running, such as a
// pause or a partition. A crash ends the timers, and a freeze stops them.
func suspends(r *syntax.Rule) bool {
	return isFault(r) && !r.Off && r.Ann.Fault.Kind != "crash" && r.Ann.Fault.Kind != "freeze"
}

// recovers reports whether a rule fires only after some fault, like the one that ends a pause.
func (g *graph) recovers(r *syntax.Rule) bool { return !isFault(r) && !g.ordinary[r] }

// recovery returns a site during a fault, and those on the way to the fault's end.
func (g *graph) recovery(during site) iter.Seq[site] {
	return g.reachable(during, func(_ site, e edge) bool { return g.recovers(e.rule) })
}

// interruption is a fault that strikes the party of an enabled step.
type interruption struct {
	fault          *syntax.Rule
	before, during site
}

// interruptions yields places where a matching fault strikes a party that could take the rule r,
// at most maxTried for each fault.
func (g *graph) interruptions(r *syntax.Rule, matches func(*syntax.Rule) bool) iter.Seq[interruption] {
	return func(yield func(interruption) bool) {
		tried := map[*syntax.Rule]int{}
		wanted := func(fault *syntax.Rule) bool { return matches(fault) && tried[fault] < maxTried }

		for _, at := range g.sites[r] {
			for e := range g.landmarksAt(at) {
				if !wanted(e.rule) {
					continue
				}
				tried[e.rule]++
				if !yield(interruption{fault: e.rule, before: at, during: g.after(at, e)}) {
					return
				}
			}
		}
	}
}

// pauseBlocks reports whether a pause can disable a rule. Such a rule waits for the paused client,
// unlike one that the service or storage takes by itself.
func (g *graph) pauseBlocks(r *syntax.Rule) bool {
	for x := range g.interruptions(r, isPause) {
		if !g.enabled(x.during) {
			return true
		}
	}
	return false
}

// blocksTemporarily reports whether the fault disables the step, and the end of the fault enables
// it again without declaring that its timer restarts. The step is then only held up, as a renewal is
// by a partition.
func (g *graph) blocksTemporarily(hit interruption) bool {
	if g.enabled(hit.during) {
		return false
	}
	for e, after := range g.moves(hit.during) {
		// A rule that was enabled before this fault ends another one.
		endsFault := g.recovers(e.rule) && !g.canTake(hit.before, e.rule)
		if endsFault && !restartsTimer(e.rule, hit.before.rule) && g.enabled(after) {
			return true
		}
	}
	return false
}

// splitCondition divides a condition of the interrupted step into the conjuncts that the fault
// makes false, such as !cut[c], and the rest. If a false conjunct also reads the protocol's own
// variables, the two cannot be separated, and both results are nil.
func (g *graph) splitCondition(x interruption, condition syntax.Expr) (tests, rest syntax.Expr) {
	for _, part := range conjuncts(condition) {
		switch {
		case g.holds(part, x.during):
			rest = join(syntax.And, rest, part)
		case g.reads(part).any(g.changesWithoutFaults):
			return nil, nil
		default:
			tests = join(syntax.And, tests, part)
		}
	}
	return tests, rest
}

// changesWithoutFaults reports whether a variable changes in a run without faults. That tells the
// protocol's own variables from those that only mark a fault.
func (g *graph) changesWithoutFaults(v *syntax.VarDecl) bool {
	if g.changing == nil && g.starts > 0 {
		g.changing = g.variablesChanged(0, g.visited[:g.faultFree]...)
	}
	return g.changing[v]
}

// variablesChanged returns the variables in which any of the states differs from the state from.
func (g *graph) variablesChanged(from int32, states ...int32) variables {
	changed := variables{}
	cells := g.cellVariables()
	start := g.values(from)
	values := slices.Clone(start)
	for _, state := range states {
		g.program.Unpack(g.states.State(int(state)), values)
		for i, value := range values {
			if value != start[i] {
				changed[cells[i]] = true
			}
		}
	}
	return changed
}

// marksFault reports whether a variable changes only through faults other than a pause, like cut[c].
func (g *graph) marksFault(v *syntax.VarDecl) bool {
	setByPause := g.anyRule(func(r *syntax.Rule) bool { return stalls(r) && g.body(r).writes[v] })
	return !setByPause && !g.changesWithoutFaults(v)
}
