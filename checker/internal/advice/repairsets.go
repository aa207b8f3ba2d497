package advice

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
)

// maxRepairs is the largest number of repairs that are tried together.
const maxRepairs = 3

// repairSets finds the minimal sets of declared repairs that make an unsafe plan
// safe. It returns nil for a safe plan, and for a user's model without repairs.
func repairSets(ctx context.Context, p subject.Check, r *report.Report) (*report.Repairs, error) {
	violation := r.Violation()
	if violation == nil || !p.Library && len(p.Model.Head.Repairs) == 0 {
		return nil, nil
	}
	s := &repairSearch{plan: p, violation: violation, Repairs: report.Repairs{Property: violation.Name, Most: maxRepairs}}
	for _, remedy := range Candidates(p) {
		if _, err := WithRepair(p, remedy.Params); err == nil {
			s.Changes = append(s.Changes, report.Change{Remedy: remedy})
		}
	}
	for size := 1; size <= maxRepairs; size++ {
		if err := s.extend(ctx, nil, nil, size); err != nil {
			return nil, err
		}
	}
	s.classify(r.Result)
	return &s.Repairs, nil
}

// repairSearch enumerates sets of repairs by size. A set is a sorted list of
// indices into Changes.
type repairSearch struct {
	report.Repairs
	plan      subject.Check
	violation *checker.PropertyResult
	undecided []int // changes in a set whose search reached a limit
}

// extend checks every consistent set of the given size that starts with set.
// params are the merged parameters of set.
func (s *repairSearch) extend(ctx context.Context, set []int, params map[string]string, size int) error {
	if len(set) == size {
		return s.check(ctx, set, params)
	}
	for i, c := range s.Changes {
		if len(set) > 0 && i <= set[len(set)-1] {
			continue
		}
		both := subject.Merged(params, c.Params)
		if !maps.Equal(both, subject.Merged(c.Params, params)) {
			continue // they set a parameter to different values
		}
		if err := s.extend(ctx, append(slices.Clip(set), i), both, size); err != nil {
			return err
		}
	}
	return nil
}

// check tries a set of repairs, unless a subset is known to be enough.
func (s *repairSearch) check(ctx context.Context, set []int, params map[string]string) error {
	for _, found := range s.Sets {
		if !slices.ContainsFunc(found.Changes, func(i int) bool { return !slices.Contains(set, i) }) {
			return nil
		}
	}
	if ctx.Err() != nil {
		s.leaveUndecided(set, s.plan.Interruption(ctx))
		return nil
	}
	repaired, err := WithRepair(s.plan, params)
	if err != nil {
		return nil // the repairs cannot be combined
	}
	var res probe.Answer
	if len(set) == 1 {
		res, err = probe.DecideFor(ctx, repaired, 0, s.Property)
	} else {
		res, err = probe.Decide(ctx, repaired, subject.Effort{First: true})
	}
	if err != nil {
		return err
	}
	if len(set) == 1 {
		recordOutcome(&s.Changes[set[0]].Remedy, res, s.Property)
	}
	switch res.Verdict {
	case checker.Incomplete:
		s.leaveUndecided(set, res.Limit)
	case checker.Safe:
		c, err := counterfactual(s.plan, s.violation.Trace, repaired, report.Remedy{})
		if err != nil {
			return err
		}
		s.Sets = append(s.Sets, report.RepairSet{Changes: set, Flags: phrase.Flags(params), States: res.States, Instead: divergence(s.violation.Trace, c)})
	}
	return nil
}

func (s *repairSearch) leaveUndecided(set []int, l *checker.Limit) {
	s.undecided = append(s.undecided, set...)
	s.Limit = cmp.Or(s.Limit, l)
	if len(set) == 1 {
		s.Changes[set[0]].Verdict = checker.Incomplete
	}
}

// classify says what each change achieves, compared with the original result. A
// change is useless only if every set that contains it was decided.
func (s *repairSearch) classify(original *checker.Result) {
	for i := range s.Changes {
		c := &s.Changes[i]
		switch {
		case c.Verdict == checker.Safe:
			c.Use = report.Enough
		case slices.ContainsFunc(s.Sets, func(set report.RepairSet) bool { return slices.Contains(set.Changes, i) }):
			c.Use = report.Part
		case c.Verdict == checker.Unsafe && c.Property == checker.Holds:
			c.Use = report.Mends
		case c.Verdict != checker.Unsafe || c.Property == checker.Undecided || slices.Contains(s.undecided, i):
			c.Use = report.Unclear
		default:
			c.Use = report.Useless
		}
		for _, name := range c.Others {
			if !probe.Of(s.plan.Model, original).Violates(name) {
				c.Opened = append(c.Opened, name)
			}
		}
	}
}

// divergence describes the first step of t that differs in c, which may be nil.
func divergence(t *checker.Trace, c *report.Counterfactual) *report.Instead {
	if c == nil {
		return nil
	}
	i := c.Divergence()
	if i == len(c.Steps) {
		return &report.Instead{}
	}
	d := &report.Instead{Step: i + 1, Was: strings.TrimRight(t.Steps[i].Say, ". "), Why: c.Steps[i].Reason}
	if c.Steps[i].Otherwise {
		d.Now = strings.TrimRight(c.Steps[i].Step.Say, ". ")
	}
	return d
}
