// Package probe answers the question behind all advice: does the lock hold under this change?
// [Decide] answers it for a check, and an [Oracle] for a timed check with other durations.
// Answers are facts without counterexamples, and are cached. Budgets count states or
// transitions, never time, so an answer is reproducible.
package probe

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/model/murphi"
)

// An Answer is a result without counterexamples. Other callers may have it too, so it must
// not be modified.
type Answer struct {
	*checker.Result
	model *murphi.Model
}

// Of returns the answer that a result of a model gives.
func Of(m *murphi.Model, res *checker.Result) Answer { return Answer{res, m} }

// Undecided returns the answer of a search that did not run.
func Undecided() Answer { return Answer{Result: &checker.Result{Verdict: checker.Incomplete}} }

// Decision returns what is known of a property.
func (a Answer) Decision(property string) checker.Decision {
	if i := slices.IndexFunc(a.Properties, func(q checker.PropertyResult) bool { return q.Name == property }); i >= 0 {
		return a.Properties[i].Decision
	}
	return checker.Undecided
}

// Holds reports whether a property holds in every reachable state.
func (a Answer) Holds(property string) bool { return a.Decision(property) == checker.Holds }

// Violates reports whether a property is violated.
func (a Answer) Violates(property string) bool { return a.Decision(property) == checker.Violated }

// Violated lists the violated properties, the most severe first.
func (a Answer) Violated() (names []string) {
	for _, q := range a.Properties {
		if q.Decision == checker.Violated {
			names = append(names, q.Name)
		}
	}
	return names
}

// Fired reports whether the search took a fault of that kind.
func (a Answer) Fired(kind string) bool {
	for i, count := range a.Rules {
		if f := a.model.Rules[i].Ann.Fault; f != nil && f.Kind == kind && count.Taken > 0 {
			return true
		}
	}
	return false
}

// Size is what [subject.Effort.States] limits: the states, or the zones of a timed check.
func (a Answer) Size() int64 { return max(a.States, a.Zones) }

// Decide searches a check, unless its model has the answer in its cache. A cached answer is
// the one that the search would give, so nothing depends on what was asked before. After an
// error, the answer decides nothing.
func Decide(ctx context.Context, c subject.Check, e subject.Effort) (Answer, error) {
	if budgetOf(ctx) != nil && Spent(ctx) {
		return Undecided(), nil
	}
	e.States = Allowance(ctx, e.States, c.Asked.Timed)
	a, err := decide(ctx, c, e)
	Spend(ctx, Work(a.Result))
	return a, err
}

func decide(ctx context.Context, c subject.Check, e subject.Effort) (Answer, error) {
	// A search that ends within its limit gives the same answer under every higher one. If it
	// finds no violation, it also does not matter at which one it would have stopped.
	// The size of a slice does not tell which limits its search fits.
	unlimited := e
	if !e.Sliced {
		unlimited.States = min(e.States, 1)
	}
	safeKey := fmt.Sprint(c.Key(), unlimited.States, e.Sliced)
	lock, _ := c.Cache.LoadOrStore(safeKey+"lock", new(sync.Mutex)) // a concurrent caller waits for the answer
	lock.(*sync.Mutex).Lock()
	defer lock.(*sync.Mutex).Unlock()
	finishedKey, limitedKey := fmt.Sprint(safeKey, unlimited), fmt.Sprint(safeKey, e, "limited")
	for _, key := range []string{safeKey, finishedKey, limitedKey} {
		if cached, ok := c.Cache.Load(key); ok {
			if a := Of(c.Model, cached.(*checker.Result)); key == limitedKey || e.Sliced || e.States == 0 || a.Size() <= e.States {
				return a, nil
			}
		}
	}
	e.NoTraces = true
	res, err := c.Search(ctx, e)
	switch {
	case err != nil:
		return Undecided(), err
	case !report.Reproducible(res):
	case res.Limit != nil, res.Sliced && !e.Sliced:
		c.Cache.Store(limitedKey, res)
	case res.Verdict == checker.Safe:
		c.Cache.Store(safeKey, res)
	default:
		c.Cache.Store(finishedKey, res)
	}
	return Of(c.Model, res), nil
}

// DecideFor decides one property, and stops early if that is the first to fail.
func DecideFor(ctx context.Context, c subject.Check, states int64, property string) (Answer, error) {
	a, err := Decide(ctx, c, subject.Effort{States: states, First: true})
	if err != nil || a.Verdict != checker.Unsafe || a.Violates(property) {
		return a, err
	}
	return Decide(ctx, c, subject.Effort{States: states})
}

// WithoutFaults runs a quick search of a check without its faults. Its error is a [Bug].
func WithoutFaults(ctx context.Context, p subject.Check) (subject.Check, Answer, error) {
	const states = 20_000
	c := subject.WithFaults(p.Config, "none")
	c.Task, c.Advisory = "--faults none", true
	q, err := p.With(c)
	if err != nil { // the request needs its faults, for a property perhaps
		return q, Undecided(), nil
	}
	a, err := Decide(ctx, q, subject.Effort{States: states})
	return q, a, Bug(err)
}

// Bug returns err if it is a bug in lockcheck, and otherwise nil. Whatever else is wrong with
// a changed check only leaves advice undecided; the verdict stands.
func Bug(err error) error {
	if errors.As(err, new(*checker.InternalError)) {
		return err
	}
	return nil
}
