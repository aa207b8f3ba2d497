package availability

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/limits"
	"lockcheck/checker/verdict/sweep"
)

// The properties of the loop models.
const (
	keepsLock = subject.KeepsLock
	failsOver = subject.FailsOver
	blocked   = "blocked" // no waiter does; it gives the shortest takeover time
)

// AddFigures adds the outage and the failover time to the tolerances of a lock.
func AddFigures(ctx context.Context, c *plan.Plan, t *report.Tolerances) error {
	a, limit, err := measure(ctx, c)
	if !c.Library { // tests check the takeover times that the library declares
		confirmFigures(ctx, c, a, t)
	}
	t.Availability = a

	// A figure whose search was too large says so itself, and the figures about safety stand.
	// Only an interruption or a timeout makes the whole result incomplete.
	if ctx.Err() != nil {
		t.Limit = cmp.Or(t.Limit, limit)
	}
	return err
}

// confirmFigures holds the declared figures of a user's model to its rules, as [Confirm] does for a check.
func confirmFigures(ctx context.Context, c *plan.Plan, a *report.Availability, t *report.Tolerances) {
	confirmed := confirm(ctx, c, a)
	confirmed.Correct(a)
	t.Request.Notes = append(t.Request.Notes, confirmed.notes()...)
	if confirmed.shortfall != nil {
		t.Request.Notes = append(t.Request.Notes, "checked "+report.ShortfallText(*confirmed.shortfall))
	}
	if c.Request.MaxFailover != "" || ctx.Err() != nil {
		t.Limit = cmp.Or(t.Limit, confirmed.Limit())
	}
}

// measure finds the figures of a lock, or says why there are none. The limit is what
// left a figure undecided, if anything did.
func measure(ctx context.Context, c *plan.Plan) (*report.Availability, *checker.Limit, error) {
	survey := NewSurvey(ctx, c)
	figures := survey.ownFigures()
	limit, err := survey.Outcome()
	return figures, limit, err
}

// ownFigures finds the figures for the lock's own settings. A lock whose outages are not
// modelled, such as one that never renews, may still have a takeover time.
func (v *Survey) ownFigures() *report.Availability {
	product, err := ProductOf(&v.lock.Config)
	if err == nil {
		return v.Figures(product)
	}

	a := &report.Availability{Gap: err.Error(), NeverRenews: errors.Is(err, errNeverRenews)}
	product, err = TakeoverOf(&v.lock.Config)
	if err != nil {
		setUnknown(a, err)
		return a
	}
	v.AddFailover(a, product)
	return a
}

// A Survey checks the loop models of a lock, with its own settings or others.
type Survey struct {
	ctx     context.Context
	lock    *plan.Plan
	oracles map[string]*limits.LoopOracle // by model, parameters, faults and property
	order   []*limits.LoopOracle          // the same, as they were made, so that Outcome is reproducible
	err     error
}

// NewSurvey returns a survey within the limits of a check.
func NewSurvey(ctx context.Context, c *plan.Plan) *Survey {
	return &Survey{ctx: ctx, lock: c, oracles: map[string]*limits.LoopOracle{}}
}

// Outcome returns the first limit on resources, and the first error, that left one of the survey's
// checks undecided.
func (v *Survey) Outcome() (limit *checker.Limit, err error) {
	err = v.err
	for _, o := range v.order {
		stopped, failed := o.Outcome()
		limit = cmp.Or(limit, stopped)
		err = cmp.Or(err, failed)
	}

	// Our own budget means nothing to the user, so name what exhausts it: thousands of retries.
	budgetRanOut := limit != nil && v.ctx.Err() == nil && !hasOwnLimit(&v.lock.Request)
	if budgetRanOut {
		limit = report.Undecided("the lease is too long for the interval between retries or polls")
	}
	return limit, err
}

// oracle returns the cached oracle for one property of a loop, or nil after an error. One oracle
// serves all values of the durations, so the key has only their names.
func (v *Survey) oracle(s setup, faults, property string) *limits.LoopOracle {
	key := fmt.Sprint(s.file, s.params, slices.Sorted(maps.Keys(s.durations)), faults, property)
	if v.oracles[key] != nil || v.err != nil {
		return v.oracles[key]
	}

	loop, err := v.lock.With(plan.Change{
		Loop:       s.file,
		Faults:     faults,
		Properties: []string{property},
		Durations:  subject.Merged(s.params, s.durations),
	})
	if err != nil {
		v.err = err
		return nil
	}
	o, err := limits.NewLoopOracle(v.ctx, loop)
	if err != nil {
		v.err = err
		return nil
	}

	v.oracles[key] = o
	v.order = append(v.order, o)
	return o
}

// check decides one property of a loop, with the duration of flag set to d.
func (v *Survey) check(s setup, faults, property, flag string, d time.Duration) sweep.Answer {
	o := v.oracle(s, faults, property)
	if o == nil {
		return sweep.Open
	}
	return o.Check(subject.Merged(s.durations, map[string]string{flag: formatDuration(d)}))
}

// Outlasts checks whether the holder keeps the lock through an outage.
func (v *Survey) Outlasts(p *Product, outage time.Duration, kind report.OutageKind) sweep.Answer {
	return v.check(p.outage, faultsOf(kind), keepsLock, "outage", outage)
}

