package verify

import (
	"maps"
	"slices"

	"lockcheck/model/murphi"
)

// FaultKinds returns the kinds of fault that a check of the target can speak for:
// those that it models, then those that cannot affect the real lock.
func (t *Target) FaultKinds() []string { return t.FaultKindsWith(nil) }

// FaultKindsWith is like FaultKinds for a check that sets parameters.
func (t *Target) FaultKindsWith(params map[string]string) []string {
	e := t.entry()
	kinds := slices.Clone(t.Peek().FaultKinds())
	for _, kind := range slices.Sorted(maps.Keys(e.NotApplicable)) {
		if !slices.Contains(kinds, kind) && e.Exempt(kind, params) {
			kinds = append(kinds, kind)
		}
	}
	return slices.DeleteFunc(kinds, func(kind string) bool { return slices.Contains(e.NotModelled, kind) })
}

// dropInapplicable moves to p.inapplicable the requested faults that the model
// has no rule for because they cannot affect the lock.
func (p *Plan) dropInapplicable(set *murphi.FaultSet) {
	set.List = slices.DeleteFunc(set.List, func(b murphi.FaultBudget) bool {
		drop := p.Target.entry().Exempt(b.Kind, merged(p.variantParams(), p.Request.Params))
		if drop = drop && !slices.Contains(p.Model.FaultKinds(), b.Kind); drop && b.Max != 0 {
			p.inapplicable = append(p.inapplicable, b.Kind)
		}
		return drop
	})
}
