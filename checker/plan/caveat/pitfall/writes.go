package pitfall

import (
	"maps"
	"slices"
	"strings"

	"lockcheck/model/interpreter"
	"lockcheck/model/murphi/syntax"
)

// Withdrawn is a step that makes a sent write disappear, although it is no delivery and no fault.
// Such a model is safe if a client merely gives up in time.
type Withdrawn struct {
	Step, Delivery *syntax.Rule
	Message        *syntax.VarDecl // holds the write on its way
}

// withdrawn finds the rules that take back a write on its way to storage, each once.
func (g *graph) withdrawn() (all []Withdrawn) {
	// Where nothing sends a write, a step of storage is the whole write, which a client may skip.
	hasSender := g.anyRule(func(r *syntax.Rule) bool { return g.hasRole(r, "write") && !g.delivers(r) })

	reported := map[*syntax.Rule]bool{}
	for _, r := range g.model.Rules {
		deliversWrite := g.delivers(r) && g.changesData(r)
		writeWasSent := hasSender || r.HasRole("deliver")
		if deliversWrite && writeWasSent {
			all = append(all, g.withdrawnBefore(r, reported)...)
		}
	}
	return all
}

// withdrawnBefore follows a client from states in which its write could be delivered, and finds the
// steps after which the write no longer arrives. It skips the rules in reported, and adds to them.
func (g *graph) withdrawnBefore(delivery *syntax.Rule, reported map[*syntax.Rule]bool) (all []Withdrawn) {
	// The message is what the delivery waits for and then consumes.
	awaited := g.reads(delivery.Guard)
	isMessage := func(v *syntax.VarDecl) bool { return awaited[v] && g.body(delivery).writes[v] && !inStorage(v) }
	changesMessage := func(r *syntax.Rule) bool { return g.body(r).writes.any(isMessage) }

	postpones := map[*syntax.Rule]bool{}
	for _, r := range g.model.Rules {
		postpones[r] = changesMessage(r) && g.setsAside(r, delivery, isMessage)
	}

	// A fault such as a lost message may drop the write. A pause may not.
	isSuspect := func(r *syntax.Rule) bool {
		mayDrop := g.delivers(r) || r.Ann.Atomic || (isFault(r) && !stalls(r))
		return !mayDrop && !postpones[r] && !reported[r] && changesMessage(r)
	}
	if !g.anyRule(isSuspect) {
		return nil
	}

	keepsWrite := func(from site, e edge) bool {
		if g.delivers(e.rule) {
			return false
		}
		if isFault(e.rule) && !g.onlyMarksParty(e.rule) {
			return false
		}
		return !changesMessage(e.rule) || g.arrives(g.after(from, e))
	}
	for _, sent := range few(g.sites[delivery]) {
		for at := range g.reachable(sent, keepsWrite) {
			for e, next := range g.moves(at) {
				if !isSuspect(e.rule) {
					continue
				}
				// A write that storage already rejects is not on its way, unlike one that waits
				// for a fault to end.
				onItsWay := g.recovers(e.rule) || g.arrives(at)
				if onItsWay && !g.arrives(next) && !g.holdsUp(e.rule, next, isMessage) {
					all = append(all, Withdrawn{Step: e.rule, Delivery: delivery, Message: g.body(e.rule).writes.first(isMessage)})
					reported[e.rule] = true
				}
			}
		}
	}
	return all
}

// holdsUp reports whether a step, which has led to a site, only marks the message as held up, until
// another step clears that mark. A delay looks like this in a model that declares no faults.
func (g *graph) holdsUp(step *syntax.Rule, held site, isMessage func(*syntax.VarDecl) bool) bool {
	isMark := func(v *syntax.VarDecl) bool { return isMessage(v) && g.body(step).writes[v] }
	isOther := func(v *syntax.VarDecl) bool { return !isMark(v) }
	isContent := func(v *syntax.VarDecl) bool { return isMessage(v) && !isMark(v) }
	for e, next := range g.moves(held) {
		clearsMark := !g.body(e.rule).writes.any(isOther) && g.reads(e.rule.Guard).any(isContent)
		sendsAgain := g.hasRole(e.rule, "write")
		if clearsMark && !sendsAgain && g.arrives(next) {
			return true
		}
	}
	return false
}

