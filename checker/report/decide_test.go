package report_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
)

// The marks of undecided, holds and violated.
const marks = "?+-"

// outcome returns a result with one mark for each of a property about data, a lesser one and liveness.
func outcome(decisions string) *checker.Result {
	res := &checker.Result{Verdict: checker.Safe, Properties: []checker.PropertyResult{
		{Name: "no-stale-write", Kind: "invariant"}, {Name: "applied-in-order", Kind: "invariant"}, {Name: "recoverable", Kind: "liveness"},
	}[:len(decisions)]}
	for i, mark := range decisions {
		res.Properties[i].Decision = checker.Decision(strings.IndexRune(marks, mark))
	}
	if strings.Contains(decisions, "?") {
		res.Verdict = checker.Incomplete
		res.Limit = &checker.Limit{Kind: checker.LimitTime}
	}
	if strings.Contains(decisions, "-") {
		res.Verdict = checker.Unsafe
	}
	return res
}

func TestDecide(t *testing.T) {
	type findings = []report.Finding
	timed := func(decisions string, runs report.Runs) report.Finding {
		return report.Finding{Result: outcome(decisions), OfDurations: true, Runs: runs}
	}
	related := func(decisions string, runs report.Runs) report.Finding {
		return report.Finding{Result: outcome(decisions), Runs: runs}
	}
	gaveUp := report.Finding{Result: outcome("??"), OfDurations: true, GaveUp: true}
	longer := related("-??", report.FewerRuns)
	longer.Result.Properties[0].Depth = 9
	const same, fewer, more = report.SameRuns, report.FewerRuns, report.MoreRuns

	for _, c := range []struct {
		name    string
		own     string
		need    report.Need
		further findings
		want    string
		source  int
		awaits  bool
	}{
		{"nothing else is needed", "+++", report.NotNeeded, nil, "safe +++", -1, false},
		{"its own search ended early", "???", report.Required, nil, "incomplete ???", -1, false},
		{"a needed search is missing", "+++", report.Required, nil, "incomplete ??+", -1, true},
		{"it did not run", "+++", report.Required, findings{{OfDurations: true}}, "incomplete ??+", -1, true},
		{"it ended early", "+++", report.Required, findings{timed("??", same)}, "incomplete ??+", -1, true},
		{"it may not give up", "+++", report.Required, findings{gaveUp}, "incomplete ??+", -1, true},
		{"it may give up", "+++", report.BestEffort, findings{gaveUp}, "safe +++", -1, false},
		{"but not be interrupted", "+++", report.BestEffort, findings{timed("??", same)}, "incomplete ??+", -1, true},
		{"the durations confirm it", "+++", report.Required, findings{timed("??", same), timed("++", same)}, "safe +++", -1, false},
		{"they lack an untimed property", "+++", report.Required, findings{timed("+", same)}, "safe +++", -1, false},
		{"they show only a still lesser harm", "+-+", report.Required, findings{timed("+-", same)}, "unsafe +-+", -1, false},
		{"they refute it", "+++", report.Required, findings{timed("-?", same)}, "unsafe -?", 0, false},
		{"they show a lesser harm", "+++", report.Required, findings{timed("?-", same)}, "unsafe ?-", 0, true},
		{"and then spare the data", "+++", report.Required, findings{timed("?-", same), timed("+-", same)}, "unsafe +-", 1, false},
		{"more runs are safe", "+++", report.Required, findings{timed("++", more)}, "safe +++", -1, false},
		{"more runs are unsafe", "+++", report.Required, findings{timed("-+", more)}, "incomplete ?++", -1, true},
		{"fewer runs are safe", "+++", report.Required, findings{timed("++", fewer)}, "incomplete ??+", -1, true},
		{"an untimed search is no substitute", "+++", report.Required, findings{related("++", same)}, "incomplete ??+", -1, true},
		{"lost data needs no durations", "-++", report.Required, nil, "unsafe -++", -1, false},
		{"safe data does", "+-+", report.Required, findings{timed("?-", same)}, "unsafe ?-+", -1, true},
		{"and they may lose it", "+-+", report.Required, findings{timed("--", same)}, "unsafe --", 0, false},
		{"one fault loses data", "?-?", report.NotNeeded, findings{longer, related("-??", fewer), longer}, "unsafe -??", 1, false},
		{"one fault does not", "?-?", report.NotNeeded, findings{related("+++", fewer)}, "unsafe ?-?", -1, false},
		{"nor does it spare the data", "??-", report.NotNeeded, findings{related("+--", fewer)}, "unsafe ?--", 0, false},
		{"unless all faults do", "+?-", report.NotNeeded, findings{related("+--", fewer)}, "unsafe +--", 0, false},
		{"which needs the durations", "+?-", report.Required, findings{related("+--", fewer)}, "unsafe ?--", 0, true},
		{"fewer timed runs do not spare it", "+++", report.Required, findings{timed("+-", fewer)}, "unsafe ?-", 0, true},
		{"a second search spares the data", "?-?", report.NotNeeded, findings{related("+", same)}, "unsafe +-?", -1, false},
		{"which then needs the durations", "?-?", report.Required, findings{related("+", same)}, "unsafe ?-?", -1, true},
		{"and they confirm it", "?-?", report.Required, findings{related("+", same), timed("+-", same)}, "unsafe +-?", -1, false},
		{"so does a worse one that spares it", "??-", report.Required, findings{related("+--", same)}, "unsafe ?--", 0, true},
	} {
		e := report.Evidence{Own: outcome(c.own), Durations: c.need, Further: c.further}
		res, source := report.Decide(e)
		got := res.Verdict.String() + " "
		for _, p := range res.Properties {
			got += string(marks[p.Decision])
		}

		if got != c.want || source != c.source || e.AwaitsDurations() != c.awaits {
			t.Errorf("%s: got %s from %d, awaiting %t; want %s from %d", c.name, got, source, e.AwaitsDurations(), c.want, c.source)
		}
		if strings.Contains(got, "?") && res.Limit == nil {
			t.Errorf("%s: nothing says why it is undecided", c.name)
		}
		if !reflect.DeepEqual(e.Own, outcome(c.own)) {
			t.Errorf("%s: the evidence has changed", c.name)
		}
	}
}

