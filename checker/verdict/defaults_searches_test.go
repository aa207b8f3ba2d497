package verdict_test

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
)

func TestThirdClientIsTriedOnlyForAQueueThatIsNotPretested(t *testing.T) {
	for lock, want := range map[string]bool{"ttl-fencing": false, "zkqueue": false, "zkqueue-no-recheck": true} {
		if got := verdict.TriesThirdClient(plantest.Plan(plantest.Library(lock), "faults=crash")); got != want {
			t.Errorf("%s: got %t", lock, got)
		}
	}
}

func TestLongJobBesideALesserHarmIsTriedOnlyIfTheCheckMayPass(t *testing.T) {
	const tries, tried, gap = "timed tries=job-time ", "own, long job", "UNSAFE HV, job-time"
	loses := but(script{"own": "HV", "long job": "VH"})
	plantest.CheckRules(t, []plantest.Rule{
		{"a library lock", tries + "library", loses, "own", "UNSAFE HV"},
		{"with a gate on data", tries + "library keeps-data", loses, tried, gap},
		{"with an expected property", tries + "library must-hold=no-stale-write", loses, tried, gap},
		{"a user's model", tries, loses, tried, gap},
		{"a SAFE with a gate on data", tries + "library keeps-data", hidesNothing, tried, "SAFE HH"},
	})
}

// noisyOverrun loses data only late in a long job, and before that a pause multiplies its states.
const noisyOverrun = plantest.Header + `--! duration TTL 10s "the lease" role lease
--! duration WORK 0s "the job" role work
var working: boolean; late: 0..20; noise: 0..200;
startstate begin working := false; late := 0; noise := 0; end;
rule "Acquire" !working ==> begin working := true; end;
rule "Finish"  --! delay [0, WORK]
  working ==> begin working := false; late := 0; noise := 0; end;
rule "Overrun"  --! delay [TTL, inf)
  working & late = 0 ==> begin late := 1; end;
rule "Continue" late > 0 & late < LAST ==> begin late := late + 1; end;
ruleset i: 1..200 do
  rule "Pause"  --! fault pause
    late > 0 & noise = 0 ==> begin noise := i; end;
end;
invariant "no-stale-write" late < 20;
`

func TestLongJobThatRunsOutFallsBackOnFewFaults(t *testing.T) {
	for last, want := range map[string]string{"20": "INCOMPLETE H undecided, job-time", "19": "SAFE H; a long job"} {
		p := plantest.Plan(plantest.Text(noisyOverrun, "LAST", last), "timed max-states=150")
		got := plantest.Summarize(verdict.SearchDefaults(t.Context(), p, plantest.ParseOutcome("H", true), verdict.Question{}))
		if !strings.HasPrefix(got, want) {
			t.Errorf("up to step %s: got %q", last, got)
		}
	}
}

func TestDefaultThatRunsOutFallsBackOnFewClients(t *testing.T) {
	const runsOut = "? states"
	for name, c := range map[string]struct {
		outcomes               map[int]string // by the number of clients
		searched, want, varied string
	}{
		"it finishes":   {map[int]string{4: "H"}, "[4]", "SAFE H", ""},
		"two lose data": {map[int]string{4: runsOut, 2: "V"}, "[4 2 2]", "UNSAFE", "--clients 2"},
		"three do":      {map[int]string{4: runsOut, 2: "H", 3: "V"}, "[4 2 3 3]", "UNSAFE", "--clients 3"},
		"neither does":  {map[int]string{4: runsOut, 2: "H", 3: "H"}, "[4 2 3]", "SAFE H;", ""},
		"a signal":      {map[int]string{4: runsOut, 2: "? interrupt"}, "[4 2]", "INCOMPLETE", ""},
	} {
		var searched []int
		target := plantest.Text(waitingRoom, "THIRD", "", "READING", "")
		target.Engine = plantest.Engine(func(p *plan.Plan, _ plan.Settings) (*checker.Result, error) {
			searched = append(searched, p.Clients())
			res := plantest.ParseOutcome(c.outcomes[p.Clients()], false)
			res.Properties[0].Name = "no-lost-update"
			return res, nil
		})

		p := plantest.Plan(target, "clients=4 property=no-stale-write")
		res := plantest.Must(verdict.TryDefaults(t.Context(), p, plantest.ParseOutcome("H", false)))
		got := plantest.Summarize(res, nil)
		if fmt.Sprint(searched) != c.searched || !strings.HasPrefix(got, c.want) || !strings.HasSuffix(plantest.Outcome(res), c.varied) {
			t.Errorf("%s: got %s, %s, after %v", name, got, plantest.Outcome(res), searched)
		}
	}
}

func TestLesserHarmOfAThirdClientInTimeHidesNoLoss(t *testing.T) {
	const tries, whole = "timed tries=clients", "own, third client@6250, third client@6250"
	plantest.CheckRules(t, []plantest.Rule{
		{"lost data", tries, script{"own": "HH", "third client": "V?"}, whole, "UNSAFE V?"},
		{"a lesser harm", tries, script{"own": "HH", "third client": "HV"}, whole, "UNSAFE HV"},
		{"a loss behind it", tries, script{"own": "HH", "third client": "?V states", "third client/none": "V?"},
			whole + ", third client/none@6250, third client/none@6250", "UNSAFE V?"},
	})
}

// expiresInTime has an expiry only in a timed check, so its untimed form gets stuck.
const expiresInTime = `--! duration TTL 30s "lease"
const TIMED: false;  --! timing
var phase: enum { held, orphaned, free }; count: 0..1;
startstate begin phase := held; count := 1; end;
--! delay [0, 1s]
rule "Release" phase = held ==> begin phase := free; end;
rule "Orphan" phase = held ==> begin phase := orphaned; end;
--! delay [TTL, TTL]
rule "Expire" TIMED & phase = orphaned ==> begin phase := free; end;
--! delay [TTL, TTL]
rule "Overdue" phase = held ==> begin STEP end;
invariant "counted" count = 1;
liveness "recoverable" phase = free;
`

func TestRunThatNoTimedCheckHasLeavesASafeWhole(t *testing.T) {
	for _, step := range []string{"", "count := count + 1;"} { // the second is a run-time error
		p := plantest.Plan(plantest.Text(expiresInTime, "STEP", step), "timed")
		res := plantest.Must(plantest.Verdict(t.Context(), p)).Result
		if res.Verdict != checker.Safe || strings.Contains(fmt.Sprint(res.Shortfalls), "range") {
			t.Errorf("%q: got %s with %+v", step, plantest.Outcome(res), res.Shortfalls)
		}
	}
}
