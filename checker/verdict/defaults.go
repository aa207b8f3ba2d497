package verdict

import (
	"context"

	"lockcheck/checker"
	"lockcheck/checker/internal/caveat"
	"lockcheck/checker/internal/limits"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/takeover"
)

// This file has the searches behind the defaults of a request. [SearchDefaults] says what follows from them.

// unstatedDefaults returns the defaults that may hide a violation from the plan, whether or not it trusts them.
func unstatedDefaults(p *plan.Plan) (all request.Trust) {
	check := p
	if hidesThirdClient(check) {
		all |= request.TrustClients
	}
	if hidesFencedReads(check) {
		all |= request.TrustWorkload
	}
	if takeover.HidesStuckLock(check) {
		all |= request.TrustProperties
	}
	if caveat.AssumesJobTime(&check.Config) {
		all |= request.TrustJobTime
	}
	return all
}

// defaultsToTry returns those of [unstatedDefaults] that the request does not trust.
func defaultsToTry(p *plan.Plan) request.Trust {
	if p.Request.Trusts&request.TrustDefaults == request.TrustDefaults {
		return 0
	}
	return unstatedDefaults(p) &^ p.Request.Trusts
}

// hasUntriedDefaults returns [report.Report.HasUntriedDefaults].
func hasUntriedDefaults(p *plan.Plan) bool {
	trusted := p.Request.Trusts
	return trusted != 0 && trusted != request.TrustRequest && unstatedDefaults(p)&trusted != 0
}

// TriesThirdClient reports whether the plan's verdict includes a short search with three clients.
func TriesThirdClient(p *plan.Plan) bool { return defaultsToTry(p)&request.TrustClients != 0 }

func searchBehind(ctx context.Context, p *plan.Plan, assumed request.Trust, promise Promise) (*checker.Result, error) {
	check := p
	switch assumed {
	case request.TrustClients:
		return withThirdClient(ctx, check, promise == nil)
	case request.TrustWorkload:
		return withFencedReads(ctx, check)
	}
	return takeover.StuckLock(ctx, check), nil
}

func tryLongJob(ctx context.Context, p *plan.Plan, promise Promise) ([]checker.Gap, *checker.Limit, error) {
	job, err := limits.TryLongJob(ctx, p, promise)
	if !job.Breaks {
		return nil, job.Limit, err
	}
	return []checker.Gap{caveat.JobGap(job.Bound)}, nil, err
}
