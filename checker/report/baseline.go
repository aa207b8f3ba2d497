package report

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report/words"
)

// BaselineSchema identifies the file format of a baseline.
const BaselineSchema = "lockcheck/baseline/v1"

// Baseline holds the stored verdicts and counts of a suite, or the cells of a table.
type Baseline struct {
	Schema string          `json:"schema"`
	Checks []BaselineCheck `json:"checks"` // sorted by name

	// Uncompared names the checks whose states, transitions and depth were not
	// compared, because they were counted on a slice and the stored ones may not be.
	Uncompared []string `json:"-"`

	byName map[string]*BaselineCheck // built on first use
}

// BaselineCheck is the stored result of one check.
type BaselineCheck struct {
	Name    string          `json:"name"`
	Verdict string          `json:"verdict"`
	Counts  *BaselineCounts `json:"counts"` // nil unless the result is [Reproducible]
	// Gaps lists, separated by commas, the kinds of gap that make the verdict INCOMPLETE.
	Gaps string `json:"gaps,omitempty"`
	// JobUnder is the bound of a gap about the job's time.
	JobUnder string `json:"job_under,omitempty"`
	// Cell is set for a table: the verdict, with the violated property or the mark of a SAFE.
	Cell string `json:"cell,omitempty"`
	// Holds lists, separated by commas, the properties on which the cell of a table rests. For a
	// user's Murphi model, also in a suite, it lists all that hold and could have failed.
	Holds string `json:"holds,omitempty"`
	// Constant lists likewise the invariants of such a model that no rule can violate. It is nil for
	// other models, and in the baselines of release 0.9.0 and earlier.
	Constant *string `json:"constant,omitempty"`
	// Reaches has a line for each of [Report.ReachedHazards].
	Reaches string `json:"reaches,omitempty"`
	// Findings are the [Report.Findings] of a Go model's cell.
	Findings string `json:"findings,omitempty"`
}

// BaselineCounts are the statistics of a search.
type BaselineCounts struct {
	States      int64          `json:"states"`
	Transitions int64          `json:"transitions"`
	Depth       int            `json:"depth"`
	Traces      map[string]int `json:"traces"` // counterexample length by property
	Rules       []string       `json:"rules"`  // that fired, sorted
}

// BaselineOf returns the baseline of a comparison. Every check must have run.
func BaselineOf(c *Comparison) (*Baseline, error) {
	b := &Baseline{Schema: BaselineSchema, Checks: []BaselineCheck{}}
	for i := range c.Checks {
		k := &c.Checks[i]
		if k.Report == nil {
			return nil, fmt.Errorf("check %q has no result: %s", k.Name, k.Skipped)
		}
		if l := k.Report.Result.Limit; l != nil && l.Kind == checker.LimitInterrupt {
			return nil, fmt.Errorf("check %q was interrupted", k.Name)
		}
		b.Checks = append(b.Checks, storedCheck(k))
	}
	slices.SortFunc(b.Checks, func(x, y BaselineCheck) int { return strings.Compare(x.Name, y.Name) })
	return b, nil
}

// storedCheck returns what a baseline records of a suite's check, which must have a report.
func storedCheck(k *Compared) BaselineCheck {
	stored := BaselineCheck{Name: k.Name, Verdict: k.Verdict(), Counts: countsOf(k.Report.Result), Reaches: strings.Join(k.Report.ReachedHazards, "\n")}
	stored.recordGaps(k.Report.Result)
	if k.Report.isUsersMurphi() {
		stored.recordProperties(k, holdingProperties(k.Report.Result))
	}
	return stored
}

// recordGaps stores the gaps because of which a result is INCOMPLETE.
func (c *BaselineCheck) recordGaps(res *checker.Result) {
	if !res.HasGap() {
		return
	}
	var kinds []string
	for _, gap := range res.Gaps {
		kinds = append(kinds, string(gap.Kind))
		if gap.Kind == checker.GapJobTime {
			c.JobUnder = cmp.Or(gap.Bound, unknownBound)
		}
	}
	c.Gaps = strings.Join(slices.Compact(kinds), ",")
}

// unknownBound stands for a limit on the job's time that no search has found.
const unknownBound = "some limit"

// SearchedVerdict returns the stored verdict, or "safe" if only gaps have made it INCOMPLETE.
func (c BaselineCheck) SearchedVerdict() string {
	if c.Gaps != "" {
		return words.Safe
	}
	return c.Verdict
}

