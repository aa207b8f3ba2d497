package verify

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/timed"
	"lockcheck/checker/verify/internal/advice/availability"
	"lockcheck/checker/verify/internal/caveat"
)

// Outage requires that the holder keeps the lock through an outage of the store of length d.
func Outage(d time.Duration) Option {
	return func(r *Request) { r.Outage = d.String() }
}

// OutageKind selects what happens to calls during the [Outage]: one of [report.OutageKinds],
// or "all". Without it they fail at once, or hang until the outage ends.
func OutageKind(kind report.OutageKind) Option {
	return func(r *Request) { r.OutageKind = string(kind) }
}

// MaxFailover requires that a waiting client takes over within d of the holder's death.
func MaxFailover(d time.Duration) Option {
	return func(r *Request) { r.MaxFailover = d.String() }
}

// refuseRequirements returns an error if the request has an Outage or a MaxFailover, which the
// named analysis would ignore.
func refuseRequirements(r *Request, analysis string) error {
	if !r.HasRequirements() {
		return nil
	}
	return &RequestError{Flag: "outage", Err: errors.New("--outage and --max-failover cannot be combined with " + analysis)}
}

// PlanOf returns the plan whose model a report of [Plan.Check] shows. That is p, unless the
// report is about the request's Outage or MaxFailover, or is a timed UNSAFE for an untimed request.
func (p *Plan) PlanOf(r *report.Report) *Plan {
	if !p.Request.HasRequirements() || p.hasModelOf(r) {
		return p.searcher(r.Result)
	}
	if loop, ok := availability.LoopOf(p.subject(), r); ok {
		return planOf(loop)
	}
	return p
}

// hasModelOf reports whether r shows the plan's model. A report about an outage or a failover time
// shows a model of the client's renewal or retry loop instead.
func (p *Plan) hasModelOf(r *report.Report) bool { return r.Model.SHA256 == p.checksum() }

// applyRequirements turns a request with Outage or MaxFailover into its check of safety. A request
// such as "k8s --outage 60s" asks nothing about safety. It implies a check of its durations without
// any fault, because the default faults would break the lock whatever the outage does.
func (p *Plan) applyRequirements() error {
	req := &p.Request
	if !req.HasRequirements() || !p.modelsRequirements() { // availability.Validate refuses the latter
		return nil
	}

	named := req.Properties
	isRequirement := func(name string) bool { return availability.Decides(req, fold(name)) }
	req.Properties = slices.DeleteFunc(slices.Clone(named), isRequirement)

	namesSafetyProperty := len(req.Properties) > 0 || len(req.Invariants) > 0
	if namesSafetyProperty {
		return nil
	}
	asksAboutSafety := req.Timed || req.Fair || req.Faults != ""
	if asksAboutSafety && len(named) > 0 {
		err := fmt.Errorf("--property %s leaves nothing to check under the faults; omit one of them, or name a safety property too", named[0])
		return &RequestError{"property", named[0], err}
	}
	if asksAboutSafety {
		return nil
	}

	if req.Deadlock != nil && *req.Deadlock != checker.DeadlockOff {
		ignored := caveat.NoEffect("--deadlock "+req.Deadlock.String(), "without --faults")
		req.Caveats = append(slices.Clip(req.Caveats), ignored)
	}
	p.implied = true
	selectImpliedCheck(req)
	return nil
}

// modelsRequirements reports whether the request's requirements can be checked. An outage needs a
// model of the client's loops. For a failover time, a declared takeover is enough.
func (p *Plan) modelsRequirements() bool {
	entry := p.Target.entry()
	if availability.HasLoops(entry.Name) {
		return true
	}
	return p.Request.Outage == "" && availability.Declares(entry, p.Model)
}

// selectImpliedCheck makes req a timed check without faults; see [Plan.applyRequirements].
func selectImpliedCheck(req *Request) {
	req.Timed = true
	req.Faults = "none"
	req.Deadlock = nil
}

// dropRequirements removes --outage, --outage-kind and --max-failover, which leaves what req asks
// about safety.
func dropRequirements(req *Request) {
	req.Outage, req.OutageKind = "", ""
	req.MaxFailover = ""
}

// checkRequirements is [Plan.Check] for a request with Outage or MaxFailover. It checks safety
// first, and then the requirements.
func checkRequirements(ctx context.Context, p *Plan) (*report.Report, error) {
	confirmed, err := availability.Confirm(ctx, p.subject())
	if err != nil {
		return nil, &RequestError{"max-failover", p.Request.MaxFailover, fmt.Errorf("--max-failover: %w", err)}
	}

	safety := *p
	dropRequirements(&safety.Request)
	if p.implied { // without faults, some covers cannot be reached
		safety.Request.Strict = false
	}
	r, err := safety.Check(ctx)
	switch {
	case p.implied && errors.Is(err, timed.ErrRange):
		// The durations are too far apart for a check that nobody asked for, which is no error of the user's.
		r = safety.Report()
		r.Result = &checker.Result{Verdict: checker.Incomplete}
	case err != nil:
		return nil, err
	}

	return availability.Check(ctx, p.subject(), r, confirmed)
}
