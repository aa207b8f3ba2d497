package matrix

import (
	"cmp"
	"errors"
	"fmt"

	"lockcheck/checker/compare/suite"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
)

// Requirements returns a suite that checks each protocol against the request's Outage and
// MaxFailover, and notes on the settings. Those two are not fault kinds, so the result is one
// check for each protocol instead of a table.
func Requirements(req Request) (*suite.Suite, []string, error) {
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

	for _, target := range columns {
		check, err := t.requirementCheck(target)
		if err != nil {
			return nil, nil, err
		}
		t.Suite.Checks = append(t.Suite.Checks, check)
	}
	return &t.Suite, t.Notes, nil
}

// requirementCheck returns the validated check of one protocol for [Requirements].
func (t *Table) requirementCheck(target *column) (suite.Check, error) {
	if target.refusal != nil {
		return suite.Check{}, target.refusal
	}
	check := t.check(target, target.params)
	check.Name = target.Name
	t.settle(&check)
	plan, err := verdict.Plan(target.Target, check.Request)
	if err != nil {
		return suite.Check{}, fmt.Errorf("%s: %w", target.Name, err)
	}

	check.ListedFaults = t.req.Faults != "" && !leavesKindsToModel(t.req.Faults)

	// Gaps concern safety, so they do not count in a request that asks only about availability.
	asksAboutSafety := t.req.Timed || t.req.Faults != "" || request.HasSizedFault(&t.req.Request)
	if asksAboutSafety {
		check.Uncovered = notModelled(texts(t.gaps(target, plan)))
	}
	return check, nil
}
