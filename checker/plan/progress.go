package plan

import (
	"cmp"
	"fmt"
	"sync"

	"lockcheck/checker"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
)

// ShowProgress returns a function that passes a search's progress to the request's callback, one
// call at a time for all relatives. It returns nil if the request has no callback.
func (p *Plan) ShowProgress() func(s checker.Progress, task string) {
	show := p.Request.Progress
	if show == nil {
		return nil
	}

	shared := p.relatives
	hint := p.proofHint()
	return func(s checker.Progress, task string) {
		shared.progress.Lock()
		defer shared.progress.Unlock()
		show(request.Progress{Progress: s, Task: task, Known: shared.known, Hint: cmp.Or(pollHint(s), hint(s.States))})
	}
}

// pollHint returns the [request.Progress.Hint] of a search that must follow every round of a poll, or "".
func pollHint(s checker.Progress) string {
	if s.SlowPoll == "" {
		return ""
	}
	return fmt.Sprintf("This is slow: it follows each round of rule %q; a longer interval is faster", s.SlowPoll)
}

// proofHint returns a function that gives the [request.Progress.Hint] of the plan's own search, by its size so far.
func (p *Plan) proofHint() func(states int64) string {
	// By then a search has cost far more than finding out whether a proof supports its model.
	long := budget.Scaled(300_000).For(p.Request.Timed)
	supported := sync.OnceValue(p.supportsAnyClients)
	return func(states int64) string {
		if states < long || !supported() {
			return ""
		}
		return "--clients any tries a proof for every number of clients, which is often faster"
	}
}

// supportsAnyClients reports whether a user's request has more clients than the default, and a proof could replace it.
func (p *Plan) supportsAnyClients() bool {
	flag := p.Target.ClientsFlag()
	if p.label != "" || p.Request.Prove || !p.ExceedsDefault(flag) {
		return false
	}
	req := p.Typed
	req.Params = subject.Merged(req.Params, map[string]string{flag: request.Any})
	q, err := p.Target.Plan(req)
	return err == nil && q.supportsProof()
}

// SupportsProofWith is [Plan.supportsProof] with other parameters.
func (p *Plan) SupportsProofWith(params map[string]string) bool {
	q, err := p.With(Change{Params: params})
	return err == nil && q.supportsProof()
}

// supportsProof reports whether nothing rules out a proof for any number of clients, without searching.
func (p *Plan) supportsProof() bool {
	if !subject.VariesClients(p.Model, p.Target.ClientsFlag()) {
		return false
	}
	if p.Request.Timed || p.GivesDurations() {
		p = p.ForAllDurations()
	}
	return p != nil && ProofObstacle(p) == ""
}

// ProofObstacle names the construct that rules out the requested proof, without
// searching. [verdict.Check] can then still find a counterexample. It returns "" if
// there is no such construct, or no proof is requested.
func (p *Plan) ProofObstacle() string {
	if !p.Request.Prove {
		return ""
	}
	return ProofObstacle(p)
}
