package verify

import (
	"cmp"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/verdict/proof"
	"lockcheck/model/murphi"
)

// alternatives says what a user can do about a search that ran out of states, memory or time, or
// was interrupted. It returns nil for any other result. It plans each suggestion, but runs no search.
func (p *Plan) alternatives(res *checker.Result) *report.Alternatives {
	if !endedAtResourceLimit(res) || p.Request.Prove {
		return nil
	}
	req := p.unlimited()
	alternatives := &report.Alternatives{Smaller: p.smallerCommand(req), FewerClients: p.fewerClientsCommand(req)}

	// Checkpoints and proofs exist only for an untimed search of safety.
	needsTime := p.Request.Timed || req.HasRequirements() || res.Durations == checker.DurationsUndecided
	if needsTime || req.Fair {
		return alternatives
	}

	choseStorage := p.Request.RunDir != "" || p.Request.InMemory
	alternatives.RunDir = !choseStorage && res.Limit.Kind != checker.LimitMemory
	if p.exceedsDefault("clients") { // a proof costs more than a check of the default size
		alternatives.Proof = p.proofCommand(req)
	}
	return alternatives
}

// Smaller returns the arguments of a check that is quicker because it checks less, or "". A search
// that ends at a limit suggests the same. It runs no search, and may be called from [Request.Progress].
func (p *Plan) Smaller() string {
	if p.Request.Prove {
		return ""
	}
	return cmp.Or(p.smallerCommand(p.unlimited()), p.fewerClientsCommand(p.unlimited()))
}

// unlimited returns the user's request without its limits.
func (p *Plan) unlimited() request.Request {
	req := p.meaning.Typed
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
func (p *Plan) smallerCommand(req request.Request) string {
	for _, smaller := range p.smallerRequests(req) {
		if _, err := p.Target.planAgain(smaller, nil); err == nil {
			return p.commandFor(smaller)
		}
	}
	return ""
}

// fewerClientsCommand returns the arguments of req with one client less, or "" if no race would be
// left. It leaves a number above the default to [Plan.smallerRequests].
func (p *Plan) fewerClientsCommand(req request.Request) string {
	const fewestInRace = 2
	clients, err := strconv.Atoi(p.Settings.Params["clients"])
	if err != nil || clients <= fewestInRace || p.exceedsDefault("clients") {
		return ""
	}

	req.Params = subject.Merged(req.Params, map[string]string{"clients": strconv.Itoa(clients - 1)})
	if _, err := p.Target.planAgain(req, nil); err != nil {
		return ""
	}
	return p.commandFor(req)
}

// proofCommand returns the arguments that prove req for any number of clients, or "" if no proof applies.
func (p *Plan) proofCommand(req request.Request) string {
	req.Params = subject.Merged(req.Params, nil)
	delete(req.Params, "clients")
	arguments := p.commandFor(req)

	req.Prove = true
	plan, err := p.Target.planAgain(req, nil)
	if err != nil || proof.Obstacle(plan.subject()) != "" {
		return ""
	}
	return arguments
}

// smallerRequests returns ways to shrink a request: one less of each number that it raised, such as
// --clients 3 for --clients 4, and lastly only its likeliest fault.
func (p *Plan) smallerRequests(req request.Request) (all []request.Request) {
	for _, param := range murphi.Params(p.Model) {
		count, err := strconv.Atoi(req.Params[param.Flag])
		if err != nil || !p.exceedsDefault(param.Flag) {
			continue
		}
		smaller := req
		smaller.Params = subject.Merged(req.Params, map[string]string{param.Flag: strconv.Itoa(count - 1)})
		all = append(all, smaller)
	}

	flagAddsFault := request.HasSizedFault(&req) // --faults cannot remove that one
	if len(p.Settings.Faults) > 1 && !flagAddsFault {
		req.Faults = p.singleFaults()[0]
		all = append(all, req)
	}
	return all
}
