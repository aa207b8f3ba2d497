package verify

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/internal/availability"
	"lockcheck/checker/internal/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// Plan is a target with a request applied: validated, type-checked and ready to
// search. It is not safe for concurrent use.
type Plan struct {
	Target *Target
	// Request is the request. Its Limits and Progress may be changed between
	// searches.
	Request Request

	Model      *murphi.Model   // configured and type-checked
	Settings   murphi.Settings // the parameters, faults and durations in effect
	Properties []string        // those that are checked, the most severe first
	Deadlock   checker.Deadlock
	Ranks      bool
	Symmetry   bool
	Warnings   *ModelError  // about the model; nil if there are none
	System     model.System // nil until [Plan.Compile]

	defaults map[string]string // parameter values in the source
	fairness *fairness         // nil unless the request is Fair
	sampling *sampling         // of System
	skipped  []report.Skipped
	implicit []string // requested assertions, no-run-time-error and no-deadlock
	task     string   // see Progress.Task

	inapplicable []string // requested fault kinds that the lock is immune to
	requested    Limits   // see command
}

// Plan applies a request to the target. Its error is a [*RequestError] or a
// [*ModelError].
func (t *Target) Plan(req Request) (*Plan, error) {
	req.Timed = req.Timed || req.singleFaults() != nil
	if err := req.validate(); err != nil {
		return nil, err
	}
	req, err := t.Resolve(req)
	if err != nil {
		return nil, err
	}
	switch p, err := t.newPlan(req, subject.Change{}); {
	case err == nil:
		if flag, value, err := availability.Validate(p.config()); err != nil {
			return nil, &RequestError{flag, value, err}
		}
		return p, nil
	case errors.As(err, new(*ModelError)), errors.As(err, new(*RequestError)):
		return nil, err
	default:
		return nil, t.blame(req, err)
	}
}

// newPlan makes every plan. Of the change, only the task and the edits of the model count.
func (t *Target) newPlan(req Request, c subject.Change) (*Plan, error) {
	p := &Plan{Target: t, Request: req, requested: req.Limits, task: c.Task}
	return p, p.configure(c)
}

// configure fills in a plan from its target and request.
func (p *Plan) configure(c subject.Change) error {
	t, req := p.Target, &p.Request
	if err := t.Err(); err != nil {
		return err
	}
	m, diags := t.freshModel(req.Invariants)
	if diags.HasErrors() {
		return t.modelError(m, diags)
	}
	if c.Extend != nil {
		if err := c.Extend(m); err != nil {
			return err
		}
	}
	req.normalize(m)
	p.Model, p.Ranks, p.Symmetry = m, !req.NoRanks, !req.NoSymmetry
	p.defaults = map[string]string{}
	for _, info := range murphi.Params(m) {
		p.defaults[info.Flag] = info.Default
	}
	if req.Fencing {
		if err := p.applyFencing(); err != nil {
			return err
		}
	}
	if err := p.applySettings(); err != nil {
		return err
	}
	if c.Edit != nil {
		if err := c.Edit(m, &p.Settings); err != nil {
			return err
		}
	}
	diags = append(diags, murphi.Check(m, murphi.CheckOptions{Symmetry: p.Symmetry})...)
	if diags.HasErrors() {
		return t.modelError(m, diags)
	}
	if len(diags) > 0 {
		p.Warnings = t.modelError(m, diags)
	}
	if req.Deadlock != nil {
		p.Deadlock = *req.Deadlock
	} else if !req.Timed && !req.Prove && (!m.Annotated() || p.requestsDeadlock()) {
		p.Deadlock = checker.DeadlockStuttering
	}
	if req.Cover != "" {
		return p.selectCover()
	}
	return p.selectProperties()
}

