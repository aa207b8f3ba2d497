package limits

import (
	"context"
	"math"
	"math/big"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/verdict/sweep"
)

// An LoopOracle lets another analysis check a timed model with different durations. It answers
// nothing more once a query was undecided.
type LoopOracle struct{ o *Oracle }

// NewLoopOracle returns an oracle for p.
func NewLoopOracle(ctx context.Context, p *plan.Plan) (*LoopOracle, error) {
	o, err := newOracle(ctx, p, budget.LoopQuery, "availability")
	return &LoopOracle{o}, err
}

// Outcome returns the limit on resources, or the error, that left a query undecided.
func (x *LoopOracle) Outcome() (*checker.Limit, error) { return x.o.Outcome() }

// Check returns the verdict with some durations replaced, by flag.
func (x *LoopOracle) Check(durations map[string]string) sweep.Answer {
	x.resetBudget()
	return x.o.At(x.parse(durations))
}

// Least returns the least value of a duration, up to most, that gives the answer with the
// other durations. All larger values must give it too.
func (x *LoopOracle) Least(durations map[string]string, flag string, answer sweep.Answer, most time.Duration) (time.Duration, bool) {
	x.resetBudget()
	values := x.parse(durations)
	d, _ := x.o.DurationOf(flag)
	l, _ := x.o.lineOf(d)

	// The search finds the first unsafe value, so the wanted answer has to count as that.
	verdict := func(i int) sweep.Answer {
		values[flag] = l.value(i)
		switch x.o.At(values) {
		case answer:
			return sweep.Unsafe
		case sweep.Open:
			return sweep.Open
		}
		return sweep.Safe
	}

	near, _ := l.index(values[x.o.FlagOf("lease")])
	last := int(min(most/time.Millisecond, math.MaxInt/2))
	found := sweep.RoundFirst.Search(0, last, near, true, verdict)
	return time.Duration(found.Unsafe) * time.Millisecond, found.HasUnsafe && !found.Open
}

// resetBudget gives the next query a full budget. Once a query was undecided, even for lack of
// budget, it gives none, so the rest are undecided too.
func (x *LoopOracle) resetBudget() {
	x.o.Left = budget.LoopQuery
	if x.o.Limit != nil {
		x.o.Left = -1
	}
}

// parse returns the values of those durations that the model has, by flag.
func (x *LoopOracle) parse(durations map[string]string) map[string]*big.Rat {
	values := map[string]*big.Rat{}
	for _, d := range x.o.Settings.Durations {
		if text, given := durations[d.Flag]; given {
			values[d.Flag], _ = d.Parse(text) // the caller has formatted it
		}
	}
	return values
}
