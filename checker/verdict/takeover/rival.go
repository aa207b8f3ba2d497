package takeover

import (
	"context"
	"math/big"
	"slices"
	"sort"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/timed"
	"lockcheck/checker/verdict/limits"
	"lockcheck/checker/verdict/sweep"
	"lockcheck/model/murphi/syntax"
)

// This file has the only search that can show the takeover of a user's model to be in time.

// loopSlack is the time for each hurried step, if they would otherwise repeat without time passing.
const loopSlack = time.Second

// A Rival searches the runs in which a client crashes, until a rival has the lock.
type Rival struct {
	ctx      context.Context
	check    *plan.Plan
	declared time.Duration
	third    *checker.Variation // nil unless it has a client that the user did not ask for

	oracle   *limits.Oracle // nil before the first search
	observer *observer
	slack    time.Duration // 0 or loopSlack
}

// A Takeover says whether a rival has the lock in time in every run. It does if neither Gap nor Limit is set.
type Takeover struct {
	Gap   *checker.Gap   // what keeps the model from showing that
	Limit *checker.Limit // the user's limit or interrupt that ended the search
	// IsLate says that some run is late, although that need not be the lock's fault.
	IsLate  bool
	isGuess bool // no rule explains that, so Gap holds only if no run proves it late

	Own            []string      // the rules that a client does not take while it is down
	Hurried        []string      // the rules without an upper bound that a rival was made to take
	HurriedRequest bool          // one of them asks for the lock, so the time lacks the interval between retries
	Slack          time.Duration // the longest that each of them took
}

// InTime reports whether every run is in time.
func (t Takeover) InTime() bool { return t.Gap == nil && t.Limit == nil }

// And returns what two takeovers in time assume together.
func (t Takeover) And(other Takeover) Takeover {
	return Takeover{
		Own:            union(t.Own, other.Own),
		Hurried:        union(t.Hurried, other.Hurried),
		HurriedRequest: t.HurriedRequest || other.HurriedRequest,
		Slack:          max(t.Slack, other.Slack),
	}
}

// NewRival returns the searches of a user's model, whose declared takeover time may be 0.
func NewRival(ctx context.Context, c *plan.Plan, declared time.Duration) *Rival {
	return &Rival{ctx: ctx, check: c, declared: declared}
}

// WithThirdClient returns short searches in which two waiters can race, or nil unless r has two clients by
// default, and its model allows three.
func (r *Rival) WithThirdClient() *Rival {
	three, isHidden := r.check.ThirdClient()
	if _, most := subject.ClientRange(r.check.Target.Peek(), r.check.FlagOf("clients")); !isHidden || most < 3 {
		return nil
	}
	return &Rival{ctx: r.ctx, check: r.check, declared: r.declared, third: &three}
}

// params returns those in which the searches differ from the user's check.
func (r *Rival) params() map[string]string {
	if r.third == nil {
		return nil
	}
	return r.third.Params
}

func clientType(c *plan.Plan) string { return subject.Believes(c.Model).Params[0].Type.String() }

// prepare adds the observer, unless an earlier search has.
func (r *Rival) prepare() error {
	if r.oracle != nil {
		return nil
	}
	observed, err := r.check.With(plan.Change{
		Timed:      true,
		Faults:     oneCrash,
		Params:     r.params(),
		Properties: []string{isLate, forcesLock},
		Extend: func(m *syntax.Model) error {
			r.observer = newObserver(m, r.check)
			r.observer.boundExpiries(r.declared)
			return r.observer.hurryTrusted()
		},
	})
	if err != nil {
		return err
	}
	oracle, err := limits.NewPlainSurvey(r.ctx, r.check, 0).AddOracle(observed)
	if err == nil {
		r.oracle = oracle
	}
	return err
}

// work returns the budget of [Rival.Within].
func (r *Rival) work() int64 {
	switch {
	case r.third != nil:
		return budget.TakeoverExtraClient
	case r.check.Request.MaxStates > 0:
		return limits.Unlimited
	}
	return budget.Takeover
}

