package verify

import (
	"maps"
	"reflect"
	"slices"
	"sync"

	"lockcheck/checker/request"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/model/murphi"
)

// A Planner makes the plans of many checks. Type-checking and compiling a model costs more
// than a small search, so a plan takes over the model of a released one that was made from
// the same settings. The result is always that of [Target.Plan]. A Planner is safe for
// concurrent use.
type Planner struct {
	Capacity int // how many released plans it keeps

	mu       sync.Mutex
	released []*Plan // the most recent last
}

// Plan is like [Target.Plan]. The plan is the caller's until it calls Release.
func (pl *Planner) Plan(t *Target, req Request) (*Plan, error) {
	// A table never returns to a set of faults. A suite may, and then
	// needs the compiled model again, so a check with other faults must not take that away.
	match := sameFaults
	if request.IsCell(&req) {
		match = anyFaults
	}

	var donor *Plan
	p, err := t.planFrom(req, func(p *Plan) *Plan {
		donor = pl.takeDonor(p, match)
		return donor
	})

	// Each cell of a row undoes the same flags to find the cause of its violation.
	continuesRow := err == nil && request.IsCell(&req) && donor != nil && request.IsCell(&donor.Request)
	if continuesRow {
		p.relatives = donor.relatives
	}
	return p, err
}

// takeDonor removes and returns a released plan whose model fits p. It returns nil if there is none.
func (pl *Planner) takeDonor(p *Plan, match faultMatch) *Plan {
	pl.mu.Lock()
	defer pl.mu.Unlock()
	for i, donor := range pl.released {
		if p.fits(donor, match) {
			pl.released = slices.Delete(pl.released, i, i+1)
			return donor
		}
	}
	return nil
}

// Release offers the model of p to later plans. The caller must not use p afterwards.
func (pl *Planner) Release(p *Plan) {
	pl.mu.Lock()
	defer pl.mu.Unlock()
	p.graph = nil                    // it and the relatives may be large
	if !request.IsCell(&p.Request) { // the next cell of a row needs them
		p.relatives.lineages.Clear()
	}
	pl.released = append(pl.released, p)
	if len(pl.released) > pl.Capacity {
		pl.released = slices.Delete(pl.released, 0, 1)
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
	return p.replan(req, sameFaults)
}

// SwitchFaults returns a plan for p's request with other Faults. It is usually much
// cheaper than [Target.Plan], because it shares most of p's model.
func (p *Plan) SwitchFaults(list string) (*Plan, error) {
	req := p.current()
	req.Faults = list
	return p.replan(req, anyFaults)
}

// current returns the user's request, with the limits that p has now.
func (p *Plan) current() Request {
	req := p.asked
	req.Limits, req.Progress = p.Request.Limits, p.Request.Progress
	return req
}

// replan plans another request for p's target, and reuses p's model if it fits.
func (p *Plan) replan(req Request, match faultMatch) (*Plan, error) {
	return p.Target.planFrom(req, func(resolved *Plan) *Plan {
		if resolved.fits(p, match) {
			return p
		}
		return nil
	})
}

// planFrom is [Target.Plan], but reuses the model of the plan that findDonor returns, if any. Where
// both would compile to the same program, it reuses that too.
func (t *Target) planFrom(req Request, findDonor func(resolved *Plan) *Plan) (*Plan, error) {
	var donor *Plan
	p, err := t.plan(req, func(p *Plan) bool {
		donor = findDonor(p)
		if donor == nil || !p.adopt(donor) {
			return false
		}
		p.offerModel()
		return true
	})
	if err != nil || donor == nil {
		return p, err
	}

	sameCode := p.Model == donor.Model && p.tidiesStamps() == donor.tidiesStamps()
	if sameCode && reflect.DeepEqual(p.compileOptions(), donor.compileOptions()) {
		p.System = donor.System
		p.compiled = donor.compiled
	}
	return p, nil
}

// A faultMatch says whether a plan may take its model from one with other faults.
type faultMatch bool

const (
	sameFaults faultMatch = false
	anyFaults  faultMatch = true
)

// fits reports whether the recipes of two plans differ only in what a type-checked model
// does not depend on: the values of durations and, if allowed, the faults.
func (p *Plan) fits(donor *Plan, match faultMatch) bool {
	editsModel := p.Request.Cover != "" || donor.Request.Cover != "" // see selectCover
	if p.Target != donor.Target || editsModel {
		return false
	}

	wanted, offered := p.recipe, donor.recipe
	wanted.Params, offered.Params = p.structure(), donor.structure()
	if match == anyFaults {
		wanted.Faults = offered.Faults
	}
	return reflect.DeepEqual(wanted, offered)
}

// structure returns the parameters that the type-checked model depends on: all but the durations
// that are plain values, such as 30s. A formula such as ttl/3 stays, because Configure writes it into
// the model. So does an optional duration, because it adds rules.
func (p *Plan) structure() map[string]string {
	if p.structural != nil {
		return p.structural
	}

	p.structural = subject.Merged(p.recipe.Params, nil)
	for _, duration := range murphi.Durations(p.Target.Peek()) {
		text, given := p.structural[duration.Flag]
		if !given || duration.Ann.Optional() {
			continue
		}
		if _, err := duration.Parse(text); err == nil {
			delete(p.structural, duration.Flag)
		}
	}
	return p.structural
}

// adopt gives p the model of a plan that fits. It fails if the durations or the faults need
// a model of their own, or are invalid.
func (p *Plan) adopt(donor *Plan) bool {
	model := donor.Model
	settings, ok := murphi.Retime(model, donor.Settings, p.recipe.Config)
	if ok && !reflect.DeepEqual(p.recipe.Faults, donor.recipe.Faults) {
		model, settings, ok = murphi.WithFaults(model, settings, p.recipe.Faults)
	}
	if !ok {
		return false
	}

	// A trace would show the counter of a budget that the plan does not have. A probe has no trace.
	unusedCounter := func(f murphi.FaultBudget) bool { return hasBudget(f) && !slices.Contains(settings.Faults, f) }
	if !p.probe && slices.ContainsFunc(donor.family.faults.List, unusedCounter) {
		return false
	}

	p.Model = model
	p.Settings = settings
	p.Warnings = donor.Warnings
	p.family = donor.family
	return true
}