// setsAside reports whether a rule always moves a whole message to another variable of the network,
// which the delivery reads. The write then arrives later.
func (c *code) setsAside(r, delivery *syntax.Rule, isMessage func(*syntax.VarDecl) bool) bool {
	return slices.ContainsFunc(r.Body, func(s syntax.Stmt) bool {
		move, ok := s.(*syntax.Assign)
		if !ok || move.Src.Of().Simple() {
			return false
		}
		from, to := stateVariable(move.Src), stateVariable(move.Dst)
		return isMessage(from) && c.body(delivery).reads[to] && to.Owner == syntax.OwnerNetwork
	})
}

// onlyMarksParty reports whether a fault only sets a mark such as paused[c] or cut[c], and leaves
// the protocol's own variables alone. A write can outlast such a fault.
func (g *graph) onlyMarksParty(fault *syntax.Rule) bool {
	if stalls(fault) {
		return true
	}
	return suspends(fault) && !g.body(fault).writes.any(g.changesWithoutFaults)
}

// arrives reports whether a site's party has a write that arrives, at the latest when its faults end.
func (g *graph) arrives(at site) bool { return g.canAfterRecovery(at, g.delivers) }

// canAfterRecovery reports whether a site's party can take a matching rule, now or as its faults end.
func (g *graph) canAfterRecovery(during site, matches func(*syntax.Rule) bool) bool {
	for at := range g.recovery(during) {
		if g.can(at, matches) {
			return true
		}
	}
	return false
}

// changesData reports whether a rule changes the data that the lock protects, or its record
// for the invariants.
func (c *code) changesData(r *syntax.Rule) bool {
	if c.hasRole(r, "acquire") { // it may tell storage of the new token
		return false
	}
	if c.onlyReads(r) { // so may this, unless its role is out of date
		return c.recordsLikeDelivery(r)
	}
	writes := c.body(r).writes
	if writes.any(inStorage) {
		return true
	}
	if !writes.any(c.observedVariables().has) {
		return false
	}
	return c.hasRole(r, "write") || c.recordsLikeDelivery(r)
}

// recordsLikeDelivery reports whether a rule sets all that some delivery sets for the invariants.
// That makes it a write, even if it has no role.
func (c *code) recordsLikeDelivery(r *syntax.Rule) bool {
	observed := c.observedVariables()
	omitted := func(v *syntax.VarDecl) bool { return observed[v] && !c.body(r).writes[v] }

	// Where roles tell them apart, storage's reads and rejections do not count.
	acceptsAreMarked := c.anyRule(func(other *syntax.Rule) bool { return other.HasRole("accept") })
	return c.anyRule(func(delivery *syntax.Rule) bool {
		mayAccept := delivery.HasRole("accept") || !acceptsAreMarked
		if !c.delivers(delivery) || !mayAccept {
			return false
		}
		recorded := c.body(delivery).writes
		return recorded.any(observed.has) && !recorded.any(omitted)
	})
}

// A CheckedWrite is a step that checks the lock, and after which no pause can hold up the
// write. The model is then safe whatever happens to the lease.
type CheckedWrite struct {
	Check *syntax.Rule
	// Delivery is the step in which the write arrives, or nil if Check itself writes.
	Delivery *syntax.Rule
	// InStorage says that Check is a step of storage, which may really do both at once.
	InStorage bool
}

// checkedWrites finds the steps that both depend on the lease and make a write unstoppable, as in
// `if holds(c) then write`. Of the steps of storage, it reports only the first.
func (g *graph) checkedWrites(expiries []expiry) (all []CheckedWrite) {
	if !g.anyRule(isPause) {
		return nil
	}

	leaseEnds := g.leaseEndsInPause(expiries)
	reportedStorage := false
	for _, r := range g.model.Rules {
		write, ok := g.unstoppableWrite(r)
		if !ok || (write.InStorage && reportedStorage) {
			continue
		}
		checksLease := slices.ContainsFunc(leaseEnds, func(end *syntax.Rule) bool { return g.dependsOn(r, end) })
		if checksLease {
			all = append(all, write)
			reportedStorage = reportedStorage || write.InStorage
		}
	}
	return all
}

// leaseEndsInPause returns the rules of the sample that can end a lease while its holder is paused.
// A timer that waits for its client to resume is a step of that client, which a pause can follow.
func (g *graph) leaseEndsInPause(expiries []expiry) (all []*syntax.Rule) {
	for _, r := range g.model.Rules {
		if g.sites[r] == nil || isFault(r) {
			continue
		}
		ends := g.endsLease(r) || slices.ContainsFunc(expiries, func(x expiry) bool { return x.rule == r })
		if ends && !g.pauseBlocks(r) {
			all = append(all, r)
		}
	}
	return all
}

