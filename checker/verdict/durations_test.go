package verdict_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/durations"
)

func TestGivenDurations(t *testing.T) {
	given := []option{givenDurations}
	fenced := []option{givenDurations, worstTiming}
	noTimedForm := func(s *scenario) { s.lacksTimedForm = true }
	checkRules(t, []rule{
		{"none are given", nil, script{"own": "HHH"}, "own", "SAFE HHH"},
		{"the own search fails", given, script{"own": "error"}, "own", "error"},
		{"the own search covers them", []option{givenDurations, coveredDurations}, script{"own": "HHH"}, "own", "SAFE HHH"},
		{"no property is timed", []option{givenDurations, noTimedForm}, script{"own": "--HH"}, "own", "SAFE HH"},
		{"data is lost already", given, script{"own": "VHH"}, "own", "UNSAFE VHH"},
		{"a quick search confirms", given, script{"own": "HHH", "timed": "HH-"}, "own, timed@20000", "SAFE HHH"},
		{"a quick search overturns", given, script{"own": "HHH", "timed": "VH-"}, "own, timed@20000", "UNSAFE VH"},
		{"they worsen a lesser harm", given, script{"own": "HVH", "timed": "VV-"}, "own, timed@20000", "UNSAFE VV"},
		{"the worst timing is safe", fenced, script{"own": "HHH", "worst": "HHH"}, "own, worst@14000", "SAFE HHH"},
		{"a violation in the worst timing proves nothing", fenced,
			script{"own": "HHH", "worst": "V?? budget", "timed": "HH-"}, "own, worst@14000, timed@20000", "SAFE HHH"},
		{"the worst timing is searched again in full", fenced,
			script{"own": "HHH", "worst": "??? states|HHH", "timed": "??- states"}, "own, worst@14000, timed@20000, worst", "SAFE HHH"},
		{"a full search confirms", given, script{"own": "HHH", "timed": "??- states|HH-"}, "own, timed@20000, timed", "SAFE HHH"},
		{"a full search overturns", given, script{"own": "HHH", "timed": "??- states|VH-"}, "own, timed@20000, timed", "UNSAFE VH"},
		{"a full search reaches the user's limit", []option{givenDurations, maxStates(50_000)},
			script{"own": "HHH", "timed": "??- states"}, "own@50000, timed@20000, timed@50000", "INCOMPLETE ??H states"},
		{"the quick search reaches the user's limit", []option{givenDurations, maxStates(5000)},
			script{"own": "HHH", "timed": "??- states"}, "own@5000, timed@5000", "INCOMPLETE ??H states"},
		{"a partial search of the worst timing confirms only what holds", fenced,
			script{"own": "HHH", "worst": "HV?", "timed": "HH-"}, "own, worst@14000, timed@20000", "SAFE HHH"},
		{"the worst timing adds nothing to a timed violation", fenced,
			script{"own": "HHH", "worst": "??? states", "timed": "?V- states|HV-"}, "own, worst@14000, timed@20000, timed", "UNSAFE HV"},
		{"its search has a bug", fenced, script{"own": "HHH", "worst": "bug"}, "own, worst@14000", "error"},
		{"the model refuses it", fenced, script{"own": "HHH", "worst": "error", "timed": "HH-"}, "own, worst@14000, timed@20000", "SAFE HHH"},
		{"the tokens are broken", given, script{"own": "?V? tokens"}, "own", "UNSAFE ?V? tokens"},
		{"the model refuses them", []option{givenDurations, func(s *scenario) { s.refusesTiming = true }},
			script{"own": "HHH"}, "own", "INCOMPLETE ??H undecided"},
		{"the timed search fails", given, script{"own": "HHH", "timed": "error"}, "own, timed@20000", "INCOMPLETE ??H undecided"},
		{"the timed search has a bug", given, script{"own": "HHH", "timed": "bug"}, "own, timed@20000", "error"},
		{"a gate relies on a property beside lost data", []option{givenDurations, mustHold(grantedTwice)},
			script{"own": "VHH", "timed": "VV-"}, "own, timed@20000", "UNSAFE VV"},
	})
}

