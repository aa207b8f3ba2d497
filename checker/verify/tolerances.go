package verify

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"math/big"
	"slices"
	"strings"
	"time"

	"lockcheck/checker/report"
	"lockcheck/checker/timed/sweep"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// Tolerances finds what the durations of a timed plan survive: the longest pause,
// delay and drift, and each other fault once. Faults that the request lists
// accompany every check. For its Pause and Delay, it finds the shortest lease.
func (p *Plan) Tolerances(ctx context.Context) (*report.Tolerances, error) {
	if !p.Request.Timed {
		return nil, &RequestError{"timing", "any", errors.New("tolerances need --timing bounded")}
	}
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	s := &toleranceSurvey{survey: p.newSurvey(ctx, math.MaxInt64)}
	if p.Request.Faults != "" {
		s.background.List = slices.DeleteFunc(slices.Clone(p.Settings.Faults), func(b murphi.FaultBudget) bool {
			return slices.ContainsFunc(p.Request.singleFaults(), func(f singleFault) bool { return f.kind == b.Kind })
		})
	}
	calm, err := s.under()
	if err != nil {
		return nil, err
	}
	s.Request = calm.p.Report()
	s.Request.Command, s.Request.Notes = calm.p.command(), p.Settings.DurationNotes(p.Model)
	_, s.HasLease = p.duration("lease")
	if s.Unsafe = calm.check(nil) == sweep.Unsafe; calm.err != nil {
		return nil, calm.err
	} else if !s.Unsafe {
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
}

func (s *toleranceSurvey) addFigures() error {
	t := s.p.Target
	for _, kind := range t.FaultKinds() {
		if t.boundFlag(kind) == "" && slices.Contains(s.p.Model.FaultKinds(), kind) {
			if err := s.classify(kind); err != nil {
				return err
			}
		}
	}
	if err := s.addLimits(); err != nil {
		return err
	}
	if slices.Contains(s.Survived, "partition") {
		if err := s.addLimits("partition"); err != nil {
			return err
		}
	}
	if s.Takeover, s.TakeoverUndecided = s.takeover(); s.Takeover != "" && t.entry().Recovery != "" {
		s.Request.Notes = append(s.Request.Notes, "after a crash: "+t.entry().Recovery)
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
		if d, ok := o.p.duration(role); ok && o.p.uses(d.Flag) {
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
	work, ok := s.p.duration("work")
	if !ok || s.p.Request.singleFaults() == nil || !s.p.uses(work.Flag) {
		return nil
	}
	o, err := s.oracle(s.p)
	if err == nil {
		s.WorkLimit = new(o.limitOf("work", work.Flag))
	}
	return err
}

// addCaveats qualifies the figures, which together involve every fault of the model.
func (s *toleranceSurvey) addCaveats() error {
	req := s.request()
	req.Faults = "all"
	p, err := s.p.Target.Plan(req)
	if err != nil {
		return err
	}
	var varied []string
	for _, role := range []string{"max-pause", "max-delay", "max-jump", "max-skew"} {
		varied = append(varied, p.Target.FlagOf(role))
	}
	c := p.caveatCheck(varied...)
	c.Settings.Faults = slices.DeleteFunc(slices.Clone(c.Settings.Faults), func(f murphi.FaultBudget) bool { // nothing is claimed about these
		return slices.Contains(s.Fatal, f.Kind) && !slices.ContainsFunc(s.Limits, func(l report.FaultLimit) bool { return l.Fault == f.Kind })
	})
	c.ApplyToFigures(s.Request, s.idle)
	return nil
}

// classify records what one fault of a kind does, unless the lock is immune to it.
func (s *toleranceSurvey) classify(kind string) error {
	o, err := s.under(kind)
	if err != nil {
		return err
	}
	now, longer := o.check(nil), sweep.Unsafe
	if now == sweep.Unsafe && s.HasLease {
		longer, s.LongerLease = o.checkLongerLease()
	}
	switch {
	case now == sweep.Safe:
		if _, exempt := s.p.Target.entry().NotApplicable[kind]; !exempt && o.fires(kind) {
			s.Survived = append(s.Survived, kind)
		} else if !exempt {
			s.idle = append(s.idle, kind)
		}
	case now == sweep.Unsafe && longer == sweep.Safe:
		s.NeedLongerLease = append(s.NeedLongerLease, kind)
	case now == sweep.Unsafe && longer != sweep.Open:
		s.Fatal = append(s.Fatal, kind)
	default:
		s.Undecided = append(s.Undecided, kind)
	}
	return nil
}

// checkLongerLease lengthens the lease, first with the durations that follow it,
// such as the renewal interval, and then alone.
func (o *oracle) checkLongerLease() (sweep.Answer, string) {
	lease, _ := o.p.duration("lease")
	l := &line{oracle: o, flag: lease.Flag, first: lease.Value, step: defaultStep[lease.Dimension]}
	last, _ := l.index(new(big.Rat).Mul(lease.Value, big.NewRat(report.LeaseFactor, 1)))
	_, last = sweep.Ends(0, last, 0, l.valid)
	values, text := l.at(last), lease.Dimension.Text(l.value(last))
	if limit, capped := o.p.leaseCap(); capped {
		values[limit.Flag] = values[lease.Flag]
	}
	verdict := o.check(values)
	for _, d := range o.p.Settings.Durations {
		if !d.Given && d.Follows(lease.Ann.Name) {
			values[d.Flag] = d.Value
		}
	}
	if verdict == sweep.Safe || len(values) == 1 {
		return verdict, text
	}
	return o.check(values), text
}

// addLimits finds the limit of each fault that has a size. It leaves out those of
// a freeze or during a partition if they repeat a figure.
func (s *toleranceSurvey) addLimits(during ...string) error {
	for _, c := range []struct{ fault, role, like string }{
		{"pause", "max-pause", "pause"}, {"freeze", "max-pause", "pause"}, {"delay", "max-delay", "delay"}, {"drift", "drift", "drift"},
	} {
		kinds := during
		d, ok := s.p.duration(c.role)
		if !ok {
			continue
		} else if c.fault != "drift" {
			if kinds = append([]string{c.fault}, during...); s.p.Target.boundFlag(c.fault) == "" || !slices.Contains(s.p.Target.FaultKinds(), c.fault) {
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
			if limit.Partition = during != nil; c.fault == "drift" || limit.FirstUnsafe != "" || limit.Undecided || o.fires(c.fault) {
				s.Limits = append(s.Limits, limit)
			} else if during == nil {
				s.idle = append(s.idle, c.fault)
			}
		}
	}
	return nil
}

// survives reports whether the lock is safe with a value for the duration of a role.
func (o *oracle) survives(role, value string) bool {
	d, _ := o.p.duration(role)
	v, err := d.Parse(value)
	return err == nil && o.check(map[string]*big.Rat{d.Flag: v}) == sweep.Safe
}

// addLeases finds the shortest lease that survives the requested pause and delay.
func (s *toleranceSurvey) addLeases() error {
	var words []string
	for _, f := range s.p.Request.singleFaults() {
		i := slices.IndexFunc(s.p.Settings.Faults, func(b murphi.FaultBudget) bool { return b.Kind == f.kind })
		if i >= 0 && s.p.Settings.Faults[i].Max > 1 {
			words = append(words, fmt.Sprintf("%d %ss of %s", s.p.Settings.Faults[i].Max, f.kind, f.length))
		} else {
			words = append(words, "a "+f.kind+" of "+f.length)
		}
	}
	for _, partition := range []bool{false, true} {
		if words == nil || !s.HasLease || partition && !slices.Contains(s.Survived, "partition") {
			break
		}
		req := s.p.Request
		if limit, capped := s.p.leaseCap(); capped {
			Param(limit.Flag, s.p.Target.FlagOf("lease"))(&req)
		}
		if partition {
			req.Faults = s.p.withOne(murphi.FaultSet{Mode: murphi.FaultsListed, List: s.p.Settings.Faults}, "partition").String()
		}
		p, err := s.p.Target.Plan(req)
		if err != nil {
			return err
		}
		o, err := s.oracle(p)
		if err != nil {
			return err
		}
		lease := o.shortestLease()
		s.p.raiseCap(&lease)
		lease.Faults, lease.Partition = strings.Join(words, " and "), partition
		if !partition || lease.Value != s.Leases[0].Value {
			s.Leases = append(s.Leases, lease)
		}
	}
	if option := s.p.optionFor(s.p.Target.FlagOf("lease")); s.Leases != nil && option.Note != "" {
		s.Request.Notes = append(s.Request.Notes, option.Name+": "+option.Note)
	}
	return nil
}

// shortestLease bisects although the verdict need not be monotone in the lease,
// which other durations follow. The lease that it returns was itself checked.
func (o *oracle) shortestLease() report.Lease {
	d, _ := o.p.duration("lease")
	option := o.p.optionFor(d.Flag)
	unit, _ := time.ParseDuration("1" + option.Unit)
	step := max(unit, time.Millisecond)
	l := &line{oracle: o, flag: d.Flag, first: new(big.Rat), step: big.NewRat(int64(step), 1)}
	last, _ := l.index(defaultEnd[d.Dimension])
	near, _ := l.index(d.Value)
	if near = max(near, 1); l.valid(near) { // the product may refuse long leases
		_, last = sweep.Ends(near, max(last, near), near, l.valid)
	}
	matters := false
	verdict := func(i int) sweep.Answer {
		if a := l.verdict(i); a != sweep.Refused {
			matters = matters || a == sweep.Unsafe
			return a
		}
		return sweep.Unsafe
	}
	// Double instead of trying the longest lease, under which renewals make a deep search.
	lo, hi := 1, near
	for hi < last && verdict(hi) == sweep.Unsafe {
		lo, hi = hi, min(2*hi, last)
	}
	f := sweep.Search(lo, hi, hi, false, verdict)
	if f.Open || !f.HasSafe {
		return report.Lease{Undecided: f.Open, Longest: d.Dimension.Text(l.value(last))}
	}
	value := time.Duration(f.Safe) * step
	lease := report.Lease{Any: !matters, Value: value.String(), Option: fmt.Sprintf("--%s %v", option.Name, value)}
	if unit > 0 {
		lease.Option = fmt.Sprintf("--%s %d", option.Name, value/unit)
	}
	return lease
}

// optionFor returns the product's option that sets a flag and changes nothing else
// in the plan. Of several, it takes the most specific.
func (p *Plan) optionFor(flag string) specs.Option {
	best, most, current := specs.Option{Name: flag}, -1, p.values()
	for _, o := range p.Target.entry().Options() {
		if o.Flag == flag && len(o.Sets) > most && maps.Equal(merged(current, o.Sets), current) {
			best, most = o, len(o.Sets)
		}
	}
	return best
}

// addDurations lists the durations that the figures depend on.
func (s *toleranceSurvey) addDurations() {
	t := s.p.Target
	for i, d := range s.Request.Config.Durations {
		used := slices.ContainsFunc(s.oracles, func(o *oracle) bool { return o.p.Target == t && o.p.uses(d.Flag) })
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
