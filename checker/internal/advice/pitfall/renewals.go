package pitfall

import (
	"slices"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Unconditional is a renewal whose body tests for a fault. It restarts the lease's timer
// whatever the body does, so a renewal that fails there still renews.
type Unconditional struct {
	Renewal, Timer *syntax.Rule
	Tested         *syntax.VarDecl
}

// renewals returns the rules that restart the timer of another, by that rule.
func (g *graph) renewals(yield func(renewal, timer *syntax.Rule) bool) {
	for _, r := range g.program.Tree.Rules {
		for _, timer := range g.program.Tree.Rules {
			if !isFault(r) && r != timer && restartsTimer(r, timer) && !yield(r, timer) {
				return
			}
		}
	}
}

func (g *graph) unconditional(expiries []expiry) (all []Unconditional) {
	for r, timer := range g.renewals {
		tested, guarded := variables{}, readBy(r.Guard).reads
		for v := range bodyOf(r).tests {
			if !guarded[v] && g.marksFault(v) {
				tested[v] = true
			}
		}
		if len(tested) == 0 || slices.ContainsFunc(all, func(u Unconditional) bool { return u.Renewal == r }) {
			continue
		}
		changes := map[*syntax.Rule]*syntax.VarDecl{}
		for _, fault := range g.program.Tree.Rules {
			changes[fault] = bodyOf(fault).writes.first(func(v *syntax.VarDecl) bool { return tested[v] })
		}
		for at := range g.strikes(r) {
			v, during := changes[at.fault.rule], g.across(at.fault, at.step)
			if v != nil && g.enabled(at.fault.to, during) && g.running(timer, expiries, at.fault.to, during) {
				all = append(all, Unconditional{r, timer, v})
				break
			}
		}
	}
	return all
}

// running reports whether the party of a step has a timer in a state, or would in a timed check.
func (g *graph) running(timer *syntax.Rule, expiries []expiry, state int32, of *step) bool {
	return slices.ContainsFunc(g.edges[state], func(e edge) bool { return e.rule == timer && sameParty(e.step, of) }) ||
		slices.ContainsFunc(expiries, func(x expiry) bool { return x.rule == timer && g.waiting(x, state, of) != nil })
}

// Overdue is a renewal whose timer keeps running in a fault that disables it. It then succeeds
// the moment that the fault ends, unlike one that fails and is repeated an interval later.
type Overdue struct {
	Renewal, Fault *syntax.Rule
	While          syntax.Expr // stops the timer in the fault; nil if no test for the fault is known
}

func (g *graph) overdue(s murphi.Settings) (all []Overdue) {
	for r := range g.renewals {
		if r.Ann.Delay == nil || r.Ann.Delay.While == nil || s.Delay(r).Earliest.Sign() <= 0 ||
			slices.ContainsFunc(all, func(o Overdue) bool { return o.Renewal == r }) {
			continue
		}
		for at := range g.strikes(r) {
			if isPause(at.fault.rule) || !g.returns(at) || !g.holds(r.Ann.Delay.While, at.fault.to, g.across(at.fault, at.step)) {
				continue
			}
			found := Overdue{Renewal: r, Fault: at.fault.rule}
			if test := g.testFor(at); test != nil {
				found.While = join(syntax.And, r.Ann.Delay.While, test)
			}
			all = append(all, found)
			break
		}
	}
	return all
}
