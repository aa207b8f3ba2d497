package pitfall

import (
	"slices"

	"lockcheck/checker/plan/subject"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// A model without clocks lets a lease expire only while its holder is held up, as in
// holds(c) & paused[c]. That condition goes wrong once the model has timers, another fault,
// or a client that stops by itself.

// expiry is a rule that waits for a pause, and does not end it.
type expiry struct {
	rule, pause *syntax.Rule
	gate        syntax.Expr // the conjunct of the guard that the pause makes true
}

// endsLease reports whether a rule has the role of ending a lease, or the client's trust in it.
func (c *code) endsLease(r *syntax.Rule) bool {
	return c.hasRole(r, "expire") || c.hasRole(r, "validity")
}

// expiries finds the rules that wait for a pause, such as one with the guard holds(c) & paused[c].
func (g *graph) expiries() (all []expiry) {
	pauses := slices.DeleteFunc(slices.Clone(g.model.Rules), func(r *syntax.Rule) bool { return !stalls(r) })
	for _, r := range g.model.Rules {
		if isFault(r) {
			continue
		}
		for _, pause := range pauses {
			if !g.mayWaitFor(r, pause) {
				continue
			}
			x := expiry{rule: r, pause: pause}
			x.gate = g.gateOf(x)
			if x.gate != nil {
				all = append(all, x)
				break
			}
		}
	}
	return all
}

// mayWaitFor is a quick test of whether the rule r could be an expiry that waits for a pause. A rule
// without that role must be enabled by the pause, and must not be the one that resumes the client.
func (g *graph) mayWaitFor(r, pause *syntax.Rule) bool {
	status := g.body(pause).writes
	if !g.endsLease(r) {
		resumes := g.body(r).writes.any(status.has)
		if resumes || !g.enables(pause, r) {
			return false
		}
	}
	return g.reads(r.Guard).any(status.has)
}

// enables reports whether a fault enables a rule for its own party somewhere in the sample.
func (g *graph) enables(fault, r *syntax.Rule) bool {
	for _, at := range g.sites[fault] {
		for _, e := range ofRule(g.edges[at.state], fault) {
			if e.step != at.step {
				continue
			}
			// This comes first, so that no state beyond the sample is expanded.
			follows := len(ofRule(g.edges[e.to], r)) > 0
			if follows && !g.canTake(at, r) && g.canTake(g.after(at, e), r) {
				return true
			}
		}
	}
	return false
}

// gateOf returns the conjunct of an expiry's guard that its pause makes true, or nil if the pause
// does not enable it. It tries only the first states of the sample, which have every phase of a hold.
func (g *graph) gateOf(x expiry) syntax.Expr {
	const phases = 16
	for _, state := range g.visited[:min(g.faultFree, phases)] {
		waiting := g.waitingForPause(x, site{state, nil})
		if waiting == nil || !g.mayStrike(x.pause, site{state, waiting}) {
			continue
		}
		for _, part := range conjuncts(x.rule.GuardWithoutTop()) {
			if !g.holds(part, site{state, waiting}) {
				return part
			}
		}
	}
	return nil
}

// mayStrike reports whether a fault's guard holds for a site's party, whatever --faults says. Elsewhere a
// forced pause can enable an expiry by accident, as when it overwrites the phase of an idle client.
func (g *graph) mayStrike(fault *syntax.Rule, at site) bool {
	if fault.Guard == nil {
		return true
	}
	return slices.ContainsFunc(g.probe().Instances(fault), func(args []int64) bool {
		instance := &step{rule: fault, args: args}
		return sameParty(instance, at.step) && g.holdsIn(g.values(at.state), fault.Guard, instance)
	})
}

// waitingForPause returns an instance of an expiry that is disabled only because a site's party is
// not paused, or nil. If the site has no step, that may be any party.
func (g *graph) waitingForPause(x expiry, at site) *step {
	guard := x.rule.GuardWithoutTop()
	running := g.values(at.state)
	for _, paused := range g.force(running, x.pause, at.step) {
		for _, args := range g.probe().Instances(x.rule) {
			instance := &step{rule: x.rule, args: args}
			if g.holdsIn(paused, guard, instance) && !g.holdsIn(running, guard, instance) {
				return instance
			}
		}
	}
	return nil
}

// withGate returns the rule's guard with another gate, or without one if that is nil.
func (x expiry) withGate(gate syntax.Expr) syntax.Expr {
	parts := conjuncts(x.rule.Guard)
	parts[slices.Index(parts, x.gate)] = gate
	return join(syntax.And, parts...)
}

// A LateStart is a lease with a timer whose rule still waits for a fault. The time before the
// fault does not count, and the lease cannot end outside one.
type LateStart struct {
	Timer, Pause *syntax.Rule
	// While is the guard without the test for the fault, or nil if they cannot be separated.
	While syntax.Expr
	// Guard waits for the fault only in an untimed check, if While is not nil.
	Guard syntax.Expr
	// Declare says that the model lacks the constant TIMED, which Guard uses.
	Declare bool
}

// lateStarts finds the expiries whose timer starts only with a pause. For holds(c) & paused[c], it
// proposes the guard holds(c) & (TIMED | paused[c]).
func (g *graph) lateStarts(expiries []expiry, s murphi.Settings) (all []LateStart) {
	timed, declared := g.timingConstant()
	isTimed := func(e syntax.Expr) bool { return declared && syntax.PrintExpr(e) == timed.Name }

	for _, x := range expiries {
		takesTime := x.rule.Ann.Delay != nil && s.Delay(x.rule).Earliest.Sign() > 0
		if !takesTime || restartsTimer(x.pause, x.rule) {
			continue
		}

		// Such a rule was written with timers in mind, like a health check that fails in a pause.
		onlyIfTimed := slices.ContainsFunc(conjuncts(x.rule.Guard), isTimed)
		otherTimer := x.rule.Ann.Delay.While != nil && !g.hasRole(x.rule, "expire")
		if onlyIfTimed || otherTimer {
			continue
		}

		alternatives := append([]syntax.Expr{timed}, operands(syntax.Or, x.gate)...)
		all = append(all, LateStart{
			Timer:   x.rule,
			Pause:   x.pause,
			While:   x.withGate(nil),
			Guard:   x.withGate(join(syntax.Or, alternatives...)),
			Declare: !declared,
		})
	}
	return all
}

// timingConstant returns the model's `--! timing` constant, or the usual name if it declares none.
func (c *code) timingConstant() (name *syntax.Ident, declared bool) {
	for _, decl := range c.model.Consts {
		if decl.Timing {
			return &syntax.Ident{Name: decl.Name}, true
		}
	}
	return &syntax.Ident{Name: "TIMED"}, false
}

// Unexpired is a fault that holds up a client, although the client's lease can expire only
// in other faults.
type Unexpired struct {
	Expiry, Fault, Blocked *syntax.Rule
	// Guard lets the lease expire in this fault too. It is nil if no test for the fault is known.
	Guard syntax.Expr
}

// unexpired finds the faults that stop a client from keeping its lease, but in which the lease
// cannot expire. For example, a partition blocks renewals, and the expiry waits for paused[c].
func (g *graph) unexpired(expiries []expiry) (all []Unexpired) {
	for _, x := range expiries {
		keepsLease := g.leaseKeepers(x)
		suspects := g.faultsIgnoredBy(x)
		isSuspect := func(fault *syntax.Rule) bool { return suspects[fault] }

		for _, r := range g.model.Rules {
			if !keepsLease(r) {
				continue
			}
			for hit := range g.interruptions(r, isSuspect) {
				if g.shouldExpire(x, hit, keepsLease) {
					all = append(all, Unexpired{Expiry: x.rule, Fault: hit.fault, Blocked: r, Guard: g.guardIncluding(x, hit)})
					delete(suspects, hit.fault)
				}
			}
		}
	}
	return all
}

// leaseKeepers returns a test for the rules by which a client avoids an expiry: its renewals or, if
// the model has none, all steps with which it makes progress.
func (g *graph) leaseKeepers(x expiry) func(*syntax.Rule) bool {
	restartsLease := func(r *syntax.Rule) bool { return !isFault(r) && restartsTimer(r, x.rule) }
	hasRenewal := g.anyRule(func(r *syntax.Rule) bool { return restartsLease(r) && !g.hasRole(r, "acquire") })
	if hasRenewal {
		return restartsLease
	}
	return func(r *syntax.Rule) bool { return g.ordinary[r] && r != x.rule }
}

// faultsIgnoredBy returns the faults that may hold up a client, and that an expiry's gate does not
// test for. A gate that mentions a fault may exclude it on purpose.
func (g *graph) faultsIgnoredBy(x expiry) map[*syntax.Rule]bool {
	tested := g.reads(x.gate)
	isTestedMark := func(v *syntax.VarDecl) bool { return tested[v] && g.marksFault(v) }

	ignored := map[*syntax.Rule]bool{}
	for _, fault := range g.model.Rules {
		if suspends(fault) && fault != x.pause && !g.body(fault).writes.any(isTestedMark) {
			ignored[fault] = true
		}
	}
	return ignored
}

// shouldExpire reports whether an interruption leaves a client unable to keep its lease, while the
// expiry x still waits for a pause.
func (g *graph) shouldExpire(x expiry, hit interruption, keepsLease func(*syntax.Rule) bool) bool {
	heldUp := restartsTimer(hit.fault, hit.before.rule) // the fault skips a renewal
	if !heldUp {
		heldUp = g.blocksTemporarily(hit) && !g.can(hit.during, keepsLease)
	}
	return heldUp && !g.expiresDuring(x, hit.during) && g.waitingForPause(x, hit.during) != nil
}

// guardIncluding returns a guard with which the lease also expires in an interruption, or nil. It
// takes the test for the fault from the blocked rule, which must have the same names in scope.
func (g *graph) guardIncluding(x expiry, hit interruption) syntax.Expr {
	blocked := hit.before.rule
	noFault, _ := g.splitCondition(hit, blocked.GuardWithoutTop())
	if noFault == nil || !slices.Equal(blocked.Scope, x.rule.Scope) {
		return nil
	}
	return x.withGate(join(syntax.Or, x.gate, negation(noFault)))
}

// expiresDuring reports whether a lease can expire while a fault still blocks a step of its holder,
// as a partition blocks its renewal. It follows recoveries that leave that step blocked, because the
// lease may expire only after one, such as the client noticing the partition.
func (g *graph) expiresDuring(x expiry, blocked site) bool {
	staysBlocked := func(from site, e edge) bool { return g.recovers(e.rule) && !g.enabled(g.after(from, e)) }
	expires := func(r *syntax.Rule) bool { return r == x.rule || g.hasRole(r, "expire") }
	for at := range g.reachable(blocked, staysBlocked) {
		if g.can(at, expires) {
			return true
		}
	}
	return false
}

// A DeadEnd is a step after which a client does nothing more, but still counts as working, so
// that its lease never expires.
type DeadEnd struct {
	Step, Expiry *syntax.Rule
	Believes     *syntax.Func
	// Starting says that the client counts as on its way to the work instead.
	Starting bool
}

// isStarting is the function with which a starter tells that a client has a grant, and has yet to begin its work.
const isStarting = "is_starting"

// deadEnds looks for a dead end for each expiry whose gate calls believes. The usual cause is a new
// final phase, such as "gave up", that believes does not exclude. Another is a lost response, after
// which the client neither hears of its grant nor gives it up.
func (g *graph) deadEnds(expiries []expiry) (all []DeadEnd) {
	believes := subject.Believes(g.model)
	for _, x := range expiries {
		called := map[*syntax.Func]*access{}
		newAccess(called).expr(x.gate)

		for _, f := range g.model.Funcs {
			starting := f.Name == isStarting && len(f.Params) == 1
			if called[f] == nil || f != believes && !starting {
				continue
			}
			if r := g.deadEnd(x, f, starting); r != nil {
				all = append(all, DeadEnd{Step: r, Expiry: x.rule, Believes: f, Starting: starting})
			}
		}
	}
	return all
}

// deadEnd returns a rule after which its client can make no progress although keepsLease is true of it,
// while the expiry of its lease waits for a pause. That rule may be a fault only with afterFault. It
// returns nil if the sample has none.
func (g *graph) deadEnd(x expiry, keepsLease *syntax.Func, afterFault bool) *syntax.Rule {
	for _, state := range g.visited {
		for _, e := range g.edges[state] {
			namesParty := len(e.args) > 0
			mayBeLast := makesProgress(state, e) || afterFault && e.to != state
			if !namesParty || !mayBeLast {
				continue
			}

			last := g.after(site{state, e.step}, e)
			continues := slices.ContainsFunc(g.edgesFrom(last.state), func(next edge) bool {
				return makesProgress(last.state, next) && sameParty(next.step, last.step)
			})
			if continues || !g.holdsOfParty(keepsLease, last) {
				continue
			}
			if g.waitingForPause(x, last) != nil && !g.hasFailingStep(last) {
				return e.rule
			}
		}
	}
	return nil
}

// holdsOfParty evaluates a function of one parameter for a site's party. It is false if the party has another type.
func (g *graph) holdsOfParty(f *syntax.Func, at site) bool {
	i := firstParam(at.rule, f.Params[0].Type)
	if i < 0 {
		return false
	}
	party := at.rule.Params[i]
	argument := &syntax.Ident{Name: party.Name, Decl: party}
	return g.holds(&syntax.Call{Name: f.Name, Func: f, Args: []syntax.Expr{argument}}, at)
}

// hasFailingStep reports whether a step of a site's party fails, as at an assertion. Such a step has no edge.
func (g *graph) hasFailingStep(at site) bool {
	g.probe().Enter(g.values(at.state), nil)
	for a := range g.probe().Attempts(g.model.Rules) {
		if a.Failure != nil && sameParty(&step{rule: g.model.Rules[a.Rule], args: a.Args}, at.step) {
			return true
		}
	}
	return false
}

// makesProgress reports whether an edge leaves its state without a fault. A client that has no such
// edge has stopped for good.
func makesProgress(from int32, e edge) bool { return !isFault(e.rule) && e.to != from }
