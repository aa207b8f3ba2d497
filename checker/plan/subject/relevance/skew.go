package relevance

import (
	"slices"

	"lockcheck/checker/plan/subject"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// MarkStandingSkew sets [syntax.DurationAnn.Standing] in a parsed model, unless its skew is what a clock
// jump causes. Otherwise --clock-jump would overwrite that skew, and so check another lock.
func MarkStandingSkew(m *syntax.Model) {
	flag := roles.Flag(m, "max-skew")
	i := slices.IndexFunc(m.Head.Durations, func(d *syntax.DurationAnn) bool { return d.Flag() == flag })
	if i < 0 || !slices.Contains(m.FaultKinds(), subject.ClockJump) {
		return
	}

	check := &subject.Config{Model: m.Clone()}
	var diags syntax.Diagnostics
	check.Settings, diags = murphi.Configure(check.Model, murphi.Config{Faults: murphi.FaultSet{Mode: murphi.FaultsAll}, Bounded: true})
	if diags.HasErrors() || murphi.Check(check.Model, murphi.CheckOptions{}).HasErrors() {
		return // its check reports those
	}
	m.Head.Durations[i].Standing = hasStandingSkew(check)
}

// hasStandingSkew reports whether the skew times a rule that can fire without a jump, or one to whose
// delay the jump adds.
func hasStandingSkew(check *subject.Config) bool {
	skew, declared := check.Duration("max-skew")
	if !declared {
		return false
	}
	usesSkew := delayUses(check, skew)
	if jump, declared := check.Duration("max-jump"); declared {
		usesBoth := func(r *syntax.Rule) bool { return usesSkew(r) && delayUses(check, jump)(r) }
		if slices.ContainsFunc(check.Model.Rules, usesBoth) {
			return true
		}
	}

	withoutJump := scenario(check, true)
	delete(withoutJump.Faults, subject.ClockJump)
	for _, param := range murphi.Params(check.Model) {
		withoutJump.Constants[param.Const] = Any
	}
	return slices.ContainsFunc(withoutJump.LiveRules(), usesSkew)
}
