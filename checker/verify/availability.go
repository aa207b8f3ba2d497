package verify

import (
	"context"
	"errors"
	"time"

	"lockcheck/checker/internal/availability"
	"lockcheck/checker/report"
)

// Outage requires that the holder keeps the lock through an outage of the store of length d.
func Outage(d time.Duration) Option {
	return func(r *Request) { r.Outage = d.String() }
}

// MaxFailover requires that a waiting client takes over within d of the holder's death.
func MaxFailover(d time.Duration) Option {
	return func(r *Request) { r.MaxFailover = d.String() }
}

// HasRequirements reports whether the request sets Outage or MaxFailover.
func (r *Request) HasRequirements() bool { return r.Outage != "" || r.MaxFailover != "" }

// refuseRequirements is the error of an analysis that would ignore Outage and MaxFailover.
func (r *Request) refuseRequirements(analysis string) error {
	if !r.HasRequirements() {
		return nil
	}
	return &RequestError{Flag: "outage", Err: errors.New("--outage and --max-failover cannot be combined with " + analysis)}
}

// PlanOf returns the plan whose model a report of [Plan.Check] shows. That is p, unless the
// report is about the request's Outage or MaxFailover.
func (p *Plan) PlanOf(r *report.Report) *Plan {
	if p.Request.HasRequirements() && r.Model.SHA256 != p.checksum() {
		if loop, ok := availability.LoopOf(p.subject(), r); ok {
			return planOf(loop)
		}
	}
	return p
}

// checkRequirements is [Plan.Check] for a request with Outage or MaxFailover.
func checkRequirements(ctx context.Context, p *Plan) (r *report.Report, err error) {
	if req := p.Request; req.Timed || req.Fair || req.Faults != "" || len(req.Properties)+len(req.Invariants) > 0 {
		safety := *p
		safety.Request.Outage, safety.Request.MaxFailover = "", ""
		if req.MaxFailover != "" { // so they are not ignored
			safety.Request.LoopOptions = nil
		}
		if r, err = safety.Check(ctx); err != nil {
			return nil, err
		}
	}
	return availability.Check(ctx, p.subject(), r)
}
