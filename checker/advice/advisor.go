package advice

import (
	"cmp"
	"context"
	"sync"

	"lockcheck/checker"
	"lockcheck/checker/advice/internal/cause"
	"lockcheck/checker/advice/internal/exposure"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/describe/pacing"
)

// noKinds is the [exposure.Query.Kinds] that tries no fault. A nil list would try them all.
func noKinds() []string { return []string{} }

// An Advisor gives what the rows of a table of faults need beside their own results. One row is
// often another with its repair, so the rows share their searches. It is safe for concurrent use.
type Advisor struct{ answers sync.Map }

// Advise says what a pause and the spared kinds of fault do to a job that reads first, unless spared
// is nil. It does not try the covered kinds again with fenced reads. If repair is not nil, it adds the
// repairs that a check of that plan gives. It returns nil for a plan without properties.
func (a *Advisor) Advise(ctx context.Context, p *plan.Plan, spared, covered []string, repair *plan.Plan) (*report.Exposure, error) {
	ctx, cancel := plan.WithTimeout(ctx, p.Request.Timeout)
	defer cancel()

	query := exposure.Query{Kinds: noKinds(), Reading: spared != nil, Spared: append([]string{"pause"}, spared...), Covered: covered, Tolerated: spared}
	if repair != nil {
		query.RepairOf = new(a.withSharedCache(repair))
	}
	lock := withoutFaults(a.withSharedCache(p))
	found, err := exposure.Survey(budget.Shared(ctx, budget.SurveyWork), lock, query)
	noteAdviceSize(cmp.Or(repair, p), found, p.Request.AnyClients)
	return found, err
}

// withSharedCache returns p as a check that caches its answers in the advisor, and not in its own target.
func (a *Advisor) withSharedCache(p *plan.Plan) *plan.Plan {
	sharing := *p
	sharing.Cache = &a.answers
	return &sharing
}

// withoutFaults returns c with no faults of its own, unless one of its properties needs them.
func withoutFaults(c *plan.Plan) *plan.Plan {
	faultless, err := c.With(plan.WithFaults(&c.Config, "none"))
	if err != nil || len(faultless.Properties) == 0 {
		return c
	}
	return faultless
}

// Example returns a run that illustrates the SAFE result r, as a property of kind
// [report.Example], or nil if it finds none. It prefers the race that breaks the
// protocol without its safeguard, and falls back on a shortest run to a rejected write
// or to a cover. It sets r.Timers for a timed run.
func Example(ctx context.Context, p *plan.Plan, r *report.Report) (*checker.PropertyResult, error) {
	ctx, cancel := plan.WithTimeout(ctx, p.Request.Timeout)
	defer cancel()

	p = verdict.PlanOf(p, r)
	scheduled := func() *checker.PropertyResult { return pacing.ScheduledExample(&p.Config) }
	example, err := cause.Example(ctx, p, r, scheduled)
	if example != nil {
		pacing.OfferTimers(&p.Config, r, example.Trace)
	}
	return example, err
}