// applySettings writes the parameters, faults and timing into the model.
func (p *Plan) applySettings() error {
	req := &p.Request
	params, err := p.params()
	if err != nil {
		return err
	}
	if err := p.applyProduct(params); err != nil {
		return err
	}
	faults, err := p.faults()
	if err != nil {
		return &RequestError{"faults", req.Faults, fmt.Errorf("--faults: %w", err)}
	}
	if err := p.applySingleFaults(&faults, params); err != nil {
		return err
	}
	p.dropInapplicable(&faults)
	var diags murphi.Diagnostics
	p.Settings, diags = murphi.Configure(p.Model, murphi.Config{Variant: req.Variant, Params: params, Faults: faults, Bounded: req.Timed})
	if !diags.HasErrors() {
		return nil
	}
	var lines []string
	for _, d := range diags {
		lines = append(lines, strings.TrimSpace(d.Message+p.nameDefaults(d.Message)+"\n"+d.Hint))
	}
	return fmt.Errorf("%s: %s", p.Target.Name, strings.Join(lines, "\n"))
}

// faults parses the requested faults, with the catalogue's as the default.
func (p *Plan) faults() (murphi.FaultSet, error) {
	faults, err := murphi.ParseFaultsFor(p.Model, cmp.Or(p.Request.Faults, "default"))
	if list := p.Target.entry().Faults; err == nil && faults.Mode == murphi.FaultsDefault && list != "" {
		return murphi.ParseFaultsFor(p.Model, list)
	}
	return faults, err
}

// SwitchFaults returns a plan for p's request with other Faults. It is usually much
// cheaper than [Target.Plan], because it takes over p's model. Neither p nor a plan
// that shares its model may be used afterwards.
func (p *Plan) SwitchFaults(list string) (*Plan, error) {
	q := *p
	q.Request.Faults, q.System, q.sampling, q.inapplicable = list, nil, nil, nil
	if faults, err := q.faults(); err == nil && q.Request.singleFaults() == nil && q.Request.Cover == "" {
		q.dropInapplicable(&faults)
		if s, ok := murphi.SwitchFaults(q.Model, q.Settings, faults); ok {
			q.Settings = s
			return &q, q.selectProperties()
		}
	}
	return p.Target.Plan(q.Request)
}

// dropInapplicable moves to p.inapplicable the requested faults that the model
// has no rule for because they cannot affect the lock.
func (p *Plan) dropInapplicable(set *murphi.FaultSet) {
	set.List = slices.DeleteFunc(set.List, func(b murphi.FaultBudget) bool {
		drop := p.Target.entry().Exempt(b.Kind, subject.Merged(p.Request.variantParams(p.Model), p.Request.Params))
		if drop = drop && !slices.Contains(p.Model.FaultKinds(), b.Kind); drop && b.Max != 0 {
			p.inapplicable = append(p.inapplicable, b.Kind)
		}
		return drop
	})
}

// params merges the requested parameters and durations with the catalogue's.
func (p *Plan) params() (map[string]string, error) {
	entry, given := p.Target.entry(), p.Request.Params
	for _, flag := range slices.Sorted(maps.Keys(given)) {
		if fixed, ok := entry.Fixed(flag); ok && fixed != given[flag] && !p.config().IsRepair(flag, given[flag]) {
			err := fmt.Errorf("--%s %s contradicts %s, which means --%s %s", flag, phrase.Quote(given[flag]), p.Target.Name, flag, fixed)
			return nil, &RequestError{flag, given[flag], err}
		}
	}
	defaults := subject.Merged(entry.Params, entry.Durations)
	for flag := range p.Request.variantParams(p.Model) {
		if _, fixed := entry.Fixed(flag); !fixed {
			delete(defaults, flag)
		}
	}
	return subject.Merged(defaults, given), nil
}

// variantParams returns the parameters that the requested variant sets.
func (r *Request) variantParams(m *syntax.Model) map[string]string {
	for _, v := range m.Head.Variants {
		if v.Name == r.Variant {
			return subject.ParamMap(v.Params)
		}
	}
	return nil
}

// Compile sets p.System. The methods that search call it themselves.
func (p *Plan) Compile() error {
	if p.System != nil {
		return nil
	}
	opt := vm.Options{Properties: p.Properties, Bounded: p.Request.Timed}
	if !p.Symmetry {
		opt.Symmetry = vm.Off
	}
	if !p.Ranks {
		opt.Ranks = vm.Off
	}
	program, err := vm.Compile(p.Model, opt)
	if err != nil {
		return fmt.Errorf("%s: %w", p.Target.Name, err)
	}
	p.System, p.sampling = program, &sampling{}
	return nil
}
