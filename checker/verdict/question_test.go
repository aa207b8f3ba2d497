package verdict_test

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
)

func TestGaps(t *testing.T) {
	plantest.CheckRules(t, []plantest.Rule{
		{"of the result", "verdict vacuous", script{"own": "HHH"}, "own", "INCOMPLETE HHH undecided, vacuous"},
		{"of the request", "verdict doubted vacuous", script{"own": "HHH"}, "own", "INCOMPLETE HHH undecided, config, vacuous"},
		{"an UNSAFE stays", "verdict doubted", script{"own": "HVH"}, "own", "UNSAFE HVH"},
		{"a gate may accept it", "verdict doubted keeps-data", script{"own": "HVH"}, "own", "UNSAFE HVH, config"},
		{"or expect a property", "verdict doubted must-hold=recoverable", script{"own": "VVH"}, "own", "UNSAFE VVH, config"},
		{"but not lost data", "verdict doubted keeps-data", script{"own": "VHH"}, "own", "UNSAFE VHH"},
		{"a limit is reason enough", "verdict doubted", script{"own": "??? depth"}, "own", "INCOMPLETE ??? depth"},
		{"advice", "doubted", script{"own": "HHH"}, "own", "SAFE HHH"},
		{"a cover", "verdict vacuous cover", script{"own": "HHH"}, "own", "SAFE HHH"},
	})
}

// hidesNothing has the searches behind every default.
var hidesNothing = script{
	"own": "HH", "third client": "HH", "reads": "H", "reads/any": "HH", "long job": "HH",
	"stuck": "--H", "stuck/timed rules": "--H", "stuck/third client": "--H",
}

// but returns [hidesNothing] with some other outcomes.
func but(changes script) script { return subject.Merged(hidesNothing, changes) }

// A search that finds a violation runs again, for its trace.
func TestDefaults(t *testing.T) {
	const (
		tries = "timed tries=all "

		third = "own, third client@6250"
		loss  = ", reads@25000"
		reads = ", reads/any@25000"
		stuck = ", stuck@100000"
		all   = third + reads + stuck + ", stuck/timed rules@100000, stuck/third client@25000, long job"

		thirdTwice = third + ", third client@6250"
		lesserHarm = thirdTwice + loss + ", long job"
	)
	plantest.CheckRules(t, []plantest.Rule{
		{"hide nothing", tries, hidesNothing, all, "SAFE HH"},
		{"are stated", tries + "clients=2 workload=write work=1s property=no-stale-write", hidesNothing, "own", "SAFE HH"},
		{"are not for advice", "timed keeps-data", hidesNothing, "own", "SAFE HH"},
		{"but the job's", "timed tries=job-time", hidesNothing, "own, long job", "SAFE HH"},
		{"but the clients", "timed tries=clients", hidesNothing, third, "SAFE HH"},
		{"but the workload", "timed tries=workload", hidesNothing, "own" + reads, "SAFE HH"},
		{"but the properties", "timed tries=properties", hidesNothing, "own" + stuck + ", stuck/timed rules@100000", "SAFE HH"},

		{"a third client", tries, but(script{"third client": "HV"}), lesserHarm, "UNSAFE HV"},
		{"needs no complete search", tries, but(script{"third client": "V? states"}), thirdTwice, "UNSAFE V?"},
		{"outranks a gap", tries + "vacuous", but(script{"third client": "V?"}), thirdTwice, "UNSAFE V?"},
		{"a job that reads", tries, but(script{"reads": "V", "reads/any": "V?"}), third + reads + loss + loss, "UNSAFE V??"},
		{"or locks the holder out", tries, but(script{"reads/any": "HV"}), third + reads + loss + reads + ", long job", "UNSAFE HV"},
		{"outranks a lesser harm", tries, but(script{"third client": "HV", "reads": "V"}),
			thirdTwice + loss + loss, "UNSAFE V??"},
		{"a long job", tries, but(script{"long job": "V"}), all, "INCOMPLETE HH undecided, job-time"},
		{"and a gap", tries + "vacuous", but(script{"long job": "V"}), all, "INCOMPLETE HH undecided, vacuous, job-time"},
		{"a signal", tries, but(script{"third client": "?? interrupt"}), third, "INCOMPLETE ?? interrupt"},
		{"a bug", tries, but(script{"reads": "bug", "reads/any": "?? states"}), third + reads + loss, "error"},
		{"a limit", tries, but(script{"own": "?? depth"}), "own", "INCOMPLETE ?? depth"},
		{"another promise", tries + "must-hold=grant-exclusion", but(script{"own": "VH"}), third + ", long job", "UNSAFE VH"},
	})

	// An expectation changes no search of a user's model.
	for _, gate := range []string{"", "keeps-data"} {
		plantest.CheckRules(t, []plantest.Rule{
			{"a SAFE " + gate, tries + gate, hidesNothing, all, "SAFE HH"},
			{"a stuck lock " + gate, tries + gate, but(script{"stuck": "--V", "long job": "V"}),
				third + reads + stuck + stuck + ", long job", "UNSAFE HHV, job-time"},
			{"a lesser harm " + gate, tries + gate, but(script{"own": "HV", "long job": "V"}), third + loss + ", long job", "UNSAFE HV, job-time"},
			{"hides no loss " + gate, tries + gate, but(script{"own": "HV", "third client": "VV"}), thirdTwice, "UNSAFE V?"},
			{"lost data " + gate, tries + gate, but(script{"own": "VH"}), "own", "UNSAFE VH"},
		})
	}
}

