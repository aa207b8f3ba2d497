package verdict

import (
	"context"
	"errors"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/bfs"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/timed"
	"lockcheck/checker/verdict/availability"
	"lockcheck/checker/verdict/describe"
)

// A Question says what a caller asks of a check. The zero value is what the command check asks.
type Question struct {
	// OnlyVerdict is for a caller that shows no result. The check then does not look for lost data behind a
	// lesser harm or a limit, its report may lack caveats, and it names no flag as the cause of a violation.
	OnlyVerdict bool
	// WithoutJobTime leaves the job as short as the request has it, and does not ask how long it may take.
	// It is for a picture or an explanation, which show the request's own runs.
	WithoutJobTime bool
	// Cluster, unless it is nil, runs the check's own search. Its storage takes the place of the run directory,
	// and belongs to this plan alone.
	Cluster bfs.Cluster
}

func (q Question) extent() Extent {
	if q.OnlyVerdict {
		return FirstHarm
	}
	return WorstHarm
}

// Check runs every search that a verdict needs, and returns it with a shortest counterexample for each
// violated property. It is SAFE only if all of these hold, as far as the request asks for them:
//
//   - The check's own search is complete, and violates nothing.
//   - The properties also hold with the durations; see [durations.Hold]. Only the search with a model's own
//     defaults may give up, and the result then says so.
//   - A proof extends the invariants to any number of clients; see [generalization].
//   - Exact searches with up to three clients do not get stuck; see [generalization.confirmLiveness].
//     Only that of a cell on which no gate depends may give up.
//   - Those searches have tested what the user asked, so there is no [checker.Gap].
//   - No default hides a violation; see [searchDefaults].
//
// If the durations or a default break the lock, the report is that of the check with the violation.
// [advice.Complete] is a separate step, so that a caller can show the verdict first.
func Check(ctx context.Context, p *plan.Plan, q Question) (Final, error) {
	s, err := settingsFor(p, q)
	if err != nil {
		return Final{}, err
	}
	ctx, cancel := plan.WithTimeout(ctx, p.Request.Timeout)
	defer cancel()

	if p.Request.HasRequirements() {
		return checkRequirements(ctx, p, q)
	}
	d, err := decideSafety(ctx, p, s, q)
	if err != nil {
		return Final{}, err
	}

	r := d.describe(ctx)
	if q.Cluster != nil && r.Alternatives != nil {
		r.Alternatives.RunDir = false // the cluster has its own checkpoints
	}
	return finish(r, d.gaps), nil
}

// settingsFor returns the settings of a check's own search, or says why it cannot run.
func settingsFor(p *plan.Plan, q Question) (plan.Settings, error) {
	s := plan.Settings{Limits: p.Request.Limits}
	if q.Cluster != nil {
		if err := refuseCluster(p); err != nil {
			return s, err
		}
		s.Cluster = q.Cluster
		s.RunDir, s.Resume = "", false
	}
	return s, validate(p)
}

// validate checks the request again, because a front end may have changed it.
func validate(p *plan.Plan) error {
	if err := request.Validate(&p.Request); err != nil {
		return err
	}
	if p.Request.Unsettled != nil {
		return &checker.InternalError{Model: p.Name, Reason: "the doubts about its config files are not settled"}
	}
	return nil
}

func refuseCluster(p *plan.Plan) error {
	if p.Request.Timed {
		return &request.RequestError{Flag: "timing", Err: errors.New("a timed search cannot be distributed")}
	}
	if p.Request.Prove {
		return &request.RequestError{Flag: "prove", Err: errors.New("a proof cannot be distributed")}
	}
	if err := p.RequireExactClients("a distributed search"); err != nil {
		return err
	}
	return request.RefuseRequirements(&p.Request, "a distributed search")
}

// decideSafety runs the searches of a request without requirements.
func decideSafety(ctx context.Context, p *plan.Plan, s plan.Settings, q Question) (draft, error) {
	d, err := searchAsGiven(ctx, p, s, q.extent())
	if err != nil {
		return d, err
	}
	return holdToQuestion(ctx, d, q)
}

// checkRequirements is [Check] for a request with Outage or MaxFailover. A check of availability alone asks
// nothing about safety, so neither a gap nor a default of that part can change its verdict.
func checkRequirements(ctx context.Context, p *plan.Plan, q Question) (Final, error) {
	var gaps []checker.Gap
	r, err := withRequirements(ctx, p, func(safety *plan.Plan, s plan.Settings) (d draft, err error) {
		if p.Implied {
			return searchAsGiven(ctx, safety, s, WorstHarm)
		}
		d, err = decideSafety(ctx, safety, s, Question{WithoutJobTime: q.WithoutJobTime})
		gaps = d.gaps
		return d, err
	})
	if err != nil {
		return Final{}, err
	}
	return finish(r, slices.Concat(p.Request.Gaps, gaps, caveat.TimeoutGap(&p.Config))), nil
}

// withRequirements has the safety of a plan decided first, and then decides its requirements.
func withRequirements(ctx context.Context, p *plan.Plan, decide func(*plan.Plan, plan.Settings) (draft, error)) (*report.Report, error) {
	if err := availability.Admit(p); err != nil { // the plan may be derived from the one that was admitted
		return nil, err
	}
	confirmed := availability.Confirm(ctx, p)

	safety := *p
	request.DropRequirements(&safety.Request)
	if p.Implied { // without faults, some covers cannot be reached
		safety.Request.Strict = false
	}

	var r *report.Report
	switch d, err := decide(&safety, plan.Settings{Limits: safety.Request.Limits}); {
	case p.Implied && errors.Is(err, timed.ErrRange):
		// The durations are too far apart for a check that nobody asked for, which is no error of the user's.
		r = describe.Request(&safety)
		r.Result = &checker.Result{Verdict: checker.Incomplete}
	case err != nil:
		return nil, err
	default:
		r = d.describe(ctx)
	}
	return availability.Check(ctx, p, r, confirmed)
}
