package murphi

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"lockcheck/model/murphi/syntax"
)

// PropertyInfo describes a property under one configuration of its model.
type PropertyInfo struct {
	Rule      *syntax.Rule
	Name      string
	Means     string // its `means` annotation, or else its expression
	Violation string // its `violation` annotation, or ""
	Default   bool   // checked unless the user selects properties
	Vacuous   bool   // its `when`, `when-called` or `when-several` condition is false, so it claims nothing
	// Needs is the unmet `when`, `when-called` or `when-fault` condition, such as
	// "--workload rmw" or "fault duplicate or reorder"; "" if there is none.
	Needs string
}

// Properties describes the invariants and liveness properties of a checked
// model, most severe first. Those without a severity come last, in file order.
func Properties(m *syntax.Model, s Settings) []PropertyInfo {
	return describeProperties(m, s, func(r *syntax.Rule) bool { return r.Prop == syntax.Invariant || r.Prop == syntax.Liveness })
}

// Hazards describes the covers of a checked model that mark a dangerous
// situation. A search that reaches none has not put the protocol to the test.
func Hazards(m *syntax.Model, s Settings) []PropertyInfo {
	return describeProperties(m, s, func(r *syntax.Rule) bool { return r.Ann.Hazard })
}

func describeProperties(m *syntax.Model, s Settings, include func(*syntax.Rule) bool) []PropertyInfo {
	var infos []PropertyInfo
	for _, r := range m.Properties {
		if include(r) {
			infos = append(infos, describeProperty(r, s))
		}
	}
	rank := func(p PropertyInfo) int { return cmp.Or(p.Rule.Ann.Severity, math.MaxInt) }
	slices.SortStableFunc(infos, func(a, b PropertyInfo) int { return cmp.Compare(rank(a), rank(b)) })
	return infos
}

func describeProperty(r *syntax.Rule, s Settings) PropertyInfo {
	p := PropertyInfo{Rule: r, Name: r.Title, Means: r.Ann.Means, Violation: r.Ann.Violation}
	if p.Means == "" {
		p.Means = syntax.PrintExpr(r.Expr)
	}
	var needs []string
	if v, ok := syntax.ConstValue(r.Ann.When); ok && v == 0 {
		p.Vacuous = true
		needs = append(needs, describeCondition(r.Ann.When))
	}
	if r.Uncalled {
		p.Vacuous = true
		needs = append(needs, describeCall(r))
	}
	if r.Absent {
		p.Vacuous = true
		needs = append(needs, "two or more values of the type "+r.Ann.WhenSeveral.Name)
	}
	listed := func(b FaultBudget) bool { return slices.Contains(r.Ann.WhenFault, b.Kind) }
	if r.Ann.WhenFault != nil && !slices.ContainsFunc(s.Faults, listed) {
		needs = append(needs, "fault "+strings.Join(r.Ann.WhenFault, " or "))
	}
	p.Needs = strings.Join(needs, " and ")
	p.Default = !r.Ann.OnRequest && needs == nil
	return p
}

// describeCall says what would make a rule call the procedure of a property's `when-called`.
func describeCall(property *syntax.Rule) string {
	if property.CalledIf != nil {
		return describeCondition(property.CalledIf)
	}
	return "a rule that calls " + property.Ann.WhenCalled.Name
}

// describeCondition words a false condition as the flags that would make it true. What is
// no comparison of a parameter with a value is printed as written.
func describeCondition(e syntax.Expr) string {
	if b, ok := e.(*syntax.Binary); ok {
		flag, value := paramFlag(b.X), paramValue(b.Y)
		switch {
		case b.Op == syntax.Or:
			return describeCondition(b.X) + " or " + describeCondition(b.Y)
		case b.Op == syntax.And:
			var unmet []string
			for _, side := range []syntax.Expr{b.X, b.Y} {
				if v, _ := syntax.ConstValue(side); v == 0 {
					unmet = append(unmet, describeCondition(side))
				}
			}
			return strings.Join(unmet, ", and ")
		case b.Op == syntax.Ge && flag != "" && value != "":
			return "--" + flag + " " + value + " or more"
		case b.Op == syntax.Gt && flag != "" && value != "":
			return "--" + flag + " above " + value
		case b.Op == syntax.Eq && flag != "" && value != "":
			return "--" + flag + " " + value
		case b.Op == syntax.Ne && flag != "" && value != "":
			return "a --" + flag + " other than " + value
		}
	}
	if flag := paramFlag(e); flag != "" {
		return "--" + flag + " true"
	}
	if text := syntax.PrintExpr(e); text != "false" {
		return text
	}
	return "another model: nothing in this one can violate it"
}

// paramFlag returns the name of the parameter that e refers to, or "".
func paramFlag(e syntax.Expr) string {
	if id, ok := e.(*syntax.Ident); ok {
		if d, ok := id.Decl.(*syntax.ConstDecl); ok && d.Param != nil {
			return d.Param.Flag
		}
	}
	return ""
}

// paramValue spells a number or an enum member as a parameter value. It returns
// "" for any other expression.
func paramValue(e syntax.Expr) string {
	switch e := e.(type) {
	case *syntax.Int:
		return syntax.PrintExpr(e)
	case *syntax.Ident:
		if member, ok := e.Decl.(*syntax.EnumMember); ok {
			return flagValue(e.Name, memberNames(member.Type.Members))
		}
	}
	return ""
}
