package plan

import (
	"slices"

	"lockcheck/checker"
)

// TracePlan returns the plan on whose model the traces of res run. That is p,
// unless res refutes a proof and so has its own number of clients.
func (p *Plan) TracePlan(res *checker.Result) (*Plan, error) {
	if AnswersAnyClients(res) {
		return p.ExactPlan(res), nil
	}
	if res.Proof == nil || res.Verdict != checker.Unsafe {
		return p, nil
	}
	q, err := withProofClients(p, res.Proof.Clients, false)
	if err != nil {
		return nil, err
	}
	return q, nil
}

// Restore rebuilds a stored result whose traces hold only their rule instances,
// times and loop. It fails if they are not counterexamples of p.
func (p *Plan) Restore(stored *checker.Result) (*checker.Result, error) {
	p, err := p.Searcher(stored).TracePlan(stored)
	if err != nil {
		return nil, err
	}
	res, judge := *stored, p.NewJudge()
	res.Properties = slices.Clone(res.Properties)
	for i, q := range res.Properties {
		if res.Varied != nil && q.Decision != checker.Violated { // it is a property of the user's own check
			continue
		}
		if q.Kind != checker.KindLeadsTo {
			err = judge.AgainAll(&checker.Result{Properties: res.Properties[i : i+1]}, p.Settings.Delay)
		} else if q.Decision == checker.Violated {
			res.Properties[i].Trace, err = p.fairness.confirmLoop(q.Name, q.Trace)
		}
		if err != nil {
			break
		}
	}
	return &res, err
}

// Replay returns a violation of another check with its trace in the plan's model. It reports false if that
// is no run of the plan. In a timed check, another fault's deadline can rule it out.
func (p *Plan) Replay(violation checker.PropertyResult) (_ checker.PropertyResult, isRun bool) {
	judge := p.NewJudge()
	row := judge.Row(violation.Name)
	if row < 0 {
		return violation, false
	}
	trace, err := judge.Again(row, violation.Trace, p.Settings.Delay)
	violation.Trace = trace
	return violation, err == nil
}

// ConfirmLoop returns a replayed trace that ends in a loop. It fails unless that is a weakly fair run which
// violates the named leads-to property.
func (p *Plan) ConfirmLoop(property string, t *checker.Trace) (*checker.Trace, error) {
	return p.fairness.confirmLoop(property, t)
}