func TestWordsSpellTheCheckersConstants(t *testing.T) {
	for word, constant := range map[string]fmt.Stringer{
		words.Safe: checker.Safe, words.Unsafe: checker.Unsafe, words.Incomplete: checker.Incomplete,
		words.Holds: checker.Holds, words.Violated: checker.Violated, words.Undecided: checker.Undecided,
	} {
		if word != constant.String() {
			t.Errorf("%q is not %q", word, constant)
		}
	}
}

func TestNoEvidenceIsIncomplete(t *testing.T) {
	if res, _ := report.Decide(report.Evidence{}); res.Verdict != checker.Incomplete {
		t.Errorf("got %s", res.Verdict)
	}
}

// A step that fails ends its run, so what holds beside it shows nothing.
func TestRunTimeErrorDecidesNoHarm(t *testing.T) {
	if e := report.Classify(result(report.RunTimeError), []string{"no-lost-write"}); e.Outcome != report.NotDecided {
		t.Errorf("got %s", e.Outcome)
	}
}

// Beside lost data, a lesser property needs the durations only if a gate relies on it.
func TestPropertyThatMustHoldNeedsTheDurations(t *testing.T) {
	for timed, want := range map[string]checker.Decision{"-+": checker.Holds, "--": checker.Violated, "-?": checker.Undecided} {
		res, _ := report.Decide(report.Evidence{
			Own:       outcome("-++"),
			Durations: report.Required,
			MustHold:  []string{"applied-in-order"},
			Further:   []report.Finding{{Result: outcome(timed), OfDurations: true}},
		})
		if got := res.Properties[1].Decision; got != want {
			t.Errorf("after the timed result %s: got %s, want %s", timed, got, want)
		}
	}
}

