package verdict_test

import (
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
)

// lesserHarm is a search that has stopped by itself, before it decided whether data is lost.
const lesserHarm = "?V? budget"

func TestStalls(t *testing.T) {
	const both = "own, no stalls@5000000"
	plantest.CheckRules(t, []plantest.Rule{
		{"the coarse model loses no data", "", script{"own": lesserHarm, "no stalls": "H--"}, both, "UNSAFE HV? budget"},
		{"nor does a step fail in it", "", script{"own": "?V?? budget", "no stalls": "H--"}, both, "UNSAFE HV?H budget"},
		{"nor an assertion", "", script{"own": "?V?-? budget", "no stalls": "H--"}, both, "UNSAFE HV?H budget"},
		{"it says nothing of a lesser invariant", "", script{"own": "??V budget", "no stalls": "H--"}, both, "UNSAFE H?V budget"},
		{"its violation proves nothing", "", script{"own": lesserHarm, "no stalls": "V--"}, both, "UNSAFE ?V? budget"},
		{"it is too large", "", script{"own": lesserHarm, "no stalls": "?-- states"}, both, "UNSAFE ?V? budget"},
		{"there is none", "", script{"own": lesserHarm, "no stalls": "nil"}, both, "UNSAFE ?V? budget"},
		{"it has a bug", "", script{"own": lesserHarm, "no stalls": "bug"}, both, "error"},
		{"data is lost already", "", script{"own": "VV? budget"}, "own", "UNSAFE VV? budget"},
		{"the user's limit ended the search", "", script{"own": "?V? states"}, "own", "UNSAFE ?V? states"},
		{"the first harm is enough", "first-harm", script{"own": lesserHarm}, "own", "UNSAFE ?V? budget"},
		{"the headline is enough", "headline", script{"own": lesserHarm}, "own", "UNSAFE ?V? budget"},
		{"a table asks for it", "headline harm-states=700", script{"own": lesserHarm, "no stalls": "H--"}, "own, no stalls@700", "UNSAFE HV? budget"},
		{"durations would have to confirm it", "given-durations", script{"own": lesserHarm}, "own", "UNSAFE ?V? budget"},
		{"it covers the durations", "given-durations covered-durations",
			script{"own": lesserHarm, "no stalls": "H--"}, both, "UNSAFE HV? budget"},
	})
}

func TestFailuresWithoutStalls(t *testing.T) {
	const tooLarge, both = "VV?? states", "own, no stalls@900"
	const asks = "failure-states=900"
	plantest.CheckRules(t, []plantest.Rule{
		{"no step fails, and nothing else is proved", asks, script{"own": tooLarge, "no stalls": "---H"}, both, "UNSAFE VV?H states"},
		{"a failure there proves nothing", asks, script{"own": tooLarge, "no stalls": "---V"}, both, "UNSAFE VV?? states"},
		{"it is too large", asks, script{"own": tooLarge, "no stalls": "---? states"}, both, "UNSAFE VV?? states"},
		{"it has a bug", asks, script{"own": tooLarge, "no stalls": "bug"}, both, "error"},
		{"nobody asks", "", script{"own": tooLarge}, "own", "UNSAFE VV?? states"},
		{"there is no violation", asks, script{"own": "???? states"}, "own", "INCOMPLETE ???? states"},
		{"a step has failed", asks, script{"own": "VV?V states"}, "own", "UNSAFE VV?V states"},
	})
}

