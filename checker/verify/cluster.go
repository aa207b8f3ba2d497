package verify

import (
	"context"
	"errors"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/verdict"
)

// CheckOn is [Plan.Check] with the search distributed over a cluster, whose
// storage takes the place of the run directory and belongs to this plan alone.
func (p *Plan) CheckOn(ctx context.Context, c checker.Cluster) (*report.Report, error) {
	if p.Request.Timed {
		return nil, &RequestError{Flag: "timing", Err: errors.New("a timed search cannot be distributed")}
	}
	if p.Request.Prove {
		return nil, &RequestError{Flag: "prove", Err: errors.New("a proof cannot be distributed")}
	}
	if err := p.RequireExactClients("a distributed search"); err != nil {
		return nil, err
	}
	if err := refuseRequirements(&p.Request, "a distributed search"); err != nil {
		return nil, err
	}

	s := verdict.Settings{Limits: p.Request.Limits, Cluster: c}
	s.RunDir, s.Resume = "", false
	r, err := p.check(ctx, s, verdict.WorstHarm)
	if err == nil && r.Alternatives != nil {
		r.Alternatives.RunDir = false // the cluster has its own checkpoints
	}
	return r, err
}
