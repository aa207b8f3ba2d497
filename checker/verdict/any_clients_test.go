package verdict_test

import (
	"fmt"
	"testing"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/verdict/durations"
)

// with returns the options of a check for any number of clients.
func with(options ...option) []option { return append([]option{anyClients}, options...) }

func defaultClients(n int) option { return func(s *scenario) { s.check.Clients.Default = n } }
func mostClients(n int) option    { return func(s *scenario) { s.check.Clients.Most = n } }

const (
	proved    = "own, proof@2500000"
	notProved = "??- abstraction"
)

func TestProofs(t *testing.T) {
	fixedClients := func(s *scenario) { s.check.Clients.Provable = false }
	checkRules(t, []rule{
		{"a proof extends the result", with(), script{"own": "HH-", "proof": "HH-"}, proved, "SAFE HH"},
		{"the own search is incomplete", with(), script{"own": "??- states"}, "own", "INCOMPLETE ?? states"},
		{"the proof is too large", with(), script{"own": "HH-", "proof": "??- states", "3": "HH-"}, proved + ", 3@1000000", "INCOMPLETE ?? states"},
		{"the proof has a bug", with(), script{"own": "HH-", "proof": "bug"}, proved, "error"},
		{"the model refuses the proof", with(), script{"own": "H--", "proof": "error"}, proved, "INCOMPLETE ? unsupported"},
		{"the clients cannot vary", with(fixedClients), script{"own": "H--"}, "own", "INCOMPLETE ? unsupported"},
		{"no proof covers liveness alone", with(), script{"own": "--HH"}, "own", "INCOMPLETE H? unsupported"},
		{"nor a model with a failed step", with(), script{"own": "H--V"}, "own", "UNSAFE ?V unsupported, with 2"},
		{"more clients lose data", with(quick), script{"own": "HH-", "proof": notProved, "3": "HH-", "4": "VH-"},
			proved + ", 3@1000000, 4@1000000", "UNSAFE V? budget, with 4"},
		{"they exceed the request", with(mostClients(3)), script{"own": "H--", "proof": notProved, "3": "H--", "4": "V--"},
			proved + ", 3@1000000", "INCOMPLETE ? abstraction"},
		{"a large search ends them", with(), script{"own": "H--", "proof": notProved, "3": "?-- states", "4": "V--"},
			proved + ", 3@1000000", "INCOMPLETE ? abstraction"},
		{"what they leave intact is proved", with(), script{"own": "HH-", "proof": notProved + "|H--", "3": "HV-"},
			proved + ", 3@1000000, proof@100000", "UNSAFE HV, with 3"},
		{"data alone is proved", with(), script{"own": "HH-", "proof": notProved + "|H--"}, proved + ", proof@2500000", "INCOMPLETE H? abstraction"},
		{"more clients break the tokens", with(), script{"own": "H--", "proof": notProved, "3": "broken tokens", "3/plain": "V-- tokens"},
			proved + ", 3@1000000, 3/plain@1000000", "UNSAFE V tokens, with 3"},
		{"a cell has a smaller budget", with(cell), script{"own": "H--", "proof": notProved, "3": "H--"},
			"own, proof@1000000, 3@100000", "INCOMPLETE ? abstraction"},
		{"a table's own limit replaces it", with(cell, maxStates(700), func(s *scenario) { s.settings.TableStates = 900 }),
			script{"own": "HH-", "proof": "HH-"}, "own@700, proof@900", "SAFE HH"},
		{"no proof covers a deadlock alone", with(func(s *scenario) { s.check.Properties, s.check.Deadlocks = nil, true }),
			script{"own": "---H"}, "own", "INCOMPLETE ? unsupported"},
		{"broken tokens end the check", with(), script{"own": "V?- tokens"}, "own", "UNSAFE V? tokens"},
		{"the number of clients is unknown", with(fixedClients, defaultClients(0)),
			script{"own": "H-H", "1": "V-H", "3": "V-H"}, "own", "INCOMPLETE ?H unsupported"},
		{"no flag asks for fewer", with(quick, func(s *scenario) { s.check.Clients.HasFlag = false }),
			script{"own": "VV-", "1": "VV-"}, "own", "UNSAFE VV, with 2"},
		{"a timed run needs two", with(quick, timed), script{"own": "VV-", "1": "VV-"}, "own", "UNSAFE VV, with 2"},
		{"the user's limit replaces the budget", with(maxStates(700)), script{"own": "HH-", "proof": "HH-"}, "own@700, proof@700", "SAFE HH"},
		{"the first harm is enough", with(firstHarm), script{"own": "HV-"}, "own", "UNSAFE ?V budget, with 2"},
		{"one client is enough", with(quick), script{"own": "VV-", "1": "VH-"}, "own, 1", "UNSAFE V? budget, with 1"},
		{"one client is not", with(quick), script{"own": "VV-", "1": "HV-"}, "own, 1", "UNSAFE VV, with 2"},
	})
}

