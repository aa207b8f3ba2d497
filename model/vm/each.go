package vm

import (
	"math/bits"

	"lockcheck/model"
	"lockcheck/model/vm/internal/bitslice"
)

var _ model.Inspector = (*Machine)(nil)

// InspectEach implements [model.Inspector].
func (m *Machine) InspectEach(states []uint64, out *model.Successors, ev *model.Evaluation, done func(i int)) {
	b, words := m.batch(), m.p.Words()
	together := m.useVector()
	if together {
		m.findOutcomes(states, ev)
	}
	for i := range len(states) / words {
		out.Reset()
		out.TopBit = false
		if state := states[i*words:][:words]; together {
			m.applyOutcomes(uint8(i), out, ev)
		} else {
			m.Expand(state, out)
			m.Evaluate(state, ev)
		}
		done(i)
	}
	b.unfinished = bitslice.Plane{}
	clear(b.allAside)
}

// findOutcomes runs the rules and the properties on the vector.
func (m *Machine) findOutcomes(states []uint64, ev *model.Evaluation) {
	b, found := m.batched, &m.batched.outcomes
	all := b.load(states)
	found.reset()
	ch := &b.code.chains[ruleChain]
	for g := range ch.groups {
		for blocks := ch.groups[g].blocks; blocks != 0; blocks &= blocks - 1 {
			// Without a place for covers, the vector leaves them to the machine, which names their instance.
			if fire, sources := b.apply(64*g+bits.TrailingZeros64(blocks), all, nil, &found.successors); fire != nil {
				found.add(fire, sources)
			}
		}
	}
	b.judgeDensity()
	m.settle(ev)
	ch = &b.code.chains[propertyChain]
	for g, off := range m.places[propertyChain].off {
		for blocks := ch.groups[g].blocks &^ off; blocks != 0; blocks &= blocks - 1 {
			if verdict := b.run(&ch.blocks[64*g+bits.TrailingZeros64(blocks)], all, nil); verdict != nil {
				found.add(verdict, b.fired.List(&b.listed))
			}
			found.unevaluated = found.unevaluated.Or(b.aside)
		}
	}
}

// applyOutcomes fills out and ev for state i of the batch.
func (m *Machine) applyOutcomes(i uint8, out *model.Successors, ev *model.Evaluation) {
	b := m.batched
	found := &m.batched.outcomes
	words := m.p.Words()
	ev.Values = append(ev.Values[:0], m.p.verdicts...)
	ev.Failures = ev.Failures[:0]
	ev.Quiet = false
	for n := found.first[i]; n != 0; n = found.items[n-1].next {
		in := found.items[n-1].by
		if in.op == opVerdict {
			ev.Values[in.x] = in.y != 0
			continue
		}
		out.States = append(out.States, found.successors[int(n-1)*words:][:words]...)
		out.Instances = append(out.Instances, uint32(in.x))
		if m.reduce != nil {
			m.reduce.Canonicalise(out.States[len(out.States)-words:], b.state(i), m.perm)
		}
		if out.WantPerms {
			out.Perms = append(out.Perms, m.perm...)
		}
	}
	if b.unfinished.Has(i) {
		m.finishState(i, out)
	}
	if found.unevaluated.Has(i) {
		m.Evaluate(b.state(i), ev)
	}
}
