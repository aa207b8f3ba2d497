package verify

import (
	"cmp"
	"context"
	"fmt"
	"reflect"
	"slices"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/gosystem"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/model/gomodel"
)

// CheckModel checks a protocol that is written in Go, by default under all its faults.
// The report has the verdict and a shortest counterexample for each violated property.
// For a SAFE, its Exposure says what the faults do that the options left out.
//
// It takes the options [Faults], [Properties], [Fair], [MaxStates] and [Timeout], and the fields
// MaxDepth, First, Deadlock, Workers, Memory, InMemory and Progress of a [Request]. A setting that
// needs a Murphi model, such as [Timed], gives a [*RequestError]. An invalid model, or a
// function of it that panics or is found not to be deterministic, gives an error too.
//
// A Deadlock such as new(checker.DeadlockStuck) ignores faults and optional steps. It also reports
// a run in which everyone has finished, so prefer [gomodel.Model.Recoverable].
//
// After a violation the search ends at a budget, which is larger while lost data is undecided. It
// continues if [Properties] names an undecided property or "all".
//
// Further searches qualify the verdict. After a SAFE, each other fault is tried alone and with the
// selected ones, and is listed as undecided if its search exceeds a budget. After a counterexample
// with a fault, the model is tried without any.
//
// lockcheck cannot tell whether a model's functions have changed, so a search can use the disk but
// cannot be resumed. For the same reason, the report's checksum covers only the start states and
// the sentences.
func CheckModel[S any](ctx context.Context, m *gomodel.Model[S], options ...Option) (*report.Report, error) {
	req := NewRequest(options...)
	if err := cmp.Or(refuseMurphiSettings(req), request.Validate(&req)); err != nil {
		return nil, err
	}
	loaded, err := gosystem.Load(m)
	if err != nil {
		return nil, err
	}

	p := plan.GoPlan{Model: loaded, Request: req}
	sys, err := p.System(req.Faults)
	if err != nil {
		return nil, err
	}

	ctx, cancel := plan.WithTimeout(ctx, req.Timeout)
	defer cancel()
	final, err := verdict.CheckGoModel(ctx, p, sys)
	if err != nil {
		return nil, err
	}
	r := final.Report()
	if err := advice.CompleteGoModel(ctx, p, sys, r); err != nil {
		return nil, err
	}
	return r, nil
}

// goSettings are the fields of a request that [CheckModel] obeys. RunDir is not among
// them, because a checkpoint cannot tell whether a model's functions have changed.
var goSettings = []string{
	"Faults", "Properties", "Deadlock", "Fair", "Progress", "Untimed", "NoRanks", "NoSymmetry", "Strict",
	"Gaps", "ImpliedFaults", "SharedFlags",
	"MaxStates", "MaxDepth", "Timeout", "First", "Headline", "Workers", "Memory", "InMemory", "CacheStats",
}

func refuseMurphiSettings(req request.Request) error {
	value := reflect.ValueOf(req)
	for _, field := range reflect.VisibleFields(value.Type()) {
		isSet := !field.Anonymous && !value.FieldByIndex(field.Index).IsZero()
		if isSet && !slices.Contains(goSettings, field.Name) {
			return &request.RequestError{Err: fmt.Errorf("the setting %s needs a Murphi model; see docs/guides/go-api.md", field.Name)}
		}
	}
	return nil
}
