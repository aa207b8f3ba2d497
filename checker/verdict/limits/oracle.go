// Package limits finds the durations at which the verdict of a timed check changes:
// margins, thresholds, maps, tolerances and the time to take over.
package limits

import (
	"context"
	"math"
	"math/big"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/describe"
)

// Unlimited is the budget of a search that the user asked for.
const Unlimited = math.MaxInt64

// An Oracle decides one timed check for any durations. It adds this package's searches for limits
// to a [graphOracle].
type Oracle struct {
	*graphOracle
	properties []string // those whose violation makes a value unsafe; nil is all
	observed   bool     // the model has the takeover observer, so it is not the lock as the user runs it
}

func newOracle(ctx context.Context, p *plan.Plan, work int64, task string) (*Oracle, error) {
	o, err := newGraphOracle(ctx, p, work, task)
	return &Oracle{graphOracle: o}, err
}

// report returns the full report of the check with other durations, or nil if it has no result.
func (o *Oracle) report(values map[string]*big.Rat) (*report.Report, error) {
	p, res, err := o.Result(values)
	if res == nil {
		return nil, err
	}
	return describe.Variant(p, res), nil
}

// warnOfRunTimeError adds a warning to figures about a user's model if a step failed in an
// unsafe check. Figures show no counterexample, so they would blame the durations.
func warnOfRunTimeError(figures *report.Report, oracles []*Oracle) {
	for _, o := range oracles {
		if o.Library || o.LastUnsafe == nil {
			continue
		}
		check, res, _ := o.Result(*o.LastUnsafe)
		if res == nil { // the figures stand even if this longer search fails
			continue
		}
		warned := caveat.AddRunTimeError(&check.Config, figures, res)
		if warned {
			return
		}
	}
}