func TestDefaultDurations(t *testing.T) {
	defaults := []option{defaultDurations, twoFaults}
	large := func(crash, full string) script {
		return script{"own": "HHH", "timed": "??- states|" + full, "timed/none": "HH-", "timed/pause": "HH-", "timed/crash": crash}
	}
	const alone = "own, timed@20000, timed/none@20000, timed/pause@20000, timed/crash@20000"
	checkRules(t, []rule{
		{"they are confirmed", []option{defaultDurations, worstTiming}, script{"own": "HHH", "timed": "HH-"}, "own, timed@20000", "SAFE HHH"},
		{"they break the lock", defaults, script{"own": "HHH", "timed": "VH-"}, "own, timed@20000", "UNSAFE VH"},
		{"a large search gives up", defaults, large("HH-", ""), alone, "SAFE HHH, durations untested"},
		{"one fault makes them suspect", defaults, large("V?- budget", "VH-"), alone + ", timed", "UNSAFE VH"},
		{"suspect ones are never excused", defaults, large("V?- budget", "??- states"), alone + ", timed", "INCOMPLETE ??H states"},
		{"the model refuses one fault", defaults, large("error", ""), alone, "SAFE HHH, durations untested"},
		{"a limit below the budget is the user's", []option{defaultDurations, maxStates(19_999)},
			large("HH-", ""), "own@19999, timed@19999", "INCOMPLETE ??H states"},
		{"one that equals it changes nothing", []option{defaultDurations, twoFaults, maxStates(20_000)}, large("HH-", ""),
			strings.Replace(alone, "own", "own@20000", 1), "SAFE HHH, durations untested"},
		{"the user allows a longer search", []option{defaultDurations, twoFaults, maxStates(50_000)}, large("HH-", "??- states"),
			strings.Replace(alone, "own", "own@50000", 1) + ", timed@50000", "SAFE HHH, durations untested"},
	})
}

func TestFurtherSearchesHaveSettingsOfTheirOwn(t *testing.T) {
	s := rule{options: []option{givenDurations, worstTiming, mustHold(grantedTwice)},
		script: script{"own": "HHH", "worst": "??? states", "timed": "??- states|HH-"}}.scenario(t)
	s.settings.Limits = request.Limits{Strict: true, RunDir: "run", Resume: true, AllShortest: true, Next: 1}
	if _, err := s.reach(); err != nil {
		t.Fatal(err)
	}

	want := map[string]plan.Settings{
		"own":   s.settings,
		"worst": {Limits: request.Limits{First: true, Headline: true}, NoTraces: true},
		"timed": {Limits: request.Limits{Quick: true}, Task: "--timing bounded", Awaited: []string{lostData, grantedTwice}},
	}
	if !reflect.DeepEqual(s.received, want) {
		t.Errorf("got %+v", s.received)
	}
}

func TestFurtherSearchesGetPastAKnownViolation(t *testing.T) {
	for own, isUnsafe := range map[string]bool{"HHH": false, "HVH": true} {
		outcomes := script{"own": own, "worst": "??? states", "timed": "??- states", "timed/none": "HH-"}
		given := rule{options: []option{givenDurations, worstTiming, quick}, script: outcomes}.scenario(t)
		given.mustReach()
		worst, timed := given.received["worst"], given.received["timed"]
		if worst.First == isUnsafe || worst.Sliced != isUnsafe || slices.Contains(timed.Awaited, lostData) != isUnsafe {
			t.Errorf("after %s: got %+v", own, given.received)
		}

		defaults := rule{options: []option{defaultDurations}, script: outcomes}.scenario(t)
		defaults.mustReach()
		if faultless, searched := defaults.received["timed/none"]; !searched || faultless.First == isUnsafe {
			t.Errorf("after %s: got %+v", own, defaults.received)
		}
	}
}

func TestInterruptionSurvivesALaterSearch(t *testing.T) {
	s := rule{options: []option{givenDurations, worstTiming},
		script: script{"own": "HHH", "worst": "??? states|??? memory", "timed": "??- states"}}.scenario(t)
	s.settings.MaxStates = 5000
	if res, err := s.reach(); err != nil || !res.CutShort() {
		t.Errorf("a cache would keep %s", summarize(res, err))
	}
}

func TestAdviceKeepsItsBudget(t *testing.T) {
	for _, r := range []rule{
		{"given durations stay undecided", []option{givenDurations, worstTiming},
			script{"worst": "??? states", "timed": "??- states"}, "worst@14000, timed@20000, worst@200000", "INCOMPLETE ??H states"},
		{"defaults are excused as in a check", []option{defaultDurations},
			script{"timed": "??- states", "timed/none": "HH-"}, "timed@20000, timed/none@20000", "SAFE HHH, durations untested"},
		{"suspect defaults are not", []option{defaultDurations},
			script{"timed": "??- states", "timed/none": "VH-"}, "timed@20000, timed/none@20000", "INCOMPLETE ??H states"},
	} {
		s := r.scenario(t)
		evidence, err := durations.HoldAdvice(t.Context(), s.newCheck("", s.check), parseOutcome("HHH", false), s.settings)
		res, _ := report.Decide(evidence)
		if got, searches := summarize(res, err), strings.Join(s.searches, ", "); got != r.want || searches != r.searches {
			t.Errorf("%s: got %q after %q", r.name, got, searches)
		}
	}
}

func TestOnlyACompleteSearchIsQuicklySafe(t *testing.T) {
	for outcome, want := range map[string]bool{"HH-": true, "HV-": false, "??- " + checker.LimitStates: false, "error": false} {
		s := rule{script: script{"own": outcome}}.scenario(t)
		if got := durations.IsQuicklySafe(t.Context(), s.newCheck("", s.check), request.Limits{}); got != want || s.searches[0] != "own@20000" {
			t.Errorf("%s: got %t after %v", outcome, got, s.searches)
		}
	}
}
