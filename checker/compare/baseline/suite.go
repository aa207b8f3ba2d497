package baseline

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

// This file holds the checks of a suite to their baseline.

// Compare records in c how it differs from the baseline. A different count is a
// warning, or an error if strict is set.
func (b *Baseline) Compare(c *report.Comparison, strict bool) {
	for i := range c.Checks {
		b.CompareCheck(&c.Checks[i], strict)
	}
	b.NoteSurplus(c)
}

// CompareCheck is [Baseline.Compare] for one check.
func (b *Baseline) CompareCheck(k *report.Compared, strict bool) {
	if b.byName == nil {
		b.byName = map[string]*Check{}
		for i := range b.Checks {
			b.byName[b.Checks[i].Name] = &b.Checks[i]
		}
	}
	stored := &reference{Strict: strict}
	if check := b.byName[k.Name]; check != nil {
		stored.Check = *check
	}

	j := stored.judge(k)
	k.Differences = append(k.Differences, j.Changes...)
	k.Untested = cmp.Or(k.Untested, j.Untested)
	if j.Uncompared {
		b.Uncompared = append(b.Uncompared, k.Name)
	}
}

// compareCheck is the part of [reference.judge] for the baseline of a suite.
func (s *reference) compareCheck(k *report.Compared, j *judgement) {
	switch {
	case s.Check.Name == "":
		j.Changes = []report.Difference{{Severity: report.Warning, From: "baseline", Kind: "missing"}}
	case k.Report != nil && s.Check.SearchedVerdict() == k.Report.Result.SearchedVerdict().String():
		s.compareCounts(k.Report.Result, j)
		s.compareFacts(k, j)
		s.compareJob(k, j)
	case !j.Open():
		j.Changes = []report.Difference{{Severity: report.Error, From: "baseline", Kind: "verdict", Want: s.Check.Verdict, Got: k.Verdict()}}
	}
}

// compareJob holds the check of a suite to the stored bound on its job.
func (s *reference) compareJob(k *report.Compared, j *judgement) {
	j.Untested = cmp.Or(j.Untested, s.newJobGap(k))
	was, now := s.Check.JobUnder, storedCheck(k).JobUnder
	if was != "" && was != now {
		change := report.Difference{Severity: report.Error, From: "baseline", Kind: "property", Name: "the job's limit", Want: was, Got: cmp.Or(now, "none")}
		j.Changes = append(j.Changes, change)
	}
}

func (s *reference) compareFacts(k *report.Compared, j *judgement) {
	checked := k.Report.Result.PropertyNames()
	was, now := s.Check.decode(checked), storedCheck(k).decode(checked)
	for name := range tracesOf(k.Report.Result) { // a violation is certain even if the counts are not
		now.add(violates, name)
	}
	s.Check.addUnlistedConstants(was, now)

	// The rules come last, because there may be many.
	rules := slices.IndexFunc(j.Changes, func(d report.Difference) bool { return d.Kind == "rules" })
	if rules < 0 {
		rules = len(j.Changes)
	}
	j.Changes = slices.Insert(j.Changes, rules, diffRecords(was, now).differences(checked)...)
}

func (s *reference) compareCounts(res *checker.Result, j *judgement) {
	was, now := s.Check.Counts, countsOf(res)
	if was == nil {
		return
	}

	isLimited := res.Limit != nil && !res.HasGap()
	if res.Sliced && mayBeWhole(was, now, isLimited) {
		now.States, now.Transitions, now.Depth = was.States, was.Transitions, was.Depth
		j.Uncompared = true
	}
	j.Changes = diffCounts(was, now, s.Strict)

	// The stored search went further, and the rest of this one might have found a new violation.
	outgrewLimit := isLimited && s.Check.decode(res.PropertyNames()).leavesUndecided(res)
	endedEarly := res.CutShort() || res.Durations == checker.DurationsUndecided || outgrewLimit
	isUndecided := func(p checker.PropertyResult) bool { return p.Decision == checker.Undecided }
	if endedEarly && res.Verdict == checker.Unsafe && slices.ContainsFunc(res.Properties, isUndecided) {
		j.Unfinished = true
		j.Untested = cmp.Or(j.Untested, "it may violate more than the baseline records: "+report.LimitText(res.Limit))
	}
}

// mayBeWhole reports whether stored counts could be those of the whole model that a
// slice was taken from. The format does not record it. But only a model with more
// than 500,000 states is sliced, and no complete slice is larger than its model.
func mayBeWhole(stored, slice *Counts, limited bool) bool {
	const minSliced = 500_000
	return stored != nil && slice != nil && stored.States > minSliced &&
		(stored.States > slice.States || limited && stored.States != slice.States)
}

// NoteSurplus records in c the checks that only the baseline has.
func (b *Baseline) NoteSurplus(c *report.Comparison) {
	inSuite := map[string]bool{}
	for i := range c.Checks {
		inSuite[c.Checks[i].Name] = true
	}
	for _, stored := range b.Checks {
		if !inSuite[stored.Name] {
			c.Surplus = append(c.Surplus, stored.Name)
		}
	}
	slices.Sort(c.Surplus)
}

func diffCounts(stored, now *Counts, strict bool) []report.Difference {
	if stored == nil || now == nil {
		return nil
	}
	severity := report.Warning
	if strict {
		severity = report.Error
	}
	var all []report.Difference
	compare := func(kind, name string, want, got any) {
		if want != got {
			all = append(all, report.Difference{Severity: severity, From: "baseline", Kind: kind, Name: name, Want: fmt.Sprint(want), Got: fmt.Sprint(got)})
		}
	}
	compare("states", "", stored.States, now.States)
	compare("transitions", "", stored.Transitions, now.Transitions)
	compare("depth", "", stored.Depth, now.Depth)
	for _, name := range slices.Sorted(maps.Keys(stored.Traces)) {
		if steps, violated := now.Traces[name]; violated {
			compare("trace", name, stepCount(stored.Traces[name]), stepCount(steps))
		}
	}
	taken := map[bool]string{true: "taken", false: "never taken"}
	for _, rule := range union(stored.Rules, now.Rules) {
		compare("rules", rule, taken[slices.Contains(stored.Rules, rule)], taken[slices.Contains(now.Rules, rule)])
	}
	return all
}

func stepCount(n int) string {
	if n == 1 {
		return "1 step"
	}
	return report.Number(int64(n)) + " steps"
}

// union returns the distinct names of both lists, sorted.
func union(x, y []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(x, y))))
}
