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
	"lockcheck/checker/internal/advice/limits"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/timed/sweep"
)

// The properties of the loop models.
const (
	keepsLock = "keeps-lock"
	failsOver = "fails-over"
	blocked   = "blocked"
)

// AddFigures adds the outage and the failover time to the tolerances of a lock.
func AddFigures(ctx context.Context, c subject.Check, t *report.Tolerances) error {
	a, limit, err := measure(ctx, c)
	if wrong := refuted(a, t.Takeover); wrong != nil && !c.Library {
		setUnknown(a, wrong)
	}
	if t.Availability = a; ctx.Err() != nil { // otherwise the figure says that it is undecided, and those about safety stand
		t.Limit = cmp.Or(t.Limit, limit)
	}
	return err
}

// measure finds the figures of a lock, or says why there are none. The limit is what
// left a figure undecided, if anything did.
func measure(ctx context.Context, c subject.Check) (*report.Availability, *checker.Limit, error) {
	v := NewSurvey(ctx, c)
	p, err := ProductOf(c.Config)
	if err != nil {
		a := &report.Availability{Gap: err.Error(), NeverRenews: errors.Is(err, errNeverRenews)}
		if p, err := TakeoverOf(c.Config); err == nil {
			v.AddFailover(a, p)
		} else {
			setUnknown(a, err)
		}
		limit, err := v.Outcome()
		return a, limit, err
	}
	a := v.Figures(p)
	limit, err := v.Outcome()
	return a, limit, err
}

// A Survey checks the loop models of a lock, with its own settings or others.
type Survey struct {
	ctx     context.Context
	lock    subject.Check
	oracles map[string]*limits.Oracle // by model, parameters, faults and property
	order   []*limits.Oracle
	err     error
}

// NewSurvey returns a survey within the limits of a check.
func NewSurvey(ctx context.Context, c subject.Check) *Survey {
	return &Survey{ctx: ctx, lock: c, oracles: map[string]*limits.Oracle{}}
}

// Outcome returns what first left a check undecided.
func (v *Survey) Outcome() (limit *checker.Limit, err error) {
	err = v.err
	for _, o := range v.order {
		stopped, failed := o.Outcome()
		limit, err = cmp.Or(limit, stopped), cmp.Or(err, failed)
	}
	if limit != nil && v.ctx.Err() == nil && v.lock.Asked.MaxStates == 0 && v.lock.Asked.MaxDepth == nil {
		limit = report.Undecided("the lease is too long for the interval between retries or polls")
	}
	return limit, err
}

// oracle returns the oracle for one property of a loop, or nil after an error.
func (v *Survey) oracle(s setup, faults, property string) *limits.Oracle {
	key := fmt.Sprint(s.file, s.params, slices.Sorted(maps.Keys(s.durations)), faults, property)
	if v.oracles[key] == nil && v.err == nil {
		loop, err := v.lock.With(subject.Change{Loop: s.file, Faults: faults, Properties: []string{property}, Durations: subject.Merged(s.params, s.durations)})
		var o *limits.Oracle
		if err == nil {
			o, err = limits.NewOracle(v.ctx, loop)
		}
		if v.err = err; err == nil {
			v.oracles[key], v.order = o, append(v.order, o)
		}
	}
	return v.oracles[key]
}

func (v *Survey) check(s setup, faults, property, flag string, d time.Duration) sweep.Answer {
	o := v.oracle(s, faults, property)
	if o == nil {
		return sweep.Open
	}
	return o.Check(subject.Merged(s.durations, map[string]string{flag: text(d)}))
}

// Outlasts checks whether the holder keeps the lock through an outage.
func (v *Survey) Outlasts(p *Product, outage time.Duration, kind report.OutageKind) sweep.Answer {
	return v.check(p.outage, faultsOf(kind), keepsLock, "outage", outage)
}