// The kind of harm comes before the order of the request's properties, which here is the reverse.
func TestMostSevereViolationIsShown(t *testing.T) {
	listed := []string{"grant-exclusion", "applied-in-order", "mine", "mine-too", "no-stale-write", "no-lost-write", "gated", "gated-too"}
	ascending := []string{"applied-in-order", "grant-exclusion", "mine-too", "mine", "no-lost-write", "no-stale-write", "gated-too", "gated"}
	violating := func(violated string) *checker.Result {
		res := &checker.Result{Verdict: checker.Unsafe}
		for _, name := range listed {
			res.Properties = append(res.Properties, checker.PropertyResult{Name: name, Kind: "invariant"})
		}
		res.Properties[slices.Index(listed, violated)].Decision = checker.Violated
		return res
	}

	for i, own := range ascending {
		for j, further := range ascending {
			_, source := report.Decide(report.Evidence{
				MustHold: []string{"gated", "gated-too"},
				Own:      violating(own),
				Further:  []report.Finding{{Result: violating(further)}},
			})
			if (source == 0) != (j > i) {
				t.Errorf("%s, and then %s: got the source %d", own, further, source)
			}
		}
	}
}

func TestResultSaysHowItsDurationsWereChecked(t *testing.T) {
	for _, c := range []struct {
		timed report.Finding
		want  any
	}{
		{report.Finding{Result: outcome("++")}, checker.DurationsChecked},
		{report.Finding{Result: outcome("++"), Runs: report.MoreRuns}, checker.DurationsCovered},
		{report.Finding{Result: outcome("??"), GaveUp: true}, checker.DurationsUntested},
		{report.Finding{Result: outcome("??")}, checker.DurationsUndecided},
	} {
		c.timed.OfDurations = true
		res, _ := report.Decide(report.Evidence{Own: outcome("++"), Durations: report.BestEffort, Further: []report.Finding{c.timed}})
		if res.Durations != c.want || res.Limit != nil && res.Limit.Kind != checker.LimitTime {
			t.Errorf("got %v with the limit %v, want %v", res.Durations, res.Limit, c.want)
		}
	}
}

func TestPartlyUndecidedDataNeedsNoDurations(t *testing.T) {
	own := reportWith("+no-stale-write; ?no-lost-write; -grant-exclusion").Result
	if (report.Evidence{Own: own, Durations: report.Required}).AwaitsDurations() {
		t.Error("it promises that the data is safe")
	}
}

func TestInterruptionAfterTheWorstFindingIsKept(t *testing.T) {
	for _, kind := range []string{checker.LimitInterrupt, checker.LimitBudget} {
		worst, last := outcome("-?"), outcome("??")
		worst.Limit.Kind, last.Limit.Kind = checker.LimitBudget, kind
		res, _ := report.Decide(report.Evidence{Own: outcome("?-"), Further: []report.Finding{{Result: worst}, {Result: last}}})
		if res.Limit.Kind != kind {
			t.Errorf("got %s, want %s", res.Limit.Kind, kind)
		}
	}
}

func TestWitnessIsTheShortestViolationOfTheProperty(t *testing.T) {
	violating := func(name string, steps int) *report.Report {
		violation := checker.PropertyResult{Name: name, Decision: checker.Violated, Depth: steps, Trace: new(checker.Trace)}
		return &report.Report{Result: &checker.Result{Verdict: checker.Unsafe, Properties: []checker.PropertyResult{violation}}}
	}
	safe := &report.Report{Result: outcome("++")}
	subsets := []*report.Report{nil, safe, violating("a", 9), violating("b", 2), violating("a", 5)}
	for property, want := range map[string]int{"a": 4, "b": 3, "c": -1} {
		if got := report.Witness(property, subsets); got != want {
			t.Errorf("%s: got %d, want %d", property, got, want)
		}
	}
}
