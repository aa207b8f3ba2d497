package limits

import (
	"context"
	"math/big"

	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/subject/relevance"
)

// SizeOf returns the flag of the duration that gives a fault of a timed check its size, such as
// max-pause for a pause. It returns "" if there is none, or it has no effect.
func SizeOf(p subject.Check, kind string) string { return relevance.SizeFlag(p.Config, kind) }

// LargestSize returns the largest value of a duration that [OfFault] tries. It returns "" if the
// check has no such duration, or refuses that value.
func LargestSize(p subject.Check, flag string) string {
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
func OfFault(ctx context.Context, p subject.Check, kind, flag string, budget int64, properties ...string) (report.FaultLimit, error) {
	o, err := newOracle(ctx, p, budget, "--faults "+kind)
	if err != nil {
		return report.FaultLimit{Undecided: true}, err
	}
	o.properties = properties

	limit := o.findLimit(kind, flag, limitSearch{largestFirst: true})
	_, err = o.Outcome()
	return limit, err
}
