package options

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// ApplyLimits writes a product's limits into its model, before that is configured with
// params. They become part of the delays and requirements, so they hold for every value
// that a later search tries.
func ApplyLimits(m *syntax.Model, limits []specs.Limit, params map[string]string) *Error {
	for _, l := range slices.Backward(limits) {
		name := strings.ToUpper(strings.ReplaceAll(l.Flag, "-", "_"))
		switch {
		case l.Value != "":
			if params[l.Flag] == l.Value {
				return &Error{l.Flag, fmt.Sprintf("--%s %s: %s", l.Flag, l.Value, l.Refused)}
			}
		case l.Refused != "":
			require(m, name, l, l.Refused)
		default:
			clamp(m, name, l)
		}
	}
	return nil
}

// require puts a limit before the model's own requirements, whose errors would mislead.
func require(m *syntax.Model, name string, l specs.Limit, why string) {
	add := func(op syntax.Op, bound string) {
		if bound != "" {
			r := &syntax.RequiresAnn{X: syntax.ParseBound(name), Op: op, Y: syntax.ParseBound(bound), Why: why, Soft: l.Refused == ""}
			m.Head.Requires = slices.Insert(m.Head.Requires, 0, r)
		}
	}
	add(syntax.Ge, l.Min)
	add(syntax.Le, l.Max)
}

func clamp(m *syntax.Model, name string, l specs.Limit) {
	text := name
	if l.Max != "" {
		text = fmt.Sprintf("min(%s, %s)", text, l.Max)
	}
	if l.Min != "" {
		text = fmt.Sprintf("max(%s, %s)", text, l.Min)
	}
	clamped := map[string]*syntax.Bound{name: syntax.ParseBound(text)}
	for _, d := range m.Head.Durations {
		d.Default = d.Default.Substitute(clamped)
	}
	for _, r := range m.Head.Requires {
		r.X, r.Y = r.X.Substitute(clamped), r.Y.Substitute(clamped)
		r.Why = braced.ReplaceAllStringFunc(r.Why, func(shown string) string {
			return "{" + syntax.ParseBound(strings.Trim(shown, "{}")).Substitute(clamped).String() + "}"
		})
	}
	syntax.InspectRules(m.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
		if d := r.Ann.Delay; d != nil {
			d.Earliest, d.Latest = d.Earliest.Substitute(clamped), d.Latest.Substitute(clamped)
		}
	})
	require(m, name, l, fmt.Sprintf("the product replaces --%s {%s} by {%s}, and so does this check", l.Flag, name, text))
}

// braced matches an expression in the text of a requirement.
var braced = regexp.MustCompile(`\{[^{}]+\}`)