func TestProofsOfAssertions(t *testing.T) {
	noProperties := func(s *scenario) { s.check.Properties = nil }
	beyondRange := func(s *scenario) { s.check.Clients.BeyondRange = true }
	failing := script{"own": "H--H", "proof": notProved, "3": "H--V"}
	checkRules(t, []rule{
		{"they alone are worth a proof", with(noProperties), script{"own": "---HH", "coarse proof": "---HH", "proof": "---HH"}, proved, "SAFE HH"},
		{"they wait for it", with(), script{"own": "H---H", "proof": notProved}, proved, "INCOMPLETE ?? abstraction"},
		{"a failed one prevents it", with(), script{"own": "H---V"}, "own", "UNSAFE ?V unsupported, with 2"},
		{"a step fails with more clients", with(), failing, proved + ", 3@1000000", "UNSAFE ?V unsupported, with 3"},
		{"the model never promised that size", with(beyondRange), failing, proved + ", 3@1000000", "INCOMPLETE ?? abstraction"},
		{"lost data counts even there", with(beyondRange), script{"own": "H--", "proof": notProved, "3": "V--"},
			proved + ", 3@1000000", "UNSAFE V, with 3"},
	})
}

func TestProofsBesideAViolation(t *testing.T) {
	const beside = "own, proof@100000"
	checkRules(t, []rule{
		{"nothing is left to prove", with(), script{"own": "-V-", "3": "-V-"}, "own", "UNSAFE V, with 2"},
		{"data may still be lost", with(quick), script{"own": "HV-", "proof": "H--"}, beside, "UNSAFE HV, with 2"},
		{"nothing is worse than lost data", with(quick), script{"own": "VH-"}, "own", "UNSAFE V? budget, with 2"},
		{"unless every property is wanted", with(), script{"own": "VH-", "proof": "-H-"}, beside, "UNSAFE VH, with 2"},
		{"or a gate relies on another", with(quick, mustHold(grantedTwice)), script{"own": "VH-", "proof": "-H-"}, beside, "UNSAFE VH, with 2"},
		{"that gate has failed", with(quick, mustHold(grantedTwice)), script{"own": "HV-"}, "own", "UNSAFE ?V budget, with 2"},
		{"a known violation refutes nothing", with(), script{"own": "HV-", "proof": notProved, "3": "HV-", "4": "VV-"},
			beside + ", 3@100000, 4@100000", "UNSAFE VV, with 4"},
		{"no search follows lost data", with(), script{"own": "VH-", "proof": notProved, "3": "VV-"}, beside, "UNSAFE V? abstraction, with 2"},
		{"no proof follows broken tokens", with(), script{"own": "HH-", "proof": notProved, "3": "broken tokens", "3/plain": "?V- tokens"},
			proved + ", 3@1000000, 3/plain@1000000", "UNSAFE ?V tokens, with 3"},
		{"no goal is about data", with(), script{"own": "-H-", "proof": notProved}, proved, "INCOMPLETE ? abstraction"},
		{"a further search has a bug", with(), script{"own": "H--", "proof": notProved, "3": "bug"}, proved + ", 3@1000000", "error"},
	})
}

