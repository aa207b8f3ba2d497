package limits

import (
	"context"
	"math/big"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/caveat"
	"lockcheck/checker/internal/advice/relevance"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/timed/sweep"
	"lockcheck/model/murphi"
)

// newMargin returns an empty margin, or nil if d bounds no enabled fault.
func newMargin(p subject.Check, d murphi.DurationSetting) *report.Margin {
	f, ok := p.BoundedFault(d.Flag)
	if !ok {
		return nil
	}
	m := &report.Margin{Flag: d.Flag, Fault: f.Kind, Value: d.Text, Budget: f.Budget, Per: f.Per}
	if work, ok := p.Duration("work"); ok && relevance.Uses(p.Config, work.Flag) {
		m.Work, m.WorkFlag, m.WorkTime = "--"+work.Flag+" "+work.Text, work.Flag, work.Text
	}
	return m
}

// fill records the flip that was found in a line.
func (l *line) fill(m *report.Margin, f flip, text func(int) string) {
	m.Step, m.Checks, m.End = text(1), l.Checks, text(f.hi)
	if f.HasSafe {
		m.Adds = f.HasUnsafe && l.value(f.Safe).Cmp(l.step) <= 0
		m.LastSafe, m.Below = text(f.Safe), murphi.TimeSpan.Text(threeDigits(l.value(f.Safe)))
	}
	if f.HasUnsafe {
		m.FirstUnsafe = text(f.Unsafe)
		if v := l.value(f.Unsafe); !f.Open && f.HasSafe && threeDigits(v).Cmp(v) == 0 && l.safeBefore(v) {
			m.Below = m.FirstUnsafe
		}
	}
	m.Claims = l.claims(l.flag, m.LastSafe, m.FirstUnsafe)
	if f.Open && l.Limit != nil {
		m.Limit = report.LimitText(l.Limit)
	}
}

// safeBefore reports whether the value a nanosecond less than v is safe: then
// "below v" is as good as exact.
func (l *line) safeBefore(v *big.Rat) bool {
	return l.At(map[string]*big.Rat{l.flag: new(big.Rat).Sub(v, big.NewRat(1, 1))}) == sweep.Safe
}

// The transitions that the checks for one margin may take together, with and
// without Quick. Those in deep levels count up to eight times, because
// each is compared with more zones.
const quickMarginBudget, marginBudget = 2_000_000, 40_000_000

// AddMargin sets r.Margin to the longest pause or delay that a timed check tolerates.
func AddMargin(ctx context.Context, p subject.Check, r *report.Report) error {
	if !p.Asked.Timed || r.Result.Verdict == checker.Incomplete || ctx.Err() != nil {
		return nil
	}
	for _, c := range subject.Bounds {
		d, ok := p.Duration(c.Role)
		if !ok || newMargin(p, d) == nil || direction(p, d) == murphi.NoEffect {
			continue
		}
		r.Margin = newMargin(p, d)
		if r.Margin.Unclear = direction(p, d) != murphi.Grows; r.Margin.Unclear {
			return nil
		}
		err := searchMargin(ctx, p, r.Margin, d, r.Result.Verdict)
		if r.Margin.Fault == "delay" && r.Margin.LastSafe != "" {
			caveat.NoteDelayLimit(p.Config, r)
		}
		return err
	}
	return nil
}

// searchMargin fills in m by bisection, given the verdict at d's own value.
func searchMargin(ctx context.Context, p subject.Check, m *report.Margin, d murphi.DurationSetting, verdict checker.Verdict) error {
	budget := int64(marginBudget)
	if p.Asked.Quick {
		budget = quickMarginBudget
	}
	o, err := newOracle(ctx, p, budget, "margin")
	if err != nil {
		return err
	}
	l, last := o.lineOf(d)
	near, _ := l.index(d.Value)
	if last = max(last, near); l.is(near, d.Value) {
		l.remember(near, map[checker.Verdict]sweep.Answer{checker.Safe: sweep.Safe, checker.Unsafe: sweep.Unsafe}[verdict])
	}
	if !l.valid(near) && near < last {
		near++
	}
	f := l.find(sweep.EndFirst, 0, near, last, true, verdict == checker.Unsafe && m.Budget == nil)
	l.fill(m, f, func(i int) string { return d.Dimension.Text(l.value(i)) })
	if m.Limit != "" && o.Left < 0 {
		m.Limit = "the work budget ran out; `lockcheck threshold --vary " + d.Flag + "` has none"
		if m.Budget == nil {
			m.Limit += ", and --faults " + m.Fault + "=1 is much faster"
		}
	}
	limit, err := l.Outcome()
	if l.Err != nil && limit != nil {
		m.Limit = report.LimitText(limit)
	}
	return err
}

// AddWorkLimit sets r.Work for a timed SAFE that depends on how long the work takes.
func AddWorkLimit(ctx context.Context, p subject.Check, r *report.Report) error {
	work, ok := p.Duration("work")
	if !p.Asked.Timed || r.Result.Verdict != checker.Safe || !ok || !relevance.Uses(p.Config, work.Flag) || ctx.Err() != nil {
		return nil
	}
	o, err := newOracle(ctx, p, quickMarginBudget, "work time")
	if err != nil {
		return err
	}
	// Most locks renew while they work, and have no limit. Trying that has a budget of its own.
	r.Work = new(o.findLimit("work", work.Flag, func() { o.Left = quickMarginBudget }))
	_, err = o.Outcome()
	return err
}

// threeDigits rounds down to three significant digits.
func threeDigits(v *big.Rat) *big.Rat {
	unit, ten := big.NewRat(1, 1), big.NewRat(10, 1)
	for new(big.Rat).Quo(v, unit).Cmp(big.NewRat(1000, 1)) >= 0 {
		unit.Mul(unit, ten)
	}
	q := new(big.Rat).Quo(v, unit)
	whole := new(big.Int).Quo(q.Num(), q.Denom())
	return unit.Mul(unit, new(big.Rat).SetInt(whole))
}
