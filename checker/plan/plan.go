package plan

import (
	"errors"
	"slices"
	"sync"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/engine/stamps"
	"lockcheck/checker/plan/internal/resolve"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/timed"
	"lockcheck/model"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// Plan is a target with a request applied: validated, type-checked and ready to
// search. It is not safe for concurrent use, but its changed checks may be planned and searched concurrently.
type Plan struct {
	// Config has the model, the settings and the request, whose Limits and Progress may be changed
	// between searches.
	subject.Config

	Target   *Target
	Typed    request.Request // the request that a printed command repeats
	Symmetry bool
	Warnings *request.ModelError // about the model; nil if there are none
	System   model.System        // nil until [Plan.Compile]
	Skipped  []report.Skipped    // the properties that it leaves out

	// Cache holds the answers about the target's changed checks; see package probe.
	Cache *sync.Map
	// Doubts are about other values that the config files allow, or nil. The request has settled them.
	Doubts *Doubts

	recipe   resolve.Recipe
	implicit []string     // the properties that every search decides
	fairness *fairness    // nil unless the request is Fair
	compiled *compiled    // that System is, or is a restriction of
	family   *family      // of Model
	graph    *timed.Graph // of the last timed search, until an analysis takes it

	features []report.ChangedSetting // see [Plan.ImpliedFeatures]
	isVaried bool                    // it is the [checker.Variation] of a result

	// Of a derived plan:
	label     string // of the change that derived it; see Progress.Task
	relatives *relatives
	varies    bool // its family is likely to be searched under further faults
	probe     bool // see [Change]
	advisory  bool // likewise
	onlyHarms bool // likewise
}

// fairness is the part of a plan that decides leads-to properties.
type fairness struct {
	// plan has the same rules, but no symmetry: on a reduced graph, a cycle may
	// swap the waiting client with one that is served.
	plan   *Plan
	claims []engine.LeadsTo
}

// claim returns the selected leads-to property of that name, or nil. f may be nil.
func (f *fairness) claim(name string) *engine.LeadsTo {
	if f != nil {
		if i := slices.IndexFunc(f.claims, func(c engine.LeadsTo) bool { return c.Name == name }); i >= 0 {
			return &f.claims[i]
		}
	}
	return nil
}

func (f *fairness) confirmLoop(property string, t *checker.Trace) (*checker.Trace, error) {
	if c := f.claim(property); c != nil && t != nil {
		return c.Confirm(*t, f.plan.Model, f.plan.Ranks)
	}
	return nil, errors.New(property + " is not a leads-to property with a trace")
}

// relatives are the plans that derive from one request. They may be made and searched concurrently.
type relatives struct {
	progress sync.Mutex // keeps the reports of their searches from overlapping
	known    string     // see [request.Progress]; guarded by progress
}

// SetKnown sets the partial results that later progress reports show.
func (p *Plan) SetKnown(lines string) {
	p.relatives.progress.Lock()
	defer p.relatives.progress.Unlock()
	p.relatives.known = lines
}

func (p *Plan) built() resolve.Built { return resolve.Built{Model: p.Model, Settings: p.Settings} }

// variantParams returns the parameters that the requested variant sets.
func (p *Plan) variantParams() map[string]string {
	return subject.VariantParams(p.Model, p.Request.Variant)
}

// Current returns the user's request, with the limits that p has now.
func (p *Plan) Current() request.Request {
	req := p.Typed
	req.Limits, req.Progress = p.Request.Limits, p.Request.Progress
	return req
}

// SearchedModel returns the model whose states a search counts. It has the runs of p.Model, on which
// traces are replayed, but may give the observer's stale reads one number. It is only for running:
// its Items are still those of p.Model.
func (p *Plan) SearchedModel() *syntax.Model { return p.searched(p.Model) }

// searched is [Plan.SearchedModel] for m, which is p.Model with any faults.
func (p *Plan) searched(m *syntax.Model) *syntax.Model {
	matchesExport := !p.Ranks
	// A step that only replaces one stale read by another would seem to change nothing.
	comparesStates := p.Deadlock == checker.DeadlockStuttering
	if matchesExport || comparesStates {
		return m
	}
	return stamps.Tidy(m)
}

func (p *Plan) tidiesStamps() bool { return p.SearchedModel() != p.Model }

func (p *Plan) compileOptions() vm.Options {
	opt := vm.Options{Properties: p.Properties, Bounded: p.Request.Timed}
	if !p.Symmetry {
		opt.Symmetry = vm.Off
	}
	if !p.Ranks {
		opt.Ranks = vm.Off
	}
	return opt
}
