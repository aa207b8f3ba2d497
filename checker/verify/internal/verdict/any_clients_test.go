package verdict_test

import (
	"testing"

	"lockcheck/checker/verify/internal/verdict"
)

// with returns the options of a check for any number of clients.
func with(options ...option) []option { return append([]option{anyClients}, options...) }

const (
	proved    = "own, proof@2500000"
	notProved = "??- abstraction"
)

func TestProofs(t *testing.T) {
	fixedClients := func(s *scenario) { s.check.Clients.Provable = false }
	upToThree := func(s *scenario) { s.check.Clients.Most = 3 }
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
		{"they exceed the request", with(upToThree), script{"own": "H--", "proof": notProved, "3": "H--", "4": "V--"},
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
		{"the number of clients is unknown", with(fixedClients, func(s *scenario) { s.check.Clients.Default = 0 }),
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
		{"defaults are tried with a third client", with(defaultDurations),
			script{"own": "H--", "timed": "H--", "3": "H--", "3/timed": "V--"}, "own, timed@20000, 3@1000000, 3/timed@20000", "UNSAFE V, with 3"},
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
	for want, durations := range map[int]option{3: defaultDurations, 0: givenDurations} {
		s := rule{options: with(durations, worstTiming), script: script{
			"own": "H--", "timed": "H--", "worst": "H--", "3": "H--", "3/timed": "H--", "proof": "H--", "worst/proof": "H--",
		}}.scenario(t)
		res, err := s.reach()
		if err != nil {
			t.Fatal(err)
		}
		if got := verdict.ClientsTriedWithDefaults(&s.check, res); got != want {
			t.Errorf("got %d clients, want %d", got, want)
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
		{"an ungated cell may give up", with(cell), safe("??? states", "HHV"), inCell + ", 3@100000", "SAFE HHH"},
		{"a gated one may not", with(cell, gatesLiveness), safe("??? states", ""), inCell + ", 3", "INCOMPLETE HH? states"},
		{"nobody relies on it beside a violation", with(), beside("VVV"), "own", "UNSAFE VVH, with 2"},
		{"an expectation does", with(mustHold(stuck)), beside("VVV"), "own, 3", "UNSAFE VVV, with 3"},
		{"their run lacks that violation", with(mustHold(stuck)), beside("HHV"), "own, 3", "UNSAFE ??V undecided, with 3"},
		{"the request has only two", with(func(s *scenario) { s.check.Clients.Most = 2 }), safe("HHV", ""), proved, "SAFE HHH"},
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
