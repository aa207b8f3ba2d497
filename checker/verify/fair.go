package verify

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/property"
	"lockcheck/checker/report"
	"lockcheck/model/murphi/syntax"
)

// starvationFreedom is the leads-to property of a lock that declares none.
const starvationFreedom = "starvation-freedom"

// Fair also decides starvation freedom, or the model's own leads-to properties,
// under weak fairness.
func Fair() Option {
	return func(r *Request) { r.Fair = true }
}

func (r *Request) validateFair() error {
	if !r.Fair {
		return nil
	}
	return firstConflict("--fair",
		conflict{r.Timed, "timing", " bounded"},
		conflict{r.Prove, "prove", ""},
		conflict{r.Cover != "", "cover", ""},
		conflict{r.AllShortest, "all-shortest", ""},
		conflict{r.Next > 0, "next", ""},
	)
}

// fairness is the part of a plan that decides leads-to properties.
type fairness struct {
	// plan has the same rules, but no symmetry: on a reduced graph, a cycle may
	// swap the waiting client with one that is served.
	plan   *Plan
	claims []checker.LeadsTo
}

// triggers returns the covers that declare a leads-to property.
func triggers(m *syntax.Model) []*syntax.Rule {
	return slices.DeleteFunc(slices.Clone(m.Properties), func(r *syntax.Rule) bool {
		applies, conditional := syntax.ConstValue(r.Ann.When)
		return r.Ann.LeadsTo == nil || conditional && applies == 0
	})
}

// leadsToNames returns the leads-to properties that can be requested.
func (p *Plan) leadsToNames() []string {
	var names []string
	for _, r := range triggers(p.Model) {
		names = append(names, r.Title)
	}
	if names == nil && p.believes() != nil {
		return []string{starvationFreedom}
	}
	return names
}

// believes returns the function that says whether a client has the lock, or nil.
func (p *Plan) believes() *syntax.Func {
	for _, f := range p.Model.Funcs {
		if f.Observe && f.Name == "believes" && len(f.Params) == 1 {
			return f
		}
	}
	return nil
}

// selectLeadsTo sets p.fairness, or records what is skipped. named are the
// properties that the request names.
func (p *Plan) selectLeadsTo(named []string) error {
	declared, names := triggers(p.Model), p.leadsToNames()
	invalid := func(why string) error { return &RequestError{Flag: "fair", Err: errors.New("--fair: " + why)} }
	switch {
	case !p.Request.Fair:
		for _, r := range declared {
			p.skipped = append(p.skipped, report.Skipped{Name: r.Title, Reason: "needs check --fair"})
		}
		return nil
	case names == nil:
		return invalid(p.Target.Name + " has neither a leads-to property nor an observe function believes(c); see docs/fairness.md")
	case len(declared) == 0 && p.config().Rounds != "":
		return invalid(starvationFreedom + " is about clients that keep requesting the lock; use --rounds 0")
	}
	q := &Plan{Target: p.Target, Request: p.Request, task: "fairness"}
	q.Request.Fair, q.Request.NoSymmetry, q.Request.Properties = false, true, nil
	q.edit = func(m *syntax.Model) error {
		if len(declared) == 0 {
			m.Items = append(m.Items, starvationProperty(p.believes()))
		}
		m.Items = withGoals(m.Items)
		return nil
	}
	if err := q.configure(); err != nil {
		return err
	}
	q.Properties, p.fairness = []string{}, &fairness{plan: q}
	for i, r := range triggers(q.Model) {
		if len(p.Request.Properties) == 0 || p.allProperties() || slices.Contains(named, names[i]) {
			p.fairness.claims = append(p.fairness.claims, checker.LeadsTo{Name: names[i], Trigger: r, Goal: q.Model.Properties[r.Index+1]})
		} else {
			p.skipped = append(p.skipped, report.Skipped{Name: names[i], Reason: "not requested"})
		}
	}
	if p.fairness.claims == nil {
		return invalid("--property selects no leads-to property; add --property " + names[0])
	}
	return nil
}

