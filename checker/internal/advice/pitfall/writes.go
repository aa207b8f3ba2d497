package pitfall

import (
	"maps"
	"slices"
	"strings"

	"lockcheck/checker/naive"
	"lockcheck/model/murphi/syntax"
)

// A CheckedWrite is a step that checks the lock, and after which no pause can hold up the
// write. The model is then safe whatever happens to the lease.
type CheckedWrite struct {
	Check *syntax.Rule
	// Delivery is the step in which the write arrives, or nil if Check itself writes.
	Delivery *syntax.Rule
	// InStorage says that Check is a step of storage, which may really do both at once.
	InStorage bool
}

func (g *graph) checkedWrites(expiries []expiry) (all []CheckedWrite) {
	rules := g.program.Tree.Rules
	if !slices.ContainsFunc(rules, isPause) {
		return nil
	}
	w, sent, inStorage := newWriting(g, expiries), g.deliveries(), false
	for _, r := range rules {
		found := CheckedWrite{Check: r}
		switch {
		case isFault(r) || isExpiry(r) || r.HasRole("reject"): // accepting and rejecting are one check
			continue
		case isDelivery(r) || w.writes(r):
			if found.InStorage = isDelivery(r) || strings.HasPrefix(r.Ann.Line, "S"); r.Ann.Atomic || found.InStorage && inStorage {
				continue
			}
		default:
			if found.Delivery = sent[r]; found.Delivery == nil || found.Delivery.Ann.Atomic || g.partial || g.pauseBlocks(found.Delivery) {
				continue
			}
		}
		if w.checksLock(r) {
			all, inStorage = append(all, found), inStorage || found.InStorage
		}
	}
	return all
}

// writing knows which rules end a lease, and which variables are the data.
type writing struct {
	*graph
	ends    []*syntax.Rule // without their guards
	read    variables      // by any rule; the rest only serves properties
	claimed variables      // read by an invariant
	ghost   []bool         // by value of a state: only properties care about it
}

func newWriting(g *graph, expiries []expiry) *writing {
	m := g.program.Tree
	w := &writing{graph: g, read: variables{}, claimed: variables{}}
	for _, r := range m.Rules {
		maps.Copy(w.read, bodyOf(r).reads)
		maps.Copy(w.read, readBy(r.Guard).reads)
		waits := slices.ContainsFunc(expiries, func(x expiry) bool { return x.rule == r })
		// A timer that waits for its client to resume is a step of its own, which a pause can follow.
		if g.fires[r] && !isFault(r) && (isExpiry(r) || waits || r.HasRole("validity")) && !g.pauseBlocks(r) {
			w.ends = append(w.ends, forced(r))
		}
	}
	for _, p := range m.Properties {
		if p.Prop == syntax.Invariant {
			maps.Copy(w.claimed, readBy(p.Expr).reads)
		}
	}
	for _, v := range g.cellVariables() {
		w.ghost = append(w.ghost, v.History || !w.read[v] && v.Owner != syntax.OwnerStorage)
	}
	return w
}

// writes reports whether a rule changes the data that the lock protects.
func (w *writing) writes(r *syntax.Rule) bool {
	if isAcquire(r) { // it may tell storage of the new token
		return false
	}
	named := r.HasRole("write") || r.Name == "Write"
	return bodyOf(r).writes.first(func(v *syntax.VarDecl) bool {
		return v.Owner == syntax.OwnerStorage || named && w.claimed[v] && (v.History || !w.read[v])
	}) != nil
}

// checksLock reports whether a step would be disabled, or do something else, had its lease
// just ended.
func (w *writing) checksLock(r *syntax.Rule) bool {
	left := maxProbed
	for n := range w.each(w.visited[:w.faultFree]) {
		for _, e := range w.edges[n] {
			if e.rule != r {
				continue
			} else if left--; left < 0 {
				return false
			}
			before := w.values(n)
			usual := w.attempt(before, e.step)
			for _, expired := range w.forcedFrom(before, w.ends, e.step) {
				if usual.Next != nil && w.differs(before, usual.Next, expired, w.attempt(expired, e.step)) {
					return true
				}
			}
		}
	}
	return false
}

// differs compares a step before and after the end of a lease.
func (w *writing) differs(before, usual, expired naive.Values, late naive.Attempt) bool {
	if late.Next == nil {
		return !late.Enabled && late.Failure == nil
	}
	for i, v := range w.program.Decode(w.states.State(0)) {
		same := usual[i] == late.Next[i]
		if v.Type.Ordinal { // ranks shift when the lease's token goes
			same = (usual[i] == 0) == (late.Next[i] == 0)
		}
		if !same && !w.ghost[i] && before[i] == expired[i] {
			return true
		}
	}
	return false
}

func isDelivery(r *syntax.Rule) bool {
	return r.HasRole("deliver") || strings.HasPrefix(r.Ann.Line, "D")
}

// deliveries returns the rule that delivers a write, by the rule that sends it without a fault.
func (g *graph) deliveries() map[*syntax.Rule]*syntax.Rule {
	sent := map[*syntax.Rule]*syntax.Rule{}
	delivery := func(state int32, of *step) *syntax.Rule {
		for _, e := range g.edges[state] {
			if isDelivery(e.rule) && sameParty(e.step, of) {
				return e.rule
			}
		}
		return nil
	}
	for n := range g.each(g.visited[:g.faultFree]) {
		for _, e := range g.edges[n] {
			if sent[e.rule] == nil && delivery(n, e.step) == nil {
				sent[e.rule] = delivery(e.to, g.across(e, e.step))
			}
		}
	}
	return sent
}

// pauseBlocks reports whether a pause can disable a rule.
func (g *graph) pauseBlocks(r *syntax.Rule) bool {
	for x := range g.strikes(r) {
		if isPause(x.fault.rule) && g.edges[x.fault.to] != nil && !g.enabled(x.fault.to, g.across(x.fault, x.step)) {
			return true
		}
	}
	return false
}
