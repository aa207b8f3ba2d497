package verdict_test

import (
	"testing"
)

// lesserHarm is a search that has stopped by itself, before it decided whether data is lost.
const lesserHarm = "?V? budget"

func TestStalls(t *testing.T) {
	const both = "own, no stalls@5000000"
	headline := func(s *scenario) { s.settings.Headline = true }
	harmStates := func(s *scenario) { s.settings.HarmStates = 700 }
	checkRules(t, []rule{
		{"the coarse model loses no data", nil, script{"own": lesserHarm, "no stalls": "H--"}, both, "UNSAFE HV? budget"},
		{"nor does a step fail in it", nil, script{"own": "?V?? budget", "no stalls": "H--"}, both, "UNSAFE HV?H budget"},
		{"nor an assertion", nil, script{"own": "?V?-? budget", "no stalls": "H--"}, both, "UNSAFE HV?H budget"},
		{"it says nothing of a lesser invariant", nil, script{"own": "??V budget", "no stalls": "H--"}, both, "UNSAFE H?V budget"},
		{"its violation proves nothing", nil, script{"own": lesserHarm, "no stalls": "V--"}, both, "UNSAFE ?V? budget"},
		{"it is too large", nil, script{"own": lesserHarm, "no stalls": "?-- states"}, both, "UNSAFE ?V? budget"},
		{"there is none", nil, script{"own": lesserHarm, "no stalls": "nil"}, both, "UNSAFE ?V? budget"},
		{"it has a bug", nil, script{"own": lesserHarm, "no stalls": "bug"}, both, "error"},
		{"data is lost already", nil, script{"own": "VV? budget"}, "own", "UNSAFE VV? budget"},
		{"the user's limit ended the search", nil, script{"own": "?V? states"}, "own", "UNSAFE ?V? states"},
		{"the first harm is enough", []option{firstHarm}, script{"own": lesserHarm}, "own", "UNSAFE ?V? budget"},
		{"the headline is enough", []option{headline}, script{"own": lesserHarm}, "own", "UNSAFE ?V? budget"},
		{"a table asks for it", []option{headline, harmStates}, script{"own": lesserHarm, "no stalls": "H--"}, "own, no stalls@700", "UNSAFE HV? budget"},
		{"durations would have to confirm it", []option{givenDurations}, script{"own": lesserHarm}, "own", "UNSAFE ?V? budget"},
		{"it covers the durations", []option{givenDurations, coveredDurations},
			script{"own": lesserHarm, "no stalls": "H--"}, both, "UNSAFE HV? budget"},
	})
}

func TestFailuresWithoutStalls(t *testing.T) {
	const tooLarge, both = "VV?? states", "own, no stalls@900"
	asks := []option{func(s *scenario) { s.settings.FailureStates = 900 }}
	checkRules(t, []rule{
		{"no step fails, and nothing else is proved", asks, script{"own": tooLarge, "no stalls": "---H"}, both, "UNSAFE VV?H states"},
		{"a failure there proves nothing", asks, script{"own": tooLarge, "no stalls": "---V"}, both, "UNSAFE VV?? states"},
		{"it is too large", asks, script{"own": tooLarge, "no stalls": "---? states"}, both, "UNSAFE VV?? states"},
		{"it has a bug", asks, script{"own": tooLarge, "no stalls": "bug"}, both, "error"},
		{"nobody asks", nil, script{"own": tooLarge}, "own", "UNSAFE VV?? states"},
		{"there is no violation", asks, script{"own": "???? states"}, "own", "INCOMPLETE ???? states"},
		{"a step has failed", asks, script{"own": "VV?V states"}, "own", "UNSAFE VV?V states"},
	})
}

