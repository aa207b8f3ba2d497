package relevance

import (
	"slices"
	"sync"

	"lockcheck/checker/plan/subject"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// MinorParams returns the parameters that a summary can omit. It keeps those that
// were requested or differ from the model's default, the sizes that bound the
// verdict, and the choice that the first repair changes.
func MinorParams(p *subject.Config) (flags []string) {
	const few = 4 // a summary shows this many in full
	params := murphi.Params(p.Model)
	if len(params) <= few {
		return nil
	}

	var repair map[string]string
	if repairs := p.Repairs(); len(repairs) > 0 {
		repair = repairs[0].Params
	}

	// The number of replicas, say, bounds nothing if no rule of a replica can fire.
	liveRules := sync.OnceValue(scenario(p, p.Request.Timed).LiveRules)
	countsInactiveParties := func(size *syntax.ConstDecl) bool {
		return countsParties(size, p.Model.Rules) && !countsParties(size, liveRules())
	}

	for _, info := range params {
		chosen := p.Given(info.Flag) || p.Settings.Params[info.Flag] != p.Defaults[info.Flag]
		if chosen || repair[info.Flag] != "" {
			continue
		}
		isEnum := info.Values != nil
		if isEnum || countsInactiveParties(info.Const) {
			flags = append(flags, info.Flag)
		}
	}
	return flags
}

// countsParties reports whether c is the size of a scalarset that one of the rules
// has as a parameter.
func countsParties(c *syntax.ConstDecl, rules []*syntax.Rule) bool {
	sized := func(q *syntax.Quantifier) bool {
		if q.Type.Decl == nil {
			return false
		}
		set, ok := q.Type.Decl.Expr.(*syntax.ScalarsetExpr)
		return ok && syntax.PrintExpr(set.Size) == c.Name
	}
	return slices.ContainsFunc(rules, func(r *syntax.Rule) bool { return slices.ContainsFunc(r.Params, sized) })
}
