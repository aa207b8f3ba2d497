package limits

import (
	"context"
	"errors"
	"fmt"
	"math/big"
	"slices"
	"strings"

	"lockcheck/checker/config/options"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/describe"
	"lockcheck/checker/verdict/sweep"
	"lockcheck/model/murphi"
)

// maxScanned is the largest number of values that are checked one by one.
const maxScanned = 5000

// Range is the values of one duration. All fields but Flag may be empty.
type Range struct{ Flag, From, To, Step string }

// Threshold finds the value of a duration at which the verdict flips.
func Threshold(ctx context.Context, p *plan.Plan, r Range) (*report.Threshold, error) {
	v, err := varied(p, r.Flag, "--vary")
	if err != nil {
		return nil, request.Invalid("vary", r.Flag, err)
	}
	l, last, err := newLine(p, v, r)
	if err != nil {
		return nil, &request.RequestError{Err: err}
	}
	if l.Oracle, err = newOracle(ctx, p, Unlimited, ""); err != nil {
		return nil, err
	}
	if r.Step == "" && r.From == "" && r.To == "" && l.coarsen(v) {
		last, _ = l.index(defaultEnd[v.Dimension])
	}
	t, err := l.threshold(v, last)
	if err == nil && noMargin(t.Margin) {
		t.Single, err = singleLimit(ctx, p, t.Margin.Fault)
	}
	return t, err
}

// coarsen enlarges the step if repeated short faults add up to a long lease. A
// counterexample that is made of milliseconds would take minutes to find, and
// show nothing more.
func (l *line) coarsen(v murphi.DurationSetting) bool {
	const longLease, faultsPerLease = 60_000, 200 // in steps
	lease, ok := l.Duration("lease")
	if m := newMargin(l.Plan, v); !ok || m == nil || m.Budget != nil {
		return false
	}
	steps, _ := l.index(lease.Value)
	factor := 1
	for steps/factor > faultsPerLease {
		factor *= 10
	}
	if steps <= longLease || l.verdict(factor) != sweep.Unsafe {
		return false
	}
	l.step = l.value(factor)
	return true
}

// varied returns the duration called name, which the given flag varies.
func varied(p *plan.Plan, name, flag string) (murphi.DurationSetting, error) {
	if !p.Request.Timed {
		return murphi.DurationSetting{}, fmt.Errorf("%s needs --timing bounded", flag)
	}
	if d, exists := DurationNamed(p, name); exists {
		if fact := p.FixedInterval(d.Flag); fact != "" {
			return d, fmt.Errorf("%s: %s; to vary --%s, check the protocol %s", flag, fact, d.Flag, p.Entry.Base)
		}
		if err := subject.Refuses(p.Entry, d.Flag, ""); err != nil {
			return d, fmt.Errorf("%s: %w", flag, err)
		}
		if p.Given(d.Flag) {
			return d, fmt.Errorf("--%s is varied, so it cannot also be set; omit it", d.Flag)
		}
		return d, nil
	}

	var flags []string
	for _, d := range p.Settings.Durations {
		flags = append(flags, d.Flag)
	}
	for _, d := range p.Model.Head.Unset {
		if d.Flag() == name {
			return murphi.DurationSetting{}, fmt.Errorf("%s: --%s cannot be varied; give it a value, and vary one of %s", flag, name, strings.Join(flags, ", "))
		}
	}
	if name == "" {
		return murphi.DurationSetting{}, fmt.Errorf("%s needs a duration of %s\npossible: %s", flag, p.Name, strings.Join(flags, ", "))
	}
	return murphi.DurationSetting{}, fmt.Errorf("%s: %s has %w", flag, p.Name, phrase.Unknown("duration", name, flags))
}

// DurationNamed returns the duration that has this flag, or this name in the product.
func DurationNamed(p *plan.Plan, name string) (murphi.DurationSetting, bool) {
	option, _ := options.Of(p.Model, p.Entry).Find(name)
	folded := options.Fold(strings.Join(strings.Fields(name), ""))
	for _, d := range p.Settings.Durations {
		if d.Flag == option.Flag || options.Fold(d.Flag) == folded {
			return d, true
		}
	}
	return murphi.DurationSetting{}, false
}