// unstoppableWrite reports whether a rule writes at once, or sends a write that no pause can hold
// up. It is false if the model says with `--! atomic` that this is intended.
func (g *graph) unstoppableWrite(r *syntax.Rule) (CheckedWrite, bool) {
	if isFault(r) || g.hasRole(r, "expire") || g.hasRole(r, "reject") { // accepting and rejecting are one check
		return CheckedWrite{}, false
	}
	if g.delivers(r) || g.changesData(r) {
		onServer := g.delivers(r) || strings.HasPrefix(r.Ann.Line, "S")
		return CheckedWrite{Check: r, InStorage: onServer}, !r.Ann.Atomic
	}

	delivery := g.sentBy(r)
	if delivery == nil || delivery.Ann.Atomic || g.pauseBlocks(delivery) {
		return CheckedWrite{}, false
	}
	return CheckedWrite{Check: r, Delivery: delivery}, true
}

// sentBy returns the delivery that a rule enables in a run without faults, or nil.
func (g *graph) sentBy(r *syntax.Rule) *syntax.Rule {
	if !g.ordinary[r] {
		return nil
	}
	for _, at := range few(g.sites[r]) {
		if g.deliveryAt(at) != nil { // an earlier step has sent it
			continue
		}
		for _, e := range ofRule(g.edges[at.state], r) {
			if e.step != at.step {
				continue
			}
			if delivery := g.deliveryAt(g.after(at, e)); delivery != nil {
				return delivery
			}
		}
	}
	return nil
}

// dependsOn reports whether the rule r would be disabled, or do something else, had leaseEnd just
// ended its client's lease.
func (g *graph) dependsOn(r, leaseEnd *syntax.Rule) bool {
	lease := g.body(leaseEnd).writes
	readsLease := g.reads(r.Guard).any(lease.has) || g.body(r).reads.any(lease.has)
	if !readsLease {
		return false
	}

	for _, at := range few(g.sites[r]) {
		for _, before := range []interpreter.Values{g.values(at.state), g.unwritten(at)} {
			usual := g.attempt(before, at.step)
			if usual.Next == nil {
				continue
			}
			for _, expired := range g.force(before, leaseEnd, at.step) {
				late := g.attempt(expired, at.step)
				if g.differs(before, usual.Next, expired, late) {
					return true
				}
			}
		}
	}
	return false
}

// unwritten returns a site's state, with the data and the records that its step assigns as they
// were at the start. A holder's second write would otherwise change nothing, and look skipped.
func (g *graph) unwritten(at site) interpreter.Values {
	values := g.values(at.state)
	start := g.values(0)
	for i, v := range g.cellVariables() {
		isDataOrRecord := inStorage(v) || v.Owner == syntax.OwnerEnvironment
		if isDataOrRecord && g.body(at.rule).writes[v] {
			values[i] = start[i]
		}
	}
	return values
}

// differs reports whether the end of a lease changes what a step does. With the lease, the step
// leads from the state before to usual. Without it, late is the attempt from the state expired.
func (g *graph) differs(before, usual, expired interpreter.Values, late interpreter.Attempt) bool {
	if late.Next == nil {
		disabled := !late.Enabled && late.Failure == nil
		return disabled
	}

	cells := g.cellVariables()
	for i, cell := range g.program.Decode(g.states.State(0)) {
		sameResult := usual[i] == late.Next[i]
		if cell.Type.Ordinal { // ranks shift when the lease's token goes
			sameResult = (usual[i] == 0) == (late.Next[i] == 0)
		}
		changedByExpiry := before[i] != expired[i]
		if !sameResult && !changedByExpiry && !g.onlyRecords(cells[i]) {
			return true
		}
	}
	return false
}

// onlyRecords reports whether a variable only records the run for the properties, so that its value
// cannot change what the protocol does.
func (c *code) onlyRecords(v *syntax.VarDecl) bool {
	if c.read == nil {
		c.read = variables{}
		for _, r := range c.model.Rules {
			maps.Copy(c.read, c.body(r).reads)
			maps.Copy(c.read, c.reads(r.Guard))
		}
	}
	partOfProtocol := c.read[v] || inStorage(v)
	return v.History || !partOfProtocol
}
