package durations_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/durations"
	"lockcheck/checker/verify/plantest"
)

type script = plantest.Script

func TestGivenDurations(t *testing.T) {
	const given = "given-durations"
	const fenced = "given-durations worst-timing"
	plantest.CheckRules(t, []plantest.Rule{
		{"none are given", "", script{"own": "HHH"}, "own", "SAFE HHH"},
		{"the own search fails", given, script{"own": "error"}, "own", "error"},
		{"the own search covers them", "given-durations covered-durations", script{"own": "HHH"}, "own", "SAFE HHH"},
		{"no property is timed", "given-durations property=recoverable", script{"own": "--HH"}, "own", "SAFE HH"},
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
		{"a full search reaches the user's limit", "given-durations max-states=50000",
			script{"own": "HHH", "timed": "??- states"}, "own@50000, timed@20000, timed@50000", "INCOMPLETE ??H states"},
		{"the quick search reaches the user's limit", "given-durations max-states=5000",
			script{"own": "HHH", "timed": "??- states"}, "own@5000, timed@5000", "INCOMPLETE ??H states"},
		{"a partial search of the worst timing confirms only what holds", fenced,
			script{"own": "HHH", "worst": "HV?", "timed": "HH-"}, "own, worst@14000, timed@20000", "SAFE HHH"},
		{"the worst timing adds nothing to a timed violation", fenced,
			script{"own": "HHH", "worst": "??? states", "timed": "?V- states|HV-"}, "own, worst@14000, timed@20000, timed", "UNSAFE HV"},
		{"its search has a bug", fenced, script{"own": "HHH", "worst": "bug"}, "own, worst@14000", "error"},
		{"the model refuses it", fenced, script{"own": "HHH", "worst": "error", "timed": "HH-"}, "own, worst@14000, timed@20000", "SAFE HHH"},
		{"the tokens are broken", given, script{"own": "?V? tokens"}, "own", "UNSAFE ?V? tokens"},
		{"the model refuses them", "given-durations refuses-timing",
			script{"own": "HHH"}, "own", "INCOMPLETE ??H undecided"},
		{"the timed search fails", given, script{"own": "HHH", "timed": "error"}, "own, timed@20000", "INCOMPLETE ??H undecided"},
		{"the timed search has a bug", given, script{"own": "HHH", "timed": "bug"}, "own, timed@20000", "error"},
		{"a gate relies on a property beside lost data", "given-durations must-hold=grant-exclusion",
			script{"own": "VHH", "timed": "VV-"}, "own, timed@20000", "UNSAFE VV"},
	})
}

func TestDefaultDurations(t *testing.T) {
	const defaults = "default-durations two-faults"
	large := func(crash, full string) script {
		return script{"own": "HHH", "timed": "??- states|" + full, "timed/none": "HH-", "timed/pause": "HH-", "timed/crash": crash, "timed/crash=1": "HH-"}
	}
	const alone = "own, timed@20000, timed/none@20000, timed/pause@20000, timed/crash@20000"
	plantest.CheckRules(t, []plantest.Rule{
		{"they are confirmed", "default-durations worst-timing", script{"own": "HHH", "timed": "HH-"}, "own, timed@20000", "SAFE HHH"},
		{"they break the lock", defaults, script{"own": "HHH", "timed": "VH-"}, "own, timed@20000", "UNSAFE VH"},
		{"a large search gives up", defaults, large("HH-", ""), alone, "SAFE HHH, durations untested"},
		{"one fault loses data", defaults, large("V?- budget", ""), alone, "UNSAFE V? states"},
		{"a lesser harm may hide lost data", defaults, large("?V- budget", "VV-"), alone + ", timed", "UNSAFE VV"},
		{"and stays if that is undecided", defaults + " first-harm", large("?V- budget", "??- states"), alone + ", timed", "UNSAFE ?V states"},
		{"the model refuses one fault", defaults, large("error", ""), alone + ", timed/crash=1@20000", "SAFE HHH, durations untested"},
		{"a limit below the budget is the user's", "default-durations max-states=19999",
			large("HH-", ""), "own@19999, timed@19999", "INCOMPLETE ??H states"},
		{"one that equals it changes nothing", "default-durations two-faults max-states=20000", large("HH-", ""),
			strings.Replace(alone, "own", "own@20000", 1), "SAFE HHH, durations untested"},
		{"the user allows a longer search", "default-durations two-faults max-states=50000", large("HH-", "??- states"),
			strings.Replace(alone, "own", "own@50000", 1) + ", timed@50000", "SAFE HHH, durations untested"},
	})
}

