package verify

import (
	"cmp"
	"context"
	"fmt"
	"reflect"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/search/gosystem"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/model/gomodel"
)

// CheckModel checks a protocol that is written in Go, by default under all its faults.
// The report has the verdict and a shortest counterexample for each violated invariant.
//
// The options may select faults, invariants and deadlocks, and limit the search. One that
// needs a Murphi model, such as [Timed], gives a [*RequestError]. An invalid model, or a
// function of it that panics or is found not to be deterministic, gives an error too.
func CheckModel[S any](ctx context.Context, m *gomodel.Model[S], options ...Option) (*report.Report, error) {
	req := NewRequest(options...)
	sys, err := gosystem.New(m)
	if err := cmp.Or(err, refuseMurphiSettings(req), validate(&req)); err != nil {
		return nil, err
	}
	if err := sys.SelectFaults(req.Faults); err != nil {
		return nil, &RequestError{"faults", req.Faults, err}
	}
	if err := sys.SelectInvariants(req.Properties); err != nil {
		return nil, &RequestError{Flag: "property", Err: err}
	}
	opt := engineLimits(req.Limits)
	if !slices.Contains(req.Properties, "all") { // otherwise an unbounded model would never show its race
		opt.ViolationBudget, opt.Awaited = quickStates, req.Properties
	}
	if req.Deadlock != nil {
		opt.Deadlock = *req.Deadlock
	}
	if req.Progress != nil {
		opt.Progress = func(p checker.Progress) { req.Progress(Progress{Progress: p}) }
	}
	ctx, cancel := WithTimeout(ctx, req.Timeout)
	defer cancel()
	r, err := sys.Check(opt, func(opt checker.Options) (*checker.Result, error) {
		own, err := searchSystem(request.BeginSearch(ctx), sys, opt, req.Limits, "")
		if err != nil {
			return nil, err
		}
		res, _ := report.Decide(report.Evidence{Own: own})
		return res, nil
	})
	if err != nil {
		return nil, err
	}
	r.Tool = Tool
	if limit := r.Result.Limit; limit != nil && limit.Kind == checker.LimitBudget {
		r.DecideWith = `verify.Properties("all")`
	}
	return r, nil
}

// goSettings are the fields of a request that [CheckModel] obeys. RunDir is not among
// them, because a checkpoint cannot tell whether a model's functions have changed.
var goSettings = []string{
	"Faults", "Properties", "Deadlock", "Progress", "Untimed", "NoRanks", "NoSymmetry", "Strict",
	"MaxStates", "MaxDepth", "Timeout", "First", "Workers", "Memory", "InMemory", "CacheStats",
}

func refuseMurphiSettings(req Request) error {
	v := reflect.ValueOf(req)
	for _, f := range reflect.VisibleFields(v.Type()) {
		if !f.Anonymous && !v.FieldByIndex(f.Index).IsZero() && !slices.Contains(goSettings, f.Name) {
			return &RequestError{Err: fmt.Errorf("the setting %s needs a Murphi model; see docs/reference/go-api.md", f.Name)}
		}
	}
	return nil
}
