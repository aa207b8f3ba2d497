package limits

import (
	"context"
	"math/big"
	"slices"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verdict/describe"
	"lockcheck/checker/verdict/probe"
	"lockcheck/checker/verdict/sweep"
	"lockcheck/model/murphi"
)

// A Survey finds what a lock tolerates. It keeps its state graphs, so that other durations are
// cheap to try afterwards. A fault is unsafe here if it violates any property. Package exposure
// says which harm it does.
type Survey struct {
	lock *survey
	err  error // the first in deriving a check

	// OnFigure, if set, receives the tolerances whenever another fault has been tried.
	OnFigure func(*report.Tolerances)
}

// NewSurvey returns the survey of a timed check. The faults that --faults names accompany every
// figure, except the one of --pause or --delay, which the survey adds where it needs it.
func NewSurvey(ctx context.Context, p *plan.Plan) *Survey {
	s := NewPlainSurvey(ctx, p, Unlimited)
	if p.Request.Faults != "" {
		s.background.List = slices.DeleteFunc(slices.Clone(p.Settings.Faults), func(b murphi.FaultBudget) bool {
			return slices.ContainsFunc(p.SingleFaults(), func(f subject.SingleFault) bool { return f.Kind == b.Kind })
		})
	}
	return &Survey{lock: s}
}

// Tolerances finds the limit of each fault that has a size, and the effect of the others.
func (v *Survey) Tolerances() (*report.Tolerances, error) {
	s := &toleranceSurvey{survey: v.lock, onFigure: v.OnFigure}
	baseline, err := s.under() // no fault is added
	if err != nil {
		return nil, err
	}

	s.Request = describe.Variant(baseline.Plan, nil)
	s.Request.Notes = s.check.Settings.DurationNotes(s.check.Model)
	if !s.check.Library { // otherwise they are caveats
		s.Notes = slices.Clone(s.Request.Notes)
	}
	s.Request.Renewal = caveat.Renewal(&baseline.Config)
	_, s.HasLease = s.check.Duration("lease")

	s.Unsafe = baseline.At(nil) == sweep.Unsafe
	if baseline.Err != nil {
		return nil, baseline.Err
	}
	err = s.complete(baseline)
	return new(s.Tolerances), err
}

// A toleranceSurvey is a survey with the tolerances that it has found so far.
type toleranceSurvey struct {
	*survey
	report.Tolerances
	unfired []string // the fault kinds that never fired

	onFigure func(*report.Tolerances)
}

// complete runs the remaining stages, once the verdict without an added fault is known. Settings
// that are unsafe already have no limits, but a longer lease may still repair them.
func (s *toleranceSurvey) complete(baseline *Oracle) (err error) {
	if s.Unsafe {
		err = s.addViolation(baseline)
	} else {
		err = s.addFigures()
	}
	if err != nil {
		return err
	}

	if err := s.addLeases(); err != nil {
		return err
	}
	s.addDurations()
	if err := s.addCaveats(); err != nil {
		return err
	}
	s.Limit, err = s.outcome()
	return err
}

// addViolation names the most severe property that a short search finds violated.
func (s *toleranceSurvey) addViolation(unsafe *Oracle) error {
	answer := probe.Decide(s.ctx, unsafe.Plan, plan.Effort{Budget: budget.HarmOfSettings, Headline: true})
	s.Violated = report.Classify(answer.Result, words.Severe(unsafe.Properties)).Property
	return answer.Bug()
}

// announce passes the tolerances so far to [Survey.OnFigure].
func (s *toleranceSurvey) announce() {
	if s.onFigure != nil {
		s.onFigure(&s.Tolerances)
	}
}

// addFigures finds the effect of each fault without a length, such as a crash, then the takeover
// time, and then the limits of the other faults.
func (s *toleranceSurvey) addFigures() error {
	c := s.check
	for _, kind := range subject.FaultKinds(c.Model, c.Entry, nil) {
		hasLength := c.BoundFlag(kind) != ""
		if hasLength || !slices.Contains(c.Model.FaultKinds(), kind) {
			continue
		}
		if err := s.classify(kind); err != nil {
			return err
		}
	}

	s.Takeover, s.TakeoverUndecided = s.takeover()
	return s.addAllLimits()
}

// addAllLimits finds the limits of all faults that have a size, once the others are classified.
func (s *toleranceSurvey) addAllLimits() error {
	if err := s.addLimits(); err != nil {
		return err
	}
	if slices.Contains(s.Survived, "partition") {
		if err := s.addLimits("partition"); err != nil {
			return err
		}
	}
	if err := s.addClockJumpLimits(); err != nil {
		return err
	}
	return s.addWorkLimit()
}