func TestSingleFaults(t *testing.T) {
	const faults = "two-faults"
	alone := func(own, pause, crash string) script {
		return script{"own": own, "no stalls": "nil", "only none": "H--", "only pause": pause, "only crash": crash}
	}
	const pause = "own, no stalls@5000000, only none@2000000, only pause@2000000"
	const both = pause + ", only crash@2000000"
	plantest.CheckRules(t, []plantest.Rule{
		{"the first fault loses data", faults, alone(lesserHarm, "V--", ""), pause, "UNSAFE VV? budget"},
		{"the second does", faults, alone(lesserHarm, "H--", "V--"), both, "UNSAFE VV? budget"},
		{"each alone proves nothing", faults, alone(lesserHarm, "H--", "H--"), both, "UNSAFE ?V? budget"},
		{"the model refuses one", faults, alone(lesserHarm, "error", "V--"), both, "UNSAFE VV? budget"},
		{"one has a bug", faults, alone(lesserHarm, "bug", ""), pause, "error"},
		{"a timed search has a smaller budget", "two-faults timed",
			alone("?V- states", "V--", ""), "own, only none@100000, only pause@100000", "UNSAFE VV states"},
		{"a check stays undecided at the user's limit", "two-faults max-states=500",
			alone("??? states", "V--", ""), "own@500", "INCOMPLETE ??? states"},
		{"a cell does not", "two-faults cell max-states=500",
			alone("??? states", "V--", ""), "own@500, only none@500, only pause@500", "UNSAFE V?? states"},
		{"a violation without a run of the check is not reported", "two-faults cell",
			alone("??? states", "-V-", "H--"), "own, only none@2000000, only pause@2000000, only crash@2000000", "INCOMPLETE ??? states"},
		{"only the timed search was too large", "two-faults cell given-durations max-states=500",
			script{"own": "HHH", "timed": "??- states"}, "own@500, timed@500", "INCOMPLETE ??H states"},
		{"the durations have not overturned the result", "two-faults given-durations",
			alone("?V? states", "V--", ""), "own, only none@2000000, only pause@2000000", "UNSAFE VV? states"},
		{"data is lost already", faults, alone("VV? budget", "V--", ""), "own", "UNSAFE VV? budget"},
		{"a cell that stopped by itself is left to its table", "two-faults cell", alone(lesserHarm, "V--", ""), "own", "UNSAFE ?V? budget"},
		{"only shortest runs are wanted", "two-faults all-shortest", alone("?V? states", "V--", ""), "own", "UNSAFE ?V? states"},
		{"a later run is wanted", "two-faults next", alone("?V? states", "V--", ""), "own", "UNSAFE ?V? states"},
		{"the check is a proof", "two-faults prove", alone("?V? states", "V--", ""), "own", "UNSAFE ?V? states"},
		{"it is fair", "two-faults fair", alone("?V? states", "V--", ""), "own", "UNSAFE ?V? states"},
		{"the durations have overturned the result", "two-faults given-durations",
			script{"own": "HHH", "timed": "?V- budget", "timed/only none": "H--", "timed/only pause": "V--"},
			"own, timed@20000, timed/only none@100000, timed/only pause@100000", "UNSAFE VV budget"},
	})
}

func TestResultNamesItsCause(t *testing.T) {
	lost := script{"own": "?V? states", "only none": "H--", "only pause": "H--", "only crash": "V--", "no leak": "VHH"}

	s := plantest.NewScenario(t, "two-faults leak=true", lost)
	res := plantest.Must(s.Reach())
	if res.Properties[0].FoundWith != "crash" || res.Properties[1].CausedBy != "--leak true" || strings.Count(s.Searches(), "no leak") != 1 {
		t.Errorf("got %+v after %s", res, s.Searches())
	}

	lost["own"] = "VV? states" // two violations, so only the extent can spare the search for a flag
	s = plantest.NewScenario(t, "two-faults leak=true first-harm", lost)
	if _, err := s.Reach(); err != nil || s.Searches() != "own" {
		t.Errorf("got %v after %s", err, s.Searches())
	}
}

func TestTimedCheckRulesOutLostDataForAllDurations(t *testing.T) {
	outcomes := script{"own": "?V- budget", "worst/no stalls": "H--"}
	plantest.CheckRules(t, []plantest.Rule{
		{"an untimed check has its runs", "timed worst-timing", outcomes, "own, worst/no stalls@5000000", "UNSAFE HV budget"},
		{"none has", "timed", outcomes, "own", "UNSAFE ?V budget"},
	})
}

func TestOnlyABaselineSeeksEveryLossUnderEachFault(t *testing.T) {
	p := plantest.PlanWith(plantest.Header + `var stale, lost: boolean;
startstate begin stale := false; lost := false; end;
rule "Pause"  --! fault pause
  begin stale := true; end;
rule "Crash"  --! fault crash
  begin lost := true; end;
invariant "no-stale-write" !stale;
invariant "no-lost-update" !lost;
invariant "grant-exclusion" false;`)
	for failureStates, want := range map[int64]string{
		0:   "[no-stale-write grant-exclusion]",
		900: "[no-stale-write no-lost-update grant-exclusion]",
	} {
		own := plantest.Must(p.Run(t.Context(), plan.Settings{Limits: request.Limits{First: true}}))
		own.Limit = &checker.Limit{Kind: checker.LimitBudget}
		res := plantest.Must(verdict.WithSingleFaults(t.Context(), p, own, plan.Settings{Limits: request.Limits{FailureStates: failureStates}}))
		plantest.Equal(t, "the violations", res.Violated(), want)
	}
}
