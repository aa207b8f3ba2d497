package verdict_test

import (
	"fmt"
	"testing"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/verify/plantest"
)

type script = plantest.Script

const (
	proved    = "own, proof@2500000"
	notProved = "??- abstraction"
)

func TestProofs(t *testing.T) {
	plantest.CheckRules(t, []plantest.Rule{
		{"a proof extends the result", "any-clients", script{"own": "HH-", "proof": "HH-"}, proved, "SAFE HH"},
		{"the own search is incomplete", "any-clients", script{"own": "??- states"}, "own", "INCOMPLETE ?? states"},
		{"the proof is too large", "any-clients", script{"own": "HH-", "proof": "??- states", "3": "HH-"}, proved + ", 3@1000000", "INCOMPLETE ?? states"},
		{"the proof has a bug", "any-clients", script{"own": "HH-", "proof": "bug"}, proved, "error"},
		{"the model refuses the proof", "any-clients", script{"own": "H--", "proof": "error"}, proved, "INCOMPLETE ? unsupported"},
		{"the clients cannot vary", "any-clients fixed-clients", script{"own": "H--"}, "own", "INCOMPLETE ? unsupported"},
		{"no proof covers liveness alone", "any-clients", script{"own": "--HH"}, "own", "INCOMPLETE H? unsupported"},
		{"nor a model with a failed step", "any-clients", script{"own": "H--V"}, "own", "UNSAFE ?V unsupported, with 2"},
		{"more clients lose data", "any-clients quick", script{"own": "HH-", "proof": notProved, "3": "HH-", "4": "VH-"},
			proved + ", 3@1000000, 4@1000000", "UNSAFE V? budget, with 4"},
		{"they exceed the request", "any-clients most-clients=3", script{"own": "H--", "proof": notProved, "3": "H--", "4": "V--"},
			proved + ", 3@1000000", "INCOMPLETE ? abstraction"},
		{"a large search ends them", "any-clients", script{"own": "H--", "proof": notProved, "3": "?-- states", "4": "V--"},
			proved + ", 3@1000000", "INCOMPLETE ? abstraction"},
		{"what they leave intact is proved", "any-clients", script{"own": "HH-", "proof": notProved + "|H--", "3": "HV-"},
			proved + ", 3@1000000, proof@100000", "UNSAFE HV, with 3"},
		{"data alone is proved", "any-clients", script{"own": "HH-", "proof": notProved + "|H--"}, proved + ", proof@2500000", "INCOMPLETE H? abstraction"},
		{"more clients break the tokens", "any-clients", script{"own": "H--", "proof": notProved, "3": "broken tokens", "3/plain": "V-- tokens"},
			proved + ", 3@1000000, 3/plain@1000000", "UNSAFE V tokens, with 3"},
		{"a cell has a smaller budget", "any-clients cell", script{"own": "H--", "proof": notProved, "3": "H--"},
			"own, proof@1000000, 3@100000", "INCOMPLETE ? abstraction"},
		{"a table's own limit replaces it", "any-clients cell max-states=700 table-states=900",
			script{"own": "HH-", "proof": "HH-"}, "own@700, proof@900", "SAFE HH"},
		{"no proof covers a deadlock alone", "any-clients property=no-deadlock",
			script{"own": "---H"}, "own", "INCOMPLETE ? unsupported"},
		{"broken tokens end the check", "any-clients", script{"own": "V?- tokens"}, "own", "UNSAFE V? tokens"},
		{"the number of clients is unknown", "any-clients fixed-clients default-clients=0",
			script{"own": "H-H", "1": "V-H", "3": "V-H"}, "own", "INCOMPLETE ?H unsupported"},
		{"no flag asks for fewer", "any-clients quick no-clients-flag",
			script{"own": "VV-", "1": "VV-"}, "own", "UNSAFE VV, with 2"},
		{"a timed run needs two", "any-clients quick timed", script{"own": "VV-", "1": "VV-"}, "own", "UNSAFE VV, with 2"},
		{"the user's limit replaces the budget", "any-clients max-states=700", script{"own": "HH-", "proof": "HH-"}, "own@700, proof@700", "SAFE HH"},
		{"the first harm is enough", "any-clients first-harm", script{"own": "HV-"}, "own", "UNSAFE ?V budget, with 2"},
		{"one client is enough", "any-clients quick", script{"own": "VV-", "1": "VH-"}, "own, 1", "UNSAFE V? budget, with 1"},
		{"one client is not", "any-clients quick", script{"own": "VV-", "1": "HV-"}, "own, 1", "UNSAFE VV, with 2"},
	})
}

