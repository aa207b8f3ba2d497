package batch

import (
	"context"

	"lockcheck/checker"
	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
)

// This file has the further searches of a [report.Choice]. They leave the batch's own results as they are.

// A LimitQuery asks for the size from which the fault of a check that has run does harm.
type LimitQuery struct {
	Check int // its index in the batch
	// Result is a copy of its result, with a report of its own. It receives the answer.
	Result *report.Compared
}

// AddLimits answers queries in parallel.
func (b *Batch) AddLimits(ctx context.Context, queries []LimitQuery) error {
	return b.inParallel(len(queries), func(i int, share request.Limits) error {
		query := queries[i]
		return protect(b.checks[query.Check].Name, func() error { return b.addLimit(ctx, query, share) })
	})
}

func (b *Batch) addLimit(ctx context.Context, query LimitQuery, share request.Limits) error {
	p, err := b.plan(b.jobOf[query.Check])
	if err != nil {
		return err
	}
	p.Request.Workers = share.Workers
	p.Request.Memory = share.Memory
	return advice.AddMargin(ctx, p, query.Result.Report)
}

// An OfferQuery asks for settings with which a lock passes; see [advice.Offer].
type OfferQuery struct {
	Target  *plan.Target
	Request request.Request
	Figures *report.Availability
}

// Offers answers queries in parallel, and returns the offers in their order.
func (b *Batch) Offers(ctx context.Context, queries []OfferQuery) ([]*report.Offer, error) {
	offers := make([]*report.Offer, len(queries))
	err := b.inParallel(len(queries), func(i int, share request.Limits) error {
		query := queries[i]
		query.Request.Workers = share.Workers
		query.Request.Memory = share.Memory
		return protect(query.Target.Name, func() error {
			p, err := verdict.Plan(query.Target, query.Request)
			if err == nil {
				offers[i], err = advice.Offer(ctx, p, query.Figures)
			}
			if err != nil { // the verdict stands, even if the model refuses the search
				offers[i] = &report.Offer{Obstacle: phrase.OneLine(err.Error())}
			}
			return checker.Bug(err)
		})
	})
	return offers, err
}
