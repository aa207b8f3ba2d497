package verify

import (
	"cmp"
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
)

// With many faults, a search may stop at a lesser harm long before it reaches the data loss that
// one of them causes alone. This file looks for that loss.

// singleFaultStates limits the search under one fault, unless the request has a limit.
const singleFaultStates = 2_000_000

// withSingleFaults returns own with the data loss that one of the plan's faults shows, if any.
// maxStates is the limit of the search that gave own.
func (p *Plan) withSingleFaults(ctx context.Context, own *checker.Result, maxStates int64) (*checker.Result, error) {
	undecided := undecidedDataLoss(own)
	if undecided == nil || !p.triesSingleFaults(own) {
		return own, nil
	}

	states := int64(singleFaultStates)
	if p.Request.Timed {
		states = unaskedZones
	}
	effort := subject.Effort{States: cmp.Or(maxStates, states), First: true}

	for _, fault := range p.singleFaults() {
		change := subject.WithFaults(p.config(), fault)
		change.Task = "--faults " + fault
		change.Properties = undecided
		change.Advisory = true // only a violation counts, and that is replayed
		q, err := p.subject().With(change)
		if err != nil {
			continue
		}
		found, err := q.Search(ctx, effort)
		if probe.Bug(err) != nil {
			return nil, err
		}
		if err != nil {
			continue
		}

		e := p.evidence(own)
		e.Further = []report.Finding{{Result: p.replayed(own, found, fault), Runs: report.FewerRuns}}
		res, source := report.Decide(e)
		if source >= 0 {
			return res, nil
		}
		if !report.Reproducible(found) { // so that no cache keeps the result
			res.Limit = &checker.Limit{Kind: found.Limit.Kind, Value: found.Limit.Value, Depth: own.Limit.Depth}
			return res, nil
		}
	}
	return own, nil
}

// undecidedDataLoss returns the undecided properties about lost data, or nil if one is violated already.
func undecidedDataLoss(res *checker.Result) (undecided []string) {
	for _, q := range res.Properties {
		switch {
		case !words.LosesData(q.Name):
		case q.Decision == checker.Violated:
			return nil
		case q.Decision == checker.Undecided:
			undecided = append(undecided, q.Name)
		}
	}
	return undecided
}

// triesSingleFaults reports whether a search stopped at a size, so that one with fewer faults may get
// further. A check that has found no violation within the user's --max-states stays INCOMPLETE, which
// a suite may expect.
func (p *Plan) triesSingleFaults(own *checker.Result) bool {
	req := &p.Request
	wantsShortest := req.AllShortest || req.Next > 0
	if req.Prove || req.Fair || wantsShortest {
		return false
	}
	ownSearchStopped := own.Limit != nil && own.Durations == checker.DurationsIgnored
	if !ownSearchStopped {
		return false
	}

	if req.Headline { // a table follows up on a cell that stopped by itself
		return probe.TooLarge(own)
	}
	return own.Verdict == checker.Unsafe && (probe.TooLarge(own) || own.Limit.Kind == checker.LimitBudget)
}

// replayed returns own with a data loss that was found under one fault. It returns nil if there is
// none, or if that is no run of the plan: in a timed check, another fault's deadline can rule it out.
func (p *Plan) replayed(own, found *checker.Result, fault string) *checker.Result {
	for _, loss := range found.Properties {
		i := slices.IndexFunc(own.Properties, func(q checker.PropertyResult) bool { return q.Name == loss.Name })
		if i < 0 || loss.Decision != checker.Violated || !words.LosesData(loss.Name) {
			continue
		}
		evaluator := p.NewJudge()
		trace, err := evaluator.Again(evaluator.Row(loss.Name), loss.Trace, p.Settings.Delay)
		if err != nil {
			continue
		}

		loss.Trace = trace
		loss.FoundWith = fault
		res := new(*own)
		res.Verdict = checker.Unsafe
		res.Properties = slices.Clone(own.Properties)
		res.Properties[i] = loss
		return res
	}
	return nil
}