func TestProofsOfAssertions(t *testing.T) {
	failing := script{"own": "H--H", "proof": notProved, "3": "H--V"}
	plantest.CheckRules(t, []plantest.Rule{
		{"they alone are worth a proof", "any-clients no-properties", script{"own": "---HH", "coarse proof": "---HH", "proof": "---HH"}, proved, "SAFE HH"},
		{"they wait for it", "any-clients", script{"own": "H---H", "proof": notProved}, proved, "INCOMPLETE ?? abstraction"},
		{"a failed one prevents it", "any-clients", script{"own": "H---V"}, "own", "UNSAFE ?V unsupported, with 2"},
		{"a step fails with more clients", "any-clients", failing, proved + ", 3@1000000", "UNSAFE ?V unsupported, with 3"},
		{"the model never promised that size", "any-clients beyond-range", failing, proved + ", 3@1000000", "INCOMPLETE ?? abstraction"},
		{"lost data counts even there", "any-clients beyond-range", script{"own": "H--", "proof": notProved, "3": "V--"},
			proved + ", 3@1000000", "UNSAFE V, with 3"},
	})
}

func TestProofsBesideAViolation(t *testing.T) {
	const beside = "own, proof@100000"
	plantest.CheckRules(t, []plantest.Rule{
		{"nothing is left to prove", "any-clients", script{"own": "-V-", "3": "-V-"}, "own", "UNSAFE V, with 2"},
		{"data may still be lost", "any-clients quick", script{"own": "HV-", "proof": "H--"}, beside, "UNSAFE HV, with 2"},
		{"nothing is worse than lost data", "any-clients quick", script{"own": "VH-"}, "own", "UNSAFE V? budget, with 2"},
		{"unless every property is wanted", "any-clients", script{"own": "VH-", "proof": "-H-"}, beside, "UNSAFE VH, with 2"},
		{"or a gate relies on another", "any-clients quick must-hold=grant-exclusion", script{"own": "VH-", "proof": "-H-"}, beside, "UNSAFE VH, with 2"},
		{"that gate has failed", "any-clients quick must-hold=grant-exclusion", script{"own": "HV-"}, "own", "UNSAFE ?V budget, with 2"},
		{"a known violation refutes nothing", "any-clients", script{"own": "HV-", "proof": notProved, "3": "HV-", "4": "VV-"},
			beside + ", 3@100000, 4@100000", "UNSAFE VV, with 4"},
		{"no search follows lost data", "any-clients", script{"own": "VH-", "proof": notProved, "3": "VV-"}, beside, "UNSAFE V? abstraction, with 2"},
		{"no proof follows broken tokens", "any-clients", script{"own": "HH-", "proof": notProved, "3": "broken tokens", "3/plain": "?V- tokens"},
			proved + ", 3@1000000, 3/plain@1000000", "UNSAFE ?V tokens, with 3"},
		{"no goal is about data", "any-clients", script{"own": "-H-", "proof": notProved}, proved, "INCOMPLETE ? abstraction"},
		{"a further search has a bug", "any-clients", script{"own": "H--", "proof": notProved, "3": "bug"}, proved + ", 3@1000000", "error"},
	})
}

