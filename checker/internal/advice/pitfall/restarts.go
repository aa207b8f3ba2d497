package pitfall

import (
	"slices"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// A Restart is a rule whose timer starts again after a fault, only because the fault
// disables the rule for a while, or because a pause makes its own while false.
type Restart struct {
	Timer, Fault *syntax.Rule
	// While is the timer's condition without what the fault makes false, or nil if that would also
	// change runs without faults.
	While syntax.Expr
}

// condition returns what keeps a rule's timer running.
func condition(r *syntax.Rule) syntax.Expr {
	if r.Ann.Delay.While != nil {
		return r.Ann.Delay.While
	}
	return r.GuardWithoutTop()
}

// canRestart reports whether a rule has a timer that can stop, and whose value matters.
func canRestart(r *syntax.Rule, s murphi.Settings) bool {
	if r.Ann.Delay == nil || condition(r) == nil || isFault(r) ||
		slices.ContainsFunc(r.Params, func(q *syntax.Quantifier) bool { return q.Type.Ordinal }) { // it cannot have a while
		return false
	}
	d := s.Delay(r)
	return d.Earliest.Sign() > 0 || d.Latest != nil && d.Latest.Sign() > 0
}

func (g *graph) restarts(s murphi.Settings) (all []Restart) {
	for _, timer := range g.program.Tree.Rules {
		if !canRestart(timer, s) {
			continue
		}
		found := g.interruptions(timer)
		// The advice for a pause is the most definite, and needs no While to be true.
		if i := slices.IndexFunc(found, func(x interruption) bool { return isPause(x.fault.rule) }); i >= 0 {
			all = append(all, Restart{timer, found[i].fault.rule, g.during(found[i])})
			continue
		}
		for _, x := range found {
			if while := g.during(x); while != nil {
				all = append(all, Restart{timer, x.fault.rule, while})
				break
			}
		}
	}
	return all
}

// interruptions returns one for each fault that disables a rule until the fault ends.
func (g *graph) interruptions(timer *syntax.Rule) (all []interruption) {
	done := map[*syntax.Rule]bool{}
	for x := range g.strikes(timer) {
		if !done[x.fault.rule] && g.resumes(x) {
			all, done[x.fault.rule] = append(all, x), true
		}
	}
	return all
}

// resumes reports whether the fault stops the step's timer and the end of the fault starts it
// again, although neither asks for a restart.
func (g *graph) resumes(x interruption) bool {
	if restartsTimer(x.fault.rule, x.step.rule) || !g.returns(x) {
		return false
	}
	// A while may restart a timer in a partition on purpose, but no real timer stops in a pause.
	while := x.step.rule.Ann.Delay.While
	return while == nil || isPause(x.fault.rule) && !g.holds(while, x.fault.to, g.across(x.fault, x.step))
}