func TestDefaultThatRunsOutFallsBackOnFewFaults(t *testing.T) {
	const (
		tries = "two-faults tries=workload property=no-stale-write"
		whole = "own, reads@100000"
		none  = whole + ", reads/none@100000"
		pause = none + ", reads/pause@100000"
		all   = pause + ", reads/crash@100000"
	)
	alone := func(withPause, withCrash string) script {
		return script{"own": "HHH", "reads": "? states", "reads/none": "H", "reads/pause": withPause, "reads/crash": withCrash}
	}
	plantest.CheckRules(t, []plantest.Rule{
		{"one fault is enough", tries, alone("V", "H"), pause + ", reads/pause@100000", "UNSAFE V???"},
		{"also after another has run out", tries, alone("? states", "V"), all + ", reads/crash@100000", "UNSAFE V???"},
		{"each is clear", tries, alone("H", "H"), all, "SAFE HHH; a job with fenced reads with each fault alone"},
		{"one runs out", tries, alone("H", "? states"), all, "SAFE HHH; a job with fenced reads (no harm was found, but the search finished only with --faults none or pause)"},
		{"a signal", tries, alone("? interrupt", "H"), pause, "INCOMPLETE ??? interrupt"},
	})
}

// The untimed searches with two and three clients have the same names as the timed ones, and precede the last.
func TestLossThatThreeClientsSufferWithoutTimingIsFollowedInTime(t *testing.T) {
	const (
		tries    = "timed tries=clients"
		ranOut   = "own, third client@6250, third client/none@6250, third client/crash=1@6250, third client/data@25000"
		suspects = ranOut + ", third client/data/none@25000, own@25000, third client/data"
	)
	loses := func(outcomes string) script {
		return script{
			"own": "HH|H", "third client": "?? states", "third client/none": "HH", "third client/crash=1": "?? states",
			"third client/data": outcomes, "third client/data/none": "H", "third client/data/crash=1": "? states",
		}
	}
	plantest.CheckRules(t, []plantest.Rule{
		{"no loss", tries, loses("H"), ranOut, "SAFE HH; 3 clients (no harm was found, but the search finished only without faults)"},
		{"also in time", tries, loses("V|V"), suspects + ", third client/data", "UNSAFE V?"},
		{"not in time", tries, loses("V|H"), suspects, "SAFE HH; 3 clients (no harm was found, but the search finished only without faults)"},
		{"undecided in time", tries, loses("V|? states"), suspects + ", third client/data/none, third client/data/crash=1", "INCOMPLETE ?? undecided"},
	})
}

func TestLongJobMayBreakWhatNoGateOnALibraryLockNeeds(t *testing.T) {
	const tries, searches, gap = "timed tries=job-time ", "own, long job", "INCOMPLETE HH undecided, job-time"
	plantest.CheckRules(t, []plantest.Rule{
		{"a gate on data", tries + "library keeps-data", but(script{"long job": "HV"}), searches, gap + " that keeps the data"},
		{"needs the data", tries + "library keeps-data", but(script{"long job": "VH"}), searches, gap},
		{"no gate", tries + "library", but(script{"long job": "HV"}), searches, gap},
		{"a user's model", tries + "keeps-data", but(script{"long job": "HV"}), searches, gap},
	})
}

func TestLockWithoutDataPromisesEveryProperty(t *testing.T) {
	s := plantest.NewScenario(t, "timed tries=all keeps-data", but(script{"third client": "-V"}))
	s.Plan.Properties = []string{plantest.GrantedTwice, "balance"}
	safe := plantest.ParseOutcome("-H", false)
	safe.Properties = append(safe.Properties, checker.PropertyResult{Name: "balance", Kind: "invariant", Decision: checker.Holds})

	res, err := verdict.SearchDefaults(s.Context(), s.Plan, safe, verdict.Question{})
	if got := plantest.Summarize(res, err); got != "UNSAFE VH" || s.Searches() != "third client@6250, third client@6250, long job" {
		t.Errorf("got %q, after %s", got, s.Searches())
	}
}

func TestStuckLockEndsTheWaitForAProof(t *testing.T) {
	s := plantest.NewScenario(t, "timed tries=properties", but(script{"stuck": "--V"}))
	unproved := plantest.ParseOutcome("?H "+checker.LimitAbstraction, false)
	unproved.Properties[0].Unproved = true

	res, err := verdict.SearchDefaults(s.Context(), s.Plan, unproved, verdict.Question{})
	if got := plantest.Summarize(res, err); got != "UNSAFE ?HV" || res.AwaitsProof() {
		t.Errorf("got %q with %+v", got, res)
	}
}

func TestLostDataLeavesNoPromiseToTry(t *testing.T) {
	s := plantest.NewScenario(t, "timed tries=all keeps-data", nil) // any search would fail the test
	s.Plan.Properties = []string{plantest.LostData, "balance"}
	lost := plantest.ParseOutcome("V", false)
	lost.Properties = append(lost.Properties, checker.PropertyResult{Name: "balance", Kind: "invariant", Decision: checker.Holds})

	if res, err := verdict.SearchDefaults(s.Context(), s.Plan, lost, verdict.Question{}); res != lost {
		t.Errorf("got %s", plantest.Summarize(res, err))
	}
}
