package verdict_test

import (
	"slices"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
)

func vacuous(s *scenario)      { s.gaps = []checker.Gap{{Kind: checker.GapVacuous}} }
func doubted(s *scenario)      { s.check.Request.Gaps = []checker.Gap{{Kind: checker.GapConfig}} }
func keepsData(s *scenario)    { s.check.Request.MustKeepData = true }
func trustsAll(s *scenario)    { s.check.Request.Trusts = request.TrustRequest }
func seeksCover(s *scenario)   { s.check.Request.Cover = "a cover" }
func withDefaults(s *scenario) { s.check.Defaults = request.TrustDefaults }

func unstated(defaults request.Trust) option {
	return func(s *scenario) { s.check.Defaults = defaults }
}

func TestGaps(t *testing.T) {
	checkRules(t, []rule{
		{"of the result", []option{vacuous}, script{"own": "HHH"}, "own", "INCOMPLETE HHH undecided, vacuous"},
		{"of the request", []option{doubted, vacuous}, script{"own": "HHH"}, "own", "INCOMPLETE HHH undecided, config, vacuous"},
		{"an UNSAFE stays", []option{doubted}, script{"own": "HVH"}, "own", "UNSAFE HVH"},
		{"a gate may accept it", []option{doubted, keepsData}, script{"own": "HVH"}, "own", "UNSAFE HVH, config"},
		{"or expect a property", []option{doubted, mustHold(stuck)}, script{"own": "VVH"}, "own", "UNSAFE VVH, config"},
		{"but not lost data", []option{doubted, keepsData}, script{"own": "VHH"}, "own", "UNSAFE VHH"},
		{"a limit is reason enough", []option{doubted}, script{"own": "??? depth"}, "own", "INCOMPLETE ??? depth"},
		{"a picture", []option{doubted, trustsAll}, script{"own": "HHH"}, "own", "SAFE HHH"},
		{"a cover", []option{vacuous, seeksCover}, script{"own": "HHH"}, "own", "SAFE HHH"},
	})
}

func TestDefaults(t *testing.T) {
	nothing := script{"own": "HHH", "third client": "nil", "reads": "nil", "stuck": "nil", "long job": "nil"}
	but := func(changes script) script {
		for name, outcome := range nothing {
			if changes[name] == "" {
				changes[name] = outcome
			}
		}
		return changes
	}
	const all = "own, third client, reads, stuck, long job"
	checkRules(t, []rule{
		{"hide nothing", []option{withDefaults}, nothing, all, "SAFE HHH"},
		{"are stated", nil, nothing, "own", "SAFE HHH"},
		{"but the job's", []option{unstated(request.TrustJobTime)}, nothing, "own, long job", "SAFE HHH"},
		{"but the clients", []option{unstated(request.TrustClients)}, nothing, "own, third client", "SAFE HHH"},
		{"a third client", []option{withDefaults}, but(script{"third client": "-V"}), "own, third client", "UNSAFE ?V?"},
		{"needs no complete search", []option{withDefaults}, but(script{"third client": "V states"}), "own, third client", "UNSAFE V??"},
		{"outranks a gap", []option{withDefaults, vacuous}, but(script{"third client": "V"}), "own, third client", "UNSAFE V??"},
		{"a job that reads", []option{withDefaults}, but(script{"reads": "V"}), "own, third client, reads", "UNSAFE V??"},
		{"a stuck lock", []option{withDefaults}, but(script{"own": "HH", "stuck": "--V"}), "own, third client, reads, stuck", "UNSAFE HHV"},
		{"a long job", []option{withDefaults}, but(script{"long job": "V"}), all, "INCOMPLETE HHH undecided, job-time"},
		{"and a gap", []option{withDefaults, vacuous}, but(script{"long job": "V"}), all, "INCOMPLETE HHH undecided, vacuous, job-time"},
		{"a signal", []option{withDefaults}, but(script{"third client": "? interrupt"}), "own, third client", "INCOMPLETE ??? interrupt"},
		{"a bug", []option{withDefaults}, but(script{"reads": "bug"}), "own, third client, reads", "error"},
		{"an UNSAFE", []option{withDefaults}, but(script{"own": "HVH"}), "own", "UNSAFE HVH"},
		{"a limit", []option{withDefaults}, but(script{"own": "??? depth"}), "own", "INCOMPLETE ??? depth"},
		{"a gate on data", []option{withDefaults, keepsData}, nothing, all, "SAFE HHH"},
		{"accepts a stuck lock", []option{withDefaults, keepsData}, but(script{"own": "HH", "stuck": "--V", "long job": "V"}), all, "UNSAFE HHV, job-time"},
		{"has no data", []option{withDefaults, keepsData}, but(script{"own": "-HH", "long job": "V"}), all, "INCOMPLETE HH undecided, job-time"},
		{"beside a lesser harm", []option{withDefaults, keepsData}, but(script{"own": "HVH", "long job": "V"}), "own, third client, reads, long job", "UNSAFE HVH, job-time"},
		{"beside lost data", []option{withDefaults, keepsData}, but(script{"own": "VHH"}), "own", "UNSAFE VHH"},
		{"another promise", []option{withDefaults, mustHold(grantedTwice)}, but(script{"own": "VHH"}), "own, long job", "UNSAFE VHH"},
	})
}

func TestLongJobMayBreakWhatNoGateNeeds(t *testing.T) {
	s := rule{options: []option{unstated(request.TrustJobTime), keepsData}, script: script{"own": "HHH", "long job": "nil"}}.scenario(t)
	s.mustReach()
	if len(s.goals) != 1 || !slices.Equal(s.goals[0], []string{lostData}) {
		t.Errorf("the long job is checked for %v", s.goals)
	}
}

func TestLockWithoutDataPromisesEveryProperty(t *testing.T) {
	s := rule{options: []option{withDefaults, keepsData}, script: script{"third client": "-V"}}.scenario(t)
	s.check.Properties = []string{grantedTwice, "balance"}
	safe := parseOutcome("-H", false)
	safe.Properties = append(safe.Properties, checker.PropertyResult{Name: "balance", Kind: "invariant", Decision: checker.Holds})
	s.script["stuck"] = "nil"
	s.script["long job"] = "nil"

	res, err := verdict.SearchDefaults(t.Context(), s.newCheck("", s.check), safe)
	if got := summarize(res, err); got != "UNSAFE V?" || s.goals[0] != nil {
		t.Errorf("got %q, from searches for %v", got, s.goals)
	}
}

func TestStuckLockEndsTheWaitForAProof(t *testing.T) {
	s := rule{options: []option{unstated(request.TrustProperties)}, script: script{"stuck": "--V"}}.scenario(t)
	unproved := parseOutcome("?H "+checker.LimitAbstraction, false)
	unproved.Properties[0].Unproved = true

	res, err := verdict.SearchDefaults(t.Context(), s.newCheck("", s.check), unproved)
	if got := summarize(res, err); got != "UNSAFE ?HV" || res.AwaitsProof() {
		t.Errorf("got %q with %+v", got, res)
	}
}

func TestLostDataLeavesNoPromiseToTry(t *testing.T) {
	s := rule{options: []option{withDefaults, keepsData}}.scenario(t) // any search would fail the test
	s.check.Properties = []string{lostData, "balance"}
	lost := parseOutcome("V", false)
	lost.Properties = append(lost.Properties, checker.PropertyResult{Name: "balance", Kind: "invariant", Decision: checker.Holds})

	if res, err := verdict.SearchDefaults(t.Context(), s.newCheck("", s.check), lost); res != lost {
		t.Errorf("got %s", summarize(res, err))
	}
}
