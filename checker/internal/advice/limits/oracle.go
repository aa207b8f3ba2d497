// Package limits finds the durations at which the verdict of a timed check changes:
// margins, thresholds, maps, tolerances and the time to take over.
package limits

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"math/big"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/caveat"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/timed"
	"lockcheck/checker/timed/sweep"
)

// InputError is an invalid range or axis.
type InputError struct {
	Flag, Value string
	Err         error
}

func (e *InputError) Error() string { return e.Err.Error() }

// oracle checks a timed plan with different durations, reusing one state graph.
type oracle struct {
	ctx   context.Context
	p     subject.Check
	graph *timed.Graph

	observed bool // the model has the takeover observer

	checks int
	limit  *checker.Limit // the first that stopped a check
	err    error          // the first; nothing is checked after it

	lastUnsafe *map[string]*big.Rat // the values of that check, or nil
}

// newOracle returns an oracle with a graph of its own. progress may be nil.
func newOracle(ctx context.Context, p subject.Check, progress func(checker.Progress)) (*oracle, error) {
	graph, err := p.Graph(progress)
	return &oracle{ctx: ctx, p: p, graph: graph}, err
}

// check returns the verdict with some durations replaced, by flag.
func (o *oracle) check(values map[string]*big.Rat) sweep.Answer {
	if o.err != nil || o.ctx.Err() != nil {
		o.limit = cmp.Or(o.limit, o.p.Interruption(o.ctx))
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
	case timed.IsTimelock(err) && hasZero(values):
		return sweep.Refused
	case err != nil:
		o.err = err
		return sweep.Open
	case unsafe:
		o.lastUnsafe = new(maps.Clone(values))
		return sweep.Unsafe
	case limit != nil:
		o.limit = cmp.Or(o.limit, limit)
		return sweep.Open
	}
	return sweep.Safe
}

// invalid returns an error if some durations contradict the others, or if one is an interval
// of 0. The library refuses those itself; in a user's model they stop time.
func (o *oracle) invalid(values map[string]*big.Rat) error {
	s, err := o.p.Settings.WithDurations(o.p.Model, values)
	if err != nil || o.p.Library || !hasZero(values) {
		return err
	}
	if _, _, err := o.graph.UnsafeRounded(o.ctx, s.Delay); timed.IsTimelock(err) {
		return errors.New("a duration of 0 makes a rule repeat without delay, which stops time")
	}
	return nil
}

func hasZero(values map[string]*big.Rat) bool {
	for _, v := range values {
		if v.Sign() == 0 {
			return true
		}
	}
	return false
}

// report is like check, but decides every property and builds the traces. It returns
// nil for values that check can only decide by rounding.
func (o *oracle) report(values map[string]*big.Rat) (*report.Report, error) {
	p, err := o.p.WithDurations(values)
	if err != nil {
		return nil, err
	}
	res, err := o.graph.Check(o.ctx, p.Settings.Delay)
	if errors.Is(err, timed.ErrRange) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	return p.Report(res), nil
}

// warnOfRunTimeError adds a warning to figures about a user's model if a step failed in an
// unsafe check. Figures show no counterexample, so they would blame the durations.
func warnOfRunTimeError(figures *report.Report, oracles []*oracle) {
	for _, o := range oracles {
		if o == nil || o.p.Library || o.lastUnsafe == nil {
			continue
		}
		p, err := o.p.WithDurations(*o.lastUnsafe)
		if err != nil {
			continue
		}
		// The figures stand even if this longer search fails.
		if res, err := o.graph.Check(o.ctx, p.Settings.Delay); err == nil && caveat.AddRunTimeError(p.Config, figures, res) {
			return
		}
	}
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