// addClockJumpLimits finds how far a clock may jump.
func (s *toleranceSurvey) addClockJumpLimits() error {
	const kind = "clock-jump"
	classified := slices.Concat(s.Survived, s.NeedLongerLease, s.Fatal, s.unfired)
	if !slices.Contains(classified, kind) {
		return nil
	}
	o, err := s.under(kind)
	if err != nil {
		return err
	}

	isJump := func(other string) bool { return other == kind }
	for _, flag := range subject.SizeFlags(o.Model, kind) {
		d, ok := o.DurationOf(flag)
		if !ok || !relevance.Uses(&o.Config, d.Flag) {
			continue
		}

		// classify tried only the default size. If a larger jump may do harm, the lock must not
		// be said to survive clock jumps.
		limit := o.limitOf(kind, d.Flag)
		if mayHarm(limit) {
			s.Survived = slices.DeleteFunc(s.Survived, isJump)
			s.unfired = slices.DeleteFunc(s.unfired, isJump)
		}
		if !slices.Contains(s.unfired, kind) {
			s.Limits = append(s.Limits, limit)
		}
	}
	return nil
}

// mayHarm reports whether some size of a fault is unsafe, or could not be shown to be safe. The lock
// must then not be listed as surviving that fault.
func mayHarm(l report.FaultLimit) bool { return l.FirstUnsafe != "" || l.Undecided }

// addWorkLimit finds how long the work may take with the requested pause and delay.
func (s *toleranceSurvey) addWorkLimit() error {
	work, ok := s.check.Duration("work")
	if !ok || s.check.SingleFaults() == nil || !relevance.Uses(&s.check.Config, work.Flag) {
		return nil
	}
	o, err := s.requested(false)
	if err == nil {
		s.WorkLimit = new(o.limitOf("work", work.Flag))
	}
	return err
}

// addCaveats adds the caveats of the figures. Together those involve every fault of the model, so
// the caveats are those of a check with all faults.
func (s *toleranceSurvey) addCaveats() error {
	allFaults, err := s.check.With(plan.Change{Timed: true, Faults: "all"})
	if err != nil {
		return err
	}

	var variedFlags []string
	for _, role := range []string{"max-pause", "max-delay", "max-jump", "max-skew"} {
		variedFlags = append(variedFlags, allFaults.FlagOf(role))
	}
	hasLimit := func(kind string) bool {
		return slices.ContainsFunc(s.Limits, func(l report.FaultLimit) bool { return l.Fault == kind })
	}
	alwaysFatal := slices.DeleteFunc(slices.Clone(s.Fatal), hasLimit)

	caveat.ApplyToFigures(s.ctx, &allFaults.Config, s.Request, s.unfired, alwaysFatal, variedFlags...)
	warnOfRunTimeError(s.Request, s.oracles)
	return nil
}

// classify records what one fault of a kind does, unless the lock is immune to it.
func (s *toleranceSurvey) classify(kind string) error {
	o, err := s.under(kind)
	if err != nil {
		return err
	}

	switch o.At(nil) {
	case sweep.Safe:
		s.classifySafe(o, kind)
	case sweep.Unsafe:
		s.classifyUnsafe(o, kind)
	default:
		s.Undecided = append(s.Undecided, kind)
	}
	s.announce()
	return nil
}

// classifySafe records a fault that did no harm. The lock survives it only if it really occurred.
func (s *toleranceSurvey) classifySafe(o *Oracle, kind string) {
	s.Claims = append(s.Claims, o.Claim("", false, nil))
	if s.check.Entry.Exempt(kind, s.check.Settings.Params) {
		return
	}
	if o.Fires(kind) {
		s.Survived = append(s.Survived, kind)
	} else {
		s.unfired = append(s.unfired, kind)
	}
}

