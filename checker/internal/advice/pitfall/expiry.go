package pitfall

import (
	"slices"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// A model without clocks lets a lease expire only while its holder is held up, as in
// holds(c) & paused[c]. That condition goes wrong once the model has timers, another fault,
// or a client that stops by itself.

// expiry is a rule that waits for a pause, and does not end it.
type expiry struct {
	rule   *syntax.Rule
	pause  *syntax.Rule
	forced *syntax.Rule // the pause, switched on and without its guard
	gate   syntax.Expr  // the conjunct of the guard that the pause makes true
}

func isExpiry(r *syntax.Rule) bool {
	return r.HasRole("expire") || r.Name == "Expire" || r.Name == "EndSession"
}

func isAcquire(r *syntax.Rule) bool { return r.HasRole("acquire") || r.Name == "Acquire" }

func (g *graph) expiries() (all []expiry) {
	for _, r := range g.program.Tree.Rules {
		for _, pause := range g.program.Tree.Rules {
			if !stalls(pause) || isFault(r) {
				continue
			}
			status := bodyOf(pause).writes
			if !readBy(r.Guard).reads.overlaps(status) || bodyOf(r).writes.overlaps(status) && !isExpiry(r) {
				continue
			}
			x := expiry{rule: r, pause: pause, forced: forced(pause)}
			if x.gate = g.gateOf(x); x.gate != nil {
				all = append(all, x)
				break
			}
		}
	}
	return all
}

// gateOf returns the gate of a rule, or nil if a pause does not enable it.
func (g *graph) gateOf(x expiry) syntax.Expr {
	for n := range g.each(g.visited[:min(g.faultFree, maxProbed)]) {
		if s := g.waiting(x, n, nil); s != nil {
			for _, part := range conjuncts(x.rule.GuardWithoutTop()) {
				if !g.holds(part, n, s) {
					return part
				}
			}
		}
	}
	return nil
}

// waiting returns an instance of the rule that is disabled in a state only because the party
// of a step is not paused, or nil. If the step is nil, that may be any party.
func (g *graph) waiting(x expiry, state int32, of *step) *step {
	g.enter(state)
	guard := x.rule.GuardWithoutTop()
	disabled := slices.DeleteFunc(slices.Clone(g.probe.Instances(x.rule)), func(args []int64) bool {
		enabled, _ := g.probe.Evaluate(guard, x.rule, args, true)
		return enabled
	})
	for _, paused := range g.forcedFrom(g.values(state), []*syntax.Rule{x.forced}, of) {
		g.probe.Enter(paused, nil)
		for _, args := range disabled {
			if enabled, _ := g.probe.Evaluate(guard, x.rule, args, false); enabled {
				return &step{rule: x.rule, args: args}
			}
		}
	}
	return nil
}

// withGate returns the rule's guard with another gate, or without one if that is nil.
func (x expiry) withGate(gate syntax.Expr) syntax.Expr {
	var parts []syntax.Expr
	for _, part := range conjuncts(x.rule.Guard) {
		if part != x.gate {
			parts = append(parts, part)
		} else if gate != nil {
			parts = append(parts, gate)
		}
	}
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

func (g *graph) lateStarts(expiries []expiry, s murphi.Settings) (all []LateStart) {
	timed, declared := &syntax.Ident{Name: "TIMED"}, false
	if i := slices.IndexFunc(g.program.Tree.Consts, func(c *syntax.ConstDecl) bool { return c.Timing }); i >= 0 {
		timed.Name, declared = g.program.Tree.Consts[i].Name, true
	}
	for _, x := range expiries {
		if x.rule.Ann.Delay == nil || s.Delay(x.rule).Earliest.Sign() <= 0 || restartsTimer(x.pause, x.rule) {
			continue
		}
		// Such a rule was written for timers, as a health check that a pause fails is.
		if slices.ContainsFunc(conjuncts(x.rule.Guard), isTimed) || x.rule.Ann.Delay.While != nil && !isExpiry(x.rule) {
			continue
		}
		guard := x.withGate(join(syntax.Or, append([]syntax.Expr{timed}, operands(syntax.Or, x.gate)...)...))
		all = append(all, LateStart{x.rule, x.pause, x.withGate(nil), guard, !declared})
	}
	return all
}

func isTimed(e syntax.Expr) bool {
	if name, ok := e.(*syntax.Ident); ok {
		c, ok := name.Decl.(*syntax.ConstDecl)
		return ok && c.Timing
	}
	return false
}

// Unexpired is a fault that holds up a client, although the client's lease can expire only
// in other faults.
type Unexpired struct {
	Expiry, Fault, Blocked *syntax.Rule
	// Guard lets the lease expire in this fault too. It is nil if no test for the fault is known.
	Guard syntax.Expr
}

func (g *graph) unexpired(expiries []expiry) (all []Unexpired) {
	rules := g.program.Tree.Rules
	for _, x := range expiries {
		// A client keeps its lease by renewing it, or if there is no renewal, by making progress.
		renews := func(r *syntax.Rule) bool { return !isFault(r) && restartsTimer(r, x.rule) }
		keeps := renews
		if !slices.ContainsFunc(rules, func(r *syntax.Rule) bool { return renews(r) && !isAcquire(r) }) {
			keeps = func(r *syntax.Rule) bool { return g.ordinary[r] && r != x.rule }
		}
		done, tested := map[*syntax.Rule]bool{}, readBy(x.gate).reads
		for _, fault := range rules { // the guard may exclude a fault on purpose
			done[fault] = isFault(fault) && bodyOf(fault).writes.first(func(v *syntax.VarDecl) bool { return tested[v] && g.marksFault(v) }) != nil
		}
		for _, r := range rules {
			if !keeps(r) {
				continue
			}
			for at := range g.strikes(r) {
				fault, during := at.fault.rule, g.across(at.fault, at.step)
				if done[fault] || !g.heldUp(at, keeps) || g.expiresDuring(x, at.fault.to, during) || g.waiting(x, at.fault.to, during) == nil {
					continue
				}
				found := Unexpired{Expiry: x.rule, Fault: fault, Blocked: r}
				if test := g.testFor(at); test != nil && slices.Equal(r.Scope, x.rule.Scope) {
					found.Guard = x.withGate(join(syntax.Or, x.gate, negation(test)))
				}
				all, done[fault] = append(all, found), true
			}
		}
	}
	return all
}

// heldUp reports whether a fault makes a step start over, or leaves its party without any
// step that keeps its lease until the fault ends.
func (g *graph) heldUp(at interruption, keeps func(*syntax.Rule) bool) bool {
	during := g.across(at.fault, at.step)
	return restartsTimer(at.fault.rule, at.step.rule) || g.returns(at) &&
		!slices.ContainsFunc(g.edges[at.fault.to], func(e edge) bool { return keeps(e.rule) && sameParty(e.step, during) })
}

// expiresDuring reports whether a lease can expire in a state, or after steps that only a fault
// leads to, while a step of its holder stays disabled.
func (g *graph) expiresDuring(x expiry, state int32, blocked *step) bool {
	type place struct {
		state   int32
		blocked *step
	}
	seen := map[place]bool{}
	for open := []place{{state, blocked}}; len(open) > 0; open = open[1:] {
		at := open[0]
		if g.edges[at.state] == nil {
			return true // unknown
		}
		for _, e := range g.edges[at.state] {
			if !sameParty(e.step, at.blocked) {
				continue
			} else if e.rule == x.rule || isExpiry(e.rule) {
				return true
			}
			next := place{e.to, g.across(e, at.blocked)}
			if !g.ordinary[e.rule] && !isFault(e.rule) && !seen[next] && !g.enabled(next.state, next.blocked) {
				seen[next], open = true, append(open, next)
			}
		}
	}
	return false
}

// A DeadEnd is a step after which a client does nothing more, but still counts as working, so
// that its lease never expires.
type DeadEnd struct {
	Step, Expiry *syntax.Rule
	Believes     *syntax.Func
}

func (g *graph) deadEnds(expiries []expiry) (all []DeadEnd) {
	for _, x := range expiries {
		for f := range readBy(x.gate).calls {
			if !f.Observe || f.Name != "believes" {
				continue
			}
			if r := g.deadEnd(x); r != nil {
				all = append(all, DeadEnd{r, x.rule, f})
			}
		}
	}
	return all
}

func (g *graph) deadEnd(x expiry) *syntax.Rule {
	for n := range g.each(g.visited) {
		for _, e := range g.edges[n] {
			if isFault(e.rule) || e.to == n || len(e.args) == 0 || g.edges[e.to] == nil {
				continue
			}
			last := g.across(e, e.step)
			goesOn := func(next edge) bool { return !isFault(next.rule) && next.to != e.to && sameParty(next.step, last) }
			if !slices.ContainsFunc(g.edges[e.to], goesOn) && g.waiting(x, e.to, last) != nil {
				return e.rule
			}
		}
	}
	return nil
}
