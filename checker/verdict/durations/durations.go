// Package durations holds an untimed result to the request's durations. An untimed model assumes that
// those fit together, such as that a restarted node stays away for a whole lease. This package gathers the
// evidence on that, for [report.Decide].
package durations

import (
	"cmp"
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/fallback"
)

// Hold returns the evidence for a verdict with the durations. own is the result of the
// check's search with s. After an error, which is a bug in lockcheck, it holds what is known so far.
func Hold(ctx context.Context, c *plan.Plan, own *checker.Result, s plan.Settings) (report.Evidence, error) {
	return inquire(ctx, c, own, s, verdictSteps())
}

// IsQuicklySafe reports whether a small search within these limits shows a timed check to be SAFE.
func IsQuicklySafe(ctx context.Context, timed *plan.Plan, l request.Limits) bool {
	l = quickLimits(l)
	l.First = true
	res, err := timed.Run(ctx, plan.Settings{Limits: l})
	return err == nil && res.Verdict == checker.Safe
}

// An inquiry finds out whether what holds in an untimed search holds with the durations too. That takes
// a complete timed search, or an untimed one that has the runs of all durations.
type inquiry struct {
	report.Evidence
	check    *plan.Plan
	settings plan.Settings // from which those of each search are derived
	timed    *plan.Plan    // nil until a step needs it
	// exceedsQuick says that the quick timed search ran out of states.
	exceedsQuick bool
}

// A step adds a finding to an inquiry, if it applies. Its error is a bug in lockcheck.
type step func(*inquiry, context.Context) error

// verdictSteps are those of a check, the cheapest first.
func verdictSteps() []step {
	return []step{(*inquiry).tryWorstTiming, (*inquiry).searchQuickly, (*inquiry).searchWorstTiming, (*inquiry).searchFully}
}

// adviceSteps are those of a search that has a budget.
func adviceSteps() []step {
	return []step{(*inquiry).tryWorstTiming, (*inquiry).searchQuickly, (*inquiry).retryWorstTiming, (*inquiry).excuseDefaults}
}

// inquire returns the evidence for a verdict. own is the result of the check's search with s. It
// takes the steps in order, until no search with the durations could change the result.
func inquire(ctx context.Context, c *plan.Plan, own *checker.Result, s plan.Settings, steps []step) (report.Evidence, error) {
	// These belong to the check's own search.
	s.Strict = false
	s.Shortcuts = false
	s.RunDir, s.Resume = "", false
	s.Cluster = nil
	s.AllShortest, s.Next = false, 0

	in := &inquiry{Evidence: c.Evidence(own), check: c, settings: s}
	in.Durations = c.DurationNeed()
	in.MustHold = c.Request.MustHold
	if in.AwaitsDurations() && c.Coverage(nil) == report.AllDurations {
		in.add(own, report.MoreRuns) // the check's own search has every timed run already
	}

	for _, next := range steps {
		if !in.AwaitsDurations() {
			break
		}
		if err := next(in, ctx); err != nil {
			return in.Evidence, err
		}
	}
	return in.Evidence, nil
}

// add records a result as a finding about the durations.
func (in *inquiry) add(res *checker.Result, runs report.Runs) {
	in.Further = append(in.Further, report.Finding{Result: res, OfDurations: true, Runs: runs})
}

func (in *inquiry) last() *report.Finding { return &in.Further[len(in.Further)-1] }

// addTimed records the outcome of a timed search. An error in the timed model decides nothing.
func (in *inquiry) addTimed(res *checker.Result, err error) error {
	if err != nil {
		limit := report.Undecided("the durations cannot be checked: " + phrase.OneLine(err.Error()))
		res = &checker.Result{Verdict: checker.Incomplete, Limit: limit}
	}
	in.add(res, report.SameRuns)
	in.last().GaveUp = err != nil
	return checker.Bug(err)
}

// searchQuickly runs a small timed search, which decides most requests.
func (in *inquiry) searchQuickly(ctx context.Context) error {
	forAdvice := in.settings.NoTraces
	timed, err := in.check.InTime(forAdvice)
	if err != nil {
		return in.addTimed(nil, err)
	}
	if timed == nil {
		in.Durations = report.NotNeeded
		return nil
	}

	in.timed = timed
	err = in.addTimed(timed.Run(ctx, in.timedSettings(quickLimits(in.settings.Limits))))
	in.exceedsQuick = in.last().Result.TooLarge()
	return err
}

// timedSettings returns the settings of a search of in.timed.
func (in *inquiry) timedSettings(l request.Limits) plan.Settings {
	task := cmp.Or(in.check.Task(), "--timing bounded")
	return plan.Settings{Limits: l, Task: task, NoTraces: in.settings.NoTraces, Awaited: in.awaited()}
}

// awaited returns the properties that the timed search must decide even after another violation.
func (in *inquiry) awaited() (names []string) {
	if in.settings.Quick && in.Own.Verdict != checker.Unsafe { // any violation will do
		return nil
	}
	about := report.Report{Model: in.Model}
	for _, q := range in.Own.Properties {
		if about.GuardsData(q) || slices.Contains(in.MustHold, q.Name) {
			names = append(names, q.Name)
		}
	}
	return names
}

// quickLimits lowers limits to those of a small timed search.
func quickLimits(l request.Limits) request.Limits {
	l.MaxStates = min(cmp.Or(l.MaxStates, budget.Durations.Zones), budget.Durations.Zones)
	l.Strict = false
	return l
}

// searchWorstTiming is [inquiry.searchWorstTimingUpTo] with only the user's limits.
func (in *inquiry) searchWorstTiming(ctx context.Context) error {
	return in.searchWorstTimingUpTo(ctx, in.settings.MaxStates)
}

