package repair

import (
	"cmp"
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
)

// listStates bounds the search of a candidate that the fix did not need.
const listStates = 20_000

// AddRemedies sets r.Remedies to the outcome of each candidate alone, and r.Counterfactual.
// original is the check of r, which may be larger than that of the search.
func (s *Search) AddRemedies(ctx context.Context, original subject.Check, r *report.Report) (err error) {
	if s.p.Asked.Prove || ctx.Err() != nil {
		return nil
	}
	trace := r.Paced(r.Violation()).Trace
	if s.p.Single() == nil && slices.ContainsFunc(trace.Steps, func(step checker.Step) bool { return step.Fault != "" }) {
		r.Remedies = append(r.Remedies, s.outcome(report.Remedy{Flags: "--faults none"}, s.withoutFaults(ctx, s.p)))
	}
	s.reach.States = min(max(r.Result.States, listStates), s.reach.States)
	for set, change := range s.sets(1) {
		t := s.try(ctx, set, change)
		switch m := s.remedy(ctx, t); {
		case !s.candidates[set[0]].declared && m.Property != checker.Holds && !m.NeedsFault:
		case t.invalid != nil: // the verdict stands, whatever is wrong with a repair
			r.Notes = append(r.Notes, "cannot try "+m.Flags+": "+phrase.OneLine(t.invalid.Error()))
		default:
			if r.Remedies = append(r.Remedies, m); t.works() && r.Counterfactual == nil && err == nil {
				r.Counterfactual, err = counterfactual(original, trace, m)
			}
		}
	}
	return cmp.Or(s.err, err)
}

// remedy says what a single candidate does to the violated property and to the others.
func (s *Search) remedy(ctx context.Context, t *trial) report.Remedy {
	a := t.answer
	if a.Verdict == checker.Unsafe && !a.Violates(s.property) {
		whole, err := probe.Decide(ctx, t.check, subject.Effort{States: s.reach.States})
		if s.err = cmp.Or(s.err, probe.Bug(err)); whole.Verdict == checker.Unsafe {
			a = whole
		}
	}
	m := s.outcome(s.candidates[t.set[0]].Remedy, a)
	if alone := s.trials[trialKey(t.set, s.property)]; alone != nil && alone.works() {
		m.Property = checker.Holds
	}
	if m.NeedsFault = m.Property == checker.Violated && s.needsFault(ctx, t); m.Property != checker.Undecided {
		m.Claim = t.check.Claim(s.property, m.Property == checker.Violated, nil)
	}
	return m
}

func (s *Search) outcome(m report.Remedy, a probe.Answer) report.Remedy {
	m.Verdict, m.States, m.Property = a.Verdict, a.States, a.Decision(s.property)
	for _, q := range a.Properties {
		if q.Name == s.property {
			m.Steps = q.Depth
		} else if q.Decision == checker.Violated {
			m.Others = append(m.Others, q.Name)
		}
	}
	return m
}

// Minimal returns the minimal sets that make the check of r SAFE, and what each candidate
// achieves. It returns nil for a user's model that has nothing to list.
func (s *Search) Minimal(ctx context.Context, r *report.Report) (*report.Repairs, error) {
	found, trace := &report.Repairs{Property: s.property, Most: s.reach.Changes}, r.Violation().Trace
	var singles []*trial
	var used, undecided []int
	for set, change := range s.sets(s.reach.Changes) {
		lacks := func(i int) bool { return !slices.Contains(set, i) }
		if slices.ContainsFunc(found.Sets, func(enough report.RepairSet) bool { return !slices.ContainsFunc(enough.Changes, lacks) }) {
			continue
		}
		t := s.try(ctx, set, change)
		if len(set) == 1 {
			singles = append(singles, t)
		}
		if t.undecided() {
			undecided, found.Limit = append(undecided, set...), cmp.Or(found.Limit, t.answer.Limit, s.p.Interruption(ctx))
		} else if t.works() {
			c, err := counterfactual(s.p, trace, report.Remedy{Params: change})
			s.err, used = cmp.Or(s.err, err), append(used, set...)
			found.Sets = append(found.Sets, report.RepairSet{
				Changes: slices.Clone(set), Flags: phrase.Flags(change), States: t.answer.States, Instead: divergence(trace, c), Claim: t.check.Claim("", false, nil),
			})
		}
	}
	position := map[int]int{} // of a candidate in found.Changes
	for _, t := range singles {
		i, c := t.set[0], report.Change{Remedy: s.remedy(ctx, t), Use: report.Useless}
		switch {
		case t.works():
			c.Use = report.Enough
		case slices.Contains(used, i):
			c.Use = report.Part
		case c.Verdict == checker.Unsafe && c.Property == checker.Holds, c.NeedsFault:
			c.Use = report.Mends
		case !s.candidates[i].declared || t.invalid != nil:
			continue
		case c.Property == checker.Undecided || slices.Contains(undecided, i): // it is useless only if every set with it was decided
			c.Use = report.Unclear
		}
		c.Opened = append(c.Opened, slices.DeleteFunc(slices.Clone(c.Others), probe.Of(s.p.Model, r.Result).Violates)...)
		position[i], found.Changes = len(found.Changes), append(found.Changes, c)
	}
	for _, set := range found.Sets {
		for k, i := range set.Changes {
			set.Changes[k] = position[i]
		}
	}
	if found.Changes == nil && !s.p.Library && len(s.p.Repairs()) == 0 {
		return nil, s.err
	}
	return found, s.err
}