// newJobGap returns the line of a gap about the job's time that a stored SAFE lacks, or "". Such a
// result is undecided, and no failure: an earlier release stored its SAFE without trying a longer job.
func (s *Stored) newJobGap(k *Compared) string {
	res := k.Report.Result
	if !res.HasGap() || s.Check.SearchedVerdict() != words.Safe || s.Check.JobUnder != "" {
		return ""
	}
	gaps := slices.DeleteFunc(slices.Clone(res.Gaps), func(gap checker.Gap) bool { return gap.Kind != checker.GapJobTime })
	if len(gaps) == 0 {
		return ""
	}
	return GapText(k.inOwnWords(gaps)) + ", or accept that with --update-baseline"
}

func countsOf(res *checker.Result) *BaselineCounts {
	if res.CutShort() {
		return nil
	}
	n := &BaselineCounts{States: res.States, Transitions: res.Transitions, Depth: res.Depth, Traces: tracesOf(res), Rules: []string{}}
	for _, r := range res.Rules {
		if r.Taken > 0 {
			n.Rules = append(n.Rules, r.Name)
		}
	}
	slices.Sort(n.Rules)
	n.Rules = slices.Compact(n.Rules)
	return n
}

func tracesOf(res *checker.Result) map[string]int {
	steps := map[string]int{}
	for _, p := range res.Properties {
		if p.Decision == checker.Violated && p.IsShortest() { // another length says nothing about the model
			steps[p.Name] = p.Depth
		}
	}
	return steps
}

// Write writes the baseline as JSON. Equal results give equal bytes.
func (b *Baseline) Write(w io.Writer) error {
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	return enc.Encode(b)
}

// ReadBaseline parses what [Baseline.Write] wrote.
func ReadBaseline(text []byte) (*Baseline, error) {
	// The schema comes first: in another format, unknown fields are only a symptom.
	var head struct{ Schema string }
	switch err := json.Unmarshal(text, &head); {
	case err != nil && bytes.HasPrefix(bytes.TrimSpace(text), []byte("{")):
		return nil, invalidBaseline(text, err)
	case !strings.HasPrefix(head.Schema, "lockcheck/"): // quote nothing: the file may hold secrets
		return nil, fmt.Errorf("not a baseline, which is JSON with the schema %s", BaselineSchema)
	case head.Schema != BaselineSchema:
		return nil, fmt.Errorf("its schema is %q; this lockcheck reads %s", head.Schema, BaselineSchema)
	}
	dec := json.NewDecoder(bytes.NewReader(text))
	dec.DisallowUnknownFields()
	b := &Baseline{}
	if err := dec.Decode(b); err != nil {
		return nil, invalidBaseline(text, err)
	}
	seen := map[string]bool{}
	for i, c := range b.Checks {
		switch {
		case c.Name == "":
			return nil, fmt.Errorf("check %d has no name", i+1)
		case seen[c.Name]:
			return nil, fmt.Errorf("duplicate check %q", c.Name)
		case !slices.Contains([]string{words.Safe, words.Unsafe, words.Incomplete}, c.Verdict):
			return nil, fmt.Errorf("check %q has the verdict %q; want safe, unsafe or incomplete", c.Name, c.Verdict)
		}
		seen[c.Name] = true
	}
	return b, nil
}

// invalidBaseline adds the line to an error of package json.
func invalidBaseline(text []byte, err error) error {
	cause := strings.TrimPrefix(err.Error(), "json: ")
	var offset int
	if e, ok := errors.AsType[*json.SyntaxError](err); ok {
		offset = int(e.Offset) - 1
	} else if e, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		offset, cause = int(e.Offset)-1, strings.TrimPrefix(e.Field+": unexpected "+e.Value, ": ")
	} else if key, ok := strings.CutPrefix(cause, "unknown field "); ok {
		offset = bytes.Index(text, []byte(key))
		cause += "; if a later release wrote the file, upgrade lockcheck"
	}
	return fmt.Errorf("line %d: invalid baseline: %s", 1+bytes.Count(text[:max(offset, 0)], []byte("\n")), cause)
}

// Compare records in c how it differs from the baseline. A different count is a
// warning, or an error if strict is set.
func (b *Baseline) Compare(c *Comparison, strict bool) {
	for i := range c.Checks {
		b.CompareCheck(&c.Checks[i], strict)
	}
	b.NoteSurplus(c)
}