// parseValue parses a value for d. Errors name the given flag.
func parseValue(d murphi.DurationSetting, flag, text string) (*big.Rat, error) {
	info := d.DurationInfo
	info.Flag = flag
	return info.Parse(text)
}

// newLine returns the values of v in a range, and the index of the last one.
func newLine(p *plan.Plan, v murphi.DurationSetting, r Range) (l *line, last int, err error) {
	l = &line{flag: v.Flag, first: new(big.Rat), step: defaultStep[v.Dimension]}
	end := defaultEnd[v.Dimension]
	for _, f := range []struct {
		flag, text string
		to         **big.Rat
	}{{"from", r.From, &l.first}, {"to", r.To, &end}, {"step", r.Step, &l.step}} {
		if f.text == "" {
			continue
		}
		if *f.to, err = parseValue(v, f.flag, f.text); err != nil {
			return nil, 0, err
		}
	}
	switch {
	case l.step.Sign() == 0:
		return nil, 0, errors.New("--step must be above zero")
	case l.first.Cmp(end) > 0:
		return nil, 0, fmt.Errorf("--from %s is beyond --to %s", v.Dimension.Text(l.first), v.Dimension.Text(end))
	}
	last, ok := l.index(end)
	if !ok {
		return nil, 0, fmt.Errorf("--step %s: too many steps from %s to %s", v.Dimension.Text(l.step), v.Dimension.Text(l.first), v.Dimension.Text(end))
	}
	if direction(p, v) != murphi.Unclear {
		return l, last, nil
	}
	const why = "the verdict is not known to be monotone in --%s, so every step is checked: "
	switch {
	case r.From == "" || r.To == "":
		return nil, 0, fmt.Errorf(why+"set --from and --to%s", v.Flag, followers(p, v))
	case last >= maxScanned:
		return nil, 0, fmt.Errorf(why+"%s values exceed the limit of %s; use a larger --step than %s", v.Flag, report.Number(int64(last)+1), report.Number(maxScanned), v.Dimension.Text(l.step))
	}
	return l, last, nil
}

// followers suggests setting the durations whose defaults depend on v.
func followers(p *plan.Plan, v murphi.DurationSetting) string {
	var flags []string
	for _, d := range p.Settings.Durations {
		if !d.Given && d.Follows(v.Ann.Name) {
			flags = append(flags, "--"+d.Flag)
		}
	}
	if len(flags) == 0 {
		return ""
	}
	return fmt.Sprintf("; or set %s, which by default follows --%s", strings.Join(flags, " and "), v.Flag)
}

func direction(p *plan.Plan, v murphi.DurationSetting) murphi.Direction {
	i := slices.IndexFunc(p.Settings.Durations, func(d murphi.DurationSetting) bool { return d.Flag == v.Flag })
	return p.Settings.Directions(p.Model)[i]
}

var effects = map[murphi.Direction]report.Effect{
	murphi.NoEffect: report.NoEffect, murphi.Grows: report.Harms, murphi.Shrinks: report.Helps, murphi.Unclear: report.NotKnown,
}

// threshold finds where the verdict flips between value 0 and the last one.
func (l *line) threshold(v murphi.DurationSetting, last int) (*report.Threshold, error) {
	text := func(i int) string { return v.Dimension.Text(l.value(i)) }
	about := describe.Variant(l.Plan, nil)
	t := &report.Threshold{
		Tool: about.Tool, Model: about.Model, Flag: v.Flag, Step: v.Dimension.Text(l.step),
		From: text(0), To: text(last), Effect: effects[direction(l.Plan, v)],
	}
	if t.Effect == report.NoEffect {
		return t, nil
	}
	safe, unsafe, err := l.flip(t, v, last, text)
	if err == nil {
		err = l.Err
	}
	if err != nil {
		return nil, err
	}
	t.Checks, t.Limit = l.Checks, l.Limit
	if safe >= 0 {
		t.LastSafe = text(safe)
	}
	if unsafe >= 0 {
		t.FirstUnsafe = text(unsafe)
	}
	if l.Stopped() {
		return t, nil
	}
	if safe >= 0 {
		t.BeforeAt = v.Flag + " " + text(safe)
		if t.Before, err = l.report(l.at(safe)); err != nil {
			return nil, err
		}
	}
	if unsafe >= 0 {
		t.BeyondAt = v.Flag + " " + text(unsafe)
		if t.Beyond, err = l.report(l.at(unsafe)); err != nil {
			return nil, err
		}
	}
	return t, nil
}

