package vm

import (
	"maps"

	"lockcheck/model/murphi/syntax"
)

// A proof for any number of clients runs a model in several sizes, and on states that it may never reach.
// This file derives Open programs without stalls that forget the same in every size.

// Coarsen is [Program.ForgetStalls] for all the invariants of a program that is Open and Defined. Its
// contract holds in every state that [Program.Pack] accepts. It drops no part of the kept variables.
//
// The result must not be given more room. Coarsen a roomier program instead.
func (p *Program) Coarsen(kept []*syntax.VarDecl) *Program {
	l := p.main.layout
	var wanted []string
	for _, v := range kept {
		first := int(l.base[v.Slot])
		for _, lf := range l.leaves[first : first+l.sizes.of(v.Type)] {
			wanted = append(wanted, lf.slot)
		}
	}

	sliced := p.openSlice(wanted)
	if sliced == nil {
		return nil
	}
	return sliced.withoutStalls()
}

// CoarsenLike is [Program.Coarsen], but forgets exactly what other does. That is a result of Coarsen for
// the same model, in which a scalarset may have another size. CoarsenLike returns nil if p depends
// on any of that, or if the two differ in what may be undefined.
func (p *Program) CoarsenLike(other *Program) *Program {
	if !maps.Equal(p.undefined, other.undefined) {
		return nil
	}

	var wanted []string
	merged := map[string]mergedCodes{}
	for n, f := range other.main.layout.fields {
		slot := other.main.layout.leaves[n].slot
		if !f.erased {
			wanted = append(wanted, slot)
		}
		if f.merged != 0 {
			merged[slot] = f.merged
		}
	}

	sliced := p.openSlice(wanted)
	if sliced == nil || !maps.Equal(sliced.opt.erased, other.opt.erased) {
		return nil
	}
	coarse, _ := sliced.merging(merged)
	return coarse
}

// openSlice returns the slice for all invariants and the wanted slots, or nil if p cannot be coarsened.
// It caps no ordinal, because that would be one more thing for the sizes to agree on.
func (p *Program) openSlice(wanted []string) *Program {
	isExact := p.whole == nil && !p.opt.forgetsStalls
	isForProof := p.opt.Open && p.opt.Defined && !p.opt.Bounded
	if !isForProof || !p.ranked() || !isExact {
		return nil
	}

	opt := p.opt
	opt.decided = map[int]bool{}
	for i, t := range p.props {
		opt.decided[i] = t.rule.Prop != syntax.Invariant
	}
	cone := findInfluence(p.main, p.Tree.Ordinals, opt.decided, wanted)
	if cone == nil {
		return nil
	}
	opt.erased = cone.irrelevantSlots()

	sliced, err := compile(p.Tree, opt, p.room)
	if err != nil {
		return nil
	}
	return sliced
}
