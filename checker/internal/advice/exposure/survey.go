package exposure

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/caveat"
	"lockcheck/checker/internal/advice/limits"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi"
)

// A budget bounds the states of one search, and of all searches in one round over the faults.
type budget struct{ each, alone, combined int64 }

var (
	checkBudget = budget{each: 60_000, alone: 200_000, combined: 120_000}
	tableBudget = budget{each: 1_000_000, alone: 4_000_000, combined: 2_000_000}
)

// An untimed state costs about as much as a quarter of a zone, or as two timed transitions.
const zoneCost, transitionsPerState = 4, 2

// A survey checks one lock under different faults and repairs.
type survey struct {
	ctx      context.Context
	p        subject.Check
	property string
	budget   budget
	left     int64 // of the current round
	err      error // the first bug in lockcheck; whatever else goes wrong leaves a fault undecided
}

func newSurvey(ctx context.Context, p subject.Check, b budget) *survey {
	return &survey{ctx: ctx, p: p, property: p.Properties[0], budget: b}
}

// kinds returns the faults that the model has rules for, then those that cannot affect the lock.
func (s *survey) kinds() []string {
	return subject.FaultKinds(s.p.Model, s.p.Entry, s.p.Settings.Params)
}

// unmodelled returns the standard faults that a lock of the library may suffer but its model
// lacks. Without them, the list of faults that break the lock would look complete.
func (s *survey) unmodelled() (absent []report.FaultEffect) {
	known := slices.Concat(s.kinds(), reservedKinds)
	for _, f := range words.Faults("") {
		if s.p.Library && !slices.Contains(known, f.Kind) {
			absent = append(absent, report.FaultEffect{Kind: f.Kind, Outcome: report.NotModelled})
		}
	}
	return absent
}

// reservedKinds have standard names, but only users' models have rules for them.
var reservedKinds = []string{"reorder", "drift", "session-late"}

// effects checks each kind alone and then, if that is harmless, beside the given faults. All
// come alone first, because those searches are the small ones.
func (s *survey) effects(p subject.Check, kinds []string, beside []murphi.FaultBudget) []report.FaultEffect {
	var all []report.FaultEffect
	s.left = s.budget.alone
	for _, kind := range kinds {
		all = append(all, s.alone(p, kind))
	}
	s.left = s.budget.combined
	for i := range all {
		s.combine(p, &all[i], beside)
		s.shorten(p, &all[i], beside)
	}
	return all
}

// shorten replaces the size from which a fault breaks the lock alone by the size beside other
// faults: Kubernetes survives a pause of 13s, but only one of 3s during a partition. It leaves
// out faults that have a size themselves, since the sizes add up.
func (s *survey) shorten(p subject.Check, e *report.FaultEffect, beside []murphi.FaultBudget) {
	if e.From == "" || len(beside) == 0 || slices.ContainsFunc(beside, func(f murphi.FaultBudget) bool { return limits.SizeOf(p, f.Kind) != "" }) {
		return
	}
	q, ok := s.under(p, e.Kind, beside, true)
	if !ok {
		return
	}
	if limit := s.limit(q, e.Kind, limits.SizeOf(q, e.Kind)); !limit.Undecided && limit.FirstUnsafe != "" {
		e.From, e.Combined = limit.FirstUnsafe, true
		if limit.LastSafe == "" {
			e.From = ""
		}
	}
}

// repairedEffects is effects for a lock that probably withstands most faults. One search beside
// the given faults shows that, and only the other kinds need a second.
func (s *survey) repairedEffects(p subject.Check, kinds []string, beside []murphi.FaultBudget) []report.FaultEffect {
	var all []report.FaultEffect
	alone, combined := s.budget.alone, s.budget.combined
	for _, kind := range kinds {
		e := report.FaultEffect{Kind: kind, Outcome: report.Harmless}
		s.left = combined
		sized := p.Asked.Timed && (p.BoundFlag(kind) != "" || kind == "clock-jump") // one size proves nothing
		holds := slices.Contains(p.Model.FaultKinds(), kind) && !sized && s.combine(p, &e, beside)
		combined = s.left
		if !holds {
			s.left = alone
			if single := s.alone(p, kind); single.Outcome != report.Harmless && (single.Outcome != report.NotDecided || !e.Combined) {
				e = single
			}
			alone = s.left
		}
		all = append(all, e)
	}
	return all
}

