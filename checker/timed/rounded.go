package timed

import (
	"context"
	"errors"
	"math/big"
	"time"

	"lockcheck/checker"
	"lockcheck/model/murphi"
)

// UnsafeRounded is [Graph.Unsafe], also for delays that fail with [ErrRange], as a small
// drift does beside a long pause. It rounds them to microseconds: outwards, which only
// adds runs, to show SAFE, and inwards, which only removes runs, to show UNSAFE. If
// neither does, the error stands.
func (g *Graph) UnsafeRounded(ctx context.Context, delays Delays, properties ...string) (unsafe bool, limit *checker.Limit, err error) {
	unsafe, limit, err = g.Unsafe(ctx, delays, properties...)
	if !errors.Is(err, ErrRange) {
		return unsafe, limit, err
	}
	if unsafe, limit, wideErr := g.Unsafe(ctx, rounded(delays, true), properties...); wideErr == nil && !unsafe {
		return false, limit, nil
	}
	narrow := rounded(delays, false)
	for _, c := range g.clocks {
		if d := narrow(g.opt.Tree.Rules[c.Rule]); d.Latest != nil && d.Earliest.Cmp(d.Latest) > 0 {
			return false, nil, err
		}
	}
	if unsafe, limit, narrowErr := g.Unsafe(ctx, narrow, properties...); narrowErr == nil && (unsafe || limit != nil) {
		return unsafe, limit, nil
	}
	return false, nil, err
}

func rounded(delays Delays, outwards bool) Delays {
	return func(r *murphi.Rule) murphi.Delay {
		d := delays(r)
		if d.Earliest = roundToMicrosecond(d.Earliest, !outwards); d.Latest != nil {
			d.Latest = roundToMicrosecond(d.Latest, outwards)
		}
		return d
	}
}

func roundToMicrosecond(ns *big.Rat, up bool) *big.Rat {
	unit := big.NewRat(int64(time.Microsecond), 1)
	q := new(big.Rat).Quo(ns, unit)
	whole := new(big.Int).Div(q.Num(), q.Denom()) // rounds down
	if up && !q.IsInt() {
		whole.Add(whole, big.NewInt(1))
	}
	return q.Mul(q.SetInt(whole), unit)
}