// tryWorstTiming is [inquiry.searchWorstTimingUpTo] the size at which a timed search would probably be
// cheaper. That depends only on the check's own search, so a cached answer does not depend on who asked first.
func (in *inquiry) tryWorstTiming(ctx context.Context) error {
	const compileCost = 10_000 // of the timed model, in states
	return in.searchWorstTimingUpTo(ctx, compileCost+budget.InStates(in.Own.States))
}

// retryWorstTiming is [inquiry.searchWorstTimingUpTo] the largest size that advice can afford.
func (in *inquiry) retryWorstTiming(ctx context.Context) error {
	return in.searchWorstTimingUpTo(ctx, budget.WorstTiming.States)
}

// searchWorstTimingUpTo tries to show that no durations break the lock, by an untimed search with
// pauses of any length and at most so many states. A fenced lock usually survives that. A violation
// there proves nothing, because the user's durations may rule it out.
func (in *inquiry) searchWorstTimingUpTo(ctx context.Context, states int64) error {
	_, source := report.Decide(in.Evidence)
	overturned := source >= 0 // only a timed search can add to a timed result
	if in.Durations != report.Required || overturned {
		return nil
	}
	q := in.check.ForAllDurations()
	if q == nil {
		return nil
	}

	s := in.settings
	s.MaxStates = min(states, cmp.Or(in.check.Request.MaxStates, states))
	s.First = in.Own.Verdict != checker.Unsafe // after an UNSAFE, it must get past the known violation
	s.Headline = true
	s.Quick, s.Selected = false, false
	s.NoTraces = true
	s.Sliced = s.Sliced || in.Own.Verdict == checker.Unsafe // a slice drops what only the violated properties need
	res, err := q.Run(ctx, s)
	if err != nil {
		return checker.Bug(err)
	}

	interrupted := res.CutShort()
	if checker.AnyHolds(res.Properties) || interrupted {
		in.add(res, report.MoreRuns)
	}
	return nil
}

// searchFully repeats a quick search that was too small, with only the user's limits.
func (in *inquiry) searchFully(ctx context.Context) error {
	reachedUsersLimit := in.settings.MaxStates > 0 && in.settings.MaxStates < budget.Durations.Zones
	if !in.exceedsQuick || reachedUsersLimit {
		return nil
	}

	// A model's own defaults are worth a long search only if it has a violation to stop at, or if
	// the user has said how long it may be.
	optional := false
	if in.Durations == report.BestEffort {
		isSuspect, err := in.tryFewFaults(ctx)
		if err != nil || !in.AwaitsDurations() {
			return err
		}
		optional = !isSuspect
	}
	if optional && in.check.Typed.MaxStates <= budget.Durations.Zones {
		in.giveUp()
		return nil
	}

	l := in.settings.Limits
	l.Quick = true
	l.Headline = in.MustHold == nil // those must be decided even after the most severe violation
	err := in.addTimed(in.timed.Run(ctx, in.timedSettings(l)))
	if optional {
		in.giveUp()
	}
	return err
}

// excuseDefaults gives up on a model's default durations if the quick timed search was too large and
// nothing suggests that they break the lock. A check does the same in [inquiry.searchFully], so
// advice agrees with it.
func (in *inquiry) excuseDefaults(ctx context.Context) error {
	if in.Durations != report.BestEffort || !in.exceedsQuick {
		return nil
	}
	isSuspect, err := in.tryFewFaults(ctx)
	if !isSuspect {
		in.giveUp()
	}
	return err
}

// giveUp marks the last search as given up if it ran out of states, so that [report.Decide] leaves a
// model's default durations untested instead of answering INCOMPLETE.
func (in *inquiry) giveUp() {
	if in.last().Result.TooLarge() {
		in.last().GaveUp = true
	}
}

// tryFewFaults adds to the quick timed search what no fault or one alone violates. It reports whether that
// is worse than the untimed result, or the searches were cut short.
func (in *inquiry) tryFewFaults(ctx context.Context) (isSuspect bool, err error) {
	isWorse := func(answer plan.Answer) bool {
		e := in.check.Evidence(in.Own)
		e.MustHold = in.MustHold
		e.Further = []report.Finding{{Result: answer.Result, OfDurations: true, Runs: report.FewerRuns}}
		_, source := report.Decide(e)
		return source >= 0
	}
	size := budget.Of(quickLimits(in.settings.Limits).MaxStates)
	found, err := fallback.Search(ctx, in.timed, fallback.Query{
		Change: plan.Change{Task: cmp.Or(in.check.Task(), "--timing bounded")},
		Effort: plan.Effort{Budget: size, First: in.Own.Verdict != checker.Unsafe},
		Counts: isWorse,
	})
	if err != nil {
		return false, err
	}

	in.last().Result = found.AddTo(in.timed, in.last().Result)
	return found.Violations != nil || found.CutBy != nil, nil
}

// ClientsTriedWithDefaults returns the most clients with which a model's default durations were searched,
// if the proof of a result ignores those. Otherwise it returns 0.
func ClientsTriedWithDefaults(c *plan.Plan, res *checker.Result) int {
	if res.Proof.Views == 0 || !ProofIgnoresDefaults(c, res) {
		return 0
	}
	return max(c.Clients(), MostClients)
}

// ProofIgnoresDefaults reports whether a model's default durations allow runs that the proof of an
// untimed result lacks.
func ProofIgnoresDefaults(c *plan.Plan, res *checker.Result) bool {
	neededTimedSearch := res.Durations == checker.DurationsChecked || res.Durations == checker.DurationsUntested
	return neededTimedSearch && c.DurationNeed() == report.BestEffort
}

// MostClients is the largest size of a timed search for any number of clients. Each further one multiplies the zones.
const MostClients = 3
