package verify

import (
	"cmp"
	"context"
	"sync"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/advice"
	"lockcheck/checker/verify/internal/advice/exposure"
	"lockcheck/checker/verify/internal/caveat"
	"lockcheck/checker/verify/internal/caveat/pacing"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/subject/probe"
	"lockcheck/checker/verify/internal/subject/relevance"
)

// ReadingJob finds out whether a job that reads and then writes can lose an update after a long
// pause or a fault that spares a blind write, and which flags prevent that. It returns nil if
// the lock protects no data.
func (p *Plan) ReadingJob(ctx context.Context) (*report.ReadingJob, error) {
	blindWrite, err := exposure.Survey(ctx, p.subject(), exposure.Query{Thorough: true})
	if blindWrite == nil || err != nil {
		return nil, err
	}

	query := exposure.Query{Kinds: noKinds(), Reading: true, Thorough: true}
	for _, fault := range blindWrite.Faults {
		if fault.Spares() || fault.Kind == "pause" {
			query.Spared = append(query.Spared, fault.Kind)
		}
	}
	effects, err := exposure.Survey(ctx, withoutFaults(p.subject()), query)
	return effects.Reading, err
}

// noKinds is the [exposure.Query.Kinds] that tries no fault. A nil list would try them all.
func noKinds() []string { return []string{} }

// An Advisor gives what the rows of a table of faults need beside their own results. One row is
// often another with its repair, so the rows share their searches. It is safe for concurrent use.
type Advisor struct{ answers sync.Map }

// Advise says what a pause and the spared kinds of fault do to a job that reads first, unless spared
// is nil. If repair is not nil, it adds the repairs that a check of that plan gives. It returns nil
// for a plan without properties.
func (a *Advisor) Advise(ctx context.Context, p *Plan, spared []string, repair *Plan) (*report.Exposure, error) {
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()

	query := exposure.Query{Kinds: noKinds(), Reading: spared != nil, Spared: append([]string{"pause"}, spared...), Tolerated: spared}
	if repair != nil {
		query.RepairOf = new(a.withSharedCache(repair))
	}
	lock := withoutFaults(a.withSharedCache(p))
	found, err := exposure.Survey(probe.WithBudget(ctx, surveyWork), lock, query)
	cmp.Or(repair, p).noteAdviceSize(found, p.Request.AnyClients)
	return found, err
}

// withSharedCache returns p as a check that caches its answers in the advisor, and not in its own target.
func (a *Advisor) withSharedCache(p *Plan) subject.Check {
	sharing := *p
	sharing.answers = &a.answers
	return sharing.subject()
}

// withoutFaults returns c with no faults of its own, unless one of its properties needs them.
func withoutFaults(c subject.Check) subject.Check {
	faultless, err := c.With(subject.WithFaults(c.Config, "none"))
	if err != nil || len(faultless.Properties) == 0 {
		return c
	}
	return faultless
}

// Example returns a run that illustrates the SAFE result r, as a property of kind
// [report.Example], or nil if it finds none. It prefers the race that breaks the
// protocol without its safeguard, and falls back on a shortest run to a cover. It
// sets r.Timers for a timed run.
func (p *Plan) Example(ctx context.Context, r *report.Report) (*checker.PropertyResult, error) {
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()

	p = p.PlanOf(r)
	scheduled := func() *checker.PropertyResult { return pacing.ScheduledExample(p.config()) }
	example, err := advice.Example(ctx, p.subject(), r, scheduled)
	if example != nil {
		pacing.OfferTimers(p.config(), r, example.Trace)
	}
	return example, err
}

// UnusedFlags returns the parameters and durations that provably cannot affect
// the check, whether or not the request sets them. A duration counts as used if
// a timed check would use it.
func (p *Plan) UnusedFlags() []string { return relevance.UnusedFlags(p.config()) }

// IgnoredSettings returns, without a search, the caveats on requested settings that have no effect.
func (p *Plan) IgnoredSettings() report.CaveatList { return caveat.Ignored(p.config()) }

// FlagWarnings returns a message for each requested parameter, duration and
// fault that has no effect, with the flags that would give it one. A parameter
// that is set to its default gets no warning.
func (p *Plan) FlagWarnings() []string { return relevance.FlagWarnings(p.config()) }

// SharedFlagWarnings is [Plan.FlagWarnings] for one or more plans of the same request. A flag
// that affects any of them gets no warning.
func SharedFlagWarnings(first *Plan, others ...*Plan) []string {
	var configs []*subject.Config
	for _, other := range others {
		configs = append(configs, other.config())
	}
	return relevance.FlagWarnings(first.config(), configs...)
}
