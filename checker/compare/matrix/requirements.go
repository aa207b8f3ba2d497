package matrix

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/compare/batch"
	"lockcheck/checker/compare/suite"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/availability"
)

// Requirements returns a suite that checks each protocol against the request's Outage and
// MaxFailover, and notes on the settings. Those two are not fault kinds, so programs get one
// check for each protocol. People get its [RequirementsTable].
func Requirements(req Request) (*suite.Suite, []Note, error) {
	if len(req.Protocols) == 0 {
		return nil, nil, errors.New("--outage and --max-failover need the products to compare, such as k8s etcd-go")
	}
	columns, err := open(req)
	if err != nil {
		return nil, nil, err
	}

	req.Expect = cmp.Or(req.Expect, words.Safe)
	t := &Table{req: req, columns: columns}
	if err := t.resolveSettings(); err != nil {
		return nil, nil, err
	}

	var refusals []error
	for _, target := range columns {
		check, refusal, err := t.requirementCheck(target)
		if err != nil {
			return nil, nil, err
		}
		if refusal != nil {
			refusals = append(refusals, refusal)
		}
		t.Suite.Checks = append(t.Suite.Checks, check)
	}
	answersSome := func(check suite.Check) bool { return check.Request.HasRequirements() }
	if !slices.ContainsFunc(t.Suite.Checks, answersSome) {
		return nil, nil, refusals[0]
	}
	return &t.Suite, t.identifiedNotes(), nil
}

// requirementCheck returns the validated check of one protocol for [Requirements]. If the lock cannot have a
// requirement, refusal says why, and the check has the rest of the request but cannot pass.
func (t *Table) requirementCheck(target *column) (check suite.Check, refusal, err error) {
	if target.refusal != nil {
		return check, nil, target.refusal
	}
	check = t.check(target, target.params)
	check.Name = target.Name
	t.settle(target.Name, &check)

	plan, err := verdict.Plan(target.Target, check.Request)
	for err != nil {
		named := fmt.Errorf("%s: %w", target.Name, err)
		unanswerable, isAboutLock := errors.AsType[*availability.UnanswerableError](err)
		if !isAboutLock {
			return check, nil, named
		}
		refusal = cmp.Or(refusal, named)
		t.dropRequirement(&check, unanswerable)
		plan, err = verdict.Plan(target.Target, check.Request)
	}
	check.ListedFaults = t.req.Faults != "" && !leavesKindsToModel(t.req.Faults)

	// Gaps concern safety, so they do not count in a request that asks only about availability.
	if asksAboutSafety(t.req) {
		check.Uncovered = notModelled(texts(t.gaps(target, plan)))
	}
	return check, refusal, nil
}

// dropRequirement turns a requirement that a lock cannot have into a gap of its check.
func (t *Table) dropRequirement(check *suite.Check, why *availability.UnanswerableError) {
	req := &check.Request
	if why.Flag == "outage" {
		req.Outage, req.OutageKind = "", ""
	} else {
		req.MaxFailover = ""
	}
	req.SharedFlags = slices.Sorted(maps.Keys(req.Params)) // the requirement may have used them
	if !req.HasRequirements() && !asksAboutSafety(t.req) && req.Properties == nil {
		request.SelectImpliedCheck(req)
		check.WithoutJobTime = true
	}

	gap := checker.Gap{Kind: checker.GapRequirement, Why: "--" + why.Flag + ": " + why.Error(), Fix: "compare it without --" + why.Flag}
	req.Gaps = append(slices.Clip(req.Gaps), gap)
	check.Pending = cmp.Or(check.Pending, gap.String()) // under any expectation
}

// RequirementsTable returns the table for people, with its Choice. b must have run s, the suite that
// [Requirements] made of req with those notes. Its checks have all faults together, so the table adds one for each.
func RequirementsTable(ctx context.Context, b *batch.Batch, s *suite.Suite, notes []Note, req Request, offersSettings bool) (*report.Matrix, error) {
	checks := b.Comparison.Checks
	t, err := New(faultsOf(req))
	if err != nil {
		return nil, err
	}
	t.adopt(checks, asksAboutSafety(req))

	cells := b.Sibling(&t.Suite)
	if err := t.Run(ctx, cells, func(int) {}); err != nil {
		return nil, err
	}
	if err := t.AddAdvice(ctx, cells); err != nil {
		return nil, err
	}
	if err := t.addChoice(ctx, cells); err != nil {
		return nil, err
	}

	// The suite has judged the locks.
	t.Failure = ""
	t.Gate = nil
	t.Failed = false

	t.Choice.Suite = b.Comparison
	t.Choice.SuiteIsGate = req.hasExpectation() || b.Comparison.Baseline != ""
	t.Command = req.command()
	t.addSuiteOrigins(notes)
	t.Choice.Outage, t.Choice.MaxFailover = req.Outage, req.MaxFailover
	for i := range t.Choice.Locks {
		t.Choice.Locks[i].Check = checks[i].Unabridged()
		if err := t.addLease(i, s.Checks[i].Request); err != nil {
			return nil, err
		}
	}
	if offersSettings {
		err = t.addOffers(ctx, cells, func(i int) request.Request { return s.Checks[i].Request })
	}
	return &t.Matrix, err
}

// asksAboutSafety reports whether a request has more than its requirements.
func asksAboutSafety(req Request) bool {
	return req.Timed || req.Faults != "" || request.HasSizedFault(&req.Request)
}

// faultsOf returns the request for a table of the faults that a check of req has.
func faultsOf(req Request) Request {
	switch {
	case req.Faults != "" || request.HasSizedFault(&req.Request):
	case req.Timed || req.Properties != nil:
		req.Faults = "default"
	default:
		request.SelectImpliedCheck(&req.Request)
	}
	request.DropRequirements(&req.Request)
	req.Expect = report.AnyResult
	req.Full = true // as in the suite
	return req
}

// adopt spares the cells the searches that the checks of the requirements have settled, which are by row.
func (t *Table) adopt(checks []report.Compared, asksAboutSafety bool) {
	// Unless a lock is unsafe even without faults, availability alone needs no row for that.
	needsCells := asksAboutSafety || t.req.Properties != nil || slices.ContainsFunc(checks, func(c report.Compared) bool { return violatesSafety(c.Report) })

	t.Suite.Checks = nil
	for _, r := range t.rows {
		if !needsCells {
			r.cells, r.Cells = nil, nil
		}
		for _, c := range r.cells {
			req := &c.request.Request
			req.SharedFlags = slices.Sorted(maps.Keys(req.Params)) // a requirement may use them
			c.request.WithoutJobTime = !asksAboutSafety
			t.Suite.Checks = append(t.Suite.Checks, c.request)
		}
	}
}

// violatesSafety reports whether a report, which may be nil, violates more than its requirements.
func violatesSafety(r *report.Report) bool {
	return r != nil && slices.ContainsFunc(r.Result.Violated(), func(property string) bool {
		return !slices.ContainsFunc(r.Requirements, func(q report.Requirement) bool { return q.Property == property })
	})
}