func TestGoalsOfAProofAreTheInvariantsThatStillHold(t *testing.T) {
	s := plantest.NewScenario(t, "any-clients", script{"own": "HHHH", "proof": notProved + "|H--H", "3": "HVHH"})
	plantest.Must(s.Reach())
	if got, want := fmt.Sprint(s.Goals), fmt.Sprint([][]string{{plantest.LostData, plantest.GrantedTwice}, {plantest.LostData}}); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestCounterexampleHasTheFewestClients(t *testing.T) {
	plantest.CheckRules(t, []plantest.Rule{
		{"one client shows every violation", "any-clients", script{"own": "VV-", "1": "VV-"}, "own, 1", "UNSAFE VV, with 1"},
		{"it shows only the worst", "any-clients", script{"own": "VV-", "1": "VH-", "2": "VV-"}, "own, 1", "UNSAFE VV, with 2"},
		{"what is proved still holds", "any-clients", script{"own": "HV-", "proof": "H--", "1": "?V- states"}, "own, proof@100000, 1", "UNSAFE HV, with 1"},
		{"a table does not ask", "any-clients cell", script{"own": "VV-", "1": "VV-"}, "own", "UNSAFE VV, with 2"},
		{"the default was too few", "any-clients", script{"own": "H--", "proof": notProved, "1": "H--", "3": "V--"}, proved + ", 3@1000000", "UNSAFE V, with 3"},
		{"a timed run may have two", "any-clients timed default-clients=3", script{"own": "VV-", "1": "VV-", "2": "VV-"}, "own, 2", "UNSAFE VV, with 2"},
		{"the smaller search has a bug", "any-clients", script{"own": "VV-", "1": "bug"}, "own, 1", "error"},
	})
}

func TestIncompleteSaysWhatWasSearchedAndWhatAwaitsAProof(t *testing.T) {
	for _, c := range []struct {
		script   script
		clients  int
		unproved string
	}{
		{script{"own": "??- states"}, 0, "[false false]"},
		{script{"own": "H-H", "proof": notProved}, 2, "[true false]"},
		{script{"own": "H-H", "proof": notProved, "3": "H-H", "4": "?-? states"}, 3, "[true false]"},
		{script{"own": "HH-", "proof": notProved + "|H--"}, 2, "[false true]"},
		{script{"own": "H-H", "proof": "H--", "3": "?-? states"}, 2, "[false false]"},
	} {
		res := plantest.Must(plantest.NewScenario(t, "any-clients", c.script).Reach())
		unproved := fmt.Sprint([]bool{res.Properties[0].Unproved, res.Properties[1].Unproved})
		if res.Verdict != checker.Incomplete || res.Proof.Clients != c.clients || unproved != c.unproved {
			t.Errorf("%v: got %v with %d clients and %s", c.script, res.Verdict, res.Proof.Clients, unproved)
		}
	}
}

func TestTimeLimitNamesTheUsersTimeout(t *testing.T) {
	for _, c := range []struct {
		limit   string
		timeout time.Duration
		want    string
	}{
		{checker.LimitTime, time.Minute, "1m0s"},
		{checker.LimitTime, 0, ""},
		{checker.LimitStates, time.Minute, ""},
	} {
		s := plantest.NewScenario(t, "any-clients", script{"own": "H--", "proof": "?-- " + c.limit})
		s.Settings.Timeout = c.timeout
		if got := plantest.Must(s.Reach()).Limit.Value; got != c.want {
			t.Errorf("%s with a timeout of %v: got %q", c.limit, c.timeout, got)
		}
	}
}

func TestProofsWithoutStalls(t *testing.T) {
	const coarse = "own, coarse proof@2500000"
	plantest.CheckRules(t, []plantest.Rule{
		{"it comes first", "any-clients", script{"own": "H--", "coarse proof": "H--"}, coarse, "SAFE H"},
		{"an alarm decides nothing", "any-clients", script{"own": "H--", "coarse proof": notProved, "proof": "H--"}, coarse + ", proof@2500000", "SAFE H"},
		{"nor does its size", "any-clients", script{"own": "H--", "coarse proof": "?-- states", "proof": notProved},
			coarse + ", proof@2500000", "INCOMPLETE ? abstraction"},
		{"nor a size that the model refuses", "any-clients", script{"own": "H--", "coarse proof": "error", "proof": "H--"}, coarse + ", proof@2500000", "SAFE H"},
		{"it has a bug", "any-clients", script{"own": "H--", "coarse proof": "bug"}, coarse, "error"},
		{"a lesser goal needs stalls", "any-clients", script{"own": "HH-", "coarse proof": "HH-", "proof": "HH-"}, proved, "SAFE HH"},
		{"data alone does not", "any-clients", script{"own": "HH-", "coarse proof": "H--", "proof": notProved},
			proved + ", coarse proof@2500000", "INCOMPLETE H? abstraction"},
		{"only it gets more beside a violation", "any-clients cell", script{"own": "HV-", "coarse proof": notProved, "proof": "H--"},
			"own, coarse proof@150000, proof@100000", "UNSAFE HV, with 2"},
		{"the user's limit replaces that", "any-clients max-states=700", script{"own": "H--", "coarse proof": "H--"}, "own@700, coarse proof@700", "SAFE H"},
		{"it is of the worst timing", "any-clients timed worst-timing", script{"own": "H--", "coarse proof": "H--", "worst/coarse proof": "H--"},
			"own, worst/coarse proof@2500000", "SAFE H"},
	})
}

func TestProofsWithDurations(t *testing.T) {
	plantest.CheckRules(t, []plantest.Rule{
		{"the proof is of the worst timing", "any-clients given-durations worst-timing",
			script{"own": "HH-", "worst": "HH-", "worst/proof": "HH-"}, "own, worst@14000, worst/proof@2500000", "SAFE HH"},
		{"it must have every goal", "any-clients timed worst-timing data-on-request",
			script{"own": "H--", "worst/proof": "H--"}, "own", "INCOMPLETE ? unsupported"},
		{"without one, nothing is proved", "any-clients given-durations",
			script{"own": "H--", "timed": "H--", "proof": "H--"}, "own, timed@20000", "INCOMPLETE ? unsupported"},
		{"nor in a timed check", "any-clients timed", script{"own": "H--", "proof": "H--", "3": "H--", "4": "V--"}, "own, 3@250000", "INCOMPLETE ? unsupported"},
		{"the durations may rule out what fails the proof", "any-clients timed worst-timing",
			script{"own": "H--", "worst/proof": notProved}, "own, worst/proof@2500000", "INCOMPLETE ? unsupported"},
		{"they do not explain its size", "any-clients timed worst-timing",
			script{"own": "H--", "worst/proof": "?-- states"}, "own, worst/proof@2500000", "INCOMPLETE ? states"},
		{"defaults that do harm must be covered too", "any-clients default-durations",
			script{"own": "HH-", "timed": "HV-", "proof": "H--"}, "own, timed@20000", "UNSAFE ?V unsupported, with 2"},
		{"also if that takes a third client", "any-clients default-durations", script{"own": "HH-", "timed": "HH-", "3": "HH-", "3/timed": "HV-", "proof": "H--"},
			"own, timed@20000, 3@1000000, 3/timed@20000", "UNSAFE ?V unsupported, with 3"},
		{"the model has no third client", "any-clients default-durations", script{"own": "H--", "timed": "H--", "proof": "H--"},
			"own, timed@20000, proof@2500000", "SAFE H"},
		{"defaults are tried with a third client", "any-clients default-durations",
			script{"own": "H--", "timed": "H--", "3": "H--", "3/timed": "V--"}, "own, timed@20000, 3@1000000, 3/timed@20000", "UNSAFE V, with 3"},
		{"that search has a bug", "any-clients default-durations", script{"own": "H--", "timed": "H--", "3": "bug"}, "own, timed@20000, 3@1000000", "error"},
		{"that search may give up", "any-clients default-durations", script{"own": "H--", "timed": "H--", "3": "?-- states", "proof": "H--"},
			"own, timed@20000, 3@1000000, proof@2500000", "SAFE H"},
		{"unless one fault loses data in it", "any-clients default-durations",
			script{"own": "H--", "timed": "H--", "3": "H--", "3/timed": "?-- states", "3/timed/none": "V--", "proof": "H--"},
			"own, timed@20000, 3@1000000, 3/timed@20000, 3/timed/none@20000", "UNSAFE V states, with 3"},
		{"the user's limit ends that search", "any-clients default-durations max-states=700",
			script{"own": "H--", "timed": "H--", "3": "?-- states"}, "own@700, timed@700, 3@700", "INCOMPLETE ? states"},
	})
}

func TestLiveness(t *testing.T) {
	safe := func(three, four string) script { return script{"own": "HHH", "proof": "HH-", "3": three, "4": four} }
	beside := func(three string) script { return script{"own": "VVH", "3": three} }
	const inCell = "own, proof@1000000"
	plantest.CheckRules(t, []plantest.Rule{
		{"three clients do not get stuck", "any-clients", safe("HHH", "HHH"), proved + ", 3, 4@25000", "SAFE HHH"},
		{"they do", "any-clients", safe("HHV", ""), proved + ", 3", "UNSAFE HHV, with 3"},
		{"their search is required", "any-clients", safe("??? states", "HHH"), proved + ", 3", "INCOMPLETE HH? states"},
		{"a fourth gets stuck", "any-clients", safe("HHH", "HHV"), proved + ", 3, 4@25000", "UNSAFE HHV, with 4"},
		{"its search may give up", "any-clients", safe("HHH", "??? states"), proved + ", 3, 4@25000", "SAFE HHH"},
		{"the request includes a fourth", "any-clients most-clients=4", safe("HHH", "HHV"), proved + ", 3, 4@25000", "UNSAFE HHV, with 4"},
		{"it does not", "any-clients most-clients=3", safe("HHH", "HHV"), proved + ", 3", "SAFE HHH"},
		{"the model has no fourth", "any-clients", safe("HHH", ""), proved + ", 3", "SAFE HHH"},
		{"it has no third", "any-clients", safe("", "HHH"), proved, "INCOMPLETE HH? undecided"},
		{"their search has a bug", "any-clients", safe("bug", ""), proved + ", 3", "error"},
		{"three clients deadlock", "any-clients", script{"own": "H----H", "proof": "H--", "3": "H----V"}, proved + ", 3", "UNSAFE HV, with 3"},
		{"the default is not searched again", "any-clients", script{"own": "H-H", "proof": "H--", "2": "H-V", "3": "H-H"}, proved + ", 3", "SAFE HH"},
		{"a larger default needs the smaller sizes", "any-clients default-clients=4", script{"own": "H-H", "proof": "H--", "2": "H-H", "3": "H-H", "5": "H-H"},
			proved + ", 2, 3, 5@25000", "SAFE HH"},
		{"no search follows an undecided one", "any-clients default-clients=1", script{"own": "H-H", "proof": "H--", "2": "?-? states", "3": "H-H"},
			proved + ", 2", "INCOMPLETE H? states"},
		{"an earlier search has decided it", "any-clients default-durations", script{"own": "H-H", "timed": "H--", "3": "H-H", "3/timed": "H--", "proof": "H--"},
			"own, timed@20000, 3@1000000, 3/timed@20000, proof@2500000", "SAFE HH"},
		{"no gate passes without a proof anyway", "any-clients gates-liveness", script{"own": "H-H", "proof": notProved}, proved, "INCOMPLETE ?H abstraction"},
		{"an unknown number cannot vary", "any-clients must-hold=recoverable default-clients=0", beside("VVV"), "own", "UNSAFE VVH, with 0"},
		{"an ungated cell may give up", "any-clients cell", safe("??? states", "HHV"), inCell + ", 3@100000", "SAFE HHH"},
		{"a gated one may not", "any-clients cell gates-liveness", safe("??? states", ""), inCell + ", 3", "INCOMPLETE HH? states"},
		{"nobody relies on it beside a violation", "any-clients", beside("VVV"), "own", "UNSAFE VVH, with 2"},
		{"an expectation does", "any-clients must-hold=recoverable", beside("VVV"), "own, 3", "UNSAFE VVV, with 3"},
		{"their run lacks that violation", "any-clients must-hold=recoverable", beside("HHV"), "own, 3", "UNSAFE ??V undecided, with 3"},
		{"the request has only two", "any-clients most-clients=2", safe("HHV", ""), proved, "SAFE HHH"},
		{"a baseline does", "any-clients gates-liveness", beside("VVV"), "own, 3", "UNSAFE VVV, with 3"},
		{"its quick search leaves that open", "any-clients gates-liveness quick", beside("VVV"), "own", "UNSAFE VV? budget, with 2"},
	})
}

func TestSafeSaysHowManyClientsWereSearched(t *testing.T) {
	for outcome, want := range map[string]int{"HHH": 3, "??? states": 2} {
		res, err := plantest.NewScenario(t, "any-clients cell", script{"own": "HHH", "proof": "HH-", "3": outcome}).Reach()
		if err != nil || res.Proof.LivenessClients != want || res.Proof.Clients != want {
			t.Errorf("after %s: got %+v and %v", outcome, res.Proof, err)
		}
	}
}

func TestLivenessIsSearchedPastAKnownViolation(t *testing.T) {
	s := plantest.NewScenario(t, "any-clients cell quick must-hold=recoverable", script{"own": "VVH", "3": "VVH"})
	if _, err := s.Reach(); err != nil {
		t.Fatal(err)
	}
	if got, searched := s.Received["3"]; !searched || got.Quick || got.Headline {
		t.Errorf("got %+v", s.Received)
	}
}
