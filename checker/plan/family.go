package plan

import (
	"fmt"
	"reflect"
	"slices"

	"lockcheck/checker/plan/internal/resolve"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// reuseOrBuild gives p a type-checked model. reuse, if it is set, reports whether it has supplied one.
func (p *Plan) reuseOrBuild(reuse func(*Plan) bool, edit func(*syntax.Model, *murphi.Settings) error) error {
	l := p.lineage()
	l.Lock()
	defer l.Unlock()
	if reuse != nil && reuse(p) {
		return nil
	}
	return p.build(edit)
}

// build makes the model of the recipe. The plan's lineage must be locked.
func (p *Plan) build(edit func(*syntax.Model, *murphi.Settings) error) error {
	extended := p.Model != p.Target.Peek()
	b, err := resolve.Build(p.Target.lock(), &p.Config, p.recipe, edit)
	if err != nil {
		return err
	}
	p.Model, p.Settings = b.Model, b.Settings
	p.setWarnings(b.Warnings)
	p.family = &family{faults: everyFault(p.Model, p.Settings.Faults, murphi.Unbounded), programs: map[string]*compiled{}}
	if edit == nil && !extended {
		p.offerModel()
	}
	return nil
}

// everyFault returns faults together with the model's other kinds, each of which may occur budget times.
func everyFault(m *syntax.Model, faults []murphi.FaultBudget, budget int) murphi.FaultSet {
	faults = slices.Clone(faults)
	for _, kind := range m.FaultKinds() {
		if !slices.ContainsFunc(faults, func(f murphi.FaultBudget) bool { return f.Kind == kind }) {
			faults = append(faults, murphi.FaultBudget{Kind: kind, Max: budget})
		}
	}
	return murphi.FaultSet{Mode: murphi.FaultsListed, List: faults}
}

// hasBudget reports whether a fault may occur only so often, as in pause=1. That adds a counter to
// the model.
func hasBudget(f murphi.FaultBudget) bool { return f.Max != murphi.Unbounded }

// lineage returns the relatives of p that have the same variant, parameters and kind of timing.
func (p *Plan) lineage() *lineage {
	key := fmt.Sprintf("%q %q %t", p.recipe.Variant, p.structure(), p.recipe.Bounded)
	found, _ := p.relatives.lineages.LoadOrStore(key, &lineage{})
	return found.(*lineage)
}

// offerModel lets the plan's relatives adopt its model. Its lineage must be locked.
func (p *Plan) offerModel() {
	l := p.lineage()
	l.plans = append(l.plans, new(*p))
}

// adoptRelative gives a derived plan a type-checked model that it shares with its relatives, and
// reports whether it could.
func (p *Plan) adoptRelative() bool {
	for _, donor := range slices.Backward(p.lineage().plans) {
		if p.fits(donor, anyFaults) && p.adopt(donor) {
			return true
		}
	}
	if !p.probe || !slices.ContainsFunc(p.recipe.Faults.List, hasBudget) {
		return false
	}

	// A budget is a counter in the model, so the probes pause=1 and crash=1 would need a model each.
	// One with a counter for every kind fits them all, and the unused counters stay constant.
	donor := *p
	donor.recipe.Faults = everyFault(p.Model, p.recipe.Faults.List, 1)
	if err := donor.build(nil); err != nil {
		return false
	}
	return p.adopt(&donor)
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
	editsModel := p.Request.Cover != "" || donor.Request.Cover != "" // see [Plan.selectCover]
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
	p.setWarnings(donor.Warnings)
	p.family = donor.family
	return true
}

// planFrom calls plan, but reuses the model of the plan that findDonor returns, if any. Where
// both would compile to the same program, it reuses that too.
func planFrom(plan func(request.Request, func(*Plan) bool) (*Plan, error), req request.Request, findDonor func(resolved *Plan) *Plan) (*Plan, error) {
	var donor *Plan
	p, err := plan(req, func(p *Plan) bool {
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

func (p *Plan) setWarnings(warnings *request.ModelError) {
	p.Warnings = warnings
	if warnings != nil {
		p.Diagnostics = warnings.Diagnostics
	}
}
