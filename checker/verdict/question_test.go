package verdict_test

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/internal/plantest"
	"lockcheck/checker/internal/subject"
	"lockcheck/checker/verdict"
)

func TestGaps(t *testing.T) {
	plantest.CheckRules(t, []plantest.Rule{
		{"of the result", "vacuous", script{"own": "HHH"}, "own", "INCOMPLETE HHH undecided, vacuous"},
		{"of the request", "doubted vacuous", script{"own": "HHH"}, "own", "INCOMPLETE HHH undecided, config, vacuous"},
		{"an UNSAFE stays", "doubted", script{"own": "HVH"}, "own", "UNSAFE HVH"},
		{"a gate may accept it", "doubted keeps-data", script{"own": "HVH"}, "own", "UNSAFE HVH, config"},
		{"or expect a property", "doubted must-hold=recoverable", script{"own": "VVH"}, "own", "UNSAFE VVH, config"},
		{"but not lost data", "doubted keeps-data", script{"own": "VHH"}, "own", "UNSAFE VHH"},
		{"a limit is reason enough", "doubted", script{"own": "??? depth"}, "own", "INCOMPLETE ??? depth"},
		{"a picture", "doubted trusts-all", script{"own": "HHH"}, "own", "SAFE HHH"},
		{"a cover", "vacuous cover", script{"own": "HHH"}, "own", "SAFE HHH"},
	})
}

// hidesNothing has the searches behind every default. Only a gate on data tries a job that reads.
var hidesNothing = script{
	"own": "HHH", "third client/data": "H", "third client": "HH", "reads": "H", "stuck": "--H", "stuck/none": "--H", "long job": "HH",
}

// but returns [hidesNothing] with some other outcomes.
func but(changes script) script { return subject.Merged(hidesNothing, changes) }

func TestDefaults(t *testing.T) {
	const (
		thirdLoses = "own, third client/data@6250"
		third      = thirdLoses + ", third client@6250"
		all        = third + ", stuck@100000, long job"

		reads   = thirdLoses + ", reads@25000"
		isStuck = ", stuck@100000, stuck/none@100000"
	)
	plantest.CheckRules(t, []plantest.Rule{
		{"hide nothing", "tries=all", hidesNothing, all, "SAFE HHH"},
		{"are stated", "tries=all keeps-data clients=2 workload=write work=1s property=no-stale-write", hidesNothing, "own", "SAFE HHH"},
		{"are trusted", "timed keeps-data", hidesNothing, "own", "SAFE HHH"},
		{"but the job's", "tries=job-time", hidesNothing, "own, long job", "SAFE HHH"},
		{"but the clients", "tries=clients", hidesNothing, third, "SAFE HHH"},

		{"a third client", "tries=all", but(script{"third client": "-V"}), third, "UNSAFE ?V?"},
		{"needs no complete search", "tries=all", but(script{"third client/data": "V states"}), thirdLoses, "UNSAFE V??"},
		{"outranks a gap", "tries=all vacuous", but(script{"third client/data": "V"}), thirdLoses, "UNSAFE V??"},
		{"a job that reads", "tries=all keeps-data", but(script{"reads": "V"}), reads, "UNSAFE ???V"},
		{"a stuck lock", "tries=all", but(script{"own": "HH", "stuck": "--V"}), third + isStuck, "UNSAFE HHV"},
		{"a long job", "tries=all", but(script{"long job": "V"}), all, "INCOMPLETE HHH undecided, job-time"},
		{"and a gap", "tries=all vacuous", but(script{"long job": "V"}), all, "INCOMPLETE HHH undecided, vacuous, job-time"},
		{"a signal", "tries=all", but(script{"third client/data": "? interrupt"}), thirdLoses, "INCOMPLETE ??? interrupt"},
		{"a bug", "tries=all keeps-data", but(script{"reads": "bug"}), reads, "error"},

		{"an UNSAFE", "tries=all", but(script{"own": "HVH"}), "own", "UNSAFE HVH"},
		{"a limit", "tries=all", but(script{"own": "??? depth"}), "own", "INCOMPLETE ??? depth"},
		{"a gate on data", "tries=all keeps-data", hidesNothing, reads + ", stuck@100000, long job", "SAFE HHH"},
		{"accepts a stuck lock", "tries=all keeps-data", but(script{"own": "HH", "stuck": "--V", "long job": "V"}),
			reads + isStuck + ", long job", "UNSAFE HHV, job-time"},
		{"has no data", "tries=all keeps-data", but(script{"own": "-HH", "long job": "V"}),
			third + ", reads@25000, stuck@100000, long job", "INCOMPLETE HH undecided, job-time"},
		{"beside a lesser harm", "tries=all keeps-data", but(script{"own": "HVH", "long job": "V"}), reads + ", long job", "UNSAFE HVH, job-time"},
		{"beside lost data", "tries=all keeps-data", but(script{"own": "VHH"}), "own", "UNSAFE VHH"},
		{"another promise", "tries=all must-hold=grant-exclusion", but(script{"own": "VHH"}), "own, long job", "UNSAFE VHH"},
	})
}

func TestLongJobMayBreakWhatNoGateNeeds(t *testing.T) {
	const searches, gap = "own, long job", "INCOMPLETE HHH undecided, job-time"
	plantest.CheckRules(t, []plantest.Rule{
		{"a gate on data", "tries=job-time keeps-data", but(script{"long job": "HV"}), searches, "SAFE HHH"},
		{"needs the data", "tries=job-time keeps-data", but(script{"long job": "VH"}), searches, gap},
		{"no gate", "tries=job-time", but(script{"long job": "HV"}), searches, gap},
	})
}

func TestLockWithoutDataPromisesEveryProperty(t *testing.T) {
	s := plantest.NewScenario(t, "tries=all keeps-data", but(script{"third client": "-V"}))
	s.Plan.Properties = []string{plantest.GrantedTwice, "balance"}
	safe := plantest.ParseOutcome("-H", false)
	safe.Properties = append(safe.Properties, checker.PropertyResult{Name: "balance", Kind: "invariant", Decision: checker.Holds})

	res, err := verdict.TryDefaults(s.Context(), s.Plan, safe)
	if got := plantest.Summarize(res, err); got != "UNSAFE V?" || s.Searches() != "third client@6250" {
		t.Errorf("got %q, after %s", got, s.Searches())
	}
}

func TestStuckLockEndsTheWaitForAProof(t *testing.T) {
	s := plantest.NewScenario(t, "tries=properties", but(script{"stuck": "--V"}))
	unproved := plantest.ParseOutcome("?H "+checker.LimitAbstraction, false)
	unproved.Properties[0].Unproved = true

	res, err := verdict.TryDefaults(s.Context(), s.Plan, unproved)
	if got := plantest.Summarize(res, err); got != "UNSAFE ?HV" || res.AwaitsProof() {
		t.Errorf("got %q with %+v", got, res)
	}
}

func TestLostDataLeavesNoPromiseToTry(t *testing.T) {
	s := plantest.NewScenario(t, "tries=all keeps-data", nil) // any search would fail the test
	s.Plan.Properties = []string{plantest.LostData, "balance"}
	lost := plantest.ParseOutcome("V", false)
	lost.Properties = append(lost.Properties, checker.PropertyResult{Name: "balance", Kind: "invariant", Decision: checker.Holds})

	if res, err := verdict.TryDefaults(s.Context(), s.Plan, lost); res != lost {
		t.Errorf("got %s", plantest.Summarize(res, err))
	}
}