// flip records the verdicts over the range in t, and returns the indices on
// either side of the first flip, or -1.
func (l *line) flip(t *report.Threshold, v murphi.DurationSetting, last int, text func(int) string) (safe, unsafe int, err error) {
	if t.Effect == report.NotKnown {
		safe, unsafe = l.scan(t, last, text)
		return safe, unsafe, nil
	}
	safe, unsafe = -1, -1
	near, ok := l.index(v.Value)
	if near = min(max(near, 0), last); !ok || l.invalid(near) != nil {
		if near, ok = l.accepted(last); !ok {
			return -1, -1, fmt.Errorf("--%s: no value from %s to %s is valid: %w", v.Flag, t.From, t.To, l.invalid(0))
		}
	}
	grows := t.Effect == report.Harms
	t.Margin = newMargin(l.Plan, v)
	s := l.find(sweep.EndFirst, 0, near, last, grows, grows && t.Margin != nil && t.Margin.Budget == nil)
	lo, hi := s.lo, s.hi
	if lo > 0 {
		t.Refused = append(t.Refused, report.Refusal{From: text(0), To: text(lo - 1), Why: l.invalid(lo - 1).Error()})
	}
	if hi < last {
		t.Refused = append(t.Refused, report.Refusal{From: text(hi + 1), To: text(last), Why: l.invalid(hi + 1).Error()})
	}
	a, b := report.Stretch{From: text(lo), To: text(s.Safe), Answer: words.Safe}, report.Stretch{From: text(s.Unsafe), To: text(hi), Answer: words.Unsafe}
	if !grows {
		a, b = report.Stretch{From: text(lo), To: text(s.Unsafe), Answer: words.Unsafe}, report.Stretch{From: text(s.Safe), To: text(hi), Answer: words.Safe}
	}
	if s.HasSafe && grows || s.HasUnsafe && !grows {
		t.Stretches = append(t.Stretches, a)
	}
	if s.HasUnsafe && grows || s.HasSafe && !grows {
		t.Stretches = append(t.Stretches, b)
	}
	if s.HasSafe {
		safe = s.Safe
	}
	if s.HasUnsafe {
		unsafe = s.Unsafe
	}
	if t.Margin != nil && grows {
		l.fill(t.Margin, s, text)
		return safe, unsafe, addOtherCause(l.ctx, l.Plan, t.Margin)
	}
	return safe, unsafe, nil
}

// scan is flip for a verdict that may not be monotone: it checks every value.
func (l *line) scan(t *report.Threshold, last int, text func(int) string) (safe, unsafe int) {
	safe, unsafe = -1, -1
	before := sweep.Stretch{}
	flipped := false
	for _, s := range sweep.Scan(0, last, l.verdict) {
		if s.Answer == sweep.Refused {
			t.Refused = append(t.Refused, report.Refusal{From: text(s.From), To: text(s.To), Why: l.invalid(s.From).Error()})
			continue
		}
		t.Stretches = append(t.Stretches, report.Stretch{From: text(s.From), To: text(s.To), Answer: s.Answer.String()})
		flip := before.Answer == sweep.Safe && s.Answer == sweep.Unsafe || before.Answer == sweep.Unsafe && s.Answer == sweep.Safe
		switch {
		case flipped:
		case flip && s.Answer == sweep.Unsafe:
			safe, unsafe, flipped = before.To, s.From, true
		case flip:
			safe, unsafe, flipped = s.From, before.To, true
		case s.Answer == sweep.Safe:
			safe = s.To
		case s.Answer == sweep.Unsafe:
			unsafe = s.From
		}
		before = s
	}
	return safe, unsafe
}

// accepted samples the range for a valid value.
func (l *line) accepted(last int) (int, bool) {
	const parts = 64
	for i := range parts + 1 {
		if at := int(int64(last) * int64(i) / parts); l.invalid(at) == nil {
			return at, true
		}
	}
	return 0, false
}
