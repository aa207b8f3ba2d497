package limits

import (
	"context"
	"math/big"

	"lockcheck/checker/plan"
	"lockcheck/checker/report"
)

// LargestSize returns the largest value of a duration that [OfFault] tries. It returns "" if the
// check has no such duration, or refuses that value.
func LargestSize(p *plan.Plan, flag string) string {
	d, ok := p.DurationOf(flag)
	if !ok {
		return ""
	}
	size := defaultEnd[d.Dimension]
	if _, err := p.WithDurations(map[string]*big.Rat{flag: size}); err != nil {
		return ""
	}
	return d.Dimension.Text(size)
}

// OfFault finds the size from which a fault violates a timed check, within a budget of
// transitions. Without properties, all count.
func OfFault(ctx context.Context, p *plan.Plan, kind, flag string, work int64, properties ...string) (report.FaultLimit, error) {
	o, err := newOracle(ctx, p, work, "--faults "+kind)
	if err != nil {
		return report.FaultLimit{Undecided: true}, err
	}
	o.properties = properties

	limit := o.findLimit(kind, flag, limitSearch{largestFirst: true})
	_, err = o.Outcome()
	return limit, err
}
