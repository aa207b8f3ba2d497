package plan

import (
	"cmp"
	"slices"

	"lockcheck/checker/plan/internal/resolve"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// Claim returns the claim that the check, with some durations replaced, violates or satisfies a
// property. Without a property it is about the verdict.
func (c *Plan) Claim(property string, violated bool, durations map[string]string) report.Claim {
	return report.Claim{Command: c.CommandWith(durations), Property: property, Violated: violated}
}

// Command repeats the request as the user made it. What has changed in p.Request since is
// the front end's doing, or follows from the request.
func (p *Plan) Command() string { return p.CommandFor(p.Typed) }

// CommandFor returns the command-line arguments that apply req to the plan's target.
func (p *Plan) CommandFor(req request.Request) string {
	return req.Command(cmp.Or(p.Target.Argument, p.Target.Name))
}

// CommandWith returns the arguments of the check that verifies a repair or a claim: the user's
// request with further parameters, and with other properties if any are given.
func (r *Plan) CommandWith(params map[string]string, properties ...string) string {
	return r.CommandFor(r.RequestWith(params, properties))
}

// RequestWith returns the request of [Plan.CommandWith].
func (r *Plan) RequestWith(params map[string]string, properties []string) request.Request {
	req := r.Typed
	req.Limits = request.Limits{} // advice has limits of its own
	req.AnyClients = ""
	if properties != nil {
		r.selectOnly(&req, properties)
	}

	// A repair is about safety. Without the requirements, the check that they implied needs its flags.
	request.DropRequirements(&req)
	if r.Implied {
		request.SelectImpliedCheck(&req)
	}

	r.OverrideParams(&req, params)
	if params[r.Target.FlagOf("guard")] != "" {
		req.NoFencing = false
	}

	// --pause sets --max-pause, and a command may not have both. The same goes for the other sizes.
	for _, fault := range request.SizedFaults(&req) {
		if *fault.Size == "" {
			continue
		}
		given := *fault.Size
		for _, flag := range subject.SizeFlags(r.Model, fault.Kind) {
			if size := req.Params[flag]; size != "" && size != given {
				*fault.Size = size
			}
			delete(req.Params, flag)
		}
	}
	return req
}

// selectOnly narrows a request to some of the plan's properties. One that --invariant has added has
// no name without that flag, and comes first with it.
func (p *Plan) selectOnly(req *request.Request, properties []string) {
	req.Properties, req.Invariants = nil, nil
	for _, name := range properties {
		if i := slices.Index(resolve.AddedInvariants(p.Model, &p.Request), name); i >= 0 {
			req.Invariants = append(req.Invariants, p.Request.Invariants[i])
		} else {
			req.Properties = append(req.Properties, name)
		}
	}
}

// ThresholdCommand returns the arguments of "lockcheck threshold" for the same lock and requirements.
func (p *Plan) ThresholdCommand() string {
	req := p.Typed
	req.Limits = request.Limits{}
	if !req.Timed { // threshold is timed, so these would mean something else
		req.Faults = ""
		req.Properties, req.Invariants = nil, nil
		req.Fair = false
		req.Deadlock = nil
	}
	req.Timed = false // threshold needs no flag for it
	return p.CommandFor(req)
}
