package verdict

import (
	"slices"

	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/model/murphi/syntax"
)

// LockOf returns the model of a [Cell]. A nil target stands for a Go model.
func LockOf(t *plan.Target) Lock {
	if t == nil {
		return goLock{}
	}
	return murphiLock{t}
}

// goLock implements [Lock]. A Go model declares its properties in the order of their severity. It has
// no plan, so its further searches are only those of its own request.
type goLock struct{}

func (goLock) HasSeverity(string) bool      { return true }
func (goLock) HasFault(string) bool         { return false }
func (goLock) Plan(request.Request) Variant { return nil }

// murphiLock implements [Lock].
type murphiLock struct{ target *plan.Target }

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

func (l murphiLock) Plan(req request.Request) Variant {
	p, err := Plan(l.target, req)
	if err != nil {
		return nil
	}
	return planVariant{p}
}

// planVariant implements [Variant].
type planVariant struct{ plan *plan.Plan }

func (v planVariant) Request() request.Request { return v.plan.Request }

func (v planVariant) ForAllDurations() Variant {
	untimed := v.plan.ForAllDurations()
	if untimed == nil {
		return nil
	}
	return planVariant{untimed}
}

func (v planVariant) Coverage(r *report.Report) report.Coverage { return v.plan.Coverage(r) }
