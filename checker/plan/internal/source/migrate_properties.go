package source

import (
	"slices"
	"strings"
	"sync"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// A sharedProperty is one that several specs have. Release 0.1.0 knew those by name, and so its files
// lack the annotations.
type sharedProperty struct {
	name, means, violation string
	// when says when it is checked by default: "always", "on request", or a
	// condition such as "workload=rmw", "guard!=none" or "fault duplicate|reorder".
	when string
}

// sharedProperties reads the two specs that together declare all of them. The most severe comes first.
var sharedProperties = sync.OnceValue(func() []sharedProperty {
	var rules []*syntax.Rule
	for _, spec := range []string{"zkqueue.murphi", "redlock.murphi"} {
		m, _ := murphi.Load(specs.Files(), spec)
		for _, item := range m.Items {
			// [sharedProperty.when] can state only one condition.
			if r, ok := item.(*syntax.Rule); ok && r.Ann.Severity > 0 && (r.Ann.When == nil || r.Ann.WhenFault == nil) {
				rules = append(rules, r)
			}
		}
	}
	slices.SortStableFunc(rules, func(a, b *syntax.Rule) int { return a.Ann.Severity - b.Ann.Severity })
	var all []sharedProperty
	for _, r := range slices.CompactFunc(rules, func(a, b *syntax.Rule) bool { return a.Name == b.Name }) {
		when := "always"
		switch {
		case r.Ann.OnRequest:
			when = "on request"
		case r.Ann.WhenFault != nil:
			when = "fault " + strings.Join(r.Ann.WhenFault, "|")
		case r.Ann.When != nil:
			when = strings.NewReplacer(" ", "", "_", "-").Replace(strings.ToLower(syntax.PrintExpr(r.Ann.When)))
		}
		all = append(all, sharedProperty{r.Name, r.Ann.Means, r.Ann.Violation, when})
	}
	return all
})

// isDefault reports whether the library checks a property by default under these
// parameters and fault kinds. It is true for an unknown name.
func isDefault(property string, params map[string]string, faults []string) bool {
	when := defaultCondition(property)
	if kinds, ok := strings.CutPrefix(when, "fault "); ok {
		return slices.ContainsFunc(strings.Split(kinds, "|"), func(kind string) bool { return slices.Contains(faults, kind) })
	}
	if flag, want, ok := strings.Cut(when, "="); ok {
		flag, negated := strings.CutSuffix(flag, "!")
		value, declared := params[flag]
		return declared && (value == want) != negated
	}
	return when == "always"
}

// isVacuous reports whether a property cannot fail under these parameters, and
// which flag would make it meaningful.
func isVacuous(property string, params map[string]string) (needs string, vacuous bool) {
	flag, value, ok := strings.Cut(defaultCondition(property), "=")
	flag, negated := strings.CutSuffix(flag, "!")
	switch {
	case !ok || params[flag] == "" || isDefault(property, params, nil):
		return "", false
	case negated:
		return "a --" + flag + " other than " + value, true
	}
	return "--" + flag + " " + value, true
}

func defaultCondition(property string) string {
	for _, p := range sharedProperties() {
		if p.name == property {
			return p.when
		}
	}
	return "always"
}
