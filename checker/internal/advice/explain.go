// Package advice explains a result: which flag or faults cause a violation, which repairs
// prevent it, and which run illustrates a SAFE. It does so by checking related requests.
package advice

import (
	"context"

	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
)

// Explain finds the minimal sets of faults and of repairs.
func Explain(ctx context.Context, p subject.Check) (*report.Explanation, error) {
	res, err := p.Search(ctx, subject.Effort{})
	if err != nil {
		return nil, err
	}
	e := &report.Explanation{Report: p.Report(res)}
	if e.Sets, err = faultSets(ctx, p); err != nil {
		return nil, err
	}
	if e.Repairs, err = repairSets(ctx, p, e.Report); err != nil {
		return nil, err
	}
	return e, nil
}
