package verify

import (
	"cmp"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/proof"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/model/murphi"
)

// alternatives returns [report.Report.Alternatives]. It plans each request, but runs no search.
func (p *Plan) alternatives(res *checker.Result) *report.Alternatives {
	stops := []string{checker.LimitStates, checker.LimitMemory, checker.LimitTime, checker.LimitInterrupt}
	if res.Verdict != checker.Incomplete || res.Limit == nil || !slices.Contains(stops, res.Limit.Kind) || p.Request.Prove {
		return nil
	}
	req, name := p.asked, cmp.Or(p.Target.Argument, p.Target.Name)
	req.Limits = Limits{}
	plain := !p.Request.Timed && !req.Fair && !req.HasRequirements() && res.Durations != checker.DurationsUndecided
	a := &report.Alternatives{RunDir: plain && p.Request.RunDir == "" && !p.Request.InMemory && p.cluster == nil && res.Limit.Kind != checker.LimitMemory}
	for _, smaller := range p.smallerRequests(req) {
		if _, err := p.Target.Plan(smaller); err == nil {
			a.Smaller = smaller.Command(name)
			break
		}
	}
	if plain && p.exceedsDefault("clients") { // a proof costs more than a check of the default size
		req.Params = subject.Merged(req.Params, nil)
		delete(req.Params, "clients")
		arguments := req.Command(name)
		req.Prove = true
		if q, err := p.Target.Plan(req); err == nil && proof.Obstacle(q.subject()) == "" {
			a.Proof = arguments
		}
	}
	return a
}

// smallerRequests lowers each number that the request raised by one, or keeps only its first fault.
func (p *Plan) smallerRequests(req Request) (all []Request) {
	for _, param := range murphi.Params(p.Model) {
		if n, err := strconv.Atoi(req.Params[param.Flag]); err == nil && p.exceedsDefault(param.Flag) {
			smaller := req
			smaller.Params = subject.Merged(req.Params, map[string]string{param.Flag: strconv.Itoa(n - 1)})
			all = append(all, smaller)
		}
	}
	if len(p.Settings.Faults) > 1 && req.Pause+req.Delay == "" {
		req.Faults = murphi.FaultSet{Mode: murphi.FaultsListed, List: p.Settings.Faults[:1]}.String()
		all = append(all, req)
	}
	return all
}

func (p *Plan) exceedsDefault(flag string) bool {
	value, valueErr := strconv.Atoi(p.Settings.Params[flag])
	standard, standardErr := strconv.Atoi(p.config().Defaults[flag])
	return valueErr == nil && standardErr == nil && value > standard
}
