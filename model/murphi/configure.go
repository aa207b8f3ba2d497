package murphi

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"lockcheck/model/murphi/internal/diag"
	"lockcheck/model/murphi/syntax"
)

// Config is what a check chooses about a model. The zero Config is the model
// as written with its default faults, each unbounded.
type Config struct {
	Variant string            // a variant of the model, or ""
	Params  map[string]string // flag to value, of parameters and durations, as on a command line
	Faults  FaultSet
	// Bounded asks for the model under the durations: its timing constant is
	// true. Durations are settled and checked either way.
	Bounded bool
}

// Settings is what Configure settled.
type Settings struct {
	Params    map[string]string // every parameter's flag and value
	Faults    []FaultBudget     // the kinds that are on, in the model's order
	Durations []DurationSetting // all of the model's, in file order
	Invalid   *DurationError    // the first error of [Configure], if it is about the durations' values
	delays    map[*syntax.DelayAnn]Delay
	counted   []FaultBudget // the budgets that are written into the model
}

// ParamInfo describes a parameter of a model.
type ParamInfo struct {
	Flag    string
	Const   *syntax.ConstDecl
	Values  []string // the choices, as written on a command line; nil for a number
	Lo, Hi  int64    // the range of a number
	Default string
	Help    string
}

// Params describes the parameters that the model declares, in file order. It
// works on a model as parsed; Default is then the value in the source.
func Params(m *syntax.Model) []ParamInfo {
	var params []*syntax.ConstDecl
	for _, it := range m.Items {
		if d, ok := it.(*syntax.ConstDecl); ok && d.Param != nil {
			params = append(params, d)
		}
	}

	enums := enumsOfDefaults(m)
	infos := slices.Grow([]ParamInfo(nil), len(params))
	for _, d := range params {
		p := ParamInfo{Flag: d.Param.Flag, Const: d, Lo: d.Param.Lo, Hi: d.Param.Hi, Help: d.Param.Help}
		id, isIdent := d.Value.(*syntax.Ident)
		if isIdent && enums[id.Name] != nil {
			members := enums[id.Name]
			p.Values = make([]string, len(members))
			for i, member := range members {
				p.Values[i] = flagValue(member, members)
			}
			p.Default = flagValue(id.Name, members)
		} else {
			p.Default = syntax.PrintExpr(d.Value)
		}
		infos = append(infos, p)
	}
	return infos
}

// enumsOfDefaults maps the default of each parameter to all members of its enum, if it is one
// of the top level.
func enumsOfDefaults(m *syntax.Model) map[string][]string {
	const usualParams = 32
	enums := make(map[string][]string, usualParams)
	for _, it := range m.Items {
		if d, ok := it.(*syntax.ConstDecl); ok && d.Param != nil {
			if id, isIdent := d.Value.(*syntax.Ident); isIdent {
				enums[id.Name] = nil
			}
		}
	}
	enums["false"], enums["true"] = []string{"false", "true"}, []string{"false", "true"}

	for _, it := range m.Items {
		d, ok := it.(*syntax.TypeDecl)
		if !ok {
			continue
		}
		e, ok := d.Expr.(*syntax.EnumExpr)
		if !ok {
			continue
		}
		for _, member := range e.Members {
			if _, isDefault := enums[member.Name]; isDefault {
				enums[member.Name] = memberNames(e.Members)
			}
		}
	}
	return enums
}

func memberNames(members []*syntax.EnumMember) []string {
	names := make([]string, len(members))
	for i, m := range members {
		names[i] = m.Name
	}
	return names
}

// flagValue spells an enum member as a parameter value: reject_lower becomes
// reject-lower. Member names are global, so a trailing underscore is dropped to
// let two enums offer the same value.
func flagValue(member string, members []string) string {
	if bare := strings.TrimSuffix(member, "_"); !slices.Contains(members, bare) {
		member = bare
	}
	return strings.ReplaceAll(member, "_", "-")
}

// choice returns the index of value in p.Values, or -1. Stored results may spell
// a member's trailing underscore as a hyphen.
func (p ParamInfo) choice(value string) int {
	if i := slices.Index(p.Values, value); i >= 0 {
		return i
	}
	return slices.Index(p.Values, strings.TrimSuffix(value, "-"))
}

// CheckParam says what is wrong with a parameter or duration of a loaded model,
// as [Configure] would, and what is possible; "" if nothing is.
func CheckParam(m *syntax.Model, flag, value string) (problem, hint string) {
	return checkParam(Params(m), Durations(m), flag, value)
}

