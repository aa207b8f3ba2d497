package verdict

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// The tests of cells build results by hand, so that a decision is tested without a search.

const (
	staleWrite = "no-stale-write"  // loses data
	twoGrants  = "grant-exclusion" // a lesser harm
	ownRule    = "balance"         // an invariant of the user's
)

func holds(name string) checker.PropertyResult {
	return checker.PropertyResult{Name: name, Kind: "invariant", Decision: checker.Holds}
}

func violated(name string) checker.PropertyResult {
	return checker.PropertyResult{Name: name, Kind: "invariant", Decision: checker.Violated, Depth: 3, Trace: &checker.Trace{}}
}

func undecided(name string) checker.PropertyResult {
	return checker.PropertyResult{Name: name, Kind: "invariant", Decision: checker.Undecided}
}

func unproved(name string) checker.PropertyResult {
	p := undecided(name)
	p.Unproved = true
	return p
}

func ofKind(kind string, p checker.PropertyResult) checker.PropertyResult {
	p.Kind = kind
	return p
}

// resultOf returns a check with these properties, the most severe first. If one is undecided, the
// search has reached its limit on states.
func resultOf(properties ...checker.PropertyResult) *report.Compared {
	res := &checker.Result{Verdict: checker.Safe, Properties: properties}
	some := func(decision checker.Decision) bool {
		return slices.ContainsFunc(properties, func(p checker.PropertyResult) bool { return p.Decision == decision })
	}
	if some(checker.Undecided) {
		res.Verdict = checker.Incomplete
		res.Limit = &checker.Limit{Kind: checker.LimitStates}
	}
	if some(checker.Violated) {
		res.Verdict = checker.Unsafe
	}
	return &report.Compared{Report: &report.Report{Result: res}}
}

func safeResult() *report.Compared       { return resultOf(holds(staleWrite), holds(twoGrants)) }
func lostData() *report.Compared         { return resultOf(violated(staleWrite), undecided(twoGrants)) }
func lesserHarm() *report.Compared       { return resultOf(holds(staleWrite), violated(twoGrants)) }
func undecidedHarm() *report.Compared    { return resultOf(undecided(staleWrite), violated(twoGrants)) }
func incompleteResult() *report.Compared { return resultOf(undecided(staleWrite)) }
func noResult() *report.Compared         { return &report.Compared{Skipped: "interrupted before it"} }

func interrupted(result *report.Compared) *report.Compared {
	result.Report.Result.Limit = &checker.Limit{Kind: checker.LimitInterrupt}
	return result
}

func inZones(result *report.Compared) *report.Compared {
	result.Report.Result.Zones = 1
	return result
}

// modelWith returns a model with these kinds of fault. Only its property "ranked" has a severity.
func modelWith(faults ...string) *plan.Target {
	text := "var n: 0..1;\nstartstate begin n := 0; end;\n"
	for _, kind := range faults {
		text += "--! fault " + kind + "\nrule \"" + kind + "\" n = 0 ==> begin n := 1; end;\n"
	}
	text += "invariant \"" + staleWrite + "\" n < 2;\n--! severity 1\ninvariant \"ranked\" n >= 0;\n"
	return plan.FromText("cell.murphi", text)
}

// cellOf returns a cell whose harm is wanted.
func cellOf(faults string, result *report.Compared, subsets ...*Cell) *Cell {
	result.Name = faults
	result.Command = "--faults " + faults
	c := &Cell{Demand: Demand{Extent: WorstHarm}, Faults: faults, Result: result, Target: modelWith("pause"), Subsets: subsets}
	return c
}

func TestEachStageSeesTheResultsOfTheOneBefore(t *testing.T) {
	for want, untimed := range map[int]*report.Compared{1: resultOf(holds(staleWrite)), 2: incompleteResult()} {
		c := cellOf("pause", undecidedHarm())
		c.Target = library(t, "ttl-fencing")
		c.Request = request.Request{Faults: "pause", Pause: "5s", Timed: true}
		answers := []*report.Compared{untimed, resultOf(holds(staleWrite))}
		wasSettled, ran := c.IsSettled(), 0
		err := Pursue([]*Cell{c}, func(searches []FollowUp) error {
			for _, search := range searches {
				search.Record(answers[ran])
				ran++
			}
			return nil
		})
		if err != nil || ran != want || wasSettled || !c.IsSettled() {
			t.Errorf("got %d searches, want %d; settled before: %t, after: %t; %v", ran, want, wasSettled, c.IsSettled(), err)
		}
	}
}

