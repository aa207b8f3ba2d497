package verify

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"

	"lockcheck/checker"
	"lockcheck/model/murphi"
	"lockcheck/model/vm"
)

// A family is the plans that share one type-checked model, and differ in their faults and
// durations. Most checks of a table or of the advice have a few thousand states, so compiling
// costs ten times as much as the search. They therefore share a program that has every fault,
// and each switches off those that it lacks.
type family struct {
	faults murphi.FaultSet // every kind, with the budgets that are written into the model

	mu       sync.Mutex
	programs map[string]*compiled // by their options; a fault can add a property
}

// sharedStates is the size beyond which an untimed search gets a program of its own, which
// has narrower states and less code.
const sharedStates = 100_000

// everyFault adds the other kinds of a model to some faults, each with the given budget.
func everyFault(m *murphi.Model, faults []murphi.FaultBudget, budget int) murphi.FaultSet {
	faults = slices.Clone(faults)
	for _, kind := range m.FaultKinds() {
		if !slices.ContainsFunc(faults, func(f murphi.FaultBudget) bool { return f.Kind == kind }) {
			faults = append(faults, murphi.FaultBudget{Kind: kind, Max: budget})
		}
	}
	return murphi.FaultSet{Mode: murphi.FaultsListed, List: faults}
}

func hasBudget(f murphi.FaultBudget) bool { return f.Max != murphi.Unbounded }

// relatives are the plans that derive from one request. They may be made and searched concurrently.
type relatives struct {
	lineages sync.Map   // *lineage, by what a type-checked model depends on apart from faults
	progress sync.Mutex // keeps the reports of their searches from overlapping
	known    string     // see [Progress]; guarded by progress
}

func (r *relatives) setKnown(lines string) {
	r.progress.Lock()
	defer r.progress.Unlock()
	r.known = lines
}

// A lineage holds the plans whose models a relative may adopt. It is locked while a model is
// chosen or built, so that concurrent probes of one repair type-check it once.
type lineage struct {
	sync.Mutex
	plans []*Plan
}

func (p *Plan) lineage() *lineage {
	l, _ := p.relatives.lineages.LoadOrStore(fmt.Sprintf("%q %q %t", p.recipe.Variant, p.structure(), p.recipe.Bounded), &lineage{})
	return l.(*lineage)
}

// offerModel lets the plan's relatives adopt its model. Its lineage must be locked.
func (p *Plan) offerModel() {
	l := p.lineage()
	l.plans = append(l.plans, new(*p))
}

// showProgress returns the request's progress function for a task, or nil.
func (p *Plan) showProgress() func(s checker.Progress, task string) {
	show, shared := p.Request.Progress, p.relatives
	if show == nil {
		return nil
	}
	return func(s checker.Progress, task string) {
		shared.progress.Lock()
		defer shared.progress.Unlock()
		show(Progress{Progress: s, Task: task, Known: shared.known})
	}
}

// adoptRelative gives a derived plan the model of an earlier one, if it can. A budget is a
// counter in the model, so a probe's model gets one for every kind. The probes of the other
// kinds then fit it too, and the counters that they do not use stay constant.
func (p *Plan) adoptRelative() bool {
	for _, donor := range slices.Backward(p.lineage().plans) {
		if p.fits(donor, true) && p.adopt(donor) {
			return true
		}
	}
	if !p.probe || !slices.ContainsFunc(p.recipe.Faults.List, hasBudget) {
		return false
	}
	donor := *p
	donor.recipe.Faults = everyFault(p.Model, p.recipe.Faults.List, 1)
	return donor.build(nil) == nil && p.adopt(&donor)
}

// useSharedProgram sets p.System to the family's program, unless the model is too large with
// every fault.
func (p *Plan) useSharedProgram() bool {
	f, options := p.family, p.compileOptions()
	f.mu.Lock()
	defer f.mu.Unlock()
	key := fmt.Sprintf("%#v", options)
	shared, known := f.programs[key]
	if !known {
		if m, _, ok := murphi.WithFaults(p.Model, p.Settings, f.faults); ok {
			if program, err := vm.Compile(m, options); err == nil {
				shared = &compiled{program: program}
			}
		}
		f.programs[key] = shared
	}
	if shared != nil {
		p.System, p.compiled = shared.program.RestrictTo(p.Model), shared
	}
	return shared != nil
}

// searchShared runs a small untimed search on the family's program. It returns nil if that
// does not apply, or if the search is larger or fails; the plan's own program then decides.
func (p *Plan) searchShared(ctx context.Context, l Limits) *checker.Result {
	r := &p.Request
	if !l.Headline && !p.varies && !p.sliced || p.System != nil || r.Timed || r.Prove || r.Fair || l.SliceAfter > 0 || l.RunDir != "" || p.cluster != nil {
		return nil
	}
	q, allowed := *p, l.MaxStates
	if !q.useSharedProgram() {
		return nil
	}
	if !p.sliced { // otherwise it continues on a slice, which the family shares too
		l.MaxStates = min(cmp.Or(allowed, sharedStates), sharedStates)
	}
	res, err := q.runEngine(ctx, l)
	switch {
	case err != nil:
		return nil
	case res.Limit == nil, res.Limit.Kind == checker.LimitBudget, res.Limit.Kind == checker.LimitStates && l.MaxStates == allowed:
		return res // the plan's own program would stop at the same level
	}
	return nil
}
