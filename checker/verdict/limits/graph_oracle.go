package limits

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math/big"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/checker/timed"
	"lockcheck/checker/verdict/sweep"
)

// An graphOracle checks a timed check with different durations, on one state graph.
type graphOracle struct {
	*plan.Plan
	*meter

	Checks     int                  // how many verdicts were asked for, cached ones included
	Limit      *checker.Limit       // the first limit on resources, such as time, that stopped a check
	Err        error                // the first; nothing is checked after it
	LastUnsafe *map[string]*big.Rat // the durations of the latest unsafe check, or nil

	graph *timed.Graph
	known map[string]sweep.Answer // of the graph, by the values of all durations
}

// A meter counts the work of an oracle's searches, and stops them once their budget is spent.
type meter struct {
	ctx context.Context
	// Left is in transitions. Those in deep levels count up to eight times, because each is
	// compared with more zones.
	Left int64
	last checker.Progress
}

// observe charges the transitions since the last report to the meter, and to the budget of its
// context. A search reports after fixed amounts of work, so it always stops at the same point.
func (m *meter) observe(now checker.Progress) {
	previous := m.last
	m.last = now
	if now.LeapTransitions > 0 {
		m.charge(now.LeapTransitions, 1)
	}
	if now.Level > previous.Level { // otherwise the level is known, or a new search has begun
		m.charge(now.Transitions-previous.Transitions, int64(min(1+now.Level/32, 8)))
	}
}

func (m *meter) charge(transitions, weight int64) {
	m.Left -= transitions * weight

	budget.SpendTransitions(m.ctx, transitions)
	sharedBudgetSpent := budget.Spent(m.ctx) && m.ctx.Err() == nil
	if sharedBudgetSpent {
		m.Left = -1
	}
}

// Stopped reports whether the budget is spent, or the context has ended.
func (m *meter) Stopped() bool { return metered{m.ctx, m}.Err() != nil }

// metered is a context that also ends when its meter runs out.
type metered struct {
	context.Context
	meter *meter
}

// Err implements [context.Context]. Timed searches poll it and never wait.
func (m metered) Err() error {
	if m.meter.Left < 0 {
		return context.Canceled
	}
	return m.Context.Err()
}

// newGraphOracle returns an oracle whose checks share a budget. task names them in progress reports.
func newGraphOracle(ctx context.Context, c *plan.Plan, work int64, task string) (*graphOracle, error) {
	o := &graphOracle{Plan: c, meter: &meter{ctx: ctx, Left: work}, known: map[string]sweep.Answer{}}
	var err error
	show := c.ShowProgress()
	o.graph, err = c.Graph(func(progress checker.Progress) {
		o.observe(progress)
		if show != nil {
			show(progress, task)
		}
	})
	return o, err
}

// Retimed returns an oracle whose own durations are replaced by values. It shares o's graph, budget
// and cached verdicts.
func (o *graphOracle) Retimed(values map[string]*big.Rat) (*graphOracle, error) {
	c, err := o.WithDurations(values)
	return &graphOracle{Plan: c, meter: o.meter, graph: o.graph, known: o.known}, err
}

// context returns the context for a search, which also ends when the meter runs out.
func (o *graphOracle) context() context.Context { return metered{o.ctx, o.meter} }

// At returns the verdict with some durations replaced, by flag. It is about the named
// properties, or else all. It is Refused if the model rejects those values, and Open if the search
// did not finish.
func (o *graphOracle) At(values map[string]*big.Rat, properties ...string) sweep.Answer {
	if o.Err != nil || o.Stopped() {
		o.Limit = cmp.Or(o.Limit, o.Interruption(o.context()))
		return sweep.Open
	}
	settings, err := o.Settings.WithDurations(o.Model, values)
	if err != nil {
		return sweep.Refused
	}
	o.Checks++

	key := fmt.Append(nil, properties)
	for _, d := range settings.Durations {
		key = fmt.Append(key, " ", d.Value)
	}
	answer := o.known[string(key)]
	if answer == sweep.Unasked || answer == sweep.Open {
		answer = o.search(settings.Delay, hasZero(values), properties)
		o.known[string(key)] = answer
	}

	if answer == sweep.Unsafe {
		o.LastUnsafe = new(maps.Clone(values))
	}
	return answer
}

// search decides the properties under some delays. If it cannot, it records the limit or error.
// A timelock is normally an error in the model, but with a duration of 0 the value is to blame.
func (o *graphOracle) search(delays timed.Delays, hasZeroDuration bool, properties []string) sweep.Answer {
	unsafe, limit, err := o.graph.UnsafeRounded(request.BeginSearch(o.context()), delays, properties...)
	switch {
	case errors.Is(err, timed.ErrRange):
		limit = report.Undecided("the durations span too wide a range; round the finest or shorten the longest")
	case timed.IsTimelock(err) && hasZeroDuration:
		return sweep.Refused
	case err != nil:
		o.Err = err
	case unsafe:
		return sweep.Unsafe
	case limit == nil:
		return sweep.Safe
	}
	o.Limit = cmp.Or(o.Limit, limit)
	return sweep.Open
}

// Invalid returns an error if some durations contradict the others, or if one is an interval
// of 0. The library refuses those itself; in a user's model they stop time.
func (o *graphOracle) Invalid(values map[string]*big.Rat) error {
	settings, err := o.Settings.WithDurations(o.Model, values)
	if err != nil {
		return err
	}
	if o.Library || !hasZero(values) {
		return nil
	}

	_, _, err = o.graph.UnsafeRounded(o.context(), settings.Delay)
	if timed.IsTimelock(err) {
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

// Result is like At, but decides every property and builds the traces. It also returns the
// check with those durations. The result is nil for values that At can only decide by rounding.
func (o *graphOracle) Result(values map[string]*big.Rat) (*plan.Plan, *checker.Result, error) {
	c, err := o.WithDurations(values)
	if err != nil {
		return c, nil, err
	}
	res, err := o.graph.Check(request.BeginSearch(o.context()), c.Settings.Delay)
	if errors.Is(err, timed.ErrRange) {
		err = nil
	}
	return c, res, err
}

// Fires reports whether a kind of fault may occur with the check's durations. Only a search that
// visits every state can show that it does not. A lock is said to survive a fault only if that fault
// occurred.
func (o *graphOracle) Fires(kind string) bool {
	_, res, _ := o.Result(nil)
	visitedAll := res != nil && res.Verdict == checker.Safe
	return !visitedAll || subject.Fired(o.Model, res, kind)
}

// Outcome returns the limit that left one of the oracle's checks undecided, or nil. An error in
// the model counts as such a limit, so the error that Outcome returns is a [plan.Bug].
func (o *graphOracle) Outcome() (*checker.Limit, error) {
	if o.Err != nil && checker.Bug(o.Err) == nil {
		return report.Undecided("another value gave a model error: " + phrase.OneLine(o.Err.Error())), nil
	}
	return o.Limit, o.Err
}