func TestSingleFaults(t *testing.T) {
	faults := []option{twoFaults}
	alone := func(own, pause, crash string) script {
		return script{"own": own, "no stalls": "nil", "only pause": pause, "only crash": crash}
	}
	const pause = "own, no stalls@5000000, only pause@2000000"
	const both = pause + ", only crash@2000000"
	allShortest := func(s *scenario) { s.check.Request.AllShortest = true }
	checkRules(t, []rule{
		{"the first fault loses data", faults, alone(lesserHarm, "V--", ""), pause, "UNSAFE VV? budget"},
		{"the second does", faults, alone(lesserHarm, "H--", "V--"), both, "UNSAFE VV? budget"},
		{"each alone proves nothing", faults, alone(lesserHarm, "H--", "H--"), both, "UNSAFE ?V? budget"},
		{"the model refuses one", faults, alone(lesserHarm, "error", "V--"), both, "UNSAFE VV? budget"},
		{"one has a bug", faults, alone(lesserHarm, "bug", ""), pause, "error"},
		{"a timed search has a smaller budget", []option{twoFaults, timed},
			alone("?V- states", "V--", ""), "own, only pause@100000", "UNSAFE VV states"},
		{"a check stays undecided at the user's limit", []option{twoFaults, maxStates(500)},
			alone("??? states", "V--", ""), "own@500", "INCOMPLETE ??? states"},
		{"a cell does not", []option{twoFaults, cell, maxStates(500)},
			alone("??? states", "V--", ""), "own@500, only pause@500", "UNSAFE V?? states"},
		{"a lesser harm under one fault is not reported", []option{twoFaults, cell},
			alone("??? states", "-V-", "H--"), "own, only pause@2000000, only crash@2000000", "INCOMPLETE ??? states"},
		{"only the timed search was too large", []option{twoFaults, cell, givenDurations, maxStates(500)},
			script{"own": "HHH", "timed": "??- states"}, "own@500, timed@500", "INCOMPLETE ??H states"},
		{"the durations have not overturned the result", []option{twoFaults, givenDurations},
			alone("?V? states", "V--", ""), "own, only pause@2000000", "UNSAFE VV? states"},
		{"data is lost already", faults, alone("VV? budget", "V--", ""), "own", "UNSAFE VV? budget"},
		{"a cell that stopped by itself is left to its table", []option{twoFaults, cell}, alone(lesserHarm, "V--", ""), "own", "UNSAFE ?V? budget"},
		{"only shortest runs are wanted", []option{twoFaults, allShortest}, alone("?V? states", "V--", ""), "own", "UNSAFE ?V? states"},
		{"a later run is wanted", []option{twoFaults, func(s *scenario) { s.check.Request.Next = 1 }}, alone("?V? states", "V--", ""), "own", "UNSAFE ?V? states"},
		{"the check is a proof", []option{twoFaults, func(s *scenario) { s.check.Request.Prove = true }}, alone("?V? states", "V--", ""), "own", "UNSAFE ?V? states"},
		{"it is fair", []option{twoFaults, func(s *scenario) { s.check.Request.Fair = true }}, alone("?V? states", "V--", ""), "own", "UNSAFE ?V? states"},
		{"the durations have overturned the result", []option{twoFaults, givenDurations},
			script{"own": "HHH", "timed": "?V- budget", "timed/only pause": "V--"}, "own, timed@20000, timed/only pause@100000", "UNSAFE VV budget"},
	})
}

func TestResultNamesItsCause(t *testing.T) {
	lost := rule{options: []option{twoFaults}, script: script{"own": "?V? states", "only pause": "H--", "only crash": "V--"}}
	s := lost.scenario(t)
	res, err := s.reach()
	if err != nil || res.Properties[0].FoundWith != "crash" || s.attributed != 1 {
		t.Errorf("got %+v and %v after %d searches for a flag", res, err, s.attributed)
	}

	s = lost.scenario(t)
	firstHarm(s)
	if _, err := s.reach(); err != nil || s.attributed != 0 {
		t.Errorf("got %v after %d searches for a flag", err, s.attributed)
	}
}
