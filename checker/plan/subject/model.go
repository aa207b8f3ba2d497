package subject

import (
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// Bounds pairs faults with the roles of the durations that bound them, by priority.
var Bounds = []struct{ Fault, Role string }{{"pause", "max-pause"}, {"freeze", "max-pause"}, {"delay", "max-delay"}}

// BoundFlag returns the flag of the duration that bounds a kind of fault, or ""
// if the model lacks either.
func BoundFlag(m *syntax.Model, kind string) string {
	for _, b := range Bounds {
		if b.Fault == kind && slices.Contains(m.FaultKinds(), kind) {
			return roles.Flag(m, b.Role)
		}
	}
	return ""
}

// DemandRoles are the roles of the durations that say what a lock has to withstand. Advice leaves headroom on them.
var DemandRoles = []string{"max-pause", "max-delay", "max-jump", "max-skew", "work"}

// ClockJump is the kind of fault that has a size, but no length.
const ClockJump = "clock-jump"

// SizeFlags returns the flags of the durations that may bound a kind of fault. A model can have two for
// a clock jump, of which its parameters use one. A standing skew is not among them.
func SizeFlags(m *syntax.Model, kind string) []string {
	flags := []string{BoundFlag(m, kind)}
	if kind == ClockJump && slices.Contains(m.FaultKinds(), kind) {
		flags = []string{roles.Flag(m, "max-jump"), roles.Flag(m, "max-skew")}
	}
	return slices.DeleteFunc(flags, func(flag string) bool {
		isStanding := func(d *syntax.DurationAnn) bool { return d.Standing && d.Flag() == flag }
		return flag == "" || slices.ContainsFunc(m.Head.Durations, isStanding)
	})
}

// FaultKinds returns the kinds of fault that a model has, then those that cannot affect
// the real lock with these parameters.
func FaultKinds(m *syntax.Model, e specs.Entry, params map[string]string) []string {
	kinds := slices.Clone(m.FaultKinds())
	for _, kind := range slices.Sorted(maps.Keys(e.NotApplicable)) {
		if !slices.Contains(kinds, kind) && e.Exempt(kind, params) {
			kinds = append(kinds, kind)
		}
	}
	return slices.DeleteFunc(kinds, func(kind string) bool { return slices.Contains(e.NotModelled, kind) })
}

// WithOne returns the faults of a set as an explicit list in which a kind occurs once, unless the
// set already gives it a number. A kind of which one occurrence can take many steps stays unlimited.
func WithOne(m *syntax.Model, set murphi.FaultSet, kind string) murphi.FaultSet {
	list := slices.Clone(set.List)
	defaults := m.DefaultFaultKinds()
	for _, other := range m.FaultKinds() {
		isDefault := slices.Contains(defaults, other)
		implied := set.Mode == murphi.FaultsAll || set.Mode == murphi.FaultsDefault && isDefault
		if implied {
			list = append(list, murphi.FaultBudget{Kind: other, Max: murphi.Unbounded})
		}
	}

	one := murphi.FaultBudget{Kind: kind, Max: 1}
	if words.FaultOf("", kind).Lasting {
		one.Max = murphi.Unbounded
	}
	i := slices.IndexFunc(list, func(b murphi.FaultBudget) bool { return b.Kind == kind })
	switch {
	case i < 0:
		list = append(list, one)
	case list[i].Max < 1: // none, or unlimited
		list[i].Max = one.Max
	}
	return murphi.FaultSet{Mode: murphi.FaultsListed, List: list}
}

// IsFault reports whether a rule injects a kind of fault.
func IsFault(rule *syntax.Rule, kind string) bool {
	return rule.Ann.Fault != nil && rule.Ann.Fault.Kind == kind
}

// Believes returns the function that says whether a client has the lock, or nil.
func Believes(m *syntax.Model) *syntax.Func { return observerOfClient(m, "believes") }

// Holds returns the function that says whether the service regards a client as the holder, or nil.
func Holds(m *syntax.Model) *syntax.Func { return observerOfClient(m, "holds") }

func observerOfClient(m *syntax.Model, name string) *syntax.Func {
	for _, f := range m.Funcs {
		if f.Observe && f.Name == name && len(f.Params) == 1 {
			return f
		}
	}
	return nil
}

// ParamMap returns the values of a variant or repair, by flag.
func ParamMap(list []syntax.ParamValue) map[string]string {
	params := map[string]string{}
	for _, v := range list {
		params[v.Flag] = v.Value
	}
	return params
}

// Respell returns the known name that differs from name only in case and word
// separators, or name itself.
func Respell(name string, known []string) string {
	if slices.Contains(known, name) {
		return name
	}
	folded := Fold(name)
	for _, k := range known {
		if Fold(k) == folded {
			return k
		}
	}
	return name
}

// Fold turns " TTL fencing" and "ttl_fencing" into "ttl-fencing".
func Fold(name string) string {
	return strings.Join(strings.Fields(strings.ReplaceAll(strings.ToLower(name), "_", " ")), "-")
}

// VariantParams returns the parameters that a variant sets.
func VariantParams(m *syntax.Model, variant string) map[string]string {
	for _, v := range m.Head.Variants {
		if v.Name == variant {
			return ParamMap(v.Params)
		}
	}
	return nil
}

// Fired reports whether a search of m took a fault of that kind. If it did not, a SAFE says nothing
// about that fault.
func Fired(m *syntax.Model, res *checker.Result, kind string) bool {
	for i, count := range res.Rules {
		if count.Taken > 0 && IsFault(m.Rules[i], kind) {
			return true
		}
	}
	return false
}

// HasTimers reports whether a rule of a model, which need not be type-checked, has a delay.
func HasTimers(m *syntax.Model) (hasTimer bool) {
	syntax.InspectRules(m.Items, nil, func(rule *syntax.Rule, _ []*syntax.Quantifier) {
		hasTimer = hasTimer || rule.Ann.Delay != nil
	})
	return hasTimer
}