// starvationProperty returns "for each client, true leads to believes(c)". Fairness
// makes an idle client request the lock, so no state needs to be exempt.
func starvationProperty(believes *syntax.Func) syntax.Item {
	at := believes.Span
	return &syntax.Ruleset{
		Span:   at,
		Params: []*syntax.Quantifier{{Span: at, Name: "c", TypeExpr: &syntax.TypeName{Span: at, Name: believes.Params[0].Type.String()}}},
		Items: []syntax.Item{&syntax.Rule{
			Span: at, Kind: syntax.Property, Prop: syntax.Cover, Name: starvationFreedom, Expr: &syntax.Ident{Span: at, Name: "true"},
			Ann: syntax.RuleAnn{
				LeadsTo:   &syntax.Call{Span: at, Name: believes.Name, Args: []syntax.Expr{&syntax.Ident{Span: at, Name: "c"}}},
				Means:     "every client keeps getting the lock",
				Violation: "from some point on, a client never gets the lock",
			},
		}},
	}
}

// withGoals follows each trigger with a cover for its goal, so that goals are
// type-checked and compiled like any other property.
func withGoals(items []syntax.Item) []syntax.Item {
	var all []syntax.Item
	for _, item := range items {
		all = append(all, item)
		switch item := item.(type) {
		case *syntax.Ruleset:
			item.Items = withGoals(item.Items)
		case *syntax.AliasRule:
			item.Items = withGoals(item.Items)
		case *syntax.Rule:
			if goal := item.Ann.LeadsTo; goal != nil {
				all = append(all, &syntax.Rule{Span: goal.Place(), Kind: syntax.Property, Prop: syntax.Cover, Expr: goal})
			}
		}
	}
	return all
}

// searchFair runs the ordinary search, and then decides the leads-to properties.
func (p *Plan) searchFair(ctx context.Context, l Limits) (*checker.Result, error) {
	l.Quick = false
	res, err := p.searchUntimed(ctx, l)
	if err != nil {
		return nil, err
	}
	// A step that fails or is cut off by a limit would look like the end of a run.
	partial := slices.ContainsFunc(res.Properties, func(q checker.PropertyResult) bool {
		return q.Decision != checker.Holds && (q.Kind == property.Assert || q.Kind == property.RunTime)
	})
	q, first := p.fairness.plan, len(res.Properties)
	for _, c := range p.fairness.claims {
		res.Properties = append(res.Properties, checker.PropertyResult{Name: c.Name, Kind: checker.KindLeadsTo})
	}
	if partial || res.Limit != nil && res.Limit.Kind != checker.LimitCovers {
		return res, nil
	}
	if err := q.Compile(); err != nil {
		return nil, err
	}
	q.Request.Progress = p.Request.Progress
	decided, limit, err := checker.CheckFair(ctx, q.System, q.options(l), p.fairness.claims)
	if err != nil && !errors.Is(err, ctx.Err()) {
		return nil, err
	} else if err != nil {
		limit = p.interruption(ctx)
	}
	if anyHolds(decided) {
		if err := q.crossCheck(res.Transitions); err != nil {
			return nil, err
		}
	}
	copy(res.Properties[first:], decided)
	switch {
	case res.Verdict == checker.Unsafe || slices.ContainsFunc(decided, func(q checker.PropertyResult) bool { return q.Decision == checker.Violated }):
		res.Verdict, res.Limit = checker.Unsafe, limit
	case limit != nil:
		res.Verdict, res.Limit = checker.Incomplete, limit
	}
	return res, nil
}

// describe adds the meaning of the leads-to properties to a report.
func (f *fairness) describe(r *report.Report) {
	r.Config.Fair = true
	for _, c := range f.claims {
		says := fmt.Sprintf("%s leads to %s", syntax.PrintExpr(c.Trigger.Expr), syntax.PrintExpr(c.Goal.Expr))
		r.Meanings[c.Name] = report.Meaning{Says: cmp.Or(c.Trigger.Ann.Means, says), Broken: c.Trigger.Ann.Violation}
	}
}
