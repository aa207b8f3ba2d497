package limits

import (
	"cmp"
	"maps"
	"math/big"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/timed/sweep"
	"lockcheck/model/murphi"
)

// request returns the change to the check's own faults, its pause and delay among them.
func (s *survey) request(partition bool) (key string, change subject.Change) {
	faults := murphi.FaultSet{Mode: murphi.FaultsListed}
	if s.p.Asked.Faults != "" || s.p.Single() != nil {
		faults.List = s.p.Settings.Faults
	}
	if partition {
		faults = subject.WithOne(s.p.Model, faults, "partition")
	}
	return "requested " + faults.String(), subject.Change{Faults: faults.String()}
}

// requested returns an oracle for the check's own faults.
func (s *survey) requested(partition bool) (*oracle, error) { return s.cached(s.request(partition)) }

// answer checks durations with an oracle that may have failed to build.
func (v *Survey) answer(o *oracle, err error, values map[string]*big.Rat) sweep.Answer {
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

// Survives checks other durations under one fault of each kind, as the figures are checked.
func (v *Survey) Survives(values map[string]*big.Rat, kinds ...string) sweep.Answer {
	o, err := v.lock.under(kinds...)
	return v.answer(o, err, values)
}

// KeepsLimit checks that other durations are safe wherever a limit of the survey says that its own are.
func (v *Survey) KeepsLimit(values map[string]*big.Rat, l report.FaultLimit) sweep.Answer {
	d, _ := v.lock.p.DurationOf(l.Flag)
	last, err := d.Parse(l.LastSafe)
	if err != nil { // none is safe
		return sweep.Safe
	}
	values = maps.Clone(values)
	values[l.Flag] = last
	if l.Fault == "work" {
		return v.MeetsRequest(values, false)
	}
	kinds := []string{l.Fault}
	if l.Partition {
		kinds = append(kinds, "partition")
	}
	return v.Survives(values, slices.DeleteFunc(kinds, func(kind string) bool { return kind == "drift" })...)
}

// Revised returns what of t depends on the durations, for other durations: Unsafe, Limits and
// WorkLimit, and whether a partition and the kinds of t.Survived are Survived.
func (v *Survey) Revised(t *report.Tolerances, values map[string]*big.Rat) (*report.Tolerances, error) {
	s := &toleranceSurvey{survey: newSurvey(v.lock.ctx, v.lock.p, v.lock.budget)}
	s.background, s.values, s.origin = v.lock.background, values, v.lock
	if s.Unsafe = v.Survives(values) == sweep.Unsafe; s.Unsafe {
		return &s.Tolerances, nil
	}
	for _, kind := range subject.FaultKinds(s.p.Model, s.p.Entry, nil) {
		exempt := s.p.Entry.Exempt(kind, s.p.Settings.Params)
		switch {
		case exempt || !slices.Contains(s.p.Model.FaultKinds(), kind):
		case kind != "partition" && kind != "clock-jump" && !slices.Contains(t.Survived, kind):
		case v.Survives(values, kind) == sweep.Safe:
			s.Survived = append(s.Survived, kind)
		default:
			s.Fatal = append(s.Fatal, kind)
		}
	}
	err := s.addAllLimits()
	if err == nil {
		s.Limit, err = s.outcome()
	}
	return &s.Tolerances, err
}

// Outcome returns what first left a check undecided.
func (v *Survey) Outcome() (*checker.Limit, error) {
	limit, err := v.lock.outcome()
	return limit, cmp.Or(v.err, err)
}