func TestFurtherSearchesHaveSettingsOfTheirOwn(t *testing.T) {
	s := plantest.NewScenario(t, "given-durations worst-timing must-hold=grant-exclusion", script{"own": "HHH", "worst": "??? states", "timed": "??- states|HH-"})
	s.Settings.Limits = request.Limits{Strict: true, RunDir: "run", Resume: true, AllShortest: true, Next: 1}
	if _, err := s.Reach(); err != nil {
		t.Fatal(err)
	}

	want := map[string]plan.Settings{
		"own":   s.Settings,
		"worst": {Limits: request.Limits{First: true, Headline: true}, NoTraces: true},
		"timed": {Limits: request.Limits{Quick: true}, Task: "--timing bounded", Awaited: []string{plantest.LostData, plantest.GrantedTwice}},
	}
	if !reflect.DeepEqual(s.Received, want) {
		t.Errorf("got %+v", s.Received)
	}
}

func TestFurtherSearchesGetPastAKnownViolation(t *testing.T) {
	for own, isUnsafe := range map[string]bool{"HHH": false, "HVH": true} {
		outcomes := script{"own": own, "worst": "??? states", "timed": "??- states", "timed/none": "HH-", "timed/crash=1": "HH-"}
		given := plantest.NewScenario(t, "given-durations worst-timing quick", outcomes)
		plantest.Must(given.Reach())
		worst, timed := given.Received["worst"], given.Received["timed"]
		if worst.First == isUnsafe || worst.Sliced != isUnsafe || slices.Contains(timed.Awaited, plantest.LostData) != isUnsafe {
			t.Errorf("after %s: got %+v", own, given.Received)
		}

		defaults := plantest.NewScenario(t, "default-durations", outcomes)
		plantest.Must(defaults.Reach())
		if faultless, searched := defaults.Received["timed/none"]; !searched || faultless.First == isUnsafe {
			t.Errorf("after %s: got %+v", own, defaults.Received)
		}
	}
}

func TestInterruptionSurvivesALaterSearch(t *testing.T) {
	s := plantest.NewScenario(t, "given-durations worst-timing", script{"own": "HHH", "worst": "??? states|??? memory", "timed": "??- states"})
	s.Settings.MaxStates = 5000
	if res, err := s.Reach(); err != nil || !res.CutShort() {
		t.Errorf("a cache would keep %s", plantest.Summarize(res, err))
	}
}

func TestAdviceKeepsItsBudget(t *testing.T) {
	for _, r := range []plantest.Rule{
		{"given durations stay undecided", "given-durations worst-timing",
			script{"worst": "??? states", "timed": "??- states"}, "worst@14000, timed@20000, worst@200000", "INCOMPLETE ??H states"},
		{"defaults are excused as in a check", "default-durations",
			script{"timed": "??- states", "timed/none": "HH-", "timed/crash=1": "HH-"},
			"timed@20000, timed/none@20000, timed/crash=1@20000", "SAFE HHH, durations untested"},
		{"a violation without a fault counts", "default-durations",
			script{"timed": "??- states", "timed/none": "VH-"}, "timed@20000, timed/none@20000", "UNSAFE V? states"},
	} {
		s := plantest.NewScenario(t, r.Words, r.Script)
		own := plan.Answer{Result: plantest.ParseOutcome("HHH", false), Plan: s.Plan, Effort: plan.Effort{Budget: budget.Of(1_000_000)}}
		answer := durations.Confirm(s.Context(), own)
		if got := plantest.Summarize(answer.Result, answer.Err); got != r.Want || s.Searches() != r.Searches {
			t.Errorf("%s: got %q after %q", r.Name, got, s.Searches())
		}
	}
}

func TestOnlyACompleteSearchIsQuicklySafe(t *testing.T) {
	for outcome, want := range map[string]bool{"HH-": true, "HV-": false, "??- " + checker.LimitStates: false, "error": false} {
		s := plantest.NewScenario(t, "", script{"own": outcome})
		if got := durations.IsQuicklySafe(s.Context(), s.Plan, request.Limits{}); got != want || s.Searches() != "own@20000" {
			t.Errorf("%s: got %t after %v", outcome, got, s.Searches())
		}
	}
}

func TestProofSaysThatItIgnoresDefaults(t *testing.T) {
	for _, c := range []struct {
		name         string
		words        string
		timed, proof string
		want         int
	}{
		{"they were checked", "any-clients default-durations", "H--", "H--", 3},
		{"their search gave up", "any-clients default-durations", "?-- states", "H--", 3},
		{"the default is larger", "any-clients default-durations default-clients=4", "H--", "H--", 4},
		{"there is no proof", "any-clients default-durations", "H--", "??- abstraction", 0},
		{"the proof covers them", "any-clients default-durations covered-durations", "", "H--", 0},
		{"it covers given ones", "any-clients given-durations worst-timing", "H--", "H--", 0},
	} {
		s := plantest.NewScenario(t, c.words, script{
			"own": "H--", "timed": c.timed, "timed/none": "H--", "timed/crash=1": "H--",
			"worst": "?-- states", "proof": c.proof, "worst/proof": "H--",
		})
		if got := durations.ClientsTriedWithDefaults(s.Plan, plantest.Must(s.Reach())); got != c.want {
			t.Errorf("%s: got %d clients, want %d", c.name, got, c.want)
		}
	}
}
