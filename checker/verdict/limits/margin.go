package limits

import (
	"cmp"
	"context"
	"math/big"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/sweep"
	"lockcheck/model/murphi"
)

// newMargin returns an empty margin, or nil if d bounds no enabled fault.
func newMargin(p *plan.Plan, d murphi.DurationSetting) *report.Margin {
	fault, ok := p.BoundedFault(d.Flag)
	if !ok {
		return nil
	}
	return marginOf(p, d, fault)
}

// marginOf returns the margin of a fault that d bounds, without its values.
func marginOf(p *plan.Plan, d murphi.DurationSetting, fault report.Fault) *report.Margin {
	m := &report.Margin{Flag: d.Flag, Fault: fault.Kind, Value: d.Text, Budget: fault.Budget, Per: fault.Per}
	if work, ok := p.Duration("work"); ok && relevance.Uses(&p.Config, work.Flag) {
		m.Work = "--" + work.Flag + " " + work.Text
		m.WorkFlag = work.Flag
		m.WorkTime = work.Text
		m.WorkSteps = 1
		if work.Flag != request.JobTimeFlag {
			m.WorkSteps = subject.JobSteps(p.Model)
		}
	}
	return m
}

// fill records in m where the verdict flips. text formats the line's value with an index.
func (l *line) fill(m *report.Margin, f flip, text func(int) string) {
	m.Step = text(1)
	m.End = text(f.hi)
	m.Checks = l.Checks

	if f.HasSafe {
		lastSafe := l.value(f.Safe)
		m.LastSafe = text(f.Safe)
		m.Below = murphi.TimeSpan.Text(threeDigits(lastSafe))
		m.Adds = f.HasUnsafe && lastSafe.Cmp(l.step) <= 0
	}
	if f.HasUnsafe {
		m.FirstUnsafe = text(f.Unsafe)

		// "Below 20s" reads better than "below 19.9s", where it is true.
		firstUnsafe := l.value(f.Unsafe)
		exact := f.HasSafe && !f.Open
		isRound := threeDigits(firstUnsafe).Cmp(firstUnsafe) == 0
		if exact && isRound && l.safeBefore(firstUnsafe) {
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

// AddMargin sets r.Margin to the longest pause or delay, or else the largest clock jump, that a timed check tolerates.
func AddMargin(ctx context.Context, p *plan.Plan, r *report.Report) error {
	if !p.Request.Timed || r.Result.Verdict == checker.Incomplete || ctx.Err() != nil {
		return nil
	}
	d, fault, ok := marginFault(p, r)
	if !ok {
		return nil
	}

	r.Margin = marginOf(p, d, fault)
	if direction(p, d) != murphi.Grows { // bisection needs a longer fault to be no safer
		r.Margin.Unclear = true
		return nil
	}

	err := cmp.Or(searchMargin(ctx, p, r.Margin, d, r.Result.Verdict), addOtherCause(ctx, p, r.Margin), addSpared(ctx, p, r))
	if r.Margin.Fault == "delay" && r.Margin.LastSafe != "" {
		caveat.NoteDelayLimit(&p.Config, r)
	}
	return err
}

// marginFault returns the fault whose limit a result gives, and its duration. That is a clock jump only
// if there is no pause or delay, or the counterexample has a jump instead.
func marginFault(p *plan.Plan, r *report.Report) (murphi.DurationSetting, report.Fault, bool) {
	length, hasLength := marginDuration(p)
	stall, _ := p.BoundedFault(length.Flag)
	prefersJump := !hasLength || r.Involves(subject.ClockJump) && !r.Involves(stall.Kind)
	if prefersJump && p.Enables(subject.ClockJump) {
		if size, hasSize := p.DurationOf(relevance.SizeFlag(&p.Config, subject.ClockJump)); hasSize {
			// It bounds the total of the jumps, so it is also the limit of one.
			return size, report.Fault{Kind: subject.ClockJump, Budget: new(1)}, true
		}
	}
	return length, stall, hasLength
}

// marginDuration returns the first duration that bounds an enabled fault and can affect the verdict.
func marginDuration(p *plan.Plan) (murphi.DurationSetting, bool) {
	for _, bound := range subject.Bounds {
		d, ok := p.Duration(bound.Role)
		if !ok {
			continue
		}
		_, boundsFault := p.BoundedFault(d.Flag)
		if boundsFault && direction(p, d) != murphi.NoEffect {
			return d, true
		}
	}
	return murphi.DurationSetting{}, false
}

// searchMargin fills in m by bisection, given the verdict at d's own value.
func searchMargin(ctx context.Context, p *plan.Plan, m *report.Margin, d murphi.DurationSetting, verdict checker.Verdict) error {
	work := int64(budget.WholeLimit)
	if p.Request.Quick {
		work = budget.QuickLimit
	}
	o, err := newOracle(ctx, p, work, "margin")
	if err != nil {
		return err
	}

	// Start at the check's own value, whose verdict is known unless it had to be rounded down.
	known := sweep.Safe
	if verdict == checker.Unsafe {
		known = sweep.Unsafe
	}
	l, last := o.lineOf(d)
	near, _ := l.index(d.Value)
	last = max(last, near)
	if l.is(near, d.Value) {
		l.remember(near, known)
	}
	if !l.valid(near) && near < last {
		near++
	}

	repeats := m.Budget == nil
	found := l.find(sweep.EndFirst, 0, near, last, true, repeats && known == sweep.Unsafe)
	l.fill(m, found, func(i int) string { return d.Dimension.Text(l.value(i)) })

	budgetRanOut := m.Limit != "" && o.Left < 0
	if budgetRanOut {
		m.Limit = "the work budget ran out; `lockcheck threshold --vary " + d.Flag + "` has none"
		if repeats {
			m.Limit += ", and --faults " + m.Fault + "=1 is much faster"
		}
	}
	limit, err := l.Outcome()
	if l.Err != nil && limit != nil {
		m.Limit = report.LimitText(limit)
	}
	return err
}

// AddWorkLimit sets r.Work for a timed SAFE that depends on how long the work takes, unless it is set.
func AddWorkLimit(ctx context.Context, p *plan.Plan, r *report.Report) error {
	timedSafe := p.Request.Timed && r.Result.Verdict == checker.Safe
	if !timedSafe || r.Work != nil || ctx.Err() != nil {
		return nil
	}
	work, ok := p.Duration("work")
	if !ok || !relevance.Uses(&p.Config, work.Flag) {
		return nil
	}

	o, err := newOracle(ctx, p, budget.QuickLimit, "work time")
	if err != nil {
		return err
	}
	// Most locks renew while they work, and have no limit. Trying that has a budget of its own.
	r.Work = new(o.findLimit("work", work.Flag, limitSearch{largestFirst: true, freshBudget: budget.QuickLimit}))
	_, err = o.Outcome()
	return err
}

// threeDigits rounds down to three significant digits. A limit that is rounded down stays safe.
func threeDigits(v *big.Rat) *big.Rat {
	unit, ten := big.NewRat(1, 1), big.NewRat(10, 1)
	for new(big.Rat).Quo(v, unit).Cmp(big.NewRat(1000, 1)) >= 0 {
		unit.Mul(unit, ten)
	}
	q := new(big.Rat).Quo(v, unit)
	whole := new(big.Int).Quo(q.Num(), q.Denom())
	return unit.Mul(unit, new(big.Rat).SetInt(whole))
}
