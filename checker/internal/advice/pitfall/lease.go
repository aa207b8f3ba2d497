package pitfall

import (
	"slices"

	"lockcheck/checker/internal/advice/subject"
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
func (c *code) endsLease(r *syntax.Rule) bool { return c.is(r, "expire") || c.is(r, "validity") }

func (g *graph) expiries() (all []expiry) {
	for _, r := range g.model.Rules {
		for _, pause := range g.model.Rules {
			if isFault(r) || !stalls(pause) {
				continue
			}
			status := g.body(pause).writes
			if !g.endsLease(r) && (g.body(r).writes.any(status.has) || !g.enables(pause, r)) || !g.reads(r.Guard).any(status.has) {
				continue
			}
			x := expiry{rule: r, pause: pause}
			if x.gate = g.gateOf(x); x.gate != nil {
				all = append(all, x)
				break
			}
		}
	}
	return all
}

// enables reports whether a fault enables a rule somewhere in the sample.
func (g *graph) enables(fault, r *syntax.Rule) bool {
	isRule := func(other *syntax.Rule) bool { return other == r }
	for _, at := range g.sites[fault] {
		for _, e := range g.edges[at.state] {
			if e.step == at.step && slices.ContainsFunc(g.edges[e.to], func(next edge) bool { return next.rule == r }) &&
				!g.can(at, isRule) && g.can(g.after(at, e), isRule) {
				return true
			}
		}
	}
	return false
}

// gateOf returns the gate of a rule, or nil if a pause does not enable it. The first states
// of the sample have every phase of a hold.
func (g *graph) gateOf(x expiry) syntax.Expr {
	const phases = 16
	for _, n := range g.visited[:min(g.faultFree, phases)] {
		if s := g.waiting(x, site{n, nil}); s != nil {
			parts := conjuncts(x.rule.GuardWithoutTop())
			return parts[slices.IndexFunc(parts, func(part syntax.Expr) bool { return !g.holds(part, site{n, s}) })]
		}
	}
	return nil
}

// waiting returns an instance of the rule that is disabled only because a site's party is not
// paused, or nil. If the site has no step, that may be any party.
func (g *graph) waiting(x expiry, at site) *step {
	guard, state := x.rule.GuardWithoutTop(), g.values(at.state)
	for _, paused := range g.force(state, x.pause, at.step) {
		for _, args := range g.probe().Instances(x.rule) {
			if s := (&step{rule: x.rule, args: args}); g.holdsIn(paused, guard, s) && !g.holdsIn(state, guard, s) {
				return s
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

func (g *graph) lateStarts(expiries []expiry, s murphi.Settings) (all []LateStart) {
	timed, declared := &syntax.Ident{Name: "TIMED"}, false
	if i := slices.IndexFunc(g.model.Consts, func(c *syntax.ConstDecl) bool { return c.Timing }); i >= 0 {
		timed.Name, declared = g.model.Consts[i].Name, true
	}
	isTimed := func(e syntax.Expr) bool { return declared && syntax.PrintExpr(e) == timed.Name }
	for _, x := range expiries {
		if x.rule.Ann.Delay == nil || s.Delay(x.rule).Earliest.Sign() <= 0 || restartsTimer(x.pause, x.rule) {
			continue
		}
		// Such a rule was written for timers, as a health check that a pause fails is.
		if slices.ContainsFunc(conjuncts(x.rule.Guard), isTimed) || x.rule.Ann.Delay.While != nil && !g.is(x.rule, "expire") {
			continue
		}
		guard := x.withGate(join(syntax.Or, append([]syntax.Expr{timed}, operands(syntax.Or, x.gate)...)...))
		all = append(all, LateStart{x.rule, x.pause, x.withGate(nil), guard, !declared})
	}
	return all
}

// Unexpired is a fault that holds up a client, although the client's lease can expire only
// in other faults.
type Unexpired struct {
	Expiry, Fault, Blocked *syntax.Rule
	// Guard lets the lease expire in this fault too. It is nil if no test for the fault is known.
	Guard syntax.Expr
}

func (g *graph) unexpired(expiries []expiry) (all []Unexpired) {
	for _, x := range expiries {
		// A client keeps its lease by renewing it, or if there is no renewal, by making progress.
		keeps := func(r *syntax.Rule) bool { return !isFault(r) && restartsTimer(r, x.rule) }
		if !slices.ContainsFunc(g.model.Rules, func(r *syntax.Rule) bool { return keeps(r) && !g.is(r, "acquire") }) {
			keeps = func(r *syntax.Rule) bool { return g.ordinary[r] && r != x.rule }
		}
		done, tested := map[*syntax.Rule]bool{}, g.reads(x.gate)
		for _, f := range g.model.Rules { // the guard may exclude a fault on purpose
			done[f] = !suspends(f) || f == x.pause || g.body(f).writes.any(func(v *syntax.VarDecl) bool { return tested[v] && g.marksFault(v) })
		}
		for _, r := range g.model.Rules {
			for at := range g.strikes(r, func(f *syntax.Rule) bool { return !done[f] && keeps(r) }) {
				heldUp := restartsTimer(at.fault, r) || g.returns(at) && !g.can(at.during, keeps)
				if !heldUp || g.expiresDuring(x, at.during) || g.waiting(x, at.during) == nil {
					continue
				}
				found := Unexpired{Expiry: x.rule, Fault: at.fault, Blocked: r}
				if test, _ := g.split(at, r.GuardWithoutTop()); test != nil && slices.Equal(r.Scope, x.rule.Scope) {
					found.Guard = x.withGate(join(syntax.Or, x.gate, negation(test)))
				}
				all, done[at.fault] = append(all, found), true
			}
		}
	}
	return all
}

// expiresDuring reports whether a lease can expire while a fault still blocks a step of its holder.
func (g *graph) expiresDuring(x expiry, blocked site) bool {
	for at := range g.around(blocked, func(from site, e edge) bool { return g.recovers(e.rule) && !g.enabled(g.after(from, e)) }) {
		if g.can(at, func(r *syntax.Rule) bool { return r == x.rule || g.is(r, "expire") }) {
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
}

func (g *graph) deadEnds(expiries []expiry) (all []DeadEnd) {
	believes := subject.Believes(g.model)
	for _, x := range expiries {
		gate := newAccess(map[*syntax.Func]*access{})
		if gate.expr(x.gate); gate.calls[believes] == nil {
			continue
		}
		if r := g.deadEnd(x); r != nil {
			all = append(all, DeadEnd{r, x.rule, believes})
		}
	}
	return all
}

func (g *graph) deadEnd(x expiry) *syntax.Rule {
	for _, n := range g.visited {
		for _, e := range g.edges[n] {
			if isFault(e.rule) || e.to == n || len(e.args) == 0 {
				continue
			}
			last := g.after(site{n, e.step}, e)
			continues := func(next edge) bool { return !isFault(next.rule) && next.to != e.to && sameParty(next.step, last.step) }
			if !slices.ContainsFunc(g.from(e.to), continues) && g.waiting(x, last) != nil {
				return e.rule
			}
		}
	}
	return nil
}