// FailsOver checks whether a waiting client takes over in time.
func (v *Survey) FailsOver(p *Product, within time.Duration) sweep.Answer {
	if p.hasLoops() && within < p.setback {
		return sweep.Unsafe
	}
	if p.hasLoops() {
		return v.check(p.failover, "crash", failsOver, "max-failover", within.Truncate(resolution)-p.setback)
	}

	// Without modelled loops, the declared takeover time decides. An unknown wait is not in time.
	if met, _ := p.meets(within); met {
		return sweep.Safe
	}
	return sweep.Unsafe
}

// faultsOf returns the faults of the loop models for some kinds of outage.
func faultsOf(kinds ...report.OutageKind) string {
	var faults []string
	for _, kind := range kinds {
		if kind == report.OutageFail {
			kind = "outage"
		}
		faults = append(faults, string(kind))
	}
	return strings.Join(faults, ",")
}

// Figures finds the outages that the holder survives, and the failover time.
func (v *Survey) Figures(p *Product) *report.Availability {
	a := &report.Availability{
		Failing:      v.outageLimit(p, report.OutageFail),
		Hanging:      v.outageLimit(p, report.OutageHang),
		Silent:       v.outageLimit(p, report.OutageSilent),
		LostResponse: v.outageLimit(p, report.OutageLostResponse),
		Remedies:     map[report.OutageKind]report.OutageRemedy{},
	}
	if p.outage.assumes != "" {
		a.Assumptions = []string{p.outage.assumes}
	}

	for _, kind := range report.OutageKinds() {
		remedy, known := p.Remedy(string(kind), durationOrZero(a.Outage(kind).FirstUnsafe))
		if !known { // lengthen what ends the hold: the holder's own deadline, or else the lease
			flag := cmp.Or(p.holderDeadline(), v.lock.FlagOf("lease"))
			remedy.Option = subject.OptionFor(&v.lock.Config, flag).Name
		}
		a.Remedies[kind] = remedy
	}

	v.AddFailover(a, p)
	return a
}

// AddFailover adds the takeover times of a product to a.
func (v *Survey) AddFailover(a *report.Availability, p *Product) {
	if reason := v.lock.Request.NoTakeoverTime; reason != "" {
		setUnknown(a, errors.New(reason))
		return
	}

	a.RenewedBy = p.group.RenewedBy
	if p.failover.assumes != "" {
		a.Assumptions = append(a.Assumptions, p.failover.assumes)
	}

	var loop report.Wait
	if p.hasLoops() {
		loop = v.waitInLoop(p)
	}
	p.addWaits(a, loop)
	a.Assumptions = append(a.Assumptions, stepAssumptions(a)...)
	if p.hasLoops() && a.Longest != "" {
		a.Claim = p.claim(request.Request{MaxFailover: a.Longest}, false)
	}
	a.Shortenings = v.shortenings(p, loop)
}

// waitInLoop searches the product's loop model for the shortest and the longest time from the
// holder's crash to a takeover.
func (v *Survey) waitInLoop(p *Product) report.Wait {
	longest, foundLongest := v.leastWith(p.failover, "crash", failsOver, "max-failover", sweep.Safe)
	shortest, foundShortest := v.leastWith(p.failover, "crash", blocked, "max-failover", sweep.Unsafe)
	if !foundLongest || !foundShortest {
		return report.Wait{Unknown: "its search did not finish"}
	}

	if shortest > 0 {
		shortest += resolution // the model's time is up that much after max-failover
	}
	return report.Wait{Shortest: formatDuration(shortest), Longest: formatDuration(longest)}
}

// leastWith returns the least value of a duration that gives the answer, which all larger
// values must give too.
func (v *Survey) leastWith(s setup, faults, property, flag string, answer sweep.Answer) (time.Duration, bool) {
	o := v.oracle(s, faults, property)
	if o == nil {
		return 0, false
	}
	return o.Least(s.durations, flag, answer, 4*longest)
}

// outageLimit finds the shortest outage of one kind in which the holder can lose the lock, and the
// commands that confirm it.
func (v *Survey) outageLimit(p *Product, kind report.OutageKind) report.FaultLimit {
	fault := faultsOf(kind)
	firstUnsafe, found := v.leastWith(p.outage, fault, keepsLock, "outage", sweep.Unsafe)
	limit := report.FaultLimit{Fault: fault, Flag: "outage", Faults: fault, Undecided: !found}
	if !found {
		return limit
	}

	if firstUnsafe > 0 {
		limit.LastSafe = formatDuration(firstUnsafe - resolution)
		limit.Claims[0] = p.claim(request.Request{Outage: limit.LastSafe, OutageKind: string(kind)}, false)
	}
	limit.FirstUnsafe = formatDuration(firstUnsafe)
	limit.Claims[1] = p.claim(request.Request{Outage: limit.FirstUnsafe, OutageKind: string(kind)}, true)
	return limit
}

// claim returns the command that shows that the product's settings miss or meet the one
// requirement of r.
func (p *Product) claim(r request.Request, violated bool) report.Claim {
	property := failsOver
	if r.Outage != "" {
		property = keepsLock
	}

	r.Variant = p.config.Request.Variant
	r.Params = p.config.Request.Params
	r.LoopOptions = p.config.Request.LoopOptions
	if property == failsOver && p.step > 0 {
		r.ClockJump = p.config.Request.ClockJump
		if r.ClockJump == "" { // Params has the size
			r.Faults = subject.ClockJump
		}
	}
	return report.Claim{Command: r.Command(p.config.Name), Property: property, Violated: violated}
}