// alone decides the survey's property under one kind of fault.
func (s *survey) alone(p subject.Check, kind string) report.FaultEffect {
	e := report.FaultEffect{Kind: kind, Outcome: report.NotDecided}
	exempt := p.Entry.Exempt(kind, p.Settings.Params)
	if exempt && !slices.Contains(p.Model.FaultKinds(), kind) {
		return report.FaultEffect{Kind: kind, Outcome: report.Immune, Reason: p.Entry.NotApplicable[kind].Reason}
	}
	q, ok := s.under(p, kind, nil, true)
	if !ok {
		return e
	}
	// A suspended VM lasts as long as the pause that the user gave.
	if flag := limits.SizeOf(q, kind); flag != "" && (kind != "freeze" || s.budget == tableBudget || !p.Given(flag)) {
		switch limit := s.limit(q, kind, flag); {
		case limit.Undecided:
			return e
		case limit.FirstUnsafe != "":
			e.Outcome = report.Breaks
			if limit.LastSafe != "" {
				e.From = limit.FirstUnsafe
			}
			return e
		}
	}
	switch res := s.search(q, subject.Effort{First: true}); {
	case res == nil:
	case subject.Violates(res, s.property):
		e.Outcome = report.Breaks
	case !subject.Decided(res, s.property, checker.Holds):
	case caveat.Fired(q.Model, res, kind):
		e.Outcome = report.Harmless
	case exempt:
		e.Outcome, e.Reason = report.Immune, p.Entry.NotApplicable[kind].Reason
	default:
		e.Outcome = report.NotModelled
	}
	return e
}

func (s *survey) limit(p subject.Check, kind, flag string) report.FaultLimit {
	limit, spent, err := limits.OfFault(s.ctx, p, kind, flag, min(s.budget.each, s.left)*transitionsPerState)
	s.left, s.err = s.left-spent/transitionsPerState, cmp.Or(s.err, err)
	return limit
}

// combine checks all properties under a harmless fault together with others. It reports whether
// the fault fired and the survey's property holds.
func (s *survey) combine(p subject.Check, e *report.FaultEffect, beside []murphi.FaultBudget) bool {
	if e.Outcome != report.Harmless {
		return false
	}
	q, ok := s.under(p, e.Kind, beside, false)
	if !ok {
		return false
	}
	res := s.search(q, subject.Effort{Headline: true})
	if res == nil {
		return false
	}
	if subject.Violates(res, s.property) {
		e.Outcome, e.Combined = report.Breaks, true
	} else if i := slices.IndexFunc(res.Properties, func(q checker.PropertyResult) bool { return q.Decision == checker.Violated }); i >= 0 {
		e.Outcome, e.Property = report.Minor, res.Properties[i].Name
	}
	return subject.Decided(res, s.property, checker.Holds) && caveat.Fired(q.Model, res, e.Kind)
}

// under returns the check with a kind of fault beside others. A timed check gets one fault of
// that kind, because any number of short ones add up to any length.
func (s *survey) under(p subject.Check, kind string, beside []murphi.FaultBudget, onlyProperty bool) (subject.Check, bool) {
	if s.left <= 0 || s.ctx.Err() != nil {
		return p, false
	}
	faults := murphi.FaultSet{Mode: murphi.FaultsListed, List: slices.Clone(beside)}
	if p.Asked.Timed {
		faults = subject.WithOne(p.Model, faults, kind)
	} else if !slices.ContainsFunc(beside, func(f murphi.FaultBudget) bool { return f.Kind == kind }) {
		faults.List = append(faults.List, murphi.FaultBudget{Kind: kind, Max: murphi.Unbounded})
	}
	change := subject.WithFaults(p.Config, faults.String())
	change.Task, change.Safety, change.Advisory = "--faults "+kind, true, s.budget == checkBudget
	if onlyProperty && len(p.Asked.Invariants) == 0 {
		change.Properties = []string{s.property}
	}
	q, err := p.With(change)
	return q, err == nil
}

// search returns nil if the model has an error under these faults.
func (s *survey) search(p subject.Check, e subject.Effort) *checker.Result {
	cost := int64(1)
	if p.Asked.Timed {
		cost = zoneCost
	}
	e.States = max(min(s.budget.each, s.left)/cost, 1)
	res, err := p.Search(s.ctx, e)
	if errors.As(err, new(*checker.InternalError)) {
		s.err = cmp.Or(s.err, err)
	}
	if err != nil {
		return nil
	}
	s.left -= max(res.States, res.Zones) * cost
	return res
}