func TestPursueEndsAtAnError(t *testing.T) {
	broken := errors.New("the disk is full")
	if err := Pursue(nil, func([]FollowUp) error { return broken }); !errors.Is(err, broken) {
		t.Errorf("got %v", err)
	}
}

func TestWhyASearchEnded(t *testing.T) {
	plainTokens := func(result *report.Compared) *report.Compared {
		result.Report.Result.PlainTypes = []string{"token"}
		return result
	}
	for i, c := range []struct {
		result *report.Compared
		early  bool
		why    string
	}{
		{safeResult(), false, "the search ended early"},
		{noResult(), true, "interrupted before it"},
		{incompleteResult(), true, "the limit on states"},
		{plainTokens(incompleteResult()), true, "only small tokens could be tried"},
		{plainTokens(interrupted(incompleteResult())), true, "interrupt"},
	} {
		if early, why := endedEarly(c.result), whyEnded(c.result); early != c.early || !strings.Contains(why, c.why) {
			t.Errorf("case %d: got %t and %q", i, early, why)
		}
	}
}

func TestPausesOfAnyLengthCoverAnyLease(t *testing.T) {
	const drift = "--drift 1% is not modelled"
	pauses := modelWith("pause", "crash")
	neverPaused := safeResult()
	neverPaused.Report.Qualifier.Mark = "?"
	ofBaseline := incompleteResult()
	ofBaseline.Wanted.Baseline = true
	for name, tt := range map[string]struct {
		lock        *plan.Target
		unmodelled  string
		own, paused *report.Compared // paused is nil if there is no such search
		covers      bool
	}{
		"it withstands them":  {pauses, drift, safeResult(), safeResult(), true},
		"its data does":       {pauses, drift, lesserHarm(), resultOf(holds(staleWrite)), true},
		"none of them occurs": {pauses, drift, safeResult(), neverPaused, false},
		"they break it":       {pauses, drift, safeResult(), lostData(), false},
		"they are undecided":  {pauses, drift, safeResult(), incompleteResult(), false},
		"so in a baseline":    {pauses, drift, safeResult(), ofBaseline, false},
		"it claims nothing":   {pauses, drift, lostData(), nil, false},
		"it lacks no setting": {pauses, "", safeResult(), nil, false},
		"it has no pause":     {modelWith("crash"), drift, safeResult(), nil, false},
		"it is in Go":         {nil, drift, safeResult(), nil, false},
		"it has no result":    {pauses, drift, noResult(), nil, false},
	} {
		c := cellOf("pause=1,crash=1", tt.own)
		c.Target, c.Unmodelled = tt.lock, tt.unmodelled
		if tt.own.Report != nil {
			tt.own.Report.Config.Faults = []report.Fault{{Kind: "pause"}, {Kind: "crash"}}
		}
		searches := c.searchAnyLease()
		if (len(searches) == 1) != (tt.paused != nil) {
			t.Fatalf("%s: %d searches", name, len(searches))
		}
		for _, search := range searches {
			req := search.Request
			if req.Faults != "pause,crash" || (req.Properties == nil) == c.isUnsafe() {
				t.Errorf("%s: the search has --faults %s and --property %q", name, req.Faults, req.Properties)
			}
			search.Record(tt.paused)
		}
		if c.CoversAnyLease != tt.covers || (c.Result.Pending != "") != (tt.paused == ofBaseline) {
			t.Errorf("%s: got %t and %q", name, c.CoversAnyLease, c.Result.Pending)
		}
	}
}

func library(t *testing.T, name string) *plan.Target {
	t.Helper()
	target, err := plan.Library(name)
	if err != nil {
		t.Fatal(err)
	}
	return target
}
