package batch

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"sync"

	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
)

// An AdviceQuery asks for the advice of one row of a table; see [verify.Advisor.Advise].
type AdviceQuery struct {
	Target  *verify.Target
	Request verify.Request
	Spared  []string
	Repair  bool                   // add the repairs of a check with the default faults
	Record  func(*report.Exposure) // is not called for a model without properties
}

// Advise answers queries side by side, with the batch's workers, memory and cache.
func (b *Batch) Advise(ctx context.Context, queries []AdviceQuery) error {
	var advisor verify.Advisor
	var running sync.WaitGroup
	shares := max(min(b.opt.Jobs, b.opt.Workers, len(queries)), 1)
	errs, slots := make([]error, len(queries)), make(chan struct{}, shares)
	for i, q := range queries {
		// Only the user's limits are divided. Without any, the last row can use every core.
		q.Request.Workers, q.Request.Memory = int64(b.given.Workers/shares), b.given.Memory/int64(shares)
		slots <- struct{}{}
		running.Go(func() {
			defer func() { <-slots }()
			errs[i] = protect(q.Target.Name, func() error { return b.advise(ctx, &advisor, q) })
		})
	}
	running.Wait()
	return cmp.Or(errs...)
}

func (b *Batch) advise(ctx context.Context, advisor *verify.Advisor, q AdviceQuery) error {
	cell := q.Request
	cell.Headline = true // it then takes the model of a cell, whatever its faults
	p, err := b.planner.Plan(q.Target, cell)
	if err != nil {
		return err
	}
	defer b.planner.Release(p)
	p.Request.Limits = q.Request.Limits
	// Advice also depends on the catalogue entry, on the durations, and on how the request is spelled.
	key := fmt.Sprintf("advice %q %s %s %#v %t", q.Target.Name, p.Key(), request.Key(&q.Request, request.Resolved), q.Spared, q.Repair)
	advice := b.opt.Cache.advice(key)
	if advice == nil {
		var check *verify.Plan
		if q.Repair {
			if check, err = p.SwitchFaults(""); err != nil {
				return err
			}
		}
		if advice, err = advisor.Advise(ctx, p, q.Spared, check); advice == nil {
			return err
		}
		if err == nil && ctx.Err() == nil && q.Request.Timeout == 0 && q.Request.Memory == 0 { // a limit may have cut it short
			b.opt.Cache.put(key, advice)
		}
	}
	q.Record(advice)
	return err
}

// advice returns the cached advice of a row, or nil.
func (c *Cache) advice(key string) (e *report.Exposure) {
	if c == nil {
		return nil
	}
	if text, ok := c.store.Get(c.build + key); !ok || json.Unmarshal(text, &e) != nil {
		return nil
	}
	return e
}
