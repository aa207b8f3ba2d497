package plantest

import (
	"math"
	"slices"
	"testing"

	"lockcheck/checker"
)

// A Rule says which searches a check takes, and what follows from their outcomes. It is an alias of an
// unnamed type, so that go vet allows rows without keys.
type Rule = struct {
	Name     string
	Words    string // see [NewScenario]
	Script   Script
	Searches string // see [Scenario.Searches]
	Want     string // see [Summarize]
}

// CheckRules tests each rule. It also ends each of its searches early, which must never make it look safer.
func CheckRules(t *testing.T, rules []Rule) {
	for _, r := range rules {
		t.Run(r.Name, func(t *testing.T) {
			s := NewScenario(t, r.Words, r.Script)
			res, err := s.Reach()
			if got := Summarize(res, err); got != r.Want {
				t.Errorf("got %q, want %q", got, r.Want)
			}
			if err == nil && claimsUnsearchedDepth(res.Limit) {
				t.Errorf("no search has reached the depth of %+v", res.Limit)
			}
			if got := s.Searches(); got != r.Searches {
				t.Errorf("searched %q, want %q", got, r.Searches)
			}
			checkEarlyEnds(t, r)
		})
	}
}

func claimsUnsearchedDepth(limit *checker.Limit) bool {
	return limit != nil && limit.Depth >= 0 && limit.Depth != searchedDepth
}

// checkEarlyEnds ends a rule's first search early, then its second, and so on.
func checkEarlyEnds(t *testing.T, r Rule) {
	whole := NewScenario(t, r.Words, r.Script)
	known, err := whole.Reach()
	if err != nil {
		return
	}
	for _, kind := range []string{checker.LimitInterrupt, checker.LimitTime, checker.LimitMemory} {
		for i, search := range whole.searches {
			s := NewScenario(t, r.Words, r.Script)
			s.cutFrom, s.cutTo, s.cutBy = i+1, math.MaxInt, kind
			res, err := s.Reach()
			if err != nil {
				t.Fatalf("after the limit %q in %s: %v", kind, search, err)
			}
			looksSafer := res.Verdict == checker.Unsafe && slices.ContainsFunc(known.Violated(), res.Holds)
			// A cache or a baseline would take a reproducible result for all that can be known.
			if res.Verdict == checker.Safe || looksSafer || !res.CutShort() {
				t.Errorf("after the limit %q in %s: got %s", kind, search, Summarize(res, err))
			}

			// After a limit on memory, a later search may well succeed.
			s = NewScenario(t, r.Words, r.Script)
			s.cutFrom, s.cutTo, s.cutBy = i+1, i+1, kind
			if res, err = s.Reach(); err == nil && res.Verdict == checker.Safe && known.Verdict == checker.Unsafe {
				t.Errorf("after the limit %q in %s alone: got %s", kind, search, Summarize(res, err))
			}
		}
	}
}
