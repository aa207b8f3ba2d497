package verify

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/internal/advice/repair"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/subject/probe"
	"lockcheck/checker/verify/internal/verdict"
	"lockcheck/checker/verify/internal/verdict/proof"
)

// describeAnyClients returns the report of a request with AnyClients, which has the caveats of its exact search.
func (p *Plan) describeAnyClients(ctx context.Context, res *checker.Result) *report.Report {
	exact := *res
	exact.Proof = nil
	r := p.exactPlan(res).describe(ctx, &exact)
	r.Result = res
	r.Command = p.command()
	r.Clients = 0
	r.ExactSize = p.exactSize(res)
	if tried := verdict.ClientsTriedWithDefaults(p.forVerdict(), res); tried > 0 {
		addUntested(r, fmt.Sprintf("the proof ignores the model's durations, which were tried with at most %d clients.", tried))
	}
	if res.Verdict == checker.Unsafe {
		return r
	}

	for i, param := range r.Config.Params {
		if param.Flag == p.Target.clientsFlag() {
			r.Config.Params[i].Value = request.Any
		}
	}
	if r.Alternatives != nil {
		r.Alternatives.RunDir = false // a proof has no checkpoints
	}
	if res.Verdict == checker.Incomplete && res.Proof.Clients >= p.clients() && res.AwaitsProof() {
		r.Alternatives = &report.Alternatives{Exact: p.exactCommand(res.Proof.Clients)}
	}
	return r
}

// exactSize returns the [report.Report.ExactSize] of a result.
func (p *Plan) exactSize(res *checker.Result) string {
	flag := p.Target.clientsFlag()
	exact := p.exactPlan(res)
	if flag == "" || exact.Target.resized {
		return ""
	}
	clients := max(p.clients(), exact.clients())
	return fmt.Sprintf("--%s %d", flag, clients)
}

// exactCommand returns the arguments of the request's check for n clients, or for the model's own
// number if it has no parameter for that.
func (p *Plan) exactCommand(n int) string {
	req := p.asked
	req.AnyClients = ""
	req.Limits = Limits{}
	if flag := p.Target.clientsFlag(); flag != "" {
		_, most := proof.Range(p.Target.Peek(), flag)
		p.overrideParams(&req, map[string]string{flag: strconv.Itoa(min(n, most))})
	}
	return p.commandFor(req)
}

// noteAdviceSize says that the advice in e, which may be nil, was found with p's number of clients
// although more were asked for. The command that verifies its fix gets the number that was asked, if a
// proof supports the repaired lock.
func (p *Plan) noteAdviceSize(e *report.Exposure, asked string) {
	if e == nil || asked == "" {
		return
	}
	flag := cmp.Or(p.Target.clientsFlag(), "clients")
	if flags := strings.Fields(e.Size); !slices.Contains(flags, "--"+flag) && p.clients() > 0 {
		e.Size = strings.Join(slices.Insert(flags, 0, "--"+flag, strconv.Itoa(p.clients())), " ")
	}

	switch {
	case e.Fix == nil:
	case p.supportsProofWith(e.Fix.Params):
		full := *p
		full.asked.Params = subject.Merged(p.asked.Params, map[string]string{flag: asked})
		e.Fix.FullSizeCommand = repair.Command(full.subject(), e.Fix)
	case p.clients() == 1: // a fix must work among rivals
		e.Fix.FullSizeCommand = ""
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
	req := p.asked
	req.Params = subject.Merged(req.Params, map[string]string{flag: request.Any})
	q, err := p.Target.Plan(req)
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
