package verify

import (
	"context"
	"math/big"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/timed/sweep"
	"lockcheck/model/murphi"
)

// margins pairs faults with the roles of the durations that bound them, by priority.
var margins = []struct{ fault, role string }{
	{"pause", "max-pause"}, {"freeze", "max-pause"}, {"delay", "max-delay"},
}

// duration returns the duration that has a role.
func (p *Plan) duration(role string) (murphi.DurationSetting, bool) {
	return p.durationOf(p.Target.FlagOf(role))
}

func (p *Plan) durationOf(flag string) (murphi.DurationSetting, bool) {
	for _, d := range p.Settings.Durations {
		if d.Flag == flag {
			return d, true
		}
	}
	return murphi.DurationSetting{}, false
}

// newMargin returns an empty margin, or nil if d bounds no enabled fault.
func (p *Plan) newMargin(d murphi.DurationSetting) *report.Margin {
	faults, _ := p.faults()
	for _, c := range margins {
		for _, f := range faults {
			if c.fault == f.Kind && p.Target.FlagOf(c.role) == d.Flag {
				m := &report.Margin{Flag: d.Flag, Fault: c.fault, Value: d.Text, Budget: f.Budget, Per: f.Per}
				if work, ok := p.duration("work"); ok && p.uses(work.Flag) {
					m.Work = "--" + work.Flag + " " + work.Text
				}
				return m
			}
		}
	}
	return nil
}

// fill records the flip that was found between indices 0 and hi.
func (l *line) fill(m *report.Margin, f sweep.Flip, hi int, text func(int) string) {
	m.Step, m.Checks, m.End = text(1), l.checks, text(hi)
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
	if f.Open && l.limit != nil {
		m.Limit = report.LimitText(l.limit)
	}
}

// safeBefore reports whether the value a nanosecond less than v is safe: then
// "below v" is as good as exact.
func (l *line) safeBefore(v *big.Rat) bool {
	return l.check(map[string]*big.Rat{l.flag: new(big.Rat).Sub(v, big.NewRat(1, 1))}) == sweep.Safe
}

// The transitions that the checks for one margin may take together, with and
// without [Limits.Quick]. Those in deep levels count up to eight times, because
// each is compared with more zones.
const quickMarginBudget, marginBudget = 2_000_000, 40_000_000

// AddMargin sets r.Margin to the longest pause or delay that a timed plan
// tolerates. If the work budget runs out, the margin holds the bounds found so
// far; [Plan.Threshold] has no budget. It does nothing for an untimed plan or an
// INCOMPLETE result.
func (p *Plan) AddMargin(ctx context.Context, r *report.Report) error {
	if !p.Request.Timed || r.Result.Verdict == checker.Incomplete || ctx.Err() != nil {
		return nil
	}
	for _, c := range margins {
		d, ok := p.duration(c.role)
		if !ok || p.newMargin(d) == nil || p.direction(d) == murphi.NoEffect {
			continue
		}
		r.Margin = p.newMargin(d)
		if r.Margin.Unclear = p.direction(d) != murphi.Grows; r.Margin.Unclear {
			return nil
		}
		return p.searchMargin(ctx, r.Margin, d, r.Result.Verdict)
	}
	return nil
}

// workMeter is a context that ends once the searches it observes have spent a
// budget. Timed searches report once per level, so the cut is reproducible.
type workMeter struct {
	context.Context
	left int64
	last checker.Progress
}

func (w *workMeter) observe(s checker.Progress) {
	if s.Level > w.last.Level { // otherwise a new search has begun
		w.left -= (s.Transitions - w.last.Transitions) * int64(min(1+s.Level/32, 8))
	}
	w.last = s
}

// Err implements [context.Context]. Timed searches poll it and never wait.
func (w *workMeter) Err() error {
	if w.left < 0 {
		return context.Canceled
	}
	return w.Context.Err()
}

// meteredOracle returns an oracle whose checks share a work budget.
func (p *Plan) meteredOracle(ctx context.Context, budget int64, task string) (*oracle, *workMeter, error) {
	meter := &workMeter{Context: ctx, left: budget}
	o, err := p.newOracle(meter, func(s checker.Progress) {
		meter.observe(s)
		if show := p.Request.Progress; show != nil {
			show(Progress{s, task})
		}
	})
	return o, meter, err
}

// searchMargin fills in m by bisection, given the verdict at d's own value.
func (p *Plan) searchMargin(ctx context.Context, m *report.Margin, d murphi.DurationSetting, verdict checker.Verdict) error {
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	budget := int64(marginBudget)
	if p.Request.Quick {
		budget = quickMarginBudget
	}
	o, meter, err := p.meteredOracle(ctx, budget, "margin")
	if err != nil {
		return err
	}
	l := &line{oracle: o, flag: d.Flag, first: new(big.Rat), step: defaultStep[d.Dimension]}
	near, _ := l.index(d.Value)
	last, _ := l.index(defaultEnd[d.Dimension])
	last = max(last, near)
	l.known = map[int]sweep.Answer{}
	if l.is(near, d.Value) {
		l.known[near] = sweep.Safe
		if verdict == checker.Unsafe {
			l.known[near] = sweep.Unsafe
		}
	}
	if l.invalid(near) != nil && near < last {
		near++
	}
	lo, hi := sweep.Ends(0, last, near, l.valid)
	if verdict == checker.Unsafe && m.Budget == nil {
		// Unlimited short faults make for the deepest searches. Skip them if the
		// violation needs no such fault at all.
		if l.known[lo] = l.verdict(lo); l.known[lo] == sweep.Unsafe {
			near = lo
		}
	}
	flip := sweep.Search(lo, hi, near, true, l.verdict)
	l.fill(m, flip, hi, func(i int) string { return d.Dimension.Text(l.value(i)) })
	if m.Limit != "" && meter.left < 0 {
		m.Limit = "the work budget ran out; `lockcheck threshold --vary " + d.Flag + "` has none"
		if m.Budget == nil {
			m.Limit += ", and --faults " + m.Fault + "=1 is much faster"
		}
	}
	limit, err := l.outcome()
	if l.err != nil && limit != nil {
		m.Limit = report.LimitText(limit)
	}
	return err
}

// addWorkLimit sets r.Work for a timed SAFE that depends on how long the work takes.
func (p *Plan) addWorkLimit(ctx context.Context, r *report.Report) error {
	work, ok := p.duration("work")
	if !p.Request.Timed || r.Result.Verdict != checker.Safe || !ok || !p.uses(work.Flag) || ctx.Err() != nil {
		return nil
	}
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	o, _, err := p.meteredOracle(ctx, quickMarginBudget, "work time")
	if err != nil {
		return err
	}
	r.Work = new(o.limitOf("work", work.Flag))
	_, err = o.outcome()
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
