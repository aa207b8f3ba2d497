package verify

import (
	"context"
	"maps"
	"slices"

	"lockcheck/checker/request"
	"lockcheck/checker/verify/internal/advice/limits"
	"lockcheck/checker/verify/internal/caveat"
	"lockcheck/checker/verify/internal/subject"
)

// Advice takes a request's defaults on trust, whereas a check does not. So a command that advice
// prints as SAFE has to state what it assumed.

// Assumptions returns, by flag, the defaults that a request must state if a SAFE of its searches is to
// have no gap. Finding out whether the job's time is one of them takes a short search.
func (p *Plan) Assumptions(ctx context.Context) map[string]string {
	config := p.config()
	assumed := caveat.WeakeningParams(config)
	if !caveat.AssumesJobTime(config) {
		return assumed
	}
	if job, _ := limits.TryLongJob(ctx, p.subject(), nil); job.Breaks { // the check itself reports any error
		_, time := p.LeaseAndJobTime()
		assumed = subject.Merged(assumed, map[string]string{request.JobTimeFlag: time})
	}
	return assumed
}

// withAssumptions returns a variation of the plan's request with its [Plan.Assumptions], and without
// the flags that it would have to use.
func (p *Plan) withAssumptions(req request.Request) request.Request {
	mayHaveGap := req.Timed || request.HasSizedFault(&req) || caveat.MayHaveRequestGap(p.config(), &req)
	if !mayHaveGap { // planning costs more than a small check
		return req
	}
	trial := req
	trial.Progress = nil
	trial.Workers = p.Request.Workers
	q, err := p.Target.planAgain(trial, nil)
	if err != nil {
		return req
	}

	unused := caveat.UnusedFlags(q.config())
	req.Params = subject.Merged(req.Params, q.Assumptions(context.Background()))
	maps.DeleteFunc(req.Params, func(flag, _ string) bool { return slices.Contains(unused, flag) })
	return req
}
