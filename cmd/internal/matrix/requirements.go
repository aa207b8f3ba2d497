package matrix

import (
	"cmp"
	"errors"
	"fmt"

	"lockcheck/cmd/internal/suite"
)

// Requirements returns a suite that holds each protocol to the request's Outage and
// MaxFailover, and notes on the settings. They are no faults, so they make no table.
func Requirements(req Request) (*suite.Suite, []string, error) {
	if len(req.Protocols) == 0 {
		return nil, nil, errors.New("--outage and --max-failover need the products to compare, such as k8s etcd-go")
	}
	columns, err := open(req.Protocols)
	if err != nil {
		return nil, nil, err
	}
	t := &Table{req: req, columns: columns}
	if err := t.resolveSettings(); err != nil {
		return nil, nil, err
	}
	t.req.Expect = cmp.Or(req.Expect, "safe")
	for _, target := range columns {
		if target.refusal != nil {
			return nil, nil, target.refusal
		}
		c := t.check(target, target.params)
		p, err := target.Plan(c.Request)
		if err != nil {
			return nil, nil, fmt.Errorf("%s: %w", target.Name, err)
		}
		c.Name, c.ListedFaults = target.Name, req.Faults != "" && req.Faults != "all" && req.Faults != "default"
		if req.Timed || req.Faults+req.Pause+req.Delay != "" { // otherwise it asks only about availability
			c.Uncovered = notModelled(texts(t.gaps(target, p)))
		}
		t.Suite.Checks = append(t.Suite.Checks, c)
	}
	return &t.Suite, t.Notes, nil
}
