package limits

import (
	"context"
	"math/big"
	"slices"

	"lockcheck/checker/internal/advice/caveat"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/relevance"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/timed/sweep"
	"lockcheck/model/murphi"
)

// harmBudget bounds the zones of the search that names the harm of unsafe settings.
const harmBudget = 50_000

// A Survey finds what a lock tolerates. It keeps its state graphs, so that other durations are
// cheap to try afterwards. A fault is unsafe here if it violates any property. Package exposure
// says which harm it does.
type Survey struct {
	lock *survey
	err  error // the first in deriving a check

	// OnFigure, if set, receives the tolerances whenever another fault has been tried.
	OnFigure func(*report.Tolerances)
}

// NewSurvey returns the survey of a timed check.
func NewSurvey(ctx context.Context, p subject.Check) *Survey {
	s := newSurvey(ctx, p, unlimited)
	if p.Asked.Faults != "" {
		s.background.List = slices.DeleteFunc(slices.Clone(p.Settings.Faults), func(b murphi.FaultBudget) bool {
			return slices.ContainsFunc(p.Single(), func(f subject.SingleFault) bool { return f.Kind == b.Kind })
		})
	}
	return &Survey{lock: s}
}

// Tolerances finds the limit of each fault that has a size, and the effect of the others.
func (v *Survey) Tolerances() (*report.Tolerances, error) {
	s, p := &toleranceSurvey{survey: v.lock, onFigure: v.OnFigure}, v.lock.p
	calm, err := s.under()
	if err != nil {
		return nil, err
	}
	s.Request = calm.Report(nil)
	if s.Request.Notes = p.Settings.DurationNotes(p.Model); !p.Library { // otherwise they are caveats
		s.Notes = slices.Clone(s.Request.Notes)
	}
	s.Request.Renewal = caveat.Renewal(calm.Config)
	_, s.HasLease = p.Duration("lease")
	if s.Unsafe = calm.At(nil) == sweep.Unsafe; calm.Err != nil {
		return nil, calm.Err
	} else if s.Unsafe {
		a, failed := probe.Decide(s.ctx, calm.Check, subject.Effort{States: harmBudget, Headline: true})
		s.Violated, err = report.Classify(a.Result, words.Severe(calm.Properties)).Property, probe.Bug(failed)
	} else {
		err = s.addFigures()
	}
	if err == nil {
		err = s.addLeases()
	}
	if err == nil {
		s.addDurations()
		err = s.addCaveats()
	}
	if err == nil {
		s.Limit, err = s.outcome()
	}
	return new(s.Tolerances), err
}

type toleranceSurvey struct {
	*survey
	report.Tolerances
	idle []string // the fault kinds that never fired

	onFigure func(*report.Tolerances)
}

func (s *toleranceSurvey) announce() {
	if s.onFigure != nil {
		s.onFigure(&s.Tolerances)
	}
}

