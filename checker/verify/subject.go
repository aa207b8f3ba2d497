package verify

import (
	"sync"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/internal/advice/availability"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/subject/probe"
	"lockcheck/checker/verify/internal/verdict/proof"
)

// runner implements [subject.Runner], by which an analysis asks for another check. Its methods are in
// runner.go, because they use the later stages.
type runner struct{ *Plan }

// subject returns the plan as a check that the analyses can vary and search without importing verify.
func (p *Plan) subject() subject.Check {
	config := p.config()
	config.Progress = p.showProgress()
	return subject.Check{Config: config, Runner: runner{p}}
}

// planOf is the inverse of [Plan.subject].
func planOf(c subject.Check) *Plan { return c.Runner.(runner).Plan }

// showProgress returns a function that passes a search's progress to the request's callback, one
// call at a time for all relatives. It returns nil if the request has no callback.
func (p *Plan) showProgress() func(s checker.Progress, task string) {
	show := p.Request.Progress
	if show == nil {
		return nil
	}

	shared := p.relatives
	hint := p.proofHint()
	return func(s checker.Progress, task string) {
		shared.progress.Lock()
		defer shared.progress.Unlock()
		show(Progress{Progress: s, Task: task, Known: shared.known, Hint: hint(s.States)})
	}
}

// proofHint returns a function that gives the [Progress.Hint] of the plan's own search, by its size so far.
func (p *Plan) proofHint() func(states int64) string {
	// By then a search has cost far more than finding out whether a proof supports its model.
	long := int64(300_000)
	if p.Request.Timed {
		long /= probe.ZoneCost
	}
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
	flag := p.Target.clientsFlag()
	if p.label != "" || p.Request.Prove || !p.exceedsDefault(flag) {
		return false
	}
	req := p.meaning.Typed
	req.Params = subject.Merged(req.Params, map[string]string{flag: request.Any})
	q, err := p.Target.planAgain(req, nil)
	return err == nil && q.supportsProof()
}

// supportsProofWith is [Plan.supportsProof] with other parameters.
func (p *Plan) supportsProofWith(params map[string]string) bool {
	q, err := p.with(subject.Change{Params: params})
	return err == nil && q.supportsProof()
}

// supportsProof reports whether nothing rules out a proof for any number of clients, without searching.
func (p *Plan) supportsProof() bool {
	if !proof.VariesClients(p.Model, p.Target.clientsFlag()) {
		return false
	}
	if p.Request.Timed || p.givesDurations() {
		p = p.ForAllDurations()
	}
	return p != nil && proof.Obstacle(p.subject()) == ""
}

// ProofObstacle names the construct that rules out the requested proof, without
// searching. [Plan.Check] can then still find a counterexample. It returns "" if
// there is no such construct, or no proof is requested.
func (p *Plan) ProofObstacle() string {
	if !p.Request.Prove {
		return ""
	}
	return proof.Obstacle(p.subject())
}

// PlanOf returns the plan whose model a report of [Plan.Check] shows. That is p, unless the
// report is about the request's Outage or MaxFailover, or is a timed UNSAFE for an untimed request.
func (p *Plan) PlanOf(r *report.Report) *Plan {
	if !p.Request.HasRequirements() || p.hasModelOf(r) {
		return p.searcher(r.Result)
	}
	if takeover := p.takeoverPlanOf(r); takeover != nil {
		return takeover
	}
	if loop, ok := availability.LoopOf(p.subject(), r); ok {
		return planOf(loop)
	}
	return p
}

// hasModelOf reports whether r shows the plan's model. A report about an outage or a failover time
// shows a model of the client's renewal or retry loop instead, or the user's model with an observer.
func (p *Plan) hasModelOf(r *report.Report) bool {
	return r.Model.SHA256 == p.checksum() && !p.showsMissedTakeover(r)
}

// TracePlan returns the plan on whose model the traces of res run. That is p,
// unless res refutes a proof and so has its own number of clients.
func (p *Plan) TracePlan(res *checker.Result) (*Plan, error) {
	if answersAnyClients(res) {
		return p.exactPlan(res), nil
	}
	if res.Proof == nil || res.Verdict != checker.Unsafe {
		return p, nil
	}
	q, err := proof.WithClients(p.subject(), res.Proof.Clients, false)
	if err != nil {
		return nil, err
	}
	return planOf(q), nil
}
