package plan

import (
	"errors"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/engine/views"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// withProofClients returns a check for n clients. If isolate is set, it is for the abstraction: n may
// lie outside the parameter's range, the overlay applies, and any other use of that number is a
// model error.
func withProofClients(p *Plan, n int, isolate bool) (*Plan, error) {
	edit := func(m *syntax.Model, settings *murphi.Settings) error {
		c, err := subject.FindClients(m)
		if err != nil {
			return err
		}
		if c.Flag() != "" {
			settings.Params[c.Flag()] = strconv.Itoa(n)
		}
		c.Resize(n)
		if isolate && c.Size != nil {
			c.Set.Size, c.Size.Name = &syntax.Int{Span: c.Set.Span, Value: int64(n)}, "number of clients"
		}
		if isolate {
			c.Allow(n)
		}
		// A liveness property in a ruleset would turn off symmetry. As an invariant it
		// does not, and is selected as in an ordinary check.
		original := p.Model.Properties
		syntax.InspectRules(m.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
			if r.Kind != syntax.Property {
				return
			}
			r.Name, original = original[0].Title, original[1:] // do not renumber nameless ones
			if r.Prop == syntax.Liveness {
				r.Prop = syntax.Invariant
			}
		})
		if isolate {
			return applyOverlay(p, m)
		}
		return nil
	}
	q, err := p.With(Change{Task: strconv.Itoa(n) + " clients", Edit: edit})
	if err != nil {
		return q, err
	}
	// A proof does not decide liveness, but must find the run-time errors in it.
	for i, r := range q.Model.Properties {
		if p.Model.Properties[i].Prop == syntax.Liveness && slices.Contains(q.Properties, r.Title) {
			r.Prop = syntax.Cover
		}
	}
	return q, nil
}

// ownCovers removes the liveness properties from the covers of q, which WithClients made.
func ownCovers(p *Plan, q *Plan, covers []checker.CoverResult) (own []checker.CoverResult) {
	for i, r := range q.Model.Properties {
		if p.Model.Properties[i].Prop == syntax.Cover {
			own = append(own, covers[0])
		}
		if r.Prop == syntax.Cover {
			covers = covers[1:]
		}
	}
	return append(own, covers...)
}

// loadClients implements [views.Problem.Load].
func loadClients(p *Plan, n int) (*syntax.Model, *syntax.Type, error) {
	q, err := withProofClients(p, n, true)
	if e, ok := errors.AsType[*request.ModelError](err); ok {
		d := e.Diagnostics[slices.IndexFunc(e.Diagnostics, func(d syntax.Diagnostic) bool { return d.Severity == syntax.Error })]
		return nil, nil, &views.Unsupported{At: d.Span, What: "code or a type that depends on the number of clients"}
	} else if err != nil {
		return nil, nil, err
	}
	original, err := subject.FindClients(p.Model)
	if err != nil {
		return nil, nil, err
	}
	if err := original.RequireSameCheck(p.Model); err != nil {
		return nil, nil, err
	}
	client := q.Model.Scalarsets[slices.Index(p.Model.Scalarsets, original.Decl.Type)]
	for i, t := range q.Model.Scalarsets {
		if t != client && t.Size != p.Model.Scalarsets[i].Size {
			return nil, nil, &views.Unsupported{At: original.Set, What: "another scalarset that is declared together with the clients"}
		}
	}
	if client.Asymmetric {
		u := &views.Unsupported{What: "code that depends on the order of the clients"}
		if i := slices.IndexFunc(q.Diagnostics, func(d syntax.Diagnostic) bool { return d.Code == "symmetry" }); i >= 0 {
			u.At = q.Diagnostics[i].Span
		}
		return nil, nil, u
	}
	return q.Model, client, nil
}
