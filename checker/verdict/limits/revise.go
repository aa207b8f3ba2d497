package limits

import (
	"cmp"
	"maps"
	"math/big"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/sweep"
	"lockcheck/model/murphi"
)

// withRequestedFaults returns the change to the faults that the user gave with --faults, --pause or
// --delay, plus one partition if that is set. Default faults do not count. key is for [survey.cached].
func (s *survey) withRequestedFaults(partition bool) (key string, change plan.Change) {
	faults := murphi.FaultSet{Mode: murphi.FaultsListed}
	if s.check.Request.Faults != "" || s.check.SingleFaults() != nil {
		faults.List = s.check.Settings.Faults
	}
	if partition {
		faults = subject.WithOne(s.check.Model, faults, "partition")
	}
	return "requested " + faults.String(), plan.Change{Faults: faults.String()}
}

// requested returns an oracle for the faults that the user gave, plus one partition if that is set.
func (s *survey) requested(partition bool) (*Oracle, error) {
	return s.cached(s.withRequestedFaults(partition))
}

// answer checks durations with o. If err says that o could not be built, the answer is open, and
// [Survey.Outcome] returns the error.
func (v *Survey) answer(o *Oracle, err error, values map[string]*big.Rat) sweep.Answer {
	if err != nil {
		v.err = cmp.Or(v.err, err)
		return sweep.Open
	}
	return o.At(values)
}

// MeetsRequest checks other durations, by flag, under the request's faults, and a partition if that is set.
func (v *Survey) MeetsRequest(values map[string]*big.Rat, partition bool) sweep.Answer {
	o, err := v.lock.requested(partition)
	return v.answer(o, err, values)
}

// Survives checks whether the lock is safe with other durations under one fault of each kind, beside
// those that accompany every figure.
func (v *Survey) Survives(values map[string]*big.Rat, kinds ...string) sweep.Answer {
	o, err := v.lock.under(kinds...)
	return v.answer(o, err, values)
}

// Withstands reports whether [Survey.Tolerances] would list a kind of fault without a size as survived.
func (v *Survey) Withstands(kind string) bool {
	c := v.lock.check
	if !slices.Contains(c.Model.FaultKinds(), kind) || c.Entry.Exempt(kind, c.Settings.Params) {
		return false
	}
	o, err := v.lock.under(kind)
	return v.answer(o, err, nil) == sweep.Safe && o.Fires(kind)
}

// KeepsLimit checks that other durations still survive the largest safe size of a limit. If the
// lock survives a pause of 20s now, it checks them with a pause of 20s.
func (v *Survey) KeepsLimit(values map[string]*big.Rat, l report.FaultLimit) sweep.Answer {
	d, _ := v.lock.check.DurationOf(l.Flag)
	lastSafe, err := d.Parse(l.LastSafe)
	if err != nil { // no size is safe, so there is nothing to keep
		return sweep.Safe
	}
	values = maps.Clone(values)
	values[l.Flag] = lastSafe
	o, err := v.oracleOf(l)
	return v.answer(o, err, values)
}

// Measure finds the figures that some limits name, with the present durations. Tolerances that are Unsafe
// have no limits, although a smaller drift or fault than the user gave can be safe.
func (v *Survey) Measure(figures []report.FaultLimit) (limits []report.FaultLimit, err error) {
	for _, figure := range figures {
		o, err := v.oracleOf(figure)
		if err != nil {
			return nil, err
		}
		limit := o.limitOf(figure.Fault, figure.Flag)
		limit.Partition = figure.Partition
		limits = append(limits, limit)
	}
	return limits, nil
}

// oracleOf returns the oracle that decides the figure which l names.
func (v *Survey) oracleOf(l report.FaultLimit) (*Oracle, error) {
	if l.Fault == "work" {
		return v.lock.requested(false)
	}

	var kinds []string
	if l.Fault != "drift" { // which has no rule to enable
		kinds = append(kinds, l.Fault)
	}
	if l.Partition {
		kinds = append(kinds, "partition")
	}
	return v.lock.under(kinds...)
}

// Revised finds the tolerances t again for other durations, such as recommended ones. It fills in
// only what a comparison needs: Unsafe, Limits, WorkLimit, and which faults are still Survived.
func (v *Survey) Revised(t *report.Tolerances, values map[string]*big.Rat) (*report.Tolerances, error) {
	c := v.lock.check
	s := &toleranceSurvey{survey: NewPlainSurvey(v.lock.ctx, c, v.lock.budget)}
	s.background = v.lock.background
	s.values = values
	s.origin = v.lock

	s.Unsafe = v.Survives(values) == sweep.Unsafe
	if s.Unsafe {
		return &s.Tolerances, nil
	}

	// Partitions and clock jumps are always checked, because further limits depend on them.
	recheck := append([]string{"partition", "clock-jump"}, t.Survived...)
	for _, kind := range subject.FaultKinds(c.Model, c.Entry, nil) {
		applies := slices.Contains(c.Model.FaultKinds(), kind) && !c.Entry.Exempt(kind, c.Settings.Params)
		if !applies || !slices.Contains(recheck, kind) {
			continue
		}
		if v.Survives(values, kind) == sweep.Safe {
			s.Survived = append(s.Survived, kind)
		} else {
			s.Fatal = append(s.Fatal, kind)
		}
	}

	err := s.addAllLimits()
	if err != nil {
		return &s.Tolerances, err
	}
	s.Limit, err = s.outcome()
	return &s.Tolerances, err
}

// Outcome returns the first limit on resources, and the first error, that left a check undecided.
func (v *Survey) Outcome() (*checker.Limit, error) {
	limit, err := v.lock.outcome()
	return limit, cmp.Or(v.err, err)
}
