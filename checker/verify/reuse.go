package verify

import (
	"maps"
	"reflect"
	"slices"
	"sync"

	"lockcheck/checker/internal/advice/subject"
	"lockcheck/model/murphi"
)

// A Planner makes the plans of many checks. Type-checking and compiling a model costs more
// than a small search, so a plan takes over the model of a released one that was made from
// the same settings. The result is always that of [Target.Plan]. A Planner is safe for
// concurrent use.
type Planner struct {
	Capacity int // how many released plans it keeps

	mu   sync.Mutex
	idle []*Plan // the most recently released last
}

// Plan is like [Target.Plan]. The plan is the caller's until it calls Release.
func (pl *Planner) Plan(t *Target, req Request) (*Plan, error) {
	// A table never returns to a set of faults. A suite may, and then needs the compiled model again.
	otherFaults := req.Headline
	return t.planFrom(req, func(p *Plan) *Plan {
		pl.mu.Lock()
		defer pl.mu.Unlock()
		for i, donor := range pl.idle {
			if p.fits(donor, otherFaults) {
				pl.idle = slices.Delete(pl.idle, i, i+1)
				return donor
			}
		}
		return nil
	})
}

// Release offers the model of p to later plans. The caller must not use p afterwards.
func (pl *Planner) Release(p *Plan) {
	pl.mu.Lock()
	defer pl.mu.Unlock()
	p.graph = nil // it and the relatives may be large
	p.relatives.lineages.Clear()
	pl.idle = append(pl.idle, p)
	if len(pl.idle) > pl.Capacity {
		pl.idle = slices.Delete(pl.idle, 0, 1)
	}
}

// Retime returns a plan whose request sets these durations, by flag, instead of
// those that p's sets. It is usually much cheaper than [Target.Plan], because it
// shares p's model and, if p is compiled, its system.
func (p *Plan) Retime(durations map[string]string) (*Plan, error) {
	req := p.current()
	req.Params = maps.Clone(req.Params)
	for _, d := range p.Settings.Durations {
		delete(req.Params, d.Flag)
	}
	req.Params = subject.Merged(req.Params, durations)
	return p.replan(req, false)
}

// SwitchFaults returns a plan for p's request with other Faults. It is usually much
// cheaper than [Target.Plan], because it shares most of p's model.
func (p *Plan) SwitchFaults(list string) (*Plan, error) {
	req := p.current()
	req.Faults = list
	return p.replan(req, true)
}

// current returns the user's request, with the limits that p has now.
func (p *Plan) current() Request {
	req := p.asked
	req.Limits, req.Progress = p.Request.Limits, p.Request.Progress
	return req
}

func (p *Plan) replan(req Request, otherFaults bool) (*Plan, error) {
	return p.Target.planFrom(req, func(q *Plan) *Plan {
		if q.fits(p, otherFaults) {
			return p
		}
		return nil
	})
}

// planFrom is [Target.Plan] with the model of the plan that find returns, if any.
func (t *Target) planFrom(req Request, find func(resolved *Plan) *Plan) (*Plan, error) {
	var donor *Plan
	p, err := t.plan(req, func(p *Plan) bool {
		donor = find(p)
		if donor == nil || !p.adopt(donor) {
			return false
		}
		p.offerModel()
		return true
	})
	if err == nil && donor != nil && p.Model == donor.Model && reflect.DeepEqual(p.compileOptions(), donor.compileOptions()) {
		p.System, p.compiled = donor.System, donor.compiled
	}
	return p, err
}

// fits reports whether the recipes of two plans differ only in what a type-checked model
// does not depend on: the values of durations and, if allowed, the faults.
func (p *Plan) fits(donor *Plan, otherFaults bool) bool {
	if p.Target != donor.Target || p.Request.Cover+donor.Request.Cover != "" { // selectCover edits the model
		return false
	}
	a, b := p.recipe, donor.recipe
	a.Params, b.Params = p.structure(), donor.structure()
	if otherFaults {
		a.Faults = b.Faults
	}
	return reflect.DeepEqual(a, b)
}

// structure returns the recipe's parameters without the durations that are plain values.
// A formula stays, because Configure writes it into the model. So does an optional duration,
// because it adds rules.
func (p *Plan) structure() map[string]string {
	if p.structural == nil {
		p.structural = subject.Merged(p.recipe.Params, nil)
		for _, d := range murphi.Durations(p.Target.Peek()) {
			if text, given := p.structural[d.Flag]; given && !d.Ann.Optional() {
				if _, err := d.Parse(text); err == nil {
					delete(p.structural, d.Flag)
				}
			}
		}
	}
	return p.structural
}

// adopt gives p the model of a plan that fits. It fails if the durations or the faults need
// a model of their own, or are invalid.
func (p *Plan) adopt(donor *Plan) bool {
	m := donor.Model
	s, ok := murphi.Retime(m, donor.Settings, p.recipe.Config)
	if ok && !reflect.DeepEqual(p.recipe.Faults, donor.recipe.Faults) {
		m, s, ok = murphi.WithFaults(m, s, p.recipe.Faults)
	}
	// A trace would show the counter of a budget that the plan does not have.
	unused := func(f murphi.FaultBudget) bool { return hasBudget(f) && !slices.Contains(s.Faults, f) }
	if !ok || !p.probe && slices.ContainsFunc(donor.family.faults.List, unused) {
		return false
	}
	p.Model, p.Settings, p.Warnings, p.family = m, s, donor.Warnings, donor.family
	return true
}