// checkParam says what is wrong with the value of a parameter or duration, if
// anything, and what could be written instead.
func checkParam(infos []ParamInfo, durations []DurationInfo, flag, value string) (problem, hint string) {
	i := slices.IndexFunc(infos, func(p ParamInfo) bool { return p.Flag == flag })
	if i < 0 {
		var flags []string
		for _, p := range infos {
			flags = append(flags, p.Flag)
		}
		for _, d := range durations {
			if d.Flag == flag {
				if value == syntax.Never && d.Ann.Optional() {
					return "", ""
				}
				if _, problem, hint = d.parse(value); problem != "" && d.formula(value, durations) != nil {
					return "", ""
				}
				return problem, hint
			}
			flags = append(flags, d.Flag)
		}
		if len(flags) == 0 {
			return fmt.Sprintf("there is no parameter --%s; the model has none", flag), ""
		}
		return fmt.Sprintf("there is no parameter --%s", flag), diag.Choices(flag, flags)
	}
	p := infos[i]
	if p.Values != nil {
		if p.choice(value) < 0 && strings.HasPrefix(value, "-") { // the next flag of a command line
			return fmt.Sprintf("--%s needs a value before %q", flag, value), "possible: " + strings.Join(p.Values, ", ")
		}
		if p.choice(value) < 0 {
			return fmt.Sprintf("--%s has no value %q", flag, value), oneOf(value, p.Values)
		}
		return "", ""
	}
	n, err := strconv.ParseInt(value, 10, 64)
	if err != nil || n < p.Lo || n > p.Hi {
		return fmt.Sprintf("--%s must be a number from %d to %d, not %q", flag, p.Lo, p.Hi, value), ""
	}
	return "", ""
}

// oneOf lists what is possible, the likeliest first.
func oneOf(word string, all []string) string {
	list := "possible: " + strings.Join(all, ", ")
	if s := diag.DidYouMean(word, all); s != "" {
		return s + " " + list
	}
	return list
}

// Configure applies cfg to a parsed model, before Check: it sets the constants
// that are parameters, switches off the faults that are not wanted
// ([Rule.Off]), and writes budgets into the model as variables, guards and
// statements. It changes m; parse again for another configuration. Complaints
// have no place in the source: they are about cfg.
func Configure(m *syntax.Model, cfg Config) (Settings, syntax.Diagnostics) {
	c := &configurer{model: m, settings: Settings{Params: map[string]string{}}}
	params := c.withVariant(cfg)
	c.setParams(params)
	if !c.diags.HasErrors() {
		c.dropAssumptions()
		params = c.applyFormulas(params)
		c.removeUnset(params)
		c.setDurations(params)
	}
	c.setTiming(cfg.Bounded)
	c.setFaults(cfg.Faults)
	return c.settings, c.diags
}

type configurer struct {
	model    *syntax.Model
	diags    syntax.Diagnostics
	settings Settings
}

func (c *configurer) fail(hint, format string, args ...any) {
	c.diags = append(c.diags, syntax.Diagnostic{Severity: syntax.Error, Message: fmt.Sprintf(format, args...), Hint: hint, Code: "config"})
}

// withVariant adds the variant's parameters to those given, which must not
// contradict it.
func (c *configurer) withVariant(cfg Config) map[string]string {
	if cfg.Variant == "" {
		return cfg.Params
	}
	var names []string
	for _, v := range c.model.Head.Variants {
		names = append(names, v.Name)
		if v.Name != cfg.Variant {
			continue
		}
		all := maps.Clone(cfg.Params)
		if all == nil {
			all = map[string]string{}
		}
		for _, p := range v.Params {
			if given, ok := all[p.Flag]; ok && given != p.Value {
				c.fail("leave one of them out", "--%s %s contradicts variant %s, which means --%s %s", p.Flag, given, v.Name, p.Flag, p.Value)
			}
			all[p.Flag] = p.Value
		}
		return all
	}
	if len(names) == 0 {
		c.fail("", "there is no variant %q; the model has none", cfg.Variant)
	} else {
		c.fail(oneOf(cfg.Variant, names), "there is no variant %q", cfg.Variant)
	}
	return cfg.Params
}

func (c *configurer) setParams(params map[string]string) {
	infos, durations := Params(c.model), Durations(c.model)
	for _, flag := range slices.Sorted(maps.Keys(params)) {
		if problem, hint := checkParam(infos, durations, flag, params[flag]); problem != "" {
			c.fail(hint, "%s", problem)
		}
	}
	enums := enumsOfDefaults(c.model)
	for _, p := range infos {
		value, ok := params[p.Flag]
		if !ok {
			c.settings.Params[p.Flag] = p.Default
			continue
		}
		c.settings.Params[p.Flag] = value
		if value == p.Default {
			continue // keeps its place in the source
		}
		at := p.Const.Value.Place()
		if i := p.choice(value); i >= 0 {
			p.Const.Value = &syntax.Ident{Span: at, Name: enums[p.Const.Value.(*syntax.Ident).Name][i]}
		} else if n, err := strconv.ParseInt(value, 10, 64); err == nil {
			p.Const.Value = intExpr(at, n)
		}
	}
}

// intExpr returns n as an expression; Murphi has no negative literals.
func intExpr(at syntax.Span, n int64) syntax.Expr {
	if n < 0 && n != math.MinInt64 {
		return &syntax.Unary{Span: at, Op: syntax.Neg, X: &syntax.Int{Span: at, Value: -n}}
	}
	return &syntax.Int{Span: at, Value: n}
}
