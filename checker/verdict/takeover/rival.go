package takeover

import (
	"context"
	"math/big"
	"slices"
	"sort"
	"strings"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/internal/limits"
	"lockcheck/checker/internal/subject"
	"lockcheck/checker/internal/sweep"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/timed"
	"lockcheck/model/murphi/syntax"
)

// This file has the only search that can show the takeover of a user's model to be in time.

// loopSlack is the time for each hurried step, if they would otherwise repeat without time passing.
const loopSlack = time.Second

// A Rival searches the runs in which a holder crashes, until another client has the lock.
type Rival struct {
	ctx      context.Context
	oracle   *limits.Oracle
	observer *rivalObserver
	obstacle *checker.Gap  // why there is no oracle
	slack    time.Duration // 0 or loopSlack
}

// A Takeover says whether a rival has the lock in time in every run. It does if neither Gap nor Limit is set.
type Takeover struct {
	Gap   *checker.Gap   // what keeps the model from showing that
	Limit *checker.Limit // the user's limit or interrupt that ended the search

	Hurried        []string      // the rules without an upper bound that a rival was made to take
	HurriedRequest bool          // one of them asks for the lock, so the time lacks the interval between retries
	Slack          time.Duration // the longest that each of them took
}

// InTime reports whether every run is in time.
func (t Takeover) InTime() bool { return t.Gap == nil && t.Limit == nil }

func modelGap(why, fix string) *checker.Gap {
	return &checker.Gap{Kind: checker.GapModel, Why: why, Fix: fix}
}

func noCrash() *checker.Gap {
	return modelGap("no holder can crash in the model, so no takeover was checked", "add a rule with `--! fault crash` that can fire while `holds` is true")
}

func unsearchable(cause string) *checker.Gap {
	first, _, _ := strings.Cut(cause, "\n")
	return modelGap("the search for a takeover does not work on this model: "+first,
		"correct that, and use no name that begins with `takeover_`")
}

// NewRival prepares the searches of a user's model, whose declared takeover time may be 0.
func NewRival(ctx context.Context, c *plan.Plan, declared time.Duration) *Rival {
	r := &Rival{ctx: ctx, obstacle: lackForTakeover(c)}
	if r.obstacle != nil {
		return r
	}

	observed, err := c.With(plan.Change{
		Timed:      true,
		Faults:     OneCrash,
		Properties: []string{standsLate, forcesLock},
		Extend: func(m *syntax.Model) error {
			r.observer = newRivalObserver(m, c)
			r.observer.boundExpiries(declared)
			return r.observer.hurryTrusted()
		},
	})
	if err == nil {
		work := int64(budget.Takeover)
		if c.Request.MaxStates > 0 {
			work = limits.Unlimited
		}
		r.oracle, err = limits.NewPlainSurvey(ctx, c, work).AddOracle(observed)
	}
	if err != nil {
		r.obstacle = unsearchable(err.Error())
	}
	return r
}

// lackForTakeover returns what a check lacks for any search of a takeover, or nil.
func lackForTakeover(c *plan.Plan) *checker.Gap {
	believes := subject.Believes(c.Model)
	switch {
	case believes == nil || subject.Holds(c.Model) == nil:
		return modelGap("the model does not say who has the lock, so no takeover was checked",
			"give it the functions `holds(c)` and `believes(c)`, and mark both `--! observe`")
	case believes.Params[0].Type.Count() < 2:
		return modelGap("one client has no rival that could take over", "check at least two clients")
	case !slices.Contains(c.Model.FaultKinds(), "crash"):
		return noCrash()
	}
	return nil
}

func clientType(c *plan.Plan) string { return subject.Believes(c.Model).Params[0].Type.String() }

