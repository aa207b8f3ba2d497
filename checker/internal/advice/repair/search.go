// Package repair finds the changes that stop a violation. It tries sets of candidates on the
// user's request, the smallest first, and keeps the model, the job, the faults and the violated
// property. [Search.Fix], [Search.AddRemedies] and [Search.Minimal] are views of that one list.
package repair

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"maps"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report/phrase"
)

// Reach says how many candidates are combined, and how many states each search may visit. With
// 0 states, only the request's own limits apply.
type Reach struct {
	Changes int
	States  int64
}

// The reach of advice beside a verdict, and that of an explanation.
var (
	Quick    = Reach{Changes: 2, States: 200_000}
	Thorough = Reach{Changes: 3}
)

// A Search tries each set of candidates when a view first needs it. It is not safe for concurrent use.
type Search struct {
	p          subject.Check
	property   string
	reach      Reach
	candidates []candidate
	trials     map[string]*trial
	err        error // a bug in lockcheck; whatever else goes wrong only leaves a trial undecided
}

// New returns the search for the repairs of a violation of p.
func New(p subject.Check, violation *checker.PropertyResult, reach Reach) *Search {
	return &Search{p: p, property: violation.Name, reach: reach, candidates: candidates(p, violation), trials: map[string]*trial{}}
}

// A trial is the request with a set of candidates.
type trial struct {
	set        []int // ascending indices into the candidates
	params     params
	properties []string // selected in place of the request's, or nil
	check      subject.Check
	invalid    error        // the model refuses the change, or fails with it
	answer     probe.Answer // up to the first violation
}

func trialKey(set []int, properties ...string) string { return fmt.Sprint(set, properties) }

func (t *trial) works() bool { return t.answer.Verdict == checker.Safe }

func (t *trial) undecided() bool { return t.invalid == nil && t.answer.Verdict == checker.Incomplete }

// sets yields the consistent sets of up to most candidates by size, with their parameters.
func (s *Search) sets(most int) iter.Seq2[[]int, params] {
	return func(yield func([]int, params) bool) {
		for queue := []trial{{}}; len(queue) > 0 && len(queue[0].set) < most; queue = queue[1:] {
			base := queue[0]
			for i, c := range s.candidates {
				both := subject.Merged(base.params, c.Params)
				adds := len(both) > len(base.params) && (base.set == nil || len(both) > len(c.Params) && i > slices.Max(base.set))
				if !adds || !maps.Equal(both, subject.Merged(c.Params, base.params)) {
					continue
				}
				set := append(slices.Clip(base.set), i)
				if queue = append(queue, trial{set: set, params: both}); !yield(set, both) {
					return
				}
			}
		}
	}
}

// try checks the request with a change. Unless properties are given it selects the default ones
// anew, so that storage which rejects every write does not pass as a repair.
func (s *Search) try(ctx context.Context, set []int, change params, properties ...string) *trial {
	key := trialKey(set, properties...)
	if t := s.trials[key]; t != nil {
		return t
	}
	t := &trial{set: set, params: change, properties: properties, answer: probe.Undecided()}
	if probe.Spent(ctx) {
		return t
	}
	s.trials[key] = t
	c := subject.Change{Task: phrase.Flags(change), Params: change, Properties: properties}
	t.check, t.invalid = s.p.With(c)
	if t.invalid == nil && slices.Contains(s.p.Properties, s.property) && !slices.Contains(t.check.Properties, s.property) {
		c.Properties = append([]string{s.property}, t.check.Properties...) // a change must not pass by deselecting it
		t.properties = c.Properties
		t.check, t.invalid = s.p.With(c)
	}
	if t.invalid == nil {
		t.answer, t.invalid = probe.Decide(ctx, t.check, subject.Effort{States: s.reach.States, First: true, Sliced: properties != nil})
	}
	s.err = cmp.Or(s.err, probe.Bug(t.invalid))
	return t
}

// needsFault reports whether a trial that still violates the property undoes a flag which
// violates it without any fault.
func (s *Search) needsFault(ctx context.Context, t *trial) bool {
	if !s.candidates[t.set[0]].undoes {
		return false
	}
	return s.withoutFaults(ctx, s.p).Violates(s.property) && s.withoutFaults(ctx, t.check).Holds(s.property)
}

func (s *Search) withoutFaults(ctx context.Context, p subject.Check) probe.Answer {
	_, a, err := probe.WithoutFaults(ctx, p)
	s.err = cmp.Or(s.err, err)
	return a
}