// FailsOver checks whether a waiting client takes over in time.
func (v *Survey) FailsOver(p *Product, within time.Duration) sweep.Answer {
	if !p.hasLoops() {
		met, _ := p.meets(within)
		return map[bool]sweep.Answer{true: sweep.Safe, false: sweep.Unsafe}[met]
	}
	return v.check(p.failover, "crash", failsOver, "max-failover", within.Truncate(resolution))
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
		Failing: v.outageLimit(p, report.OutageFail), Hanging: v.outageLimit(p, report.OutageHang),
		Silent: v.outageLimit(p, report.OutageSilent), LostResponse: v.outageLimit(p, report.OutageLostResponse),
		Remedies: map[report.OutageKind]report.OutageRemedy{},
	}
	if p.outage.assumes != "" {
		a.Assumptions = []string{p.outage.assumes}
	}
	for _, kind := range report.OutageKinds() {
		remedy, ok := p.Remedy(string(kind), parse(a.Outage(kind).FirstUnsafe))
		if !ok {
			remedy.Option = limits.OptionFor(v.lock, cmp.Or(p.holderLimit(), v.lock.FlagOf("lease"))).Name
		}
		a.Remedies[kind] = remedy
	}
	v.AddFailover(a, p)
	return a
}

// AddFailover adds the takeover times of a product to a.
func (v *Survey) AddFailover(a *report.Availability, p *Product) {
	if a.RenewedBy = p.group.RenewedBy; p.failover.assumes != "" {
		a.Assumptions = append(a.Assumptions, p.failover.assumes)
	}
	if !p.hasLoops() {
		p.addWaits(a, report.Wait{})
		a.Shortenings = v.shortenings(p, report.Wait{})
		return
	}
	longest, ok := v.first(p.failover, "crash", failsOver, "max-failover", sweep.Safe)
	shortest, found := v.first(p.failover, "crash", blocked, "max-failover", sweep.Unsafe)
	if shortest > 0 {
		shortest += resolution // the model's time is up that much after max-failover
	}
	loop := report.Wait{Unknown: "its search did not finish"}
	if ok && found {
		loop = report.Wait{Shortest: text(shortest), Longest: text(longest)}
	}
	if p.addWaits(a, loop); a.Longest != "" {
		a.Claim = p.claim(request.Request{MaxFailover: a.Longest}, false)
	}
	a.Shortenings = v.shortenings(p, loop)
}

// first returns the least value of a duration that gives the answer, which all larger
// values must give too.
func (v *Survey) first(s setup, faults, property, flag string, answer sweep.Answer) (time.Duration, bool) {
	o := v.oracle(s, faults, property)
	if o == nil {
		return 0, false
	}
	return o.Least(s.durations, flag, answer, 4*longest)
}

func (v *Survey) outageLimit(p *Product, kind report.OutageKind) report.FaultLimit {
	fault := faultsOf(kind)
	d, found := v.first(p.outage, fault, keepsLock, "outage", sweep.Unsafe)
	limit := report.FaultLimit{Fault: fault, Flag: "outage", Faults: fault, Undecided: !found}
	if found {
		limit.FirstUnsafe = text(d)
	}
	if found && d > 0 {
		limit.LastSafe = text(d - resolution)
	}
	for i, length := range []string{limit.LastSafe, limit.FirstUnsafe} {
		if length != "" {
			limit.Claims[i] = p.claim(request.Request{Outage: length, OutageKind: string(kind)}, i > 0)
		}
	}
	return limit
}

// claim returns the claim that the product's settings miss or meet one requirement.
func (p *Product) claim(r request.Request, violated bool) report.Claim {
	property := map[bool]string{true: keepsLock, false: failsOver}[r.Outage != ""]
	r.Variant, r.Params, r.LoopOptions = p.config.Asked.Variant, p.config.Asked.Params, p.config.Asked.LoopOptions
	return report.Claim{Command: r.Command(p.config.Name), Property: property, Violated: violated}
}
