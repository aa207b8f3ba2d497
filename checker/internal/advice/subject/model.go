package subject

import (
	"maps"
	"slices"

	"lockcheck/checker/report/words"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// FlagOf returns the flag of the parameter or duration that has a role, or else
// of the one that is named after the role. It returns "" if there is none.
func FlagOf(m *syntax.Model, role string) (flag string) {
	byRole := false
	consider := func(name, declared string) {
		// A model's own duration takes the role from a part's that is named after it.
		if declared == role && (name != role || !byRole) || flag == "" && roles.FlagImplies(name, role) {
			flag, byRole = name, declared == role
		}
	}
	for _, item := range m.Items {
		if d, ok := item.(*syntax.ConstDecl); ok && d.Param != nil {
			consider(d.Param.Flag, d.Role)
		}
	}
	for _, d := range murphi.Durations(m) {
		consider(d.Flag, d.Ann.Role)
	}
	return flag
}

// Bounds pairs faults with the roles of the durations that bound them, by priority.
var Bounds = []struct{ Fault, Role string }{{"pause", "max-pause"}, {"freeze", "max-pause"}, {"delay", "max-delay"}}

// BoundFlag returns the flag of the duration that bounds a kind of fault, or ""
// if the model lacks either.
func BoundFlag(m *syntax.Model, kind string) string {
	for _, b := range Bounds {
		if b.Fault == kind && slices.Contains(m.FaultKinds(), kind) {
			return FlagOf(m, b.Role)
		}
	}
	return ""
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

// WithOne returns a set in which a kind occurs once, unless the set has a number
// for it. A kind of which one occurrence can take many steps gets no budget.
func WithOne(m *syntax.Model, set murphi.FaultSet, kind string) murphi.FaultSet {
	list, once := slices.Clone(set.List), 1
	if words.FaultOf("", kind).Lasting {
		once = murphi.Unbounded
	}
	for _, k := range m.FaultKinds() {
		defaults := m.Head.DefaultFaults
		if set.Mode == murphi.FaultsAll || set.Mode == murphi.FaultsDefault && (defaults == nil || slices.Contains(defaults, k)) {
			list = append(list, murphi.FaultBudget{Kind: k, Max: murphi.Unbounded})
		}
	}
	if i := slices.IndexFunc(list, func(b murphi.FaultBudget) bool { return b.Kind == kind }); i < 0 {
		list = append(list, murphi.FaultBudget{Kind: kind, Max: once})
	} else if list[i].Max < 1 {
		list[i].Max = once
	}
	return murphi.FaultSet{Mode: murphi.FaultsListed, List: list}
}

// Believes returns the function that says whether a client has the lock, or nil.
func Believes(m *syntax.Model) *syntax.Func {
	for _, f := range m.Funcs {
		if f.Observe && f.Name == "believes" && len(f.Params) == 1 {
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
