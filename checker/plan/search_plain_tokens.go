package plan

import (
	"context"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/request"
	"lockcheck/model"
)

// runWithPlainTokens is the only search of a plan with plain tokens. Its result is UNSAFE, and nothing holds in it.
//
// A token that does not rise, or a counter that goes back, breaks the rules of an ordinal type. Such a
// model is searched again with that type as the plain range that it declares. The range's bound can fake
// a bug or hide one, so that search gives only counterexamples that stay below it, and proves nothing.
func (s search) runWithPlainTokens(ctx context.Context) (*checker.Result, error) {
	p := s.plan
	states := budget.PlainTokens.Unless(s.MaxStates).For(p.Request.Timed)

	// A lesser violation, or one that does not count, must not end the search.
	limits := request.Limits{Headline: true, MaxStates: states, MaxDepth: s.MaxDepth, Timeout: s.Timeout}
	limits.Workers, limits.Memory, limits.InMemory = s.Workers, s.Memory, s.InMemory

	safety := *p
	safety.Request.Prove = false
	safety.fairness = nil
	res, err := safety.search(Settings{Limits: limits, Task: "plain tokens"}).runOnCheapestProgram(ctx)
	if err != nil {
		return nil, err
	}

	violated := false
	for i, q := range res.Properties {
		if q.Decision == checker.Violated && p.Trusts(&q) {
			violated = true
		} else {
			res.Properties[i] = checker.PropertyResult{Name: q.Name, Kind: q.Kind, Decision: checker.Undecided}
		}
	}
	if !violated {
		return nil, p.brokenTokens(res.Limit)
	}
	res.PlainTypes = p.Target.loaded.Plain
	res.PlainCause = p.Target.tokenFault.place
	res.PlainCounter = p.Target.tokenFault.counter
	if !res.CutShort() {
		res.Limit = &checker.Limit{Kind: checker.LimitTokens, Value: strings.Join(res.PlainTypes, ", "), Depth: -1}
	}
	return res, nil
}

// brokenTokens returns the error of a search with plain tokens that has found nothing. limit may be nil.
func (p *Plan) brokenTokens(limit *checker.Limit) error {
	err := &BrokenTokensError{p.Target.tokenError}
	if limit == nil || limit.Kind == checker.LimitBudget { // that follows a violation which does not count
		return err
	}
	return &unfinishedError{err, limit}
}

// Trusts reports whether the outcome of a run, a violation or nil, is also that of the user's model. With
// plain tokens, that takes a violated invariant, and a run that owes nothing to the bound of their range.
func (p *Plan) Trusts(violation *checker.PropertyResult) bool {
	if p.Target.loaded.Plain == nil {
		return true
	}
	if violation == nil || violation.Kind != property.Invariant {
		return false
	}

	tops := map[string]int64{}
	for _, d := range p.Target.lock().PlainDecls(p.Model) {
		tops[d.Name] = d.Type.Hi
	}
	isTop := func(v model.Var) bool {
		top, isToken := tops[v.Type.Name]
		return isToken && v.Val().Int >= top
	}
	reachesTop := func(step checker.Step) bool { return slices.ContainsFunc(step.State.Vars, isTop) }
	staysBelow := !slices.ContainsFunc(violation.Trace.Start.Vars, isTop) && !slices.ContainsFunc(violation.Trace.Steps, reachesTop)
	return staysBelow && p.recursWithHigherBound(violation)
}

// recursWithHigherBound replays a violation with twice the range. A token can stop or wrap short of the
// top, as with `if v + 2 <= TOP`.
func (p *Plan) recursWithHigherBound(violation *checker.PropertyResult) bool {
	wider, err := p.With(Change{Extend: p.Target.doubleBounds})
	if err != nil { // the model allows no other bound
		return true
	}
	judge := wider.NewJudge()
	_, err = judge.Again(judge.Row(violation.Name), violation.Trace, wider.Settings.Delay)
	return err == nil
}