// Within decides whether a rival has the lock no later than wait after the crash.
func (r *Rival) Within(wait time.Duration) Takeover {
	if r.obstacle != nil {
		return Takeover{Gap: r.obstacle}
	}
	_, res, err := r.oracle.Result(r.durations(wait))
	if timed.IsTimelock(err) && r.slack == 0 {
		r.slack = loopSlack
		return r.Within(wait)
	}

	switch {
	case r.ctx.Err() != nil:
		return Takeover{Limit: r.oracle.Interruption(r.ctx)}
	case err != nil:
		return Takeover{Gap: unsearchable(err.Error())}
	case res == nil:
		return Takeover{Gap: modelGap("the durations span too wide a range for the search of a takeover", "round the finest or shorten the longest")}
	case res.Verdict == checker.Unsafe:
		return Takeover{Gap: r.explain(res)}
	case res.Verdict != checker.Safe && r.oracle.Left < 0:
		return Takeover{Gap: modelGap("the search for a takeover is too large", "give retries and polls a longer interval, or allow more with --max-states")}
	case res.Verdict != checker.Safe:
		return Takeover{Limit: res.Limit}
	case r.observer.missesCrashes:
		return Takeover{Gap: modelGap("a rule for a crash does not say which client it strikes", "give each such rule exactly one client as a parameter")}
	case r.taken(res, crashes) == nil:
		return Takeover{Gap: noCrash()}
	}

	hurried := r.taken(res, hurries)
	return Takeover{
		Hurried:        describeSteps(hurried, step.name),
		HurriedRequest: slices.ContainsFunc(hurried, func(s step) bool { return s.requests }),
		Slack:          r.slack,
	}
}

// Longest returns the time of the slowest takeover, or least if that is more. Every takeover must be
// [Rival.Within] most. If the searches get too large, it returns the best bound so far.
func (r *Rival) Longest(least, most time.Duration) time.Duration {
	r.oracle.Left = budget.TakeoverRun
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
		overdueFlag: big.NewRat(int64(wait+time.Millisecond), 1),
		slackFlag:   big.NewRat(int64(r.slack), 1),
	}
}

// taken returns the steps whose added rule for some purpose has fired in a search.
func (r *Rival) taken(res *checker.Result, why purpose) (steps []step) {
	for _, added := range r.observer.added {
		hasFired := func(count checker.RuleCount) bool { return count.Name == added.name && count.Taken > 0 }
		if added.purpose == why && slices.ContainsFunc(res.Rules, hasFired) {
			steps = append(steps, added.about)
		}
	}
	return steps
}

func describeSteps(steps []step, describe func(step) string) (all []string) {
	for _, s := range steps {
		if text := describe(s); !slices.Contains(all, text) {
			all = append(all, text)
		}
	}
	return all
}

// explain says what to change in a model whose search has a violation.
func (r *Rival) explain(res *checker.Result) *checker.Gap {
	if slices.ContainsFunc(res.Properties, func(p checker.PropertyResult) bool { return p.Decision == checker.Violated && report.FailsStep(p) }) {
		return modelGap("a step fails in the search for a takeover", "see why with --timing bounded --faults crash, and let `holds` and `believes` always return a value")
	}
	if forced := propertyOf(res, forcesLock).Trace; forced != nil {
		last := forced.Steps[len(forced.Steps)-1].Rule
		i := slices.IndexFunc(r.observer.added, func(added addedRule) bool { return added.name == last })
		return modelGap(r.observer.added[i].about.place()+" can free a dead holder's lock before any rule with `role expire` has fired",
			"mark it `optional` if an operator takes it, or else give it a delay with an upper bound")
	}

	places := func(steps []step) string { return phrase.And(describeSteps(steps, step.place)) }
	if open := r.taken(res, awaitsBound); open != nil {
		return lacksBound(open, places(open))
	}
	if own := r.taken(res, awaitsRestart); own != nil {
		return modelGap("the takeover may wait for "+places(own)+", but the crashed client may stay down",
			"if the service takes that step, label it as with `line S2`")
	}
	if r.slack > 0 {
		return modelGap("the takeover is late if each step of a rival's loop takes 1s",
			"give an upper bound to the delay of "+places(r.taken(res, hurries)))
	}
	return modelGap("in some run no rival has the lock in time, perhaps because none asks for it",
		"let every client keep asking, and leave only by an `optional` rule that calls note_leave")
}

// lacksBound returns the gap for steps without an upper bound, for which a takeover may wait.
func lacksBound(open []step, places string) *checker.Gap {
	gap := modelGap("the takeover may wait for ever for "+places, "give that rule a delay with an upper bound")
	if len(open) > 1 {
		gap.Fix = "give each rule that it needs a delay with an upper bound"
	}
	if slices.ContainsFunc(open, func(s step) bool { return s.Ann.Optional }) {
		gap.Fix += ", and remove `optional` if the step is sure to come"
	}
	return gap
}
