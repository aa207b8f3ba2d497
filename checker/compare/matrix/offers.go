package matrix

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker/compare/batch"
	"lockcheck/checker/compare/suite"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
)

// addOffers gives each failing lock of t.Choice the settings with which it passes. checkOf returns the
// request that the lock with an index has to pass.
func (t *Table) addOffers(ctx context.Context, b *batch.Batch, checkOf func(lock int) request.Request) error {
	var failing []int
	var queries []batch.OfferQuery
	for i, r := range t.rows {
		lock := &t.Choice.Locks[i]
		if !lock.Fails() || !r.column.hasDurations() || t.failsWithAnySettings(lock) {
			continue
		}
		query := batch.OfferQuery{Target: r.column.Target, Request: asThreshold(checkOf(i))}
		if requirements := lock.Requirements(); requirements != nil {
			query.Figures = requirements[0].Availability
		}
		failing = append(failing, i)
		queries = append(queries, query)
	}
	offers, err := b.Offers(ctx, queries)
	if err != nil {
		return err
	}

	var checks followUps
	for n, i := range failing {
		lock := &t.Choice.Locks[i]
		lock.Offer = offers[n]
		if lock.Offer.Settings == nil {
			continue
		}
		target := t.rows[i].column
		check, err := t.checkWith(target, checkOf(i), lock.Offer.Settings)
		if err != nil {
			return err
		}
		if plan, err := verdict.Plan(target.Target, check.Request); err == nil && asksAboutSafety(t.req) { // the check reports an error
			lock.Offer.Uncovered = notModelled(texts(t.gaps(target, plan)))
		}
		checks.add(check, func(result *report.Compared) { lock.Offer = confirmed(lock.Offer, result) })
	}
	return checks.run(ctx, b)
}

// failsWithAnySettings reports whether a lock fails under a fault without a size, which no lease is sure to outlast.
func (t *Table) failsWithAnySettings(lock *report.Candidate) bool {
	isSized := func(item string) bool {
		kind, _, _ := strings.Cut(item, "=")
		return kind == "none" || t.Choice.Sizes[kind] != ""
	}
	hasOnlySizes := func(c report.MatrixCell) bool {
		return !slices.ContainsFunc(strings.Split(c.Faults, ","), func(item string) bool { return !isSized(item) })
	}

	// Faults that fail together may do so only because of a sized one that fails alone.
	sizedFaultFails := slices.ContainsFunc(lock.Cells, func(c report.MatrixCell) bool { return isUnsafe(c) && hasOnlySizes(c) })
	return slices.ContainsFunc(lock.Cells, func(c report.MatrixCell) bool {
		isExplained := sizedFaultFails && strings.Contains(c.Faults, ",")
		return isUnsafe(c) && !hasOnlySizes(c) && !isExplained
	})
}

// asThreshold returns a check's request as "lockcheck threshold" would make it.
func asThreshold(req request.Request) request.Request {
	req.Timed, req.Untimed = true, false
	req.Quick = false
	return req
}

// checkWith returns the check of a request with other settings, which are in the product's own terms.
func (t *Table) checkWith(target *column, req request.Request, settings []report.OptionChange) (suite.Check, error) {
	options := map[string]string{}
	for _, option := range settings {
		options[option.Name] = option.After
	}
	resolved, err := target.Read(request.Request{Params: options})
	if err != nil {
		return suite.Check{}, err
	}

	params := map[string]string{}
	maps.Copy(params, req.Params)
	maps.Copy(params, resolved.Params)
	maps.Copy(params, resolved.LoopOptions)
	req.Params = params
	req.HidesDetails = true

	check := t.check(target, params)
	check.Name = target.Name
	check.Request = req
	return check, nil
}

// confirmed returns an offer with the result of its check, or without its settings unless that is SAFE.
func confirmed(offer *report.Offer, result *report.Compared) *report.Offer {
	if isSafe(result) {
		offer.Check = result.Unabridged()
		return offer
	}
	why := cmp.Or(result.Skipped, "it is "+strings.ToUpper(result.Verdict()))
	if result.Report != nil && result.Report.Result.Limit != nil {
		why = report.LimitText(result.Report.Result.Limit)
	}
	return &report.Offer{Obstacle: "the settings that were found did not pass their check: " + why}
}
