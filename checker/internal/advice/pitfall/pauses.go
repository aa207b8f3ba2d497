package pitfall

import (
	"slices"

	"lockcheck/checker/naive"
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

// gaps looks further after the pauses if it finds one, since the missing step may need those of others.
func (g *graph) gaps(s murphi.Settings) []Gap {
	all := g.gapsWithin(s, 0)
	if all != nil && g.partial {
		return g.gapsWithin(s, 4*min(len(g.visited), firstSample))
	}
	return all
}

func (g *graph) gapsWithin(s murphi.Settings, spare int) (all []Gap) {
	limited := slices.ContainsFunc(s.Faults, func(b murphi.FaultBudget) bool { return b.Kind == "pause" && b.Max != murphi.Unbounded })
	for _, p := range g.pausings() {
		p.spare = spare
		preceded, resumed, lasting := p.afterPause()
		if preceded == nil { // the result says that no pause fired
			continue
		}
		first := p.firstSteps()
		for _, r := range g.model.Rules {
			if !p.own[r] || preceded[r] || first[r] || r.Ann.Atomic || g.is(r, "deliver") {
				continue
			}
			// With a limit on pauses, a step that follows a fault may find them used up. One that the
			// fault itself enables is no step in a client's program, unlike a retry.
			if !g.ordinary[r] && (limited || slices.ContainsFunc(g.model.Rules, func(f *syntax.Rule) bool { return isFault(f) && g.enables(f, r) })) {
				continue
			}
			// Only a pause that lasts has a place to resume at.
			if diverted := slices.ContainsFunc(g.sites[r], func(at site) bool { return g.can(at, isPause) }); !diverted || lasting && !resumed[r] {
				all = append(all, Gap{r, p.pauses[0], diverted})
			}
		}
	}
	return all
}

// pausings groups the pause rules by the type of their first parameter.
func (g *graph) pausings() (all []*pausing) {
	for _, r := range g.model.Rules {
		if !isPause(r) {
			continue
		}
		var party *syntax.Type
		if len(r.Params) > 0 && !r.Params[0].Type.Ordinal {
			party = r.Params[0].Type
		}
		i := slices.IndexFunc(all, func(p *pausing) bool { return sameType(p.party, party) })
		if i < 0 {
			i, all = len(all), append(all, &pausing{graph: g, party: party, own: map[*syntax.Rule]bool{}})
		}
		all[i].pauses = append(all[i].pauses, r)
	}
	for _, p := range all {
		p.findOwnSteps()
	}
	return all
}

// findOwnSteps fills own. A label such as S1 does not tell a client's call from the
// service's own step, but only the call has to wait for a pause to end.
func (p *pausing) findOwnSteps() {
	for r, sites := range p.sites {
		if _, concerned := p.partyOf(sites[0].step); concerned && !isFault(r) {
			labelled := p.model.Annotated() && r.ActorParam() >= 0 && sameType(r.Params[r.ActorParam()].Type, p.party)
			timeout := p.is(r, "expire") || p.is(r, "timer") // in the client's lane, but it may run by itself
			p.own[r] = labelled && !timeout || p.wouldBlock(sites[0])
		}
	}
}

// wouldBlock reports whether a pause would disable a step, if its guard let it strike there.
func (p *pausing) wouldBlock(at site) bool {
	guard := at.rule.GuardWithoutTop()
	return slices.ContainsFunc(p.pauses, func(pause *syntax.Rule) bool {
		for e, during := range p.moves(at) {
			if e.rule == pause {
				return !p.enabled(during)
			}
		}
		return p.reads(guard).any(p.body(pause).writes.has) &&
			slices.ContainsFunc(p.force(p.values(at.state), pause, at.step), func(paused naive.Values) bool { return !p.holdsIn(paused, guard, at.step) })
	})
}

// param returns the index of the parameter that names a rule's party, or -1.
func (p *pausing) param(r *syntax.Rule) int {
	return slices.IndexFunc(r.Params, func(q *syntax.Quantifier) bool { return sameType(q.Type, p.party) })
}

// partyOf returns whom a step concerns. If the pause names nobody, all steps concern one party.
func (p *pausing) partyOf(s *step) (party int64, ok bool) {
	if i := p.param(s.rule); i >= 0 {
		return s.args[i], true
	}
	return 0, p.party == nil
}

func (p *pausing) concerns(s *step, party int64) bool {
	who, ok := p.partyOf(s)
	return ok && who == party
}

// follow takes a party across an edge, which may rename it.
func (p *pausing) follow(e edge, party int64) position {
	if offset, symmetric := p.offsets[p.party]; symmetric {
		party = int64(e.rename.images[offset+int(party)])
	}
	return position{e.to, party}
}

// nextSteps returns the rules that concern a party at the positions, or after any steps
// of others and any of its own for which passes is true.
func (p *pausing) nextSteps(open []position, passes func(position, *syntax.Rule) bool) map[*syntax.Rule]bool {
	met, seen := map[*syntax.Rule]bool{}, map[position]bool{}
	for len(open) > 0 && p.ctx.Err() == nil {
		at := open[0]
		if open = open[1:]; seen[at] {
			continue
		}
		seen[at] = true
		if p.edges[at.state] == nil && p.spare > 0 {
			p.spare--
			p.from(at.state)
		}
		for _, e := range p.edges[at.state] {
			mine := p.concerns(e.step, at.party)
			if mine {
				met[e.rule] = true
			}
			if !mine || passes(at, e.rule) {
				open = append(open, p.follow(e, at.party))
			}
		}
	}
	return met
}

// afterPause returns the rules that can be a party's next step after a pause, or nil if
// there is no pause, and those that can be if a renewal may come first. A pause is lasting if
// a step of its own ends it.
func (p *pausing) afterPause() (next, afterRenewal map[*syntax.Rule]bool, lasting bool) {
	for _, r := range p.model.Rules { // complete the pauses that the sample cuts short
		for x := range p.strikes(r, isPause) {
			if !p.own[r] || p.reaches(x.during, func(next *syntax.Rule) bool { return next == r }) {
				break
			}
		}
	}
	var paused []position
	unblocked := map[*syntax.Rule]bool{} // such as the expiry of the party's lease
	for _, n := range p.visited {
		for _, e := range p.edges[n] {
			if !slices.Contains(p.pauses, e.rule) {
				continue
			}
			party, _ := p.partyOf(e.step)
			at := p.follow(e, party)
			paused = append(paused, at)
			for _, then := range p.edges[at.state] {
				if p.concerns(then.step, at.party) {
					unblocked[then.rule] = true
					lasting = lasting || !p.ordinary[then.rule] && !isFault(then.rule)
				}
			}
		}
	}
	if paused == nil {
		return nil, nil, false
	}
	passes := func(at position, r *syntax.Rule) bool {
		stillPaused := !p.ordinary[r] && !p.canPause(at) // a pause may take several steps to end
		return !p.own[r] || unblocked[r] || stillPaused
	}
	next = p.nextSteps(slices.Clone(paused), passes)
	return next, p.nextSteps(paused, func(at position, r *syntax.Rule) bool { return passes(at, r) || r.Ann.Restarts != nil }), lasting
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

func (p *pausing) canPause(at position) bool {
	return slices.ContainsFunc(p.edges[at.state], func(e edge) bool { return slices.Contains(p.pauses, e.rule) && p.concerns(e.step, at.party) })
}
