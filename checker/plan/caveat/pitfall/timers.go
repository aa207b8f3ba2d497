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

// restartsTimer reports whether a rule declares with `restarts` that it sets the timer of another to
// 0, as a renewal does to the expiry.
func restartsTimer(r, timer *syntax.Rule) bool {
	return slices.ContainsFunc(r.Ann.Restarts, func(a *syntax.RestartAnn) bool { return a.Rule == timer.Name })
}

// canRestart reports whether a rule has a timer that a restart would change, and that a `while`
// could keep running. With the delay [0, 0] or [0, inf), the elapsed time does not matter.
func canRestart(r *syntax.Rule, s murphi.Settings) bool {
	if r.Ann.Delay == nil || isFault(r) {
		return false
	}

	d := s.Delay(r)
	hasDeadline := d.Latest != nil && d.Latest.Sign() > 0
	return hasDeadline || d.Earliest.Sign() > 0
}

// restarts finds the timers that a fault restarts by accident, as a pause does to a heartbeat with
// the guard !paused[c].
func (g *graph) restarts(s murphi.Settings) (all []Restart) {
	leavesProtocolAlone := func(fault *syntax.Rule) bool {
		return suspends(fault) && !g.body(fault).writes.any(g.changesWithoutFaults)
	}
	for _, timer := range g.model.Rules {
		if !canRestart(timer, s) {
			continue
		}

		// A while may restart a timer in a partition on purpose, but no real timer stops in a pause.
		found := g.restartBy(timer, isPause)
		// A rule that chooses a token is typically a call to the service, which a partition does delay.
		if found == nil && timer.Ann.Delay.While == nil && !slices.ContainsFunc(timer.Params, isOrdinal) {
			found = g.restartBy(timer, leavesProtocolAlone)
		}
		if found != nil {
			all = append(all, *found)
		}
	}
	return all
}

// restartBy returns the first matching fault that makes a timer's condition false for a while
// without declaring a restart, or nil. That condition is the rule's `while`, or else its guard.
func (g *graph) restartBy(timer *syntax.Rule, matches func(*syntax.Rule) bool) *Restart {
	condition := timer.Ann.Delay.While
	if condition == nil {
		condition = timer.GuardWithoutTop()
	}
	tested := g.reads(condition)
	mayStopTimer := func(fault *syntax.Rule) bool {
		return matches(fault) && !restartsTimer(fault, timer) && g.body(fault).writes.any(tested.has)
	}

	for hit := range g.interruptions(timer, mayStopTimer) {
		if g.blocksTemporarily(hit) && !g.holds(condition, hit.during) {
			_, while := g.splitCondition(hit, condition)
			if usesChosenToken(timer, while) { // all the tokens share one timer, so that is no valid while
				while = nil
			}
			return &Restart{Timer: timer, Fault: hit.fault, While: while}
		}
	}
	return nil
}

func isOrdinal(q *syntax.Quantifier) bool { return q.Type.Ordinal }

// usesChosenToken reports whether an expression, which may be nil, names an ordinal parameter of a rule.
func usesChosenToken(r *syntax.Rule, e syntax.Expr) (uses bool) {
	if e == nil {
		return false
	}
	syntax.InspectExpr(e, func(x syntax.Expr) bool {
		if id, isName := x.(*syntax.Ident); isName {
			q, isQuantifier := id.Decl.(*syntax.Quantifier)
			uses = uses || isQuantifier && isOrdinal(q) && slices.Contains(r.Params, q)
		}
		return true
	})
	return uses
}

// Unconditional is a renewal whose body tests for a fault. It restarts the lease's timer
// whatever the body does, so a renewal that fails there still renews.
type Unconditional struct {
	Renewal, Timer *syntax.Rule
	Tested         *syntax.VarDecl
}

// renewals yields each rule, other than a fault, that restarts the timer of another rule.
func (g *graph) renewals(yield func(renewal, timer *syntax.Rule) bool) {
	for _, r := range g.model.Rules {
		if isFault(r) {
			continue
		}
		timer := g.renewedBy(r)
		if timer != nil && !yield(r, timer) {
			return
		}
	}
}

// renewedBy returns another rule whose timer r restarts, or nil. It prefers the expiry of a lease.
func (c *code) renewedBy(r *syntax.Rule) (first *syntax.Rule) {
	if len(r.Ann.Restarts) == 0 {
		return nil
	}
	for _, timer := range c.model.Rules {
		if timer == r || !restartsTimer(r, timer) {
			continue
		}
		if c.hasRole(timer, "expire") {
			return timer
		}
		if first == nil {
			first = timer
		}
	}
	return first
}

// unconditional finds the renewals that test for a fault in their body instead of their guard, as
// in `if !cut[c] then ...`, and that can fire in this fault while the lease is running.
func (g *graph) unconditional(expiries []expiry) (all []Unconditional) {
	for renewal, timer := range g.renewals {
		inGuard := g.reads(renewal.Guard)
		isMarkInBody := func(v *syntax.VarDecl) bool { return g.body(renewal).tests[v] && !inGuard[v] && g.marksFault(v) }
		setsMark := func(fault *syntax.Rule) bool { return suspends(fault) && g.body(fault).writes.any(isMarkInBody) }

		for hit := range g.interruptions(renewal, setsMark) {
			// A fault may also assign a mark that it does not change, as a loss does to that of a delay.
			mark := g.variablesChanged(hit.before.state, hit.during.state).first(isMarkInBody)
			if mark != nil && g.timerRuns(timer, hit.during, expiries) && g.enabled(hit.during) {
				all = append(all, Unconditional{Renewal: renewal, Timer: timer, Tested: mark})
				break
			}
		}
	}
	return all
}

// timerRuns reports whether a timer's rule is enabled for a site's party. In an untimed check, a
// lease also counts as running while its expiry only waits for a pause.
func (g *graph) timerRuns(timer *syntax.Rule, at site, expiries []expiry) bool {
	if g.canTake(at, timer) {
		return true
	}
	return slices.ContainsFunc(expiries, func(x expiry) bool { return x.rule == timer && g.waitingForPause(x, at) != nil })
}

// Overdue is a renewal whose timer keeps running in a fault that disables it. It then succeeds
// the moment that the fault ends, unlike one that fails and is repeated an interval later.
type Overdue struct {
	Renewal, Fault *syntax.Rule
	// Test is the part of the renewal's guard that the fault makes false, or nil if it is unknown.
	Test syntax.Expr
}

// overdue finds the renewals whose timer keeps running in a fault such as a partition. A pause does
// not count, because a real client does renew as soon as it resumes.
func (g *graph) overdue(s murphi.Settings) (all []Overdue) {
	failsRenewal := func(fault *syntax.Rule) bool { return suspends(fault) && !isPause(fault) }
	for renewal := range g.renewals {
		delay := renewal.Ann.Delay
		hasWhile := delay != nil && delay.While != nil
		if !hasWhile || s.Delay(renewal).Earliest.Sign() <= 0 {
			continue
		}

		for hit := range g.interruptions(renewal, failsRenewal) {
			if g.blocksTemporarily(hit) && g.holds(delay.While, hit.during) {
				test, _ := g.splitCondition(hit, renewal.GuardWithoutTop())
				all = append(all, Overdue{Renewal: renewal, Fault: hit.fault, Test: test})
				break
			}
		}
	}
	return all
}

// While returns the condition that stops the renewal's timer in the fault. Test must be known.
func (x Overdue) While() syntax.Expr { return join(syntax.And, x.Renewal.Ann.Delay.While, x.Test) }
