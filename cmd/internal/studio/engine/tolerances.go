package engine

import (
	"cmp"
	"context"

	"lockcheck/checker/advice"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/out"
)

// tolerances finds the figures that `lockcheck threshold` leads with. It ignores the
// request's faults, timing and properties.
func (e *Engine) tolerances(ctx context.Context, r *CheckRequest) (*Tolerances, error) {
	setup := r.Setup
	setup.Faults = ""
	p, err := e.plan(&CheckRequest{Setup: setup, Timing: "bounded", MaxStates: r.MaxStates})
	if err != nil {
		return nil, err
	}
	t, err := advice.Tolerances(ctx, p)
	if err != nil {
		return nil, err
	}
	found := &Tolerances{Command: "lockcheck threshold " + request.Request{Params: setup.Params}.Command(cmp.Or(setup.Protocol, sourceName))}
	for _, f := range out.MainTolerances(t) {
		found.Figures = append(found.Figures, Figure{f.Label, f.Texts})
	}
	if t.Limit != nil {
		found.Figures = append(found.Figures, Figure{"INCOMPLETE", []string{report.LimitText(t.Limit)}})
	}
	return found, nil
}
