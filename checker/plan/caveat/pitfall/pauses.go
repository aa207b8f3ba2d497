package pitfall

import (
	"slices"

	"lockcheck/model/interpreter"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// A Gap is a step of a client that no pause can separate from the client's previous step.
type Gap struct {
	Step, Pause *syntax.Rule
	// Diverted says that the pause can strike there, but the client then continues with
	// another step.
	Diverted bool
}

// pausing examines the pauses of one kind of party, usually the clients.
type pausing struct {
	*graph
	party  *syntax.Type // nil if the pause names nobody
	pauses []*syntax.Rule
	spare  int                   // how many states beyond the sample it may still expand
	own    map[*syntax.Rule]bool // the steps that a party takes itself
}

// position is a state, and the party that is being followed through it.
type position struct {
	state int32
	party int64
}

// gaps finds the steps that no pause can precede. Before it reports any from a partial sample, it
// expands more states after the pauses, because a step may first need those of other clients.
func (g *graph) gaps(s murphi.Settings) []Gap {
	all := g.gapsWithin(s, 0)
	if all != nil && g.partial {
		return g.gapsWithin(s, 4*min(len(g.visited), firstSample))
	}
	return all
}

// gapsWithin finds the gaps of each kind of party, for which it may expand spare further states.
func (g *graph) gapsWithin(s murphi.Settings, spare int) (all []Gap) {
	pausesAreLimited := slices.ContainsFunc(s.Faults, func(b murphi.FaultBudget) bool {
		return b.Kind == "pause" && b.Max != murphi.Unbounded
	})
	for _, p := range g.pausings() {
		p.spare = spare
		all = append(all, p.findGaps(pausesAreLimited)...)
	}
	return all
}

// findGaps returns the party's own steps that are never its next step after a pause.
func (p *pausing) findGaps(pausesAreLimited bool) (all []Gap) {
	followsPause, followsRenewal, lasting := p.afterPause()
	if followsPause == nil { // the result says that no pause fired
		return nil
	}
	first := p.firstSteps()

	for _, r := range p.model.Rules {
		needsPause := p.own[r] && !first[r] && !r.Ann.Atomic && !p.hasRole(r, "deliver")
		if !needsPause || followsPause[r] {
			continue
		}

		// With a limit on pauses, a step that follows a fault may find them used up. One that the
		// fault itself enables is no step in a client's program, unlike a retry.
		if !p.ordinary[r] && (pausesAreLimited || p.enabledByFault(r)) {
			continue
		}

		// If a pause can strike before the step, the client should resume there, perhaps after
		// a renewal. Only a pause that lasts has a place to resume at.
		pausable := slices.ContainsFunc(p.sites[r], func(at site) bool { return p.can(at, isPause) })
		resumesElsewhere := lasting && !followsRenewal[r]
		if !pausable || resumesElsewhere {
			all = append(all, Gap{Step: r, Pause: p.pauses[0], Diverted: pausable})
		}
	}
	return all
}

// enabledByFault reports whether some fault enables a rule, as a partition enables the step that
// notices it.
func (g *graph) enabledByFault(r *syntax.Rule) bool {
	return g.anyRule(func(fault *syntax.Rule) bool { return isFault(fault) && g.enables(fault, r) })
}

// pausings groups the pause rules by the kind of party that they stop, which is the type of their
// first parameter.
func (g *graph) pausings() (all []*pausing) {
	for _, r := range g.model.Rules {
		if !isPause(r) {
			continue
		}
		var party *syntax.Type
		if len(r.Params) > 0 && !r.Params[0].Type.Ordinal { // a token is no party
			party = r.Params[0].Type
		}

		i := slices.IndexFunc(all, func(p *pausing) bool { return sameType(p.party, party) })
		if i < 0 {
			i = len(all)
			all = append(all, &pausing{graph: g, party: party, own: map[*syntax.Rule]bool{}})
		}
		all[i].pauses = append(all[i].pauses, r)
	}

	for _, p := range all {
		p.findOwnSteps()
	}
	return all
}

// findOwnSteps marks in p.own the rules that the party runs itself: those labelled as its steps,
// and those that its pause would block. The second test finds a client's call to the service,
// whose label, such as S1, is like that of the service's own steps.
func (p *pausing) findOwnSteps() {
	for r, sites := range p.sites {
		_, concerned := p.partyOf(sites[0].step)
		if !concerned || isFault(r) {
			continue
		}

		actor := r.ActorParam()
		labelled := p.model.Annotated() && actor >= 0 && sameType(r.Params[actor].Type, p.party)
		timeout := p.hasRole(r, "expire") || p.hasRole(r, "timer") // in the client's lane, but it may run by itself
		p.own[r] = (labelled && !timeout) || p.wouldBlock(sites[0])
	}
}

// wouldBlock reports whether any pause of its party would disable a site's step.
func (p *pausing) wouldBlock(at site) bool {
	return slices.ContainsFunc(p.pauses, func(pause *syntax.Rule) bool { return p.wouldDisable(pause, at) })
}

// wouldDisable reports whether a pause disables a site's step. If the model allows no pause there,
// which may be the very mistake, the interpreter forces one.
func (g *graph) wouldDisable(pause *syntax.Rule, at site) bool {
	for e := range g.landmarksAt(at) {
		if e.rule == pause {
			return !g.enabled(g.after(at, e))
		}
	}

	guard := at.rule.GuardWithoutTop()
	if !g.reads(guard).any(g.body(pause).writes.has) {
		return false
	}
	disabledIn := func(paused interpreter.Values) bool { return !g.holdsIn(paused, guard, at.step) }
	return slices.ContainsFunc(g.force(g.values(at.state), pause, at.step), disabledIn)
}

// partyOf returns whom a step concerns. If the pause names nobody, all steps concern one party.
func (p *pausing) partyOf(s *step) (party int64, ok bool) {
	if i := firstParam(s.rule, p.party); i >= 0 {
		return s.args[i], true
	}
	return 0, p.party == nil
}

// concerns reports whether a step names a party as its first argument of that type.
func (p *pausing) concerns(s *step, party int64) bool {
	who, ok := p.partyOf(s)
	return ok && who == party
}

// follow returns a party's position after an edge. Symmetry reduction may rename the party, so
// that client A of one state is client B of the next.
func (p *pausing) follow(e edge, party int64) position {
	if offset, symmetric := p.offsets[p.party]; symmetric {
		party = int64(e.rename.images[offset+int(party)])
	}
	return position{e.to, party}
}

// nextSteps returns the rules that can be a party's next step from some positions. Its breadth-first
// search continues past the steps of other parties, and past the party's own that skips accepts.
func (p *pausing) nextSteps(queue []position, skips func(position, *syntax.Rule) bool) map[*syntax.Rule]bool {
	next := map[*syntax.Rule]bool{}
	seen := map[position]bool{}
	for len(queue) > 0 && p.ctx.Err() == nil {
		at := queue[0]
		queue = queue[1:]
		if seen[at] {
			continue
		}
		seen[at] = true

		edges := p.edges[at.state]
		if edges == nil && p.spare > 0 { // the state is beyond the sample
			p.spare--
			edges = p.edgesFrom(at.state)
		}
		for _, e := range edges {
			ofParty := p.concerns(e.step, at.party)
			if ofParty {
				next[e.rule] = true
			}
			if !ofParty || skips(at, e.rule) {
				queue = append(queue, p.follow(e, at.party))
			}
		}
	}
	return next
}

// afterPause returns the rules that can be a party's next step after a pause, or nil if no pause
// fired. afterRenewal also has those that can follow if a renewal comes first. lasting says that
// a separate rule ends the pause, so that it is more than one step.
func (p *pausing) afterPause() (next, afterRenewal map[*syntax.Rule]bool, lasting bool) {
	p.expandPauses()
	paused := p.pausedPositions()
	if paused == nil {
		return nil, nil, false
	}

	firesInPause := map[*syntax.Rule]bool{} // such as the expiry of the party's lease
	for _, at := range paused {
		for _, e := range p.edges[at.state] {
			if p.concerns(e.step, at.party) {
				firesInPause[e.rule] = true
				lasting = lasting || p.recovers(e.rule)
			}
		}
	}

	outsideProgram := func(at position, r *syntax.Rule) bool {
		stillPaused := !p.ordinary[r] && !p.canPause(at) // a pause may take several steps to end
		return !p.own[r] || firesInPause[r] || stillPaused
	}
	next = p.nextSteps(slices.Clone(paused), outsideProgram)
	afterRenewal = p.nextSteps(paused, func(at position, r *syntax.Rule) bool {
		renews := r.Ann.Restarts != nil
		return renews || outsideProgram(at, r)
	})
	return next, afterRenewal, lasting
}

// expandPauses follows a pause before each of the party's steps to its end, which adds those states
// to the graph. A sample that ends in the middle of the pause would otherwise show a gap.
func (p *pausing) expandPauses() {
	for _, r := range p.model.Rules {
		for hit := range p.interruptions(r, isPause) {
			if !p.own[r] || p.canAfterRecovery(hit.during, isRule(r)) {
				break
			}
		}
	}
}

// pausedPositions returns the position of the paused party just after each pause in the sample.
func (p *pausing) pausedPositions() (all []position) {
	for _, state := range p.visited {
		for _, e := range p.edges[state] {
			if slices.Contains(p.pauses, e.rule) {
				party, _ := p.partyOf(e.step)
				all = append(all, p.follow(e, party))
			}
		}
	}
	return all
}

// firstSteps returns the rules with which a party can begin. A pause before one is no
// different from beginning later.
func (p *pausing) firstSteps() map[*syntax.Rule]bool {
	var lo, hi int64
	if p.party != nil {
		lo, hi = p.party.Bounds()
	}
	var starts []position
	for n := range int32(p.starts) {
		for party := lo; party <= hi; party++ {
			starts = append(starts, position{n, party})
		}
	}
	return p.nextSteps(starts, func(position, *syntax.Rule) bool { return false })
}

// canPause reports whether a pause can strike the party at a position. If none can, an earlier one
// may not have ended.
func (p *pausing) canPause(at position) bool {
	return slices.ContainsFunc(p.landmarks[at.state], func(e edge) bool {
		return slices.Contains(p.pauses, e.rule) && p.concerns(e.step, at.party)
	})
}
