package matrix

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"lockcheck/checker/verify"
	"lockcheck/cmd/internal/suite"
)

// Requirements returns a suite that holds each protocol to the request's Outage and
// MaxFailover, and notes on the settings. They are no faults, so they make no table.
func Requirements(req Request) (*suite.Suite, []string, error) {
	if len(req.Protocols) == 0 {
		return nil, nil, errors.New("--outage and --max-failover need the products to compare, such as k8s etcd-go")
	}
	targets, err := open(req.Protocols)
	if err != nil {
		return nil, nil, err
	}
	t := &Table{req: req, targets: targets}
	t.req.Timed = true // the durations have an effect
	if err := t.resolveSettings(); err != nil {
		return nil, nil, err
	}
	t.req.Timed, t.req.Expect = req.Timed, cmp.Or(req.Expect, "safe")
	for _, target := range targets {
		params := t.params[target]
		if _, err := target.Plan(verify.Request{
			Params: params, Faults: req.Faults, Properties: req.Properties, Timed: req.Timed,
			Pause: req.Pause, Delay: req.Delay, Outage: req.Outage, MaxFailover: req.MaxFailover,
		}); err != nil {
			return nil, nil, fmt.Errorf("%s: %w", target.Name, err)
		}
		c := t.check(target, params)
		c.Name, c.Faults.Text, c.Pause.Text, c.Delay.Text = target.Name, req.Faults, req.Pause, req.Delay
		c.Outage.Text, c.MaxFailover.Text = req.Outage, req.MaxFailover
		c.Caveats = slices.Concat(verify.TableCaveats(nil, t.skipped[target]), t.caveats[target])
		t.Suite.Checks = append(t.Suite.Checks, c)
	}
	return &t.Suite, t.Notes, nil
}
