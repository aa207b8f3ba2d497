package verify

import (
	"context"

	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/advice/exposure"
)

// LossWithThirdClient runs the short search with which a gate looks for lost data that needs three
// clients. It returns the report of that loss, or nil if it finds none. It searches only if the plan has
// two clients by default, and its lock has a queue or is the user's own.
//
// If a timed plan has such a loss without its durations, the search goes on to the request's limits. If
// one of those, a signal or a lack of memory ends it, the report is that of the plan, with an INCOMPLETE result.
func (p *Plan) LossWithThirdClient(ctx context.Context) (*report.Report, error) {
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	return exposure.LossWithThirdClient(ctx, p.subject())
}

// TriesThirdClient reports whether [Plan.LossWithThirdClient] has anything to search.
func (p *Plan) TriesThirdClient() bool { return exposure.TriesThirdClient(p.subject()) }
