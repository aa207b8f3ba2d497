package verify

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/search/property"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/subject/probe"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Fair also decides starvation freedom, or the model's own leads-to properties,
// under weak fairness. For a Go model, every weakly fair run must then reach each
// goal of Recoverable, so that a livelock is UNSAFE.
func Fair() Option {
	return func(r *Request) { r.Fair = true }
}

func validateFair(r *Request) error {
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

// selectLeadsTo sets p.fairness, or records what is skipped. named are the
// properties that the request names.
func (p *Plan) selectLeadsTo(named []string) error {
	declared, names := subject.Triggers(p.Model), subject.LeadsToNames(p.Model)
	invalid := func(why string) error { return &RequestError{Flag: "fair", Err: errors.New("--fair: " + why)} }
	switch {
	case !p.Request.Fair:
		for _, r := range declared {
			p.skipped = append(p.skipped, report.Skipped{Name: r.Title, Reason: "needs check --fair"})
		}
		return nil
	case names == nil:
		return invalid(p.Target.Name + " has neither a leads-to property nor an observe function believes(c); see docs/reference/language.md")
	case len(declared) == 0 && cmp.Or(p.Settings.Params["rounds"], "0") != "0":
		return invalid(subject.StarvationFreedom + " is about clients that keep requesting the lock; use --rounds 0")
	}
	req := p.Request
	req.Fair, req.NoSymmetry, req.Properties, req.Outage, req.OutageKind, req.MaxFailover = false, true, nil, "", "", ""
	q, err := p.Target.newPlan(req, subject.Change{Task: "fairness", Edit: func(m *syntax.Model, _ *murphi.Settings) error {
		if len(declared) == 0 {
			m.Items = append(m.Items, subject.StarvationProperty(p.Model))
		}
		m.Items = subject.WithGoals(m.Items)
		return nil
	}})
	if err != nil {
		return err
	}
	q.Properties, p.fairness = []string{}, &fairness{plan: q}
	for i, r := range subject.Triggers(q.Model) {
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

// runFair runs the ordinary search, and then decides the leads-to properties.
func (s search) runFair(ctx context.Context) (*checker.Result, error) {
	p := s.plan
	s.Quick, s.Selected = false, false
	res, err := s.runUntimed(ctx)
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
	decided, limit, err := checker.CheckFair(ctx, q.System, q.search(within(s.Limits)).options(), p.fairness.claims)
	if err != nil && !errors.Is(err, ctx.Err()) {
		return nil, err
	} else if err != nil {
		limit = p.config().Interruption(ctx)
	}
	if probe.AnyHolds(decided) {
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

// claim returns the selected leads-to property of that name, or nil. f may be nil.
func (f *fairness) claim(name string) *checker.LeadsTo {
	if f != nil {
		if i := slices.IndexFunc(f.claims, func(c checker.LeadsTo) bool { return c.Name == name }); i >= 0 {
			return &f.claims[i]
		}
	}
	return nil
}

func (f *fairness) confirmLoop(property string, t *checker.Trace) (*checker.Trace, error) {
	if c := f.claim(property); c != nil && t != nil {
		return c.Confirm(*t, f.plan.Model, f.plan.Ranks)
	}
	return nil, errors.New(property + " is not a leads-to property with a trace")
}
