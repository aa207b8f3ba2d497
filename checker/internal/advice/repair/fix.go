package repair

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
)

// Fix sets e.Fix to the first practical set that makes the check SAFE, or else to the first
// candidate that stops the violation. Without either, it records in e what is known.
func (s *Search) Fix(ctx context.Context, e *report.Exposure) error {
	e.FixUndecided, e.Untried, e.FencingFails = false, "", false
	if e.SameJob = s.p.Entry.SameJob && words.LosesData(s.property); e.SameJob || s.p.Asked.Prove {
		return nil
	}
	var fix *report.Fix
	var open []int // a set that contains one of these would not be decided either
	untried, fencingFails := "", e.Fenced
	for set, change := range s.sets(s.reach.Changes) {
		if !practical(s.p, change) || s.reach.States > 0 && slices.ContainsFunc(set, func(i int) bool { return slices.Contains(open, i) }) {
			continue
		}
		t := s.try(ctx, set, change)
		if t.works() {
			fix = s.describe(t)
			break
		}
		decided := !t.undecided()
		if !decided {
			open = append(open, set...)
		}
		if fix == nil && len(set) == 1 && t.invalid == nil {
			fix, decided = s.partial(ctx, t)
		}
		if !decided && untried == "" {
			untried = s.describe(t).Flags
		}
		fencingFails = fencingFails || s.p.Fenced(change) && cmp.Or(s.trials[trialKey(set, s.property)], t).answer.Violates(s.property)
	}
	if e.Fix = fix; fix == nil {
		e.FixUndecided, e.Untried, e.FencingFails = untried != "", untried, fencingFails
	} else if fix.Params[s.p.FlagOf("guard")] == subject.VersionGuard {
		e.Version, e.VersionFirst = fix, true
	}
	return s.err
}

// partial returns the fix of a trial that is not known to be SAFE but stops the violation, or nil.
func (s *Search) partial(ctx context.Context, t *trial) (fix *report.Fix, decided bool) {
	alone := t
	if !t.answer.Violates(s.property) {
		alone = s.try(ctx, t.set, t.params, s.property)
	}
	if alone.answer.Violates(s.property) && s.needsFault(ctx, t) {
		fix = s.describe(t)
		fix.NeedsFault, fix.Unverified, fix.Left = true, true, t.check.Claim(s.property, true, nil)
		return fix, true
	}
	if !alone.works() {
		return nil, !alone.undecided() && (alone.invalid == nil || !t.undecided())
	}
	fix = s.describe(alone)
	if others := t.answer.Violated(); others != nil {
		fix.Leaves, fix.Left = others[0], t.check.Claim(others[0], true, nil)
	}
	return fix, true
}

// describe returns a trial as a fix, in the terms that its users know.
func (s *Search) describe(t *trial) *report.Fix {
	p, guard := s.p, s.p.FlagOf("guard")
	fix := &report.Fix{Flags: phrase.Flags(t.params), Params: t.params, Property: s.property, Command: p.CommandWith(t.params, t.properties...)}
	var titles []string
	for _, i := range t.set {
		titles, fix.NotFor = append(titles, s.candidates[i].Title), append(fix.NotFor, s.candidates[i].NotFor...)
	}
	fix.After, fix.Title = strings.Join(titles[:len(titles)-1], ", and "), titles[len(titles)-1]

	last := maps.Clone(s.candidates[slices.Max(t.set)].Params)
	delete(last, p.FlagOf("reads"))
	if len(last) != 1 || !p.Fenced(last) || p.Fenced(p.Settings.Params) { // a larger repair describes its own token
		return fix
	}
	_, fixed := p.Entry.Fixed(guard)
	fix.Token, fix.Fencing = p.Entry.Token, last[guard] == p.FencingGuard() && !fixed && !p.Given(guard)
	if fix.Fencing { // its users know that flag, not the guard's value
		rest := maps.Clone(t.params)
		delete(rest, guard)
		fix.Flags, fix.Command = strings.TrimSpace("--fencing "+phrase.Flags(rest)), p.CommandWith(rest, t.properties...)+" --fencing"
	}
	return fix
}
