package takeover

import (
	"context"
	"math/big"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/internal/limits"
	"lockcheck/checker/internal/sweep"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/model/murphi/syntax"
)

const (
	OneCrash = "crash=1"
	// deadlineFlag names the observer's duration, after which the lock of a crashed holder is late.
	deadlineFlag = "takeover-deadline"
)

// A Hold searches the runs in which a holder crashes, and follows its lock until that is freed. That can
// show a takeover to be late, but only a [Rival] can show it to be in time.
type Hold struct {
	ctx    context.Context
	check  *plan.Plan     // without the observer
	oracle *limits.Oracle // nil if the model cannot be searched
	// missesCrashes says that the searches leave out some rule for a crash. They can still find a failure.
	missesCrashes bool
}

// An Overrun says whether the lock of a crashed holder can outlast some time. At most one of Found,
// Unjudged and Limit is set, and none if the lock is freed in time in every run.
type Overrun struct {
	Found    bool
	Unjudged bool           // the model cannot tell
	Limit    *checker.Limit // the user's limit or interrupt that ended a search

	evidence string // the invariant whose counterexample shows what was found
	deadline map[string]*big.Rat
}

// NewHold prepares the searches of a user's model.
func NewHold(ctx context.Context, c *plan.Plan) *Hold {
	if lackForTakeover(c) != nil {
		return &Hold{}
	}

	s := limits.NewPlainSurvey(ctx, c, budget.TakeoverRun)
	change := plan.Change{Timed: true, Faults: OneCrash, Properties: holdInvariants()}
	followsAll := false
	change.Extend = func(m *syntax.Model) error {
		observeSteps(m, clientType(c))
		followsAll = addHoldObserver(m, clientType(c))
		return nil
	}
	observed, err := c.With(change)
	if err != nil {
		return &Hold{}
	}
	o, err := s.AddOracle(observed)
	if err != nil {
		return &Hold{}
	}
	return &Hold{ctx: ctx, check: c, oracle: o, missesCrashes: !followsAll}
}

// Outlasts searches for a run in which the lock still stands later than wait after the crash.
//
// Such a run is not always the lock's fault. A step without an upper bound may come at any time, so a
// lock that waits for one is late in some run, however soon it could be freed.
func (h *Hold) Outlasts(wait time.Duration) Overrun {
	if h.oracle == nil {
		return Overrun{Unjudged: true}
	}
	deadline := map[string]*big.Rat{deadlineFlag: big.NewRat(int64(wait+time.Millisecond), 1)}
	decided := true
	occurs := func(invariants ...string) bool {
		if !decided {
			return false
		}
		answer := h.oracle.At(deadline, invariants...)
		decided = answer == sweep.Safe || answer == sweep.Unsafe
		return answer == sweep.Unsafe
	}

	overrun := classify(occurs)
	if !decided {
		return h.undecided()
	}
	if h.missesCrashes && !overrun.Found {
		return Overrun{Unjudged: true}
	}
	overrun.deadline = deadline
	return overrun
}

// classify judges a model by the kinds of run that occur in it. Each question is a search, so a correct
// lock leaves after the second.
func classify(occurs func(invariants ...string) bool) Overrun {
	switch {
	case !occurs(holderCrashes):
		return Overrun{Unjudged: true}
	case !occurs(standsLate, endsWithCrash):
		return Overrun{}
	case occurs(anyError):
		return Overrun{Unjudged: true}
	case !occurs(standsLate): // `holds` ends with the crash
		return Overrun{Unjudged: true}
	case occurs(otherTakesIt): // and that client may be slow
		return Overrun{Unjudged: true}
	}
	return classifyLate(occurs)
}

// classifyLate judges a lock that stands late in some run. That is not its fault if it only waits for a
// step without an upper bound.
func classifyLate(occurs func(invariants ...string) bool) Overrun {
	expiresAlone := !occurs(lateAlone)
	switch {
	case expiresAlone && occurs(othersProlong): // as by retries that extend the lease
		return Overrun{Found: true, evidence: othersProlong}
	case expiresAlone: // the service itself suspends the expiry, for an unknown time
		return Overrun{Unjudged: true}
	case !occurs(openExpiry): // no such step would help
		return Overrun{Found: true, evidence: lateAlone}
	case occurs(timerEndsLate): // it is late even if it waits for none
		return Overrun{Found: true, evidence: timerEndsLate}
	}
	return Overrun{Unjudged: true}
}

// undecided tells our own budget and the model's errors from the user's limits.
func (h *Hold) undecided() Overrun {
	o := h.oracle
	switch {
	case h.ctx.Err() != nil:
		return Overrun{Limit: o.Interruption(h.ctx)}
	case o.Left < 0 || o.Limit == nil || o.Limit.Kind == report.LimitUndecided:
		return Overrun{Unjudged: true}
	}
	return Overrun{Limit: o.Limit}
}