func TestGoalsOfAProofAreTheInvariantsThatStillHold(t *testing.T) {
	s := rule{options: with(), script: script{"own": "HHHH", "proof": notProved + "|H--H", "3": "HVHH"}}.scenario(t)
	s.mustReach()
	if got, want := fmt.Sprint(s.goals), fmt.Sprint([][]string{{lostData, grantedTwice}, {lostData}}); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestCounterexampleHasTheFewestClients(t *testing.T) {
	checkRules(t, []rule{
		{"one client shows every violation", with(), script{"own": "VV-", "1": "VV-"}, "own, 1", "UNSAFE VV, with 1"},
		{"it shows only the worst", with(), script{"own": "VV-", "1": "VH-", "2": "VV-"}, "own, 1", "UNSAFE VV, with 2"},
		{"what is proved still holds", with(), script{"own": "HV-", "proof": "H--", "1": "?V- states"}, "own, proof@100000, 1", "UNSAFE HV, with 1"},
		{"a table does not ask", with(cell), script{"own": "VV-", "1": "VV-"}, "own", "UNSAFE VV, with 2"},
		{"the default was too few", with(), script{"own": "H--", "proof": notProved, "1": "H--", "3": "V--"}, proved + ", 3@1000000", "UNSAFE V, with 3"},
		{"a timed run may have two", with(timed, defaultClients(3)), script{"own": "VV-", "1": "VV-", "2": "VV-"}, "own, 2", "UNSAFE VV, with 2"},
		{"the smaller search has a bug", with(), script{"own": "VV-", "1": "bug"}, "own, 1", "error"},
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
		res := rule{options: with(), script: c.script}.scenario(t).mustReach()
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
		s := rule{options: with(), script: script{"own": "H--", "proof": "?-- " + c.limit}}.scenario(t)
		s.settings.Timeout = c.timeout
		if got := s.mustReach().Limit.Value; got != c.want {
			t.Errorf("%s with a timeout of %v: got %q", c.limit, c.timeout, got)
		}
	}
}

func TestProofsWithoutStalls(t *testing.T) {
	const coarse = "own, coarse proof@2500000"
	checkRules(t, []rule{
		{"it comes first", with(), script{"own": "H--", "coarse proof": "H--"}, coarse, "SAFE H"},
		{"an alarm decides nothing", with(), script{"own": "H--", "coarse proof": notProved, "proof": "H--"}, coarse + ", proof@2500000", "SAFE H"},
		{"nor does its size", with(), script{"own": "H--", "coarse proof": "?-- states", "proof": notProved},
			coarse + ", proof@2500000", "INCOMPLETE ? abstraction"},
		{"nor a size that the model refuses", with(), script{"own": "H--", "coarse proof": "error", "proof": "H--"}, coarse + ", proof@2500000", "SAFE H"},
		{"it has a bug", with(), script{"own": "H--", "coarse proof": "bug"}, coarse, "error"},
		{"a lesser goal needs stalls", with(), script{"own": "HH-", "coarse proof": "HH-", "proof": "HH-"}, proved, "SAFE HH"},
		{"data alone does not", with(), script{"own": "HH-", "coarse proof": "H--", "proof": notProved},
			proved + ", coarse proof@2500000", "INCOMPLETE H? abstraction"},
		{"only it gets more beside a violation", with(cell), script{"own": "HV-", "coarse proof": notProved, "proof": "H--"},
			"own, coarse proof@150000, proof@100000", "UNSAFE HV, with 2"},
		{"the user's limit replaces that", with(maxStates(700)), script{"own": "H--", "coarse proof": "H--"}, "own@700, coarse proof@700", "SAFE H"},
		{"it is of the worst timing", with(timed, worstTiming), script{"own": "H--", "coarse proof": "H--", "worst/coarse proof": "H--"},
			"own, worst/coarse proof@2500000", "SAFE H"},
	})
}

func TestProofsWithDurations(t *testing.T) {
	checkRules(t, []rule{
		{"the proof is of the worst timing", with(givenDurations, worstTiming),
			script{"own": "HH-", "worst": "HH-", "worst/proof": "HH-"}, "own, worst@14000, worst/proof@2500000", "SAFE HH"},
		{"it must have every goal", with(timed, worstTiming, func(s *scenario) { s.worstLacksGoals = true }),
			script{"own": "H--", "worst/proof": "H--"}, "own", "INCOMPLETE ? unsupported"},
		{"without one, nothing is proved", with(givenDurations),
			script{"own": "H--", "timed": "H--", "proof": "H--"}, "own, timed@20000", "INCOMPLETE ? unsupported"},
		{"nor in a timed check", with(timed), script{"own": "H--", "proof": "H--", "3": "H--", "4": "V--"}, "own, 3@250000", "INCOMPLETE ? unsupported"},
		{"the durations may rule out what fails the proof", with(timed, worstTiming),
			script{"own": "H--", "worst/proof": notProved}, "own, worst/proof@2500000", "INCOMPLETE ? unsupported"},
		{"they do not explain its size", with(timed, worstTiming),
			script{"own": "H--", "worst/proof": "?-- states"}, "own, worst/proof@2500000", "INCOMPLETE ? states"},
		{"defaults that do harm must be covered too", with(defaultDurations),
			script{"own": "HH-", "timed": "HV-", "proof": "H--"}, "own, timed@20000", "UNSAFE ?V unsupported, with 2"},
		{"also if that takes a third client", with(defaultDurations), script{"own": "HH-", "timed": "HH-", "3": "HH-", "3/timed": "HV-", "proof": "H--"},
			"own, timed@20000, 3@1000000, 3/timed@20000", "UNSAFE ?V unsupported, with 3"},
		{"the model has no third client", with(defaultDurations), script{"own": "H--", "timed": "H--", "proof": "H--"},
			"own, timed@20000, proof@2500000", "SAFE H"},
		{"defaults are tried with a third client", with(defaultDurations),
			script{"own": "H--", "timed": "H--", "3": "H--", "3/timed": "V--"}, "own, timed@20000, 3@1000000, 3/timed@20000", "UNSAFE V, with 3"},
		{"that search has a bug", with(defaultDurations), script{"own": "H--", "timed": "H--", "3": "bug"}, "own, timed@20000, 3@1000000", "error"},
		{"that search may give up", with(defaultDurations), script{"own": "H--", "timed": "H--", "3": "?-- states", "proof": "H--"},
			"own, timed@20000, 3@1000000, proof@2500000", "SAFE H"},
		{"unless one fault loses data in it", with(defaultDurations),
			script{"own": "H--", "timed": "H--", "3": "H--", "3/timed": "?-- states", "3/timed/none": "V--", "proof": "H--"},
			"own, timed@20000, 3@1000000, 3/timed@20000, 3/timed/none@20000, 3/timed@1000000", "INCOMPLETE ? states"},
		{"the user's limit ends that search", with(defaultDurations, maxStates(700)),
			script{"own": "H--", "timed": "H--", "3": "?-- states"}, "own@700, timed@700, 3@700", "INCOMPLETE ? states"},
	})
}

func TestProofSaysThatItIgnoresDefaults(t *testing.T) {
	for _, c := range []struct {
		name         string
		options      []option
		timed, proof string
		want         int
	}{
		{"they were checked", with(defaultDurations), "H--", "H--", 3},
		{"their search gave up", with(defaultDurations), "?-- states", "H--", 3},
		{"the default is larger", with(defaultDurations, defaultClients(4)), "H--", "H--", 4},
		{"there is no proof", with(defaultDurations), "H--", notProved, 0},
		{"the proof covers them", with(defaultDurations, coveredDurations), "", "H--", 0},
		{"it covers given ones", with(givenDurations, worstTiming), "H--", "H--", 0},
	} {
		s := rule{options: c.options, script: script{
			"own": "H--", "timed": c.timed, "timed/none": "H--", "worst": "?-- states", "proof": c.proof, "worst/proof": "H--",
		}}.scenario(t)
		if got := durations.ClientsTriedWithDefaults(&s.check, s.mustReach()); got != c.want {
			t.Errorf("%s: got %d clients, want %d", c.name, got, c.want)
		}
	}
}

func TestLiveness(t *testing.T) {
	safe := func(three, four string) script { return script{"own": "HHH", "proof": "HH-", "3": three, "4": four} }
	beside := func(three string) script { return script{"own": "VVH", "3": three} }
	const inCell = "own, proof@1000000"
	checkRules(t, []rule{
		{"three clients do not get stuck", with(), safe("HHH", "HHH"), proved + ", 3, 4@25000", "SAFE HHH"},
		{"they do", with(), safe("HHV", ""), proved + ", 3", "UNSAFE HHV, with 3"},
		{"their search is required", with(), safe("??? states", "HHH"), proved + ", 3", "INCOMPLETE HH? states"},
		{"a fourth gets stuck", with(), safe("HHH", "HHV"), proved + ", 3, 4@25000", "UNSAFE HHV, with 4"},
		{"its search may give up", with(), safe("HHH", "??? states"), proved + ", 3, 4@25000", "SAFE HHH"},
		{"the request includes a fourth", with(mostClients(4)), safe("HHH", "HHV"), proved + ", 3, 4@25000", "UNSAFE HHV, with 4"},
		{"it does not", with(mostClients(3)), safe("HHH", "HHV"), proved + ", 3", "SAFE HHH"},
		{"the model has no fourth", with(), safe("HHH", ""), proved + ", 3", "SAFE HHH"},
		{"it has no third", with(), safe("", "HHH"), proved, "INCOMPLETE HH? undecided"},
		{"their search has a bug", with(), safe("bug", ""), proved + ", 3", "error"},
		{"three clients deadlock", with(), script{"own": "H----H", "proof": "H--", "3": "H----V"}, proved + ", 3", "UNSAFE HV, with 3"},
		{"the default is not searched again", with(), script{"own": "H-H", "proof": "H--", "2": "H-V", "3": "H-H"}, proved + ", 3", "SAFE HH"},
		{"a larger default needs the smaller sizes", with(defaultClients(4)), script{"own": "H-H", "proof": "H--", "2": "H-H", "3": "H-H", "5": "H-H"},
			proved + ", 2, 3, 5@25000", "SAFE HH"},
		{"no search follows an undecided one", with(defaultClients(1)), script{"own": "H-H", "proof": "H--", "2": "?-? states", "3": "H-H"},
			proved + ", 2", "INCOMPLETE H? states"},
		{"an earlier search has decided it", with(defaultDurations), script{"own": "H-H", "timed": "H--", "3": "H-H", "3/timed": "H--", "proof": "H--"},
			"own, timed@20000, 3@1000000, 3/timed@20000, proof@2500000", "SAFE HH"},
		{"no gate passes without a proof anyway", with(gatesLiveness), script{"own": "H-H", "proof": notProved}, proved, "INCOMPLETE ?H abstraction"},
		{"an unknown number cannot vary", with(mustHold(stuck), defaultClients(0)), beside("VVV"), "own", "UNSAFE VVH, with 0"},
		{"an ungated cell may give up", with(cell), safe("??? states", "HHV"), inCell + ", 3@100000", "SAFE HHH"},
		{"a gated one may not", with(cell, gatesLiveness), safe("??? states", ""), inCell + ", 3", "INCOMPLETE HH? states"},
		{"nobody relies on it beside a violation", with(), beside("VVV"), "own", "UNSAFE VVH, with 2"},
		{"an expectation does", with(mustHold(stuck)), beside("VVV"), "own, 3", "UNSAFE VVV, with 3"},
		{"their run lacks that violation", with(mustHold(stuck)), beside("HHV"), "own, 3", "UNSAFE ??V undecided, with 3"},
		{"the request has only two", with(mostClients(2)), safe("HHV", ""), proved, "SAFE HHH"},
		{"a baseline does", with(gatesLiveness), beside("VVV"), "own, 3", "UNSAFE VVV, with 3"},
		{"its quick search leaves that open", with(gatesLiveness, quick), beside("VVV"), "own", "UNSAFE VV? budget, with 2"},
	})
}

func TestSafeSaysHowManyClientsWereSearched(t *testing.T) {
	for outcome, want := range map[string]int{"HHH": 3, "??? states": 2} {
		res, err := rule{options: with(cell), script: script{"own": "HHH", "proof": "HH-", "3": outcome}}.scenario(t).reach()
		if err != nil || res.Proof.LivenessClients != want || res.Proof.Clients != want {
			t.Errorf("after %s: got %+v and %v", outcome, res.Proof, err)
		}
	}
}

func TestLivenessIsSearchedPastAKnownViolation(t *testing.T) {
	s := rule{options: with(cell, quick, mustHold(stuck)), script: script{"own": "VVH", "3": "VVH"}}.scenario(t)
	if _, err := s.reach(); err != nil {
		t.Fatal(err)
	}
	if got, searched := s.received["3"]; !searched || got.Quick || got.Headline {
		t.Errorf("got %+v", s.received)
	}
}
