package verify

import (
	"cmp"
	"context"
	"errors"
	"math"
	"math/big"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/internal/caveat"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/timed"
	"lockcheck/checker/timed/sweep"
	"lockcheck/model/murphi"
)

// oracle checks a timed plan with different durations, reusing one state graph.
type oracle struct {
	ctx   context.Context
	p     *Plan
	graph *timed.Graph

	checks int
	limit  *checker.Limit // the first that stopped a check
	err    error          // the first; nothing is checked after it
}

// newOracle returns an oracle with a graph of its own. progress may be nil.
func (p *Plan) newOracle(ctx context.Context, progress func(checker.Progress)) (*oracle, error) {
	opt := p.options(Limits{MaxStates: p.Request.MaxStates, MaxDepth: p.Request.MaxDepth, Memory: p.Request.Memory})
	opt.Progress, opt.Strict = progress, false
	graph, err := p.newGraph(opt)
	return &oracle{ctx: ctx, p: p, graph: graph}, err
}

// check returns the verdict with some durations replaced, by flag.
func (o *oracle) check(values map[string]*big.Rat) sweep.Answer {
	if o.err != nil || o.ctx.Err() != nil {
		o.limit = cmp.Or(o.limit, o.p.interruption(o.ctx))
		return sweep.Open
	}
	s, err := o.p.Settings.WithDurations(o.p.Model, values)
	if err != nil {
		return sweep.Refused
	}
	o.checks++
	unsafe, limit, err := o.graph.UnsafeRounded(o.ctx, s.Delay)
	switch {
	case errors.Is(err, timed.ErrRange):
		o.limit = cmp.Or(o.limit, report.Undecided("the durations span too wide a range; round the finest or shorten the longest"))
		return sweep.Open
	case err != nil:
		o.err = err
		return sweep.Open
	case unsafe:
		return sweep.Unsafe
	case limit != nil:
		o.limit = cmp.Or(o.limit, limit)
		return sweep.Open
	}
	return sweep.Safe
}

// report is like check, but decides every property and builds the traces. It returns
// nil for values that check can only decide by rounding.
func (o *oracle) report(values map[string]*big.Rat) (*report.Report, error) {
	p := *o.p
	var err error
	if p.Settings, err = p.Settings.WithDurations(p.Model, values); err != nil {
		return nil, err
	}
	for _, d := range p.Settings.Durations {
		if values[d.Flag] != nil {
			Param(d.Flag, d.Text)(&p.Request)
		}
	}
	res, err := o.graph.Check(o.ctx, p.Settings.Delay)
	if errors.Is(err, timed.ErrRange) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	return p.ReportOf(res), nil
}

// fires reports whether a fault of that kind occurs with the plan's durations, or
// whether that is unknown.
func (o *oracle) fires(kind string) bool {
	res, err := o.graph.Check(o.ctx, o.p.Settings.Delay)
	return err != nil || res.Verdict != checker.Safe || caveat.Fired(o.p.Model, res, kind)
}

// outcome returns what left a side search undecided. Only a bug in lockcheck is an
// error: whatever else is wrong with other values, the verdict stands.
func (o *oracle) outcome() (*checker.Limit, error) {
	switch {
	case errors.As(o.err, new(*checker.InternalError)):
		return nil, o.err
	case o.err != nil:
		return report.Undecided("another value gave a model error: " + phrase.OneLine(o.err.Error())), nil
	}
	return o.limit, nil
}

// line is a sequence of values of one duration: first + i*step.
type line struct {
	*oracle
	flag        string
	first, step *big.Rat
	known       map[int]sweep.Answer // verdicts that need no check
}

func (l *line) value(i int) *big.Rat {
	v := new(big.Rat).SetInt64(int64(i))
	return v.Mul(v, l.step).Add(v, l.first)
}

func (l *line) at(i int) map[string]*big.Rat { return map[string]*big.Rat{l.flag: l.value(i)} }

// index returns the greatest i whose value is at most v, or false on overflow.
func (l *line) index(v *big.Rat) (int, bool) {
	q := new(big.Rat).Sub(v, l.first)
	q.Quo(q, l.step)
	i := new(big.Int).Div(q.Num(), q.Denom()) // rounds down
	const most = math.MaxInt / 4
	if i.CmpAbs(big.NewInt(most)) > 0 {
		return most, false
	}
	return int(i.Int64()), true
}

// is reports whether value i is exactly v.
func (l *line) is(i int, v *big.Rat) bool { return l.value(i).Cmp(v) == 0 }

func (l *line) verdict(i int) sweep.Answer {
	if a, ok := l.known[i]; ok {
		return a
	}
	return l.check(l.at(i))
}

func (l *line) valid(i int) bool { return l.invalid(i) == nil }

// invalid returns an error if value i contradicts the other durations.
func (l *line) invalid(i int) error {
	_, err := l.p.Settings.WithDurations(l.p.Model, l.at(i))
	return err
}

// The default resolution and upper end of a sweep.
var (
	defaultStep = map[murphi.Dimension]*big.Rat{
		murphi.TimeSpan:   new(big.Rat).SetInt64(int64(time.Millisecond)),
		murphi.Percentage: big.NewRat(1, 10_000),
	}
	defaultEnd = map[murphi.Dimension]*big.Rat{
		murphi.TimeSpan:   new(big.Rat).SetInt64(int64(24 * time.Hour)),
		murphi.Percentage: big.NewRat(9_999, 10_000),
	}
)
