package verdict

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
)

// planWith returns a plan that checks these properties, and has no fault.
func planWith(t *testing.T, properties ...string) *plan.Plan {
	t.Helper()
	p, err := modelWith("pause").Plan(request.Request{Faults: "none"})
	if err != nil {
		t.Fatal(err)
	}
	p.Properties = properties
	return p
}

func searchOf(properties ...checker.PropertyResult) *checker.Result {
	return resultOf(properties...).Report.Result
}

func TestGapsStayOnlyBesideAFindingThatAGateMayAccept(t *testing.T) {
	for name, c := range map[string]struct {
		found     finding
		keepsGaps bool
	}{
		"nothing":                  {finding{}, true},
		"a lesser harm":            {finding{hidden: searchOf(violated(twoGrants))}, true},
		"lost data":                {finding{hidden: searchOf(violated(staleWrite))}, false},
		"a write without the lock": {finding{hidden: searchOf(ofKind("assert", violated(words.WriteWithoutLock)))}, false},
		"a signal":                 {finding{stopped: &checker.Limit{Kind: checker.LimitInterrupt}}, false},
	} {
		d := c.found.addTo(draft{res: safeResult().Report.Result, gaps: []checker.Gap{{Kind: checker.GapConfig}}})
		if (d.gaps != nil) != c.keepsGaps {
			t.Errorf("%s: the gaps are %v", name, d.gaps)
		}
	}
}

func TestPromiseBesideALesserHarm(t *testing.T) {
	for _, c := range []struct {
		data       checker.PropertyResult
		words      string
		isPromised bool
	}{
		{holds(staleWrite), "library cell", true},
		{violated(staleWrite), "gate", false},

		{undecided(staleWrite), "", true},
		{undecided(staleWrite), "library gate", true},
		{undecided(staleWrite), "library", false},
		{undecided(staleWrite), "gate cell", false}, // a further check of the cell decides it

		// No further check follows a proof that has failed.
		{unproved(staleWrite), "library gate cell", true},
		{unproved(staleWrite), "library", true},
	} {
		p := planWith(t, staleWrite, twoGrants)
		p.Library = strings.Contains(c.words, "library")
		p.Request.MustKeepData = strings.Contains(c.words, "gate")
		request.SetCell(&p.Request, strings.Contains(c.words, "cell"))

		open, isMade := promiseOf(p, searchOf(c.data, violated(twoGrants)))
		if isMade != c.isPromised || open.all || slices.Contains(open.properties, staleWrite) != c.isPromised {
			t.Errorf("%+v, %s: got %+v", c.data, c.words, open)
		}
	}
}

func TestOnlyADefaultCheckCountsThePropertiesThatAVariantAdds(t *testing.T) {
	for name, c := range map[string]struct {
		open    promise
		request request.Request
		want    []string
	}{
		"a SAFE":            {promise{all: true}, request.Request{}, nil},
		"chosen properties": {promise{all: true}, request.Request{Properties: []string{staleWrite, twoGrants}}, []string{staleWrite, twoGrants}},
		"a proof":           {promise{all: true}, request.Request{Prove: true}, []string{staleWrite, twoGrants}},
		"a lesser harm":     {promise{properties: []string{staleWrite}}, request.Request{}, []string{staleWrite}},
	} {
		p := planWith(t, staleWrite, twoGrants)
		p.Request = c.request
		if got := (variant{}).forPromise(p, c.open); !slices.Equal(got.wanted, c.want) || got.anyAssertion != c.open.all {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func TestVariantShowsItsMostSevereViolation(t *testing.T) {
	bySeverity := []checker.PropertyResult{
		violated(staleWrite),
		ofKind("assert", violated(words.WriteWithoutLock)),
		violated(ownRule),
		violated(twoGrants),
		ofKind("liveness", violated(words.Recoverable)),
	}
	p := planWith(t, words.Recoverable, twoGrants, ownRule, staleWrite) // the model's order only breaks ties
	for i, worse := range bySeverity {
		for _, lesser := range bySeverity[i+1:] {
			for _, res := range []*checker.Result{searchOf(worse, lesser), searchOf(lesser, worse)} {
				if got := (variant{anyAssertion: true}).firstViolated(plan.Answer{Result: res, Plan: p}); got != worse.Name {
					t.Errorf("of %s and %s, it shows %s", worse.Name, lesser.Name, got)
				}
			}
		}
	}
}

func TestSearchThatNeverFinishedCoversNoFaultAlone(t *testing.T) {
	faultless := planWith(t)
	paused, err := faultless.With(plan.Change{Faults: "pause"})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		whole    *plan.Plan
		complete []string
		want     bool
	}{{faultless, nil, false}, {paused, nil, false}, {paused, []string{"none"}, false}, {paused, []string{"none", "pause"}, true}} {
		if got := shortfallOf(c.whole, "3 clients", c.complete).EachAlone; got != c.want {
			t.Errorf("with %v, after %v: got %t", c.whole.Settings.Faults, c.complete, got)
		}
	}
}

func TestRunThatEndsInAFailedStepIsNoStuckRun(t *testing.T) {
	for _, c := range []struct {
		recovery, other checker.PropertyResult
		want            bool
	}{
		{violated(words.Recoverable), ofKind("assert", holds(ownRule)), true},
		{violated(words.Recoverable), violated(ownRule), true},
		{violated(words.Recoverable), ofKind("assert", violated(ownRule)), false},
		{violated(words.Recoverable), ofKind("run-time", violated(report.RunTimeError)), false},
		{holds(words.Recoverable), violated(ownRule), false},
	} {
		if i, got := onlyStuck(plan.Answer{Result: searchOf(c.other, c.recovery)}); got != c.want || i != 1 {
			t.Errorf("%+v: got %t at %d", c, got, i)
		}
	}
}

func TestRecordNeedsAResult(t *testing.T) {
	final := finish(lesserHarm().Report, []checker.Gap{{Kind: checker.GapJobTime}})
	whole, err := json.Marshal(final.Record(nil))
	if err != nil {
		t.Fatal(err)
	}

	var record Record
	if err := json.Unmarshal(whole, &record); err != nil {
		t.Fatal(err)
	}
	if res := record.Result(); fmt.Sprint(res.Violated(), len(res.Gaps)) != "["+twoGrants+"] 1" {
		t.Errorf("got %+v", res)
	}
	for _, corrupt := range []string{`{}`, `{"Searched": {}, "Gaps": 7}`} {
		if json.Unmarshal([]byte(corrupt), new(Record)) == nil {
			t.Errorf("%s is a record", corrupt)
		}
	}
}
