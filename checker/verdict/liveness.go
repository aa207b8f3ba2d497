package verdict

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// isLiveness reports whether a property is about getting stuck.
func isLiveness(q checker.PropertyResult) bool {
	return q.Kind == property.Liveness || q.Kind == property.Deadlock
}

// livenessGoals returns the properties about getting stuck that hold with the default number of clients.
func (g *generalization) livenessGoals() (names []string) {
	for _, q := range g.Own.Properties {
		if isLiveness(q) && q.Decision == checker.Holds {
			names = append(names, q.Name)
		}
	}
	return names
}

// confirmLiveness searches other numbers of clients, if a SAFE or a gate would rely on liveness.
func (g *generalization) confirmLiveness(ctx context.Context) error {
	goals := g.livenessGoals()
	if goals == nil || g.check.Clients() == 0 {
		return nil
	}
	if g.known().Verdict == checker.Safe {
		return g.confirmSafeLiveness(ctx)
	}

	isExpected := slices.ContainsFunc(goals, func(name string) bool { return slices.Contains(g.MustHold, name) })
	switch {
	case g.known().Verdict != checker.Unsafe:
	case isExpected || g.settings.GatesLiveness && !g.settings.Quick:
		s := g.settings
		s.Quick, s.Selected, s.Headline = false, false, false // it must get past the known violation
		return g.searchLiveness(ctx, s, report.Required)
	case g.settings.GatesLiveness: // a baseline that stores these properties asks again, without Quick
		g.doubtLiveness(&checker.Limit{Kind: checker.LimitBudget, Depth: -1})
	}
	return nil
}

// confirmSafeLiveness is [generalization.confirmLiveness] for a result that would otherwise be SAFE.
func (g *generalization) confirmSafeLiveness(ctx context.Context) error {
	s, need := g.settings, report.Required
	isUngatedCell := s.InTable && !s.GatesLiveness
	if isUngatedCell {
		s.MaxStates = cmp.Or(g.givenStates(), budget.MoreClients.Cell.States)
		need = report.BestEffort
	}
	if err := g.searchLiveness(ctx, s, need); err != nil {
		return err
	}

	// An exact check warns of what one more client does. Here that client is part of the request.
	extra := max(g.check.Clients(), plan.LivenessClients) + 1
	if isUngatedCell || extra > request.MostClients(&g.check.Request) || g.known().Verdict != checker.Safe {
		return nil
	}
	s.MaxStates = budget.ExtraClient.States
	return g.searchLivenessWith(ctx, extra, s, report.BestEffort)
}

// searchLiveness searches two and three clients, as far as the request includes those sizes.
func (g *generalization) searchLiveness(ctx context.Context, s plan.Settings, need report.Need) error {
	for n := 2; n <= min(plan.LivenessClients, request.MostClients(&g.check.Request)); n++ {
		if n == g.check.Clients() || g.livenessGoals() == nil {
			continue
		}
		if err := g.searchLivenessWith(ctx, n, s, need); err != nil {
			return err
		}
	}
	return nil
}

// searchLivenessWith decides with n clients whether the lock can get stuck. Unless the search is
// required, it may give up at its limit on states.
func (g *generalization) searchLivenessWith(ctx context.Context, n int, s plan.Settings, need report.Need) (err error) {
	goals := g.livenessGoals()
	decides := func(res *checker.Result) bool {
		isUndecided := func(name string) bool { return res.Decision(name) == checker.Undecided }
		return res != nil && !slices.ContainsFunc(goals, isUndecided)
	}

	res := g.exact[n]
	if !decides(res) {
		res, err = g.search(ctx, n, s)
		if res == nil && need == report.Required {
			g.doubtLiveness(report.Undecided(fmt.Sprintf("the model does not work with %d clients", n)))
		}
		if res == nil {
			return err
		}
		g.addSearch(res, n)
	}

	found := res
	switch {
	case slices.ContainsFunc(goals, found.Violates):
		g.showStuck(res, n)
	case decides(res):
		g.proof.LivenessClients = max(g.proof.LivenessClients, n)
		g.searched = max(g.searched, n)
	case need == report.BestEffort && res.TooLarge():
	default:
		g.doubtLiveness(cmp.Or(res.Limit, report.Undecided("the search with more clients did not finish")))
	}
	return nil
}

// showStuck makes a result in which n clients get stuck part of the answer, even beside a more severe
// violation with the default number. All traces of a result have one size, so it must show that one too.
func (g *generalization) showStuck(res *checker.Result, n int) {
	found := res
	own := g.Own.Violated()
	isMissing := func(name string) bool { return !found.Violates(name) }
	switch {
	case len(own) == 0: // addSearch has recorded it
	case slices.ContainsFunc(own, isMissing):
		g.doubtLiveness(report.Undecided("it can get stuck with more clients"))
	default:
		g.Own = awaitingProof(res)
		g.sizes[g.Own] = n
	}
}

// doubtLiveness makes the properties about getting stuck undecided, because of a limit.
func (g *generalization) doubtLiveness(limit *checker.Limit) {
	for i, q := range g.Own.Properties {
		if isLiveness(q) && q.Decision == checker.Holds {
			g.Own.Properties[i].Decision = checker.Undecided
		}
	}
	g.unconfirmed = limit
}
