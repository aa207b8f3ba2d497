package verdict

import (
	"context"
	"encoding/json"
	"errors"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/describe"
)

// A Final is the finished verdict of a check. Only [Check] and [CheckGoModel] decide one, so a front end that
// prints, judges or stores a Final cannot have left out a search.
type Final struct {
	report *report.Report
	// searched is the result without its gaps, from which a [Record] rebuilds the report.
	searched *checker.Result
}

// finish adds the gaps to the report of a check's searches.
func finish(r *report.Report, gaps []checker.Gap) Final {
	f := Final{report: r, searched: r.Result}
	describe.AddGaps(r, gaps)
	return f
}

// Report returns the public form of the verdict. Advice adds to that report, and never changes its Result.
func (f Final) Report() *report.Report { return f.report }

// A Record is a verdict as a cache stores it or a worker sends it: without what its plan can rebuild. Its traces
// hold only rule numbers and times. A verdict on requirements has none, because several models decide it.
type Record struct{ stored storedVerdict }

type storedVerdict struct {
	Searched *checker.Result
	Gaps     []checker.Gap
}

// Record returns the record of a verdict. share, unless it is nil, may replace the lists of its result
// with equal ones.
func (f Final) Record(share func(*checker.Result)) *Record {
	res := new(*f.searched)
	res.Properties = slices.Clone(res.Properties)
	for i, q := range res.Properties {
		if t := q.Trace; t != nil {
			res.Properties[i].Trace = &checker.Trace{StartInstance: t.StartInstance, Instances: t.Instances, Times: t.Times, Loop: t.Loop}
		}
	}
	if share != nil {
		share(res)
	}
	return &Record{storedVerdict{res, f.report.Result.Gaps}}
}

// Result returns the decisions and counts of a record.
func (r *Record) Result() *checker.Result {
	return report.WithGaps(r.stored.Searched, r.stored.Gaps...)
}

// Restore returns the verdict of a record that a check of the plan has given. It replays the counterexamples,
// and fails if they are not the plan's.
func (r *Record) Restore(p *plan.Plan) (Final, error) {
	res, err := p.Restore(r.stored.Searched)
	if err != nil {
		return Final{}, err
	}
	ctx, cancel := plan.WithTimeout(context.Background(), p.Request.Timeout)
	defer cancel()
	return finish(describe.Result(ctx, p, res), r.stored.Gaps), nil
}

// MarshalJSON implements [json.Marshaler].
func (r *Record) MarshalJSON() ([]byte, error) { return json.Marshal(r.stored) }

// UnmarshalJSON implements [json.Unmarshaler].
func (r *Record) UnmarshalJSON(text []byte) error {
	if err := json.Unmarshal(text, &r.stored); err != nil {
		return err
	}
	if r.stored.Searched == nil {
		return errors.New("the record has no result")
	}
	return nil
}
