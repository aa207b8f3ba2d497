package exposure

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verify/internal/advice/limits"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/subject/probe"
	"lockcheck/model/murphi"
)

// LossWithThirdClient implements the method of that name in package verify. It is the search of
// [WithExtraClient] without what lost data does not depend on, so it gets at least as far.
func LossWithThirdClient(ctx context.Context, check subject.Check) (*report.Report, error) {
	if !TriesThirdClient(check) {
		return nil, nil
	}

	size := params{check.FlagOf("clients"): "3"}
	three := subject.Change{Task: phrase.Flags(size), Params: size, Properties: propertiesAboutData(check), Safety: true, Advisory: true}
	three.OnlyHarms = !check.Request.Timed && check.Library // a user's timers may allow runs that its untimed form lacks
	s := &lossSearch{check: check}
	loss := s.find(ctx, three)
	if loss == nil && s.cutBy != nil {
		return check.Report(&checker.Result{Verdict: checker.Incomplete, Limit: s.cutBy}), s.err
	}
	return loss, s.err
}

// TriesThirdClient implements the method of that name in package verify.
func TriesThirdClient(check subject.Check) bool {
	flag := check.FlagOf("clients")
	twoByDefault := check.Settings.Params[flag] == "2" && !check.Given(flag) && check.Variant[flag] == ""
	return twoByDefault && len(propertiesAboutData(check)) > 0 && MayNeedExtraClient(check)
}

func propertiesAboutData(check subject.Check) []string {
	return slices.DeleteFunc(slices.Clone(check.Properties), func(name string) bool { return !words.LosesData(name) })
}

// A lossSearch looks for lost data in variations of a check.
type lossSearch struct {
	check subject.Check
	cutBy *checker.Limit // what has ended a search that the gate needs, or nil
	err   error          // a bug in lockcheck
}

// find returns the report of a loss with three clients, or nil.
func (s *lossSearch) find(ctx context.Context, three subject.Change) *report.Report {
	loss, limit := s.run(ctx, three, extraClientLimit(s.check))
	if limit == nil {
		return loss
	}

	// Many faults can use up the budget before the race that one of them causes, and adding a
	// fault must not turn a failure into a pass.
	for _, fault := range s.singleFaults() {
		if loss, _ := s.run(ctx, withOnly(s.check, three, fault), extraClientLimit(s.check)); loss != nil {
			return loss
		}
	}

	if !s.check.Request.Timed {
		return nil
	}
	suspects, isSuspected := s.suspicion(ctx, three)
	if !isSuspected {
		return nil
	}

	// The suspected fault alone is a much smaller search, and usually has the race.
	const usersLimits = 0
	if len(suspects) == 1 && s.singleFaults() != nil {
		if loss, _ := s.run(ctx, withOnly(s.check, three, suspects[0]), usersLimits); loss != nil {
			return loss
		}
	}
	loss, limit = s.run(ctx, three, usersLimits)
	if limit != nil {
		s.cutBy = limit
	}
	return loss
}

// singleFaults returns the check's faults if it has several.
func (s *lossSearch) singleFaults() []murphi.FaultBudget {
	if len(s.check.Settings.Faults) < 2 {
		return nil
	}
	return s.check.Settings.Faults
}

// suspicion looks for faults under which, without timing, three clients lose data although two do not. An
// untimed search gets much further than a timed one, but only that can say if the durations allow the race.
func (s *lossSearch) suspicion(ctx context.Context, three subject.Change) (faults []murphi.FaultBudget, found bool) {
	three.Untimed = true
	three.OnlyHarms = true
	two := three
	two.Params = nil
	loses := func(change subject.Change, faults []murphi.FaultBudget) bool {
		change.Faults = listed(faults)
		loss, _ := s.run(ctx, change, probe.ExtraClientStates)
		return loss != nil
	}

	sets := [][]murphi.FaultBudget{nil}
	sets = slices.AppendSeq(sets, slices.Chunk(s.singleFaults(), 1))
	if all := s.check.Settings.Faults; len(all) > 0 {
		sets = append(sets, all)
	}
	for _, set := range sets {
		if !loses(two, set) && loses(three, set) {
			return set, true
		}
	}
	return nil, false
}

// run searches the changed check. It returns the report of a violation, or else the limit that ended
// the search, if any.
func (s *lossSearch) run(ctx context.Context, change subject.Change, states int64) (*report.Report, *checker.Limit) {
	if s.cutBy != nil || s.err != nil {
		return nil, nil
	}
	changed, err := s.check.With(change)
	if err != nil { // the model allows no more clients
		return nil, nil
	}
	res, err := changed.Search(ctx, subject.Effort{States: states, Headline: true, Sliced: true, TimedTraces: !change.OnlyHarms})
	if err != nil {
		s.err = probe.Bug(err)
		return nil, nil
	}

	if lost := slices.IndexFunc(change.Properties, probe.Of(changed.Model, res).Violates); lost >= 0 {
		loss := changed.Report(res)
		loss.Command = changed.CommandWith(change.Params, change.Properties[lost])
		return loss, nil
	}
	if !report.Reproducible(res) {
		s.cutBy = res.Limit
	}
	return nil, res.Limit
}

// withOnly restricts a change to one of the check's faults. A timed search can afford that only once.
func withOnly(check subject.Check, change subject.Change, fault murphi.FaultBudget) subject.Change {
	if check.Request.Timed {
		change.Timed = true // this drops --pause and --delay
		fault.Max = 1
		if length, isBounded := check.DurationOf(limits.SizeOf(check, fault.Kind)); isBounded {
			change.Durations = params{length.Flag: length.Text}
		}
	}
	change.Faults = listed([]murphi.FaultBudget{fault})
	return change
}