// classifyUnsafe records a fault that breaks the lock. It is fatal unless a longer lease helps.
func (s *toleranceSurvey) classifyUnsafe(o *Oracle, kind string) {
	s.Claims = append(s.Claims, o.Claim("", true, nil))
	if !s.HasLease {
		s.Fatal = append(s.Fatal, kind)
		return
	}

	verdict, length, flags := o.checkLongerLease()
	s.LongerLease = length
	if verdict == sweep.Safe || verdict == sweep.Unsafe {
		s.Claims = append(s.Claims, report.Claim{Command: o.CommandWith(nil) + " " + flags, Violated: verdict == sweep.Unsafe})
	}

	switch verdict {
	case sweep.Safe:
		s.NeedLongerLease = append(s.NeedLongerLease, kind)
		s.LongerLeaseFlags = subject.Merged(s.LongerLeaseFlags, map[string]string{kind: flags})
	case sweep.Open:
		s.Undecided = append(s.Undecided, kind)
	default:
		s.Fatal = append(s.Fatal, kind)
	}
}

// A sizedFault is a fault whose harm depends on a duration.
type sizedFault struct {
	kind string
	role string // of that duration
	like string // another kind whose limit it usually shares, or ""
}

var sizedFaults = []sizedFault{
	{kind: "pause", role: "max-pause"},
	{kind: "freeze", role: "max-pause", like: "pause"},
	{kind: "delay", role: "max-delay"},
	{kind: "drift", role: "drift"},
}

// addLimits finds the limit of each fault that has a size. during is empty, or "partition".
func (s *toleranceSurvey) addLimits(during ...string) error {
	for _, f := range sizedFaults {
		if err := s.addLimit(f, during); err != nil {
			return err
		}
	}
	return nil
}

// addLimit finds the limit of one fault, if the lock has that fault and the figure would be new.
func (s *toleranceSurvey) addLimit(f sizedFault, during []string) error {
	c := s.check
	size, ok := c.Duration(f.role)
	if !ok {
		return nil
	}

	kinds := during
	hasRules := f.kind != "drift" // drift only widens the timers, so there is nothing to enable
	if hasRules {
		modelled := c.BoundFlag(f.kind) != "" && slices.Contains(subject.FaultKinds(c.Model, c.Entry, nil), f.kind)
		if !modelled {
			return nil
		}
		kinds = append([]string{f.kind}, during...)
	}
	o, err := s.under(kinds...)
	if err != nil {
		return err
	}
	if s.repeatsFigure(o, f) {
		return nil
	}

	limit := o.limitOf(f.kind, size.Flag)
	limit.Partition = during != nil
	enabled := slices.ContainsFunc(c.Settings.Faults, func(b murphi.FaultBudget) bool { return b.Kind == f.kind })
	if c.Request.Faults != "" && enabled { // the user's budget applies, as in pause=2
		limit.Faults = faultList(o.Plan)
	}

	// "Any length is safe" would mislead if the fault never occurred.
	neverFired := hasRules && !mayHarm(limit) && !o.Fires(f.kind)
	if !neverFired {
		s.Limits = append(s.Limits, limit)
		s.announce()
	} else if during == nil {
		s.unfired = append(s.unfired, f.kind)
	}
	return nil
}

// repeatsFigure reports whether the last related limit also holds under the oracle's faults. A
// freeze, or a pause in a partition, gets its own figure only if it is worse than a plain pause.
func (s *toleranceSurvey) repeatsFigure(o *Oracle, f sizedFault) bool {
	for _, known := range slices.Backward(s.Limits) {
		if known.Fault == f.kind || known.Fault == f.like {
			return o.survives(f.role, known.LastSafe)
		}
	}
	return false
}

// survives reports whether the lock is safe with a value for the duration of a role. It is false if
// the value is "" or the search is undecided.
func (o *Oracle) survives(role, value string) bool {
	d, _ := o.Duration(role)
	v, err := d.Parse(value)
	return err == nil && o.At(map[string]*big.Rat{d.Flag: v}) == sweep.Safe
}

// addDurations lists the durations that the figures depend on. If the lease is not among them, it
// drops the advice on leases.
func (s *toleranceSurvey) addDurations() {
	c := s.check
	for i, d := range s.Request.Config.Durations {
		used := slices.ContainsFunc(s.oracles, func(o *Oracle) bool { return !o.observed && relevance.Uses(&o.Config, d.Flag) })
		varied := d.Flag == c.FlagOf("max-pause") || d.Flag == c.FlagOf("max-delay")
		if !used || varied {
			if d.Flag == c.FlagOf("lease") {
				s.HasLease = false
			}
			continue
		}

		switch {
		case d.Flag == c.FlagOf("travel"):
			s.Latency = &d
		case d.Flag == c.FlagOf("work"):
			s.Work = &d
		case c.Settings.Durations[i].Value.Sign() > 0:
			s.Settings = append(s.Settings, d)
		}
	}
	if !s.HasLease {
		s.Leases = nil
	}
}
