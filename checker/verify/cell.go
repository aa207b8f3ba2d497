package verify

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/internal/verdict"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// These let a table have its cells decided; see [Pursue]. They are no part of the API.
type (
	// A Cell is a check of a table that has run, with what the table lends it.
	Cell = verdict.Cell
	// A Demand says how much of a cell must be decided, and at what cost.
	Demand = verdict.Demand
	// An Extent says how much a caller wants to know of an UNSAFE.
	Extent = verdict.Extent
	// A FollowUp is a further check of a cell's model.
	FollowUp = verdict.FollowUp
)

// The extents: the verdict, also whether data is lost, or every property.
const (
	FirstHarm     = verdict.FirstHarm
	WorstHarm     = verdict.WorstHarm
	EveryProperty = verdict.EveryProperty
)

// FollowUpStates limits a table's further search that no gate depends on, unless the request has a limit.
const FollowUpStates = verdict.FollowUpStates

// Pursue decides what the cells' own checks have left undecided. run runs the further checks, and must
// record their results in order.
func Pursue(cells []*Cell, run func([]FollowUp) error) error { return verdict.Pursue(cells, run) }

// LockOf returns the model of a [Cell]. A nil target stands for a Go model.
func LockOf(t *Target) verdict.Lock {
	if t == nil {
		return goLock{}
	}
	return murphiLock{t}
}

// goLock implements [verdict.Lock]. A Go model declares its properties in the order of their severity. It has
// no plan, so its further searches are only those of its own request.
type goLock struct{}

func (goLock) HasSeverity(string) bool              { return true }
func (goLock) HasFault(string) bool                 { return false }
func (goLock) Plan(request.Request) verdict.Variant { return nil }

// murphiLock implements [verdict.Lock].
type murphiLock struct{ target *Target }

func (l murphiLock) HasSeverity(property string) (found bool) {
	syntax.InspectRules(l.target.Peek().Items, nil, func(rule *syntax.Rule, _ []*syntax.Quantifier) {
		if rule.Name == property && rule.Ann.Severity > 0 {
			found = true
		}
	})
	return found
}

func (l murphiLock) HasFault(kind string) bool {
	return slices.Contains(l.target.Peek().FaultKinds(), kind)
}

func (l murphiLock) Plan(req request.Request) verdict.Variant {
	p, err := l.target.Plan(req)
	if err != nil {
		return nil
	}
	return planVariant{p}
}

// planVariant implements [verdict.Variant].
type planVariant struct{ plan *Plan }

func (v planVariant) Request() request.Request     { return v.plan.Request }
func (v planVariant) Faults() []murphi.FaultBudget { return v.plan.Settings.Faults }

func (v planVariant) ForAllDurations() verdict.Variant {
	untimed := v.plan.ForAllDurations()
	if untimed == nil {
		return nil
	}
	return planVariant{untimed}
}

func (v planVariant) Replays(violation *checker.PropertyResult) bool {
	return planEngine(v).replay(*violation).Decision == checker.Violated
}

func (v planVariant) Coverage(r *report.Report) report.Coverage { return v.plan.Coverage(r) }
