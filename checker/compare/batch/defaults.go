package batch

import (
	"context"
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
)

// A DefaultsQuery asks to finish the verdict of a check that has run with [request.TrustDefaults].
type DefaultsQuery struct {
	Check int // its index in the batch
	// MustKeepData and Trusts are as in a request.
	MustKeepData bool
	Trusts       request.Trust
}

// TryDefaults answers queries in parallel, and updates the results of their checks; see [verdict.TryDefaults].
func (b *Batch) TryDefaults(ctx context.Context, queries []DefaultsQuery) error {
	return b.inParallel(len(queries), func(i int, share request.Limits) error {
		query := queries[i]
		check := &b.Comparison.Checks[query.Check]
		return protect(check.Name, func() error { return b.tryDefaults(ctx, query, check, share) })
	})
}

// tryDefaults answers a query in check, which is the result that it is about.
func (b *Batch) tryDefaults(ctx context.Context, query DefaultsQuery, check *report.Compared, share request.Limits) error {
	p, err := b.plan(b.jobOf[query.Check])
	if err != nil {
		return err
	}
	defer b.planner.Release(p)
	p.Request.Trusts = query.Trusts
	p.Request.MustKeepData = query.MustKeepData
	p.Request.Workers = share.Workers
	p.Request.Memory = share.Memory

	check.TriesThirdClient = verdict.TriesThirdClient(p)
	own := check.Unabridged().Report
	res, err := b.behindDefaults(ctx, p, own.Result)
	if err != nil || res == own.Result {
		return err
	}

	check.Restore = nil
	if res.Varied == nil {
		check.Report = new(*own) // a copy, because other checks may share the original
		check.Report.Result = res
		return nil
	}
	check.Report = withSources(verdict.ReportOf(p, res), p, check.Command)
	check.Command = check.Report.Command
	return nil
}

// behindDefaults is [verdict.TryDefaults] with the cache, which keeps a result that has no hidden violation.
func (b *Batch) behindDefaults(ctx context.Context, p *plan.Plan, own *checker.Result) (*checker.Result, error) {
	key := fmt.Sprintf("defaults %s %d", verdict.Key(p), decisionsOf(own)) // the searches are about those that hold
	var known behind
	if b.opt.Cache.load(key, &known) {
		return known.addTo(own), nil
	}

	res, err := verdict.TryDefaults(ctx, p, own)
	isDecided := err == nil && res.Varied == nil && !res.CutShort() && slices.Equal(decisionsOf(res), decisionsOf(own))
	if isDecided {
		b.opt.Cache.put(key, behind{res.Gaps, res.Shortfalls, res.SoughtStuckLock})
	}
	return res, err
}

// behind is what the searches behind the defaults add to a result without a hidden violation.
type behind struct {
	Gaps            []checker.Gap
	Shortfalls      []checker.Shortfall
	SoughtStuckLock bool
}

func (b behind) addTo(own *checker.Result) *checker.Result {
	res := report.WithGaps(own, b.Gaps...)
	if b.Shortfalls != nil || b.SoughtStuckLock {
		res = new(*res)
		res.Shortfalls = b.Shortfalls
		res.SoughtStuckLock = b.SoughtStuckLock
	}
	return res
}

func decisionsOf(res *checker.Result) (all []checker.Decision) {
	for _, q := range res.Properties {
		all = append(all, q.Decision)
	}
	return all
}
