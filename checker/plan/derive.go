package plan

import (
	"cmp"
	"maps"
	"math/big"
	"slices"

	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
)

// With returns a plan for p's target, with the request changed. All derived checks are
// made here.
func (p *Plan) With(change Change) (*Plan, error) {
	if change.Loop != "" {
		return p.loopPlan(change)
	}
	req, err := p.changedRequest(change)
	if err != nil {
		return nil, err
	}

	target := p.Target
	if change.Force && target.Entry != nil {
		target = target.withEntryParams(change.Params)
	}
	if change.TimedRules {
		target = target.WithTimedRules()
	}
	if change.Extend != nil || change.Edit != nil { // no other plan can share an edited model
		return target.newPlan(req, change)
	}

	derived := target.blankPlan(req)
	derived.label = change.Task
	derived.relatives = p.relatives
	sharesCache := p.Cache != &p.Target.answers
	if sharesCache && !change.TimedRules { // a key does not tell those rules from the model's own
		derived.Cache = p.Cache
	}
	derived.probe = change.Probe
	derived.advisory = change.Advisory
	derived.onlyHarms = change.OnlyHarms
	if err := derived.configure(change, p.family); err != nil {
		return nil, err
	}

	// A caller that tries one set of faults usually tries others, so a shared program pays off. But a
	// budget, as in pause=1, adds a counter to the model, which only probes share across faults.
	variesCell := request.IsCell(&p.Request) && change.Params != nil // the row's other cells make the same change
	triesFaults := change.Faults != "" || p.varies || variesCell
	sharesModel := change.Probe || !slices.ContainsFunc(derived.Settings.Faults, hasBudget)
	derived.varies = triesFaults && sharesModel

	if p.Typed.MaxStates != p.Request.MaxStates { // a front end's own limit is no part of a command to copy
		derived.Typed.MaxStates = p.Typed.MaxStates
	}
	return derived, nil
}

// loopPlan returns the timed check of the loop that a change names, with p's limits.
func (p *Plan) loopPlan(change Change) (*Plan, error) {
	req := request.Request{
		Params:     change.Durations,
		Faults:     change.Faults,
		Properties: change.Properties,
		Timed:      true,
		Limits:     p.Request.Limits,
		Progress:   p.Request.Progress,
	}
	req.MaxStates = cmp.Or(req.MaxStates, budget.Loop.Zones)
	return loopTarget(change.Loop).Plan(req)
}

// changedRequest applies a change to a copy of p's request, and validates the result.
func (p *Plan) changedRequest(change Change) (request.Request, error) {
	req := p.Request
	req.MustHold = nil  // no gate relies on a derived check
	req.AnyClients = "" // and it has one size
	req.Gaps = nil

	// Other values for the product's options must still meet --outage and --max-failover. Every
	// other derived check is only about safety.
	if change.Options == nil {
		request.DropRequirements(&req)
	} else {
		resolved, err := p.Target.Read(request.Request{Params: change.Options, LoopOptions: req.LoopOptions})
		if err != nil {
			return req, err
		}
		req.Params = subject.Merged(req.Params, resolved.Params)
		req.LoopOptions = resolved.LoopOptions
	}

	if change.Timed || change.Untimed {
		req.Timed = change.Timed
		req.Untimed = change.Untimed && p.Target.TimedByDefault()
		request.DropSizedFaults(&req)
		req.Deadlock = nil
		req.Limits = request.Limits{MaxStates: req.MaxStates, MaxDepth: req.MaxDepth, Memory: req.Memory, Timeout: req.Timeout}
	}
	changeProperties(&req, change)
	req.Faults = cmp.Or(change.Faults, req.Faults)

	if change.Params != nil {
		p.OverrideParams(&req, change.Params)
	}
	req.Params = subject.Merged(req.Params, change.Durations)
	if change.OnlyHarms && p.Used == nil { // otherwise some of them shape the untimed model
		for _, duration := range p.Settings.Durations {
			delete(req.Params, duration.Flag)
		}
	}

	err := request.Validate(&req)
	return req, err
}

// changeProperties applies the part of a change that says what to decide.
func changeProperties(req *request.Request, change Change) {
	if change.Safety {
		if req.Fair { // the named properties may need fairness
			req.Properties = nil
		}
		req.Prove, req.Fair = false, false
	}
	if change.Properties != nil || change.Cover != "" {
		req.Properties = change.Properties
		req.Invariants = nil
		req.Cover = change.Cover
	}
}

// OverrideParams sets parameters in req. It replaces the request's variant by the parameters that
// it stands for, because the new ones may contradict it.
func (p *Plan) OverrideParams(req *request.Request, params map[string]string) {
	current := subject.Merged(p.variantParams(), req.Params)
	req.Params = subject.Merged(current, params)
	req.Variant = ""
}

// withSettings returns a copy of p with other settings, and with the parameters that request them.
// It shares p's model and compiled system.
func (p *Plan) withSettings(settings murphi.Settings, params map[string]string) *Plan {
	changed := *p
	changed.graph = nil // it is not safe for concurrent use
	changed.Settings = settings
	changed.Request.Params = params
	changed.Typed.Params = params
	return &changed
}

// Retime returns a plan whose request sets these durations, by flag, instead of
// those that p's sets.
func (p *Plan) Retime(durations map[string]string) (*Plan, error) {
	req := p.Current()
	req.Params = maps.Clone(req.Params)
	for _, d := range p.Settings.Durations {
		delete(req.Params, d.Flag)
	}
	req.Params = subject.Merged(req.Params, durations)
	return p.Target.Plan(req)
}

// SwitchFaults returns a plan for p's request with other Faults.
func (p *Plan) SwitchFaults(list string) (*Plan, error) {
	req := p.Current()
	req.Faults = list
	return p.Target.Plan(req)
}

// WithDurations returns the check with other durations, by flag. They also go into its request, so
// that its printed command has them.
func (r *Plan) WithDurations(values map[string]*big.Rat) (*Plan, error) {
	settings, err := r.Settings.WithDurations(r.Model, values)
	params := subject.Merged(r.Request.Params, nil)
	for _, duration := range settings.Durations {
		if values[duration.Flag] != nil {
			params[duration.Flag] = duration.Text
		}
	}
	changed := r.withSettings(settings, params)
	changed.label = cmp.Or(changed.label, "other durations") // or its progress would pass for that of the verdict
	return changed, err
}

// Skips reports whether the check would omit a property if it had these faults instead of its own.
func (r *Plan) Skips(property string, faults []murphi.FaultBudget) bool {
	trial := r.withSettings(r.Settings, r.Request.Params)
	trial.Settings.Faults = faults
	if err := trial.selectProperties(); err != nil {
		return false
	}
	return slices.ContainsFunc(trial.Skipped, func(s report.Skipped) bool { return s.Name == property })
}
