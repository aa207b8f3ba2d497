package describe

import (
	"cmp"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
)

// alternatives says what a user can do about a search that ran out of states, memory or time, or
// was interrupted. It returns nil for any other result. It plans each suggestion, but runs no search.
func alternatives(p *plan.Plan, res *checker.Result) *report.Alternatives {
	if !endedAtResourceLimit(res) || p.Request.Prove {
		return nil
	}
	req := unlimited(p)
	alternatives := &report.Alternatives{Smaller: smallerCommand(p, req), FewerClients: fewerClientsCommand(p, req)}

	// Checkpoints and proofs exist only for an untimed search of safety.
	needsTime := p.Request.Timed || req.HasRequirements() || res.Durations == checker.DurationsUndecided
	if needsTime || req.Fair {
		return alternatives
	}

	choseStorage := p.Request.RunDir != "" || p.Request.InMemory
	alternatives.RunDir = !choseStorage && res.Limit.Kind != checker.LimitMemory
	if p.ExceedsDefault("clients") { // a proof costs more than a check of the default size
		alternatives.Proof = proofCommand(p, req)
	}
	return alternatives
}

// Smaller returns the arguments of a check that is quicker because it checks less, or "". A search
// that ends at a limit suggests the same. It runs no search, and may be called from [Request.Progress].
func Smaller(p *plan.Plan) string {
	if p.Request.Prove {
		return ""
	}
	return cmp.Or(smallerCommand(p, unlimited(p)), fewerClientsCommand(p, unlimited(p)))
}

// unlimited returns the user's request without its limits.
func unlimited(p *plan.Plan) request.Request {
	req := p.Typed
	req.Limits = request.Limits{}
	return req
}

// endedAtResourceLimit reports whether a search is INCOMPLETE for lack of states, memory or time, or
// was interrupted. A smaller check might then finish.
func endedAtResourceLimit(res *checker.Result) bool {
	kinds := []string{checker.LimitStates, checker.LimitMemory, checker.LimitTime, checker.LimitInterrupt}
	return res.Verdict == checker.Incomplete && res.Limit != nil && slices.Contains(kinds, res.Limit.Kind)
}

// smallerCommand returns the arguments of the first valid check that is smaller than req, or "".
func smallerCommand(p *plan.Plan, req request.Request) string {
	for _, smaller := range smallerRequests(p, req) {
		if _, err := p.Target.Plan(smaller); err == nil {
			return p.CommandFor(smaller)
		}
	}
	return ""
}

// fewerClientsCommand returns the arguments of req with one client less, or "" if no race would be
// left. It leaves a number above the default to [smallerRequests].
func fewerClientsCommand(p *plan.Plan, req request.Request) string {
	const fewestInRace = 2
	clients, err := strconv.Atoi(p.Settings.Params["clients"])
	if err != nil || clients <= fewestInRace || p.ExceedsDefault("clients") {
		return ""
	}

	req.Params = subject.Merged(req.Params, map[string]string{"clients": strconv.Itoa(clients - 1)})
	if _, err := p.Target.Plan(req); err != nil {
		return ""
	}
	return p.CommandFor(req)
}

// proofCommand returns the arguments that prove req for any number of clients, or "" if no proof applies.
func proofCommand(p *plan.Plan, req request.Request) string {
	req.Params = subject.Merged(req.Params, nil)
	delete(req.Params, "clients")
	arguments := p.CommandFor(req)

	req.Prove = true
	planned, err := p.Target.Plan(req)
	if err != nil || plan.ProofObstacle(planned) != "" {
		return ""
	}
	return arguments
}

// smallerRequests returns ways to shrink a request: one less of each number that it raised, such as
// --clients 3 for --clients 4, and lastly only its likeliest fault.
func smallerRequests(p *plan.Plan, req request.Request) (all []request.Request) {
	for _, param := range murphi.Params(p.Model) {
		count, err := strconv.Atoi(req.Params[param.Flag])
		if err != nil || !p.ExceedsDefault(param.Flag) {
			continue
		}
		smaller := req
		smaller.Params = subject.Merged(req.Params, map[string]string{param.Flag: strconv.Itoa(count - 1)})
		all = append(all, smaller)
	}

	flagAddsFault := request.HasSizedFault(&req) // --faults cannot remove that one
	if len(p.Settings.Faults) > 1 && !flagAddsFault {
		req.Faults = p.FaultsByLikelihood()[0].String()
		all = append(all, req)
	}
	return all
}