// Within decides whether a rival has the lock no later than wait after the crash.
func (r *Rival) Within(wait time.Duration) Takeover {
	if lack := lackForTakeover(r.check); lack != nil {
		return Takeover{Gap: lack}
	}
	if err := r.prepare(); err != nil {
		if !subject.HasTimers(r.check.Model) { // beside the observer's timers, its steps need their own
			return Takeover{Gap: lacksTimers()}
		}
		return Takeover{Gap: unsearchable(err)}
	}

	r.oracle.Left = r.work()
	_, res, err := r.oracle.Result(r.durations(wait))
	if timed.IsTimelock(err) && r.slack == 0 {
		r.slack = loopSlack
		return r.Within(wait)
	}

	switch {
	case r.ctx.Err() != nil:
		return Takeover{Limit: r.oracle.Interruption(r.ctx)}
	case err != nil:
		return Takeover{Gap: unsearchable(err)}
	case res == nil:
		return Takeover{Gap: modelGap("the durations span too wide a range for the search of a takeover", "round the finest or shorten the longest")}
	case res.Verdict == checker.Unsafe:
		return r.explain(res)
	case res.Verdict != checker.Safe && r.hasRunOut(res):
		return Takeover{Gap: tooLarge()}
	case res.Verdict != checker.Safe:
		return Takeover{Limit: res.Limit}
	case r.observer.unfollowed != nil:
		return Takeover{Gap: lacksVictim(r.observer.unfollowed)}
	case r.taken(res, strikesHolder) == nil:
		return Takeover{Gap: noHolderCrashes(r.observer.crashes)}
	}

	hurried := r.taken(res, hurries)
	return Takeover{
		Own:            describeSteps(r.ownSteps(), step.name),
		Hurried:        describeSteps(hurried, step.name),
		HurriedRequest: slices.ContainsFunc(hurried, func(s step) bool { return s.requests }),
		Slack:          r.slack,
	}
}

// hasRunOut reports whether an unfinished search has used up its budget. For a client that the user did not
// ask for, the limits on states and depth count as a budget too.
func (r *Rival) hasRunOut(res *checker.Result) bool {
	return r.oracle.Left < 0 || r.third != nil && !res.CutShort()
}

// Longest returns the time of the slowest takeover, or least if that is more. Every takeover must be
// [Rival.Within] most. If the searches get too large, it returns the best bound so far.
func (r *Rival) Longest(least, most time.Duration) time.Duration {
	r.oracle.Left = budget.LongestTakeover
	suffices := func(wait time.Duration) bool { return r.oracle.At(r.durations(wait)) == sweep.Safe }
	if least >= most || suffices(least) {
		return least
	}

	// Most times are whole seconds, and then the second round takes one search.
	for _, unit := range []time.Duration{time.Second, time.Millisecond} {
		if unit < time.Second && !suffices(most-unit) {
			break
		}
		start := least.Truncate(unit)
		units := sort.Search(int((most-start)/unit)+1, func(i int) bool { return suffices(start + time.Duration(i)*unit) })
		most = min(most, start+time.Duration(units)*unit)
		least = max(least, most-unit)
	}
	return most
}

func (r *Rival) durations(wait time.Duration) map[string]*big.Rat {
	return map[string]*big.Rat{
		waitFlag:  big.NewRat(int64(wait+time.Millisecond), 1),
		slackFlag: big.NewRat(int64(r.slack), 1),
	}
}

// taken returns the steps whose added rule for some purpose has fired in a search.
func (r *Rival) taken(res *checker.Result, why purpose) (steps []step) {
	for _, added := range r.observer.added {
		if added.purpose == why && hasFired(res, added.name) {
			steps = append(steps, added.about)
		}
	}
	return steps
}

// ownSteps returns the steps that a search takes for a client's own. That includes one which has never fired,
// because it may be possible only while its client is down, as the renewals of a process that outlives it are.
func (r *Rival) ownSteps() (steps []step) {
	for _, s := range r.observer.steps {
		if s.owner == byClient && s.Ann.Fault == nil {
			steps = append(steps, s)
		}
	}
	return steps
}

func hasFired(res *checker.Result, rule string) bool {
	return slices.ContainsFunc(res.Rules, func(count checker.RuleCount) bool { return count.Name == rule && count.Taken > 0 })
}

func describeSteps(steps []step, describe func(step) string) (all []string) {
	for _, s := range steps {
		all = union(all, []string{describe(s)})
	}
	return all
}
