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
	// While is the timer's condition without its test for the fault, or nil if they cannot be separated.
	While syntax.Expr
}

// restartsTimer reports whether firing a rule sets the timer of another to 0.
func restartsTimer(r, timer *syntax.Rule) bool {
	return slices.ContainsFunc(r.Ann.Restarts, func(a *syntax.RestartAnn) bool { return a.Rule == timer.Name })
}

// canRestart reports whether a rule has a timer whose value matters.
func canRestart(r *syntax.Rule, s murphi.Settings) bool {
	if r.Ann.Delay == nil || isFault(r) ||
		slices.ContainsFunc(r.Params, func(q *syntax.Quantifier) bool { return q.Type.Ordinal }) { // it cannot have a while
		return false
	}
	d := s.Delay(r)
	return d.Earliest.Sign() > 0 || d.Latest != nil && d.Latest.Sign() > 0
}

func (g *graph) restarts(s murphi.Settings) (all []Restart) {
	for _, timer := range g.model.Rules {
		if !canRestart(timer, s) {
			continue
		}
		// A while may restart a timer in a partition on purpose, but no real timer stops in a pause.
		found := g.restartBy(timer, isPause)
		if found == nil && timer.Ann.Delay.While == nil {
			found = g.restartBy(timer, func(f *syntax.Rule) bool { return suspends(f) && !g.body(f).writes.any(g.changes) })
		}
		if found != nil {
			all = append(all, *found)
		}
	}
	return all
}

func (g *graph) restartBy(timer *syntax.Rule, faults func(*syntax.Rule) bool) *Restart {
	condition := timer.Ann.Delay.While
	if condition == nil {
		condition = timer.GuardWithoutTop()
	}
	tested := g.reads(condition)
	stops := func(f *syntax.Rule) bool {
		return faults(f) && !restartsTimer(f, timer) && g.body(f).writes.any(tested.has)
	}
	for x := range g.strikes(timer, stops) {
		if g.returns(x) && !g.holds(condition, x.during) {
			_, while := g.split(x, condition)
			return &Restart{timer, x.fault, while}
		}
	}
	return nil
}

// Unconditional is a renewal whose body tests for a fault. It restarts the lease's timer
// whatever the body does, so a renewal that fails there still renews.
type Unconditional struct {
	Renewal, Timer *syntax.Rule
	Tested         *syntax.VarDecl
}

// renewals yields each rule that restarts the timer of another, with the first such timer.
func (g *graph) renewals(yield func(renewal, timer *syntax.Rule) bool) {
	for _, r := range g.model.Rules {
		timers := slices.DeleteFunc(slices.Clone(g.model.Rules), func(timer *syntax.Rule) bool { return timer == r || !restartsTimer(r, timer) })
		lease := slices.IndexFunc(timers, func(timer *syntax.Rule) bool { return g.is(timer, "expire") })
		if !isFault(r) && len(timers) > 0 && !yield(r, timers[max(lease, 0)]) {
			return
		}
	}
}

func (g *graph) unconditional(expiries []expiry) (all []Unconditional) {
	for r, timer := range g.renewals {
		guarded := g.reads(r.Guard)
		tested := func(v *syntax.VarDecl) bool { return g.body(r).tests[v] && !guarded[v] && g.marksFault(v) }
		for x := range g.strikes(r, func(f *syntax.Rule) bool { return suspends(f) && g.body(f).writes.any(tested) }) {
			// Without timers, the lease's rule still waits for a pause.
			running := g.can(x.during, func(next *syntax.Rule) bool { return next == timer }) ||
				slices.ContainsFunc(expiries, func(e expiry) bool { return e.rule == timer && g.waiting(e, x.during) != nil })
			if running && g.enabled(x.during) {
				all = append(all, Unconditional{r, timer, g.body(x.fault).writes.first(tested)})
				break
			}
		}
	}
	return all
}

// Overdue is a renewal whose timer keeps running in a fault that disables it. It then succeeds
// the moment that the fault ends, unlike one that fails and is repeated an interval later.
type Overdue struct {
	Renewal, Fault *syntax.Rule
	// Test is the part of the renewal's guard that the fault makes false, or nil if it is unknown.
	Test syntax.Expr
}

func (g *graph) overdue(s murphi.Settings) (all []Overdue) {
	for r := range g.renewals {
		if r.Ann.Delay == nil || r.Ann.Delay.While == nil || s.Delay(r).Earliest.Sign() <= 0 {
			continue
		}
		for x := range g.strikes(r, func(f *syntax.Rule) bool { return suspends(f) && !isPause(f) }) {
			if g.returns(x) && g.holds(r.Ann.Delay.While, x.during) {
				test, _ := g.split(x, r.GuardWithoutTop())
				all = append(all, Overdue{r, x.fault, test})
				break
			}
		}
	}
	return all
}

// While returns the condition that stops the renewal's timer in the fault. Test must be known.
func (x Overdue) While() syntax.Expr { return join(syntax.And, x.Renewal.Ann.Delay.While, x.Test) }
