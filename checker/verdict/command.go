package verdict

import (
	"context"
	"maps"
	"slices"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
)

// Advice leaves a request's defaults as they are, whereas a check does not. So a command that advice
// prints as SAFE has to state what it assumed.

// Assumptions returns, by flag, the defaults that a request must state if a SAFE of its searches is to
// have no gap. Finding out whether the job's time is one of them takes a short search.
func Assumptions(ctx context.Context, p *plan.Plan) map[string]string {
	config := &p.Config
	assumed := caveat.WeakeningParams(config)
	if !caveat.AssumesJobTime(config) {
		return assumed
	}
	if job, _ := searchLongJob(ctx, p, promise{all: true}); job.gaps != nil { // the check itself reports any error
		_, time := p.LeaseAndJobTime()
		assumed = subject.Merged(assumed, map[string]string{request.JobTimeFlag: time})
	}
	return assumed
}

// WithAssumptions returns a variation of the plan's request with its [Assumptions], and without
// the flags that it would have to use.
func WithAssumptions(p *plan.Plan, req request.Request) request.Request {
	givesLease := req.Params[p.FlagOf("lease")] != ""
	mayHaveGap := req.Timed || givesLease || request.HasSizedFault(&req) || caveat.MayHaveRequestGap(&p.Config, &req)
	if !mayHaveGap { // planning costs more than a small check
		return req
	}
	trial := req
	trial.Progress = nil
	trial.Workers = p.Request.Workers
	q, err := Plan(p.Target, trial)
	if err != nil {
		return req
	}

	unused := caveat.UnusedFlags(&q.Config)
	req.Params = subject.Merged(req.Params, Assumptions(context.Background(), q))
	maps.DeleteFunc(req.Params, func(flag, _ string) bool { return slices.Contains(unused, flag) })
	return req
}

// RequirementsCommand returns the arguments of the "lockcheck check" that confirms recommended settings.
func RequirementsCommand(p *plan.Plan) string {
	req := p.Typed
	req.Limits = request.Limits{}

	// The recommendation assumed no other faults, so check must not add its default ones.
	namesFaults := req.Faults != "" || subject.SingleFaults(&req) != nil
	impliesNoFaults := req.HasRequirements() && len(req.Properties) == 0 && len(req.Invariants) == 0
	if !namesFaults && !impliesNoFaults {
		req.Faults = "none"
	}
	req.Timed = req.Faults != "" // otherwise --pause, --delay or a requirement implies it
	return p.CommandFor(WithAssumptions(p, req))
}

// CommandToPass is [plan.Plan.CommandWith] for a check that advice has found SAFE.
func CommandToPass(r *plan.Plan, params map[string]string, asFencing bool, properties ...string) string {
	return CommandOf(r, WithAssumptions(r, r.RequestWith(params, properties)), asFencing)
}

// CommandOf is [plan.Plan.CommandFor], but with asFencing it writes the request's guard as --fencing.
func CommandOf(r *plan.Plan, req request.Request, asFencing bool) string {
	if !asFencing {
		return r.CommandFor(req)
	}
	delete(req.Params, r.Target.FlagOf("guard"))
	return r.CommandFor(req) + " --fencing"
}