func (s *toleranceSurvey) addFigures() error {
	t := s.p
	for _, kind := range subject.FaultKinds(t.Model, t.Entry, nil) {
		if t.BoundFlag(kind) == "" && slices.Contains(s.p.Model.FaultKinds(), kind) {
			if err := s.classify(kind); err != nil {
				return err
			}
		}
	}
	if s.Takeover, s.TakeoverUndecided = s.takeover(); s.Takeover != "" && t.Entry.Recovery != "" {
		s.Recovery = t.Entry.Recovery
		s.Request.Notes = append(s.Request.Notes, report.RecoveryNote+s.Recovery)
	}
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

// addClockJumpLimits finds how far a clock may jump. To survive the default size is then
// no longer to survive any jump.
func (s *toleranceSurvey) addClockJumpLimits() error {
	const kind = "clock-jump"
	if !slices.Contains(slices.Concat(s.Survived, s.NeedLongerLease, s.Fatal, s.idle), kind) {
		return nil
	}
	o, err := s.under(kind)
	if err != nil {
		return err
	}
	for _, role := range []string{"max-jump", "max-skew"} {
		if d, ok := o.Duration(role); ok && relevance.Uses(o.Config, d.Flag) {
			limit, isJump := o.limitOf(kind, d.Flag), func(k string) bool { return k == kind }
			if limit.FirstUnsafe != "" || limit.Undecided {
				s.Survived, s.idle = slices.DeleteFunc(s.Survived, isJump), slices.DeleteFunc(s.idle, isJump)
			}
			if !slices.Contains(s.idle, kind) {
				s.Limits = append(s.Limits, limit)
			}
		}
	}
	return nil
}

// addWorkLimit finds how long the work may take with the requested pause and delay.
func (s *toleranceSurvey) addWorkLimit() error {
	work, ok := s.p.Duration("work")
	if !ok || s.p.Single() == nil || !relevance.Uses(s.p.Config, work.Flag) {
		return nil
	}
	o, err := s.requested(false)
	if err == nil {
		s.WorkLimit = new(o.limitOf("work", work.Flag))
	}
	return err
}

// addCaveats qualifies the figures, which together involve every fault of the model.
func (s *toleranceSurvey) addCaveats() error {
	p, err := s.p.With(subject.Change{Timed: true, Faults: "all"})
	if err != nil {
		return err
	}
	var varied []string
	for _, role := range []string{"max-pause", "max-delay", "max-jump", "max-skew"} {
		varied = append(varied, p.FlagOf(role))
	}
	fatal := slices.DeleteFunc(slices.Clone(s.Fatal), func(kind string) bool {
		return slices.ContainsFunc(s.Limits, func(l report.FaultLimit) bool { return l.Fault == kind })
	})
	caveat.ApplyToFigures(s.ctx, p.Config, s.Request, s.idle, fatal, varied...)
	warnOfRunTimeError(s.Request, s.oracles)
	return nil
}

// classify records what one fault of a kind does, unless the lock is immune to it.
func (s *toleranceSurvey) classify(kind string) error {
	o, err := s.under(kind)
	if err != nil {
		return err
	}
	now, longer, flags := o.At(nil), sweep.Unsafe, ""
	if now == sweep.Unsafe && s.HasLease {
		longer, s.LongerLease, flags = o.checkLongerLease()
	}
	if now == sweep.Safe || now == sweep.Unsafe {
		s.Claims = append(s.Claims, o.Claim("", now == sweep.Unsafe, nil))
	}
	if flags != "" && (longer == sweep.Safe || longer == sweep.Unsafe) {
		s.Claims = append(s.Claims, report.Claim{Command: o.CommandWith(nil) + " " + flags, Violated: longer == sweep.Unsafe})
	}
	switch {
	case now == sweep.Safe:
		if exempt := s.p.Entry.Exempt(kind, s.p.Settings.Params); !exempt && o.Fires(kind) {
			s.Survived = append(s.Survived, kind)
		} else if !exempt {
			s.idle = append(s.idle, kind)
		}
	case now == sweep.Unsafe && longer == sweep.Safe:
		s.NeedLongerLease = append(s.NeedLongerLease, kind)
		s.LongerLeaseFlags = subject.Merged(s.LongerLeaseFlags, map[string]string{kind: flags})
	case now == sweep.Unsafe && longer != sweep.Open:
		s.Fatal = append(s.Fatal, kind)
	default:
		s.Undecided = append(s.Undecided, kind)
	}
	s.announce()
	return nil
}

// addLimits finds the limit of each fault that has a size. It leaves out those of
// a freeze or during a partition if they repeat a figure.
func (s *toleranceSurvey) addLimits(during ...string) error {
	for _, c := range []struct{ fault, role, like string }{
		{"pause", "max-pause", "pause"}, {"freeze", "max-pause", "pause"}, {"delay", "max-delay", "delay"}, {"drift", "drift", "drift"},
	} {
		kinds := during
		d, ok := s.p.Duration(c.role)
		if !ok {
			continue
		} else if c.fault != "drift" {
			if kinds = append([]string{c.fault}, during...); s.p.BoundFlag(c.fault) == "" || !slices.Contains(subject.FaultKinds(s.p.Model, s.p.Entry, nil), c.fault) {
				continue
			}
		}
		o, err := s.under(kinds...)
		if err != nil {
			return err
		}
		var known *report.FaultLimit
		for i, l := range s.Limits {
			if l.Fault == c.like || l.Fault == c.fault {
				known = &s.Limits[i]
			}
		}
		if known == nil || !o.survives(c.role, known.LastSafe) {
			limit := o.limitOf(c.fault, d.Flag)
			if s.p.Asked.Faults != "" && slices.ContainsFunc(s.p.Settings.Faults, func(f murphi.FaultBudget) bool { return f.Kind == c.fault }) {
				limit.Faults = faultList(o.Check)
			}
			if limit.Partition = during != nil; c.fault == "drift" || limit.FirstUnsafe != "" || limit.Undecided || o.Fires(c.fault) {
				s.Limits = append(s.Limits, limit)
				s.announce()
			} else if during == nil {
				s.idle = append(s.idle, c.fault)
			}
		}
	}
	return nil
}

// survives reports whether the lock is safe with a value for the duration of a role.
func (o *oracle) survives(role, value string) bool {
	d, _ := o.Duration(role)
	v, err := d.Parse(value)
	return err == nil && o.At(map[string]*big.Rat{d.Flag: v}) == sweep.Safe
}

// addDurations lists the durations that the figures depend on.
func (s *toleranceSurvey) addDurations() {
	t := s.p
	for i, d := range s.Request.Config.Durations {
		used := slices.ContainsFunc(s.oracles, func(o *oracle) bool { return !o.observed && relevance.Uses(o.Config, d.Flag) })
		switch {
		case !used || d.Flag == t.FlagOf("max-pause") || d.Flag == t.FlagOf("max-delay"):
			s.HasLease = s.HasLease && d.Flag != t.FlagOf("lease")
		case d.Flag == t.FlagOf("travel"):
			s.Latency = &d
		case d.Flag == t.FlagOf("work"):
			s.Work = &d
		case s.p.Settings.Durations[i].Value.Sign() > 0:
			s.Settings = append(s.Settings, d)
		}
	}
	if !s.HasLease {
		s.Leases = nil
	}
}