// CompareCheck is [Baseline.Compare] for one check.
func (b *Baseline) CompareCheck(k *Compared, strict bool) {
	if b.byName == nil {
		b.byName = map[string]*BaselineCheck{}
		for i := range b.Checks {
			b.byName[b.Checks[i].Name] = &b.Checks[i]
		}
	}
	stored := &Stored{Strict: strict}
	if check := b.byName[k.Name]; check != nil {
		stored.Check = *check
	}

	j := Judge(k, stored)
	k.Differences = append(k.Differences, j.Changes...)
	k.Untested = cmp.Or(k.Untested, j.Untested)
	if j.Uncompared {
		b.Uncompared = append(b.Uncompared, k.Name)
	}
}

// compareCheck is the part of [Judge] for the baseline of a suite.
func (s *Stored) compareCheck(k *Compared, j *Judgement) {
	switch {
	case s.Check.Name == "":
		j.Changes = []Difference{{Severity: Warning, From: "baseline", Kind: "missing"}}
	case k.Report != nil && s.Check.SearchedVerdict() == k.searchedVerdict().String():
		s.compareCounts(k.Report.Result.WithoutGaps(), j)
		s.compareFacts(k, j)
		s.compareJob(k, j)
	case !j.Open():
		j.Changes = []Difference{{Severity: Error, From: "baseline", Kind: "verdict", Want: s.Check.Verdict, Got: k.Verdict()}}
	}
}

// compareJob holds the check of a suite to the stored bound on its job.
func (s *Stored) compareJob(k *Compared, j *Judgement) {
	j.Untested = cmp.Or(j.Untested, s.newJobGap(k))
	was, now := s.Check.JobUnder, storedCheck(k).JobUnder
	if was != "" && was != now {
		change := Difference{Severity: Error, From: "baseline", Kind: "property", Name: "the job's limit", Want: was, Got: cmp.Or(now, "none")}
		j.Changes = append(j.Changes, change)
	}
}

func (s *Stored) compareFacts(k *Compared, j *Judgement) {
	checked := propertyNames(k.Report.Result)
	was, now := s.Check.decode(checked), storedCheck(k).decode(checked)
	for name := range tracesOf(k.Report.Result) { // a violation is certain even if the counts are not
		now.add(violates, name)
	}
	s.Check.addUnlistedConstants(was, now)

	// The rules come last, because there may be many.
	rules := slices.IndexFunc(j.Changes, func(d Difference) bool { return d.Kind == "rules" })
	if rules < 0 {
		rules = len(j.Changes)
	}
	j.Changes = slices.Insert(j.Changes, rules, diffRecords(was, now).differences(checked)...)
}

func (s *Stored) compareCounts(res *checker.Result, j *Judgement) {
	was, now := s.Check.Counts, countsOf(res)
	if was == nil {
		return
	}

	if res.Sliced && mayBeWhole(was, now, res.Limit != nil) {
		now.States, now.Transitions, now.Depth = was.States, was.Transitions, was.Depth
		j.Uncompared = true
	}
	j.Changes = diffCounts(was, now, s.Strict)

	// The stored search went further, and the rest of this one might have found a new violation.
	outgrewLimit := res.Limit != nil && s.Check.decode(propertyNames(res)).leavesUndecided(res)
	endedEarly := res.CutShort() || res.Durations == checker.DurationsUndecided || outgrewLimit
	if endedEarly && res.Verdict == checker.Unsafe && hasDecision(res, checker.Undecided) {
		j.Unfinished = true
		j.Untested = cmp.Or(j.Untested, "it may violate more than the baseline records: "+LimitText(res.Limit))
	}
}

// mayBeWhole reports whether stored counts could be those of the whole model that a
// slice was taken from. The format does not record it. But only a model with more
// than 500,000 states is sliced, and no complete slice is larger than its model.
func mayBeWhole(stored, slice *BaselineCounts, limited bool) bool {
	const minSliced = 500_000
	return stored != nil && slice != nil && stored.States > minSliced &&
		(stored.States > slice.States || limited && stored.States != slice.States)
}

// NoteSurplus records in c the checks that only the baseline has.
func (b *Baseline) NoteSurplus(c *Comparison) {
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

func diffCounts(stored, now *BaselineCounts, strict bool) []Difference {
	if stored == nil || now == nil {
		return nil
	}
	severity := Warning
	if strict {
		severity = Error
	}
	var all []Difference
	compare := func(kind, name string, want, got any) {
		if want != got {
			all = append(all, Difference{Severity: severity, From: "baseline", Kind: kind, Name: name, Want: fmt.Sprint(want), Got: fmt.Sprint(got)})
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
	return Number(int64(n)) + " steps"
}

// union returns the distinct names of both lists, sorted.
func union(x, y []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(x, y))))
}
