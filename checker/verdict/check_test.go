package verdict_test

import (
	"errors"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/bfs"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
)

// unusedCluster is a [bfs.Cluster] for a search that is refused or scripted. Its methods panic.
type unusedCluster struct{ bfs.Cluster }

func TestClusterTakesOnlyAnExactUntimedCheck(t *testing.T) {
	for words, flag := range map[string]string{"pause=1s": "timing", "prove": "prove", "clients=any": "clients", "max-failover=1m": "timing"} {
		_, err := verdict.Check(t.Context(), plantest.Plan(plantest.Library("ttl"), words), verdict.Question{Cluster: unusedCluster{}})
		if refused, ok := errors.AsType[*request.RequestError](err); !ok || refused.Flag != flag {
			t.Errorf("%s: got %v", words, err)
		}
	}
}

func TestSearchOnAClusterSuggestsNoRunDirectory(t *testing.T) {
	for outcome, want := range map[string]checker.Verdict{"HHH": checker.Safe, "??? states": checker.Incomplete} {
		s := plantest.NewScenario(t, "", script{"own": outcome})
		r := plantest.Must(verdict.Check(t.Context(), s.Plan, verdict.Question{Cluster: unusedCluster{}})).Report()
		if r.Result.Verdict != want || s.Received["own"].Cluster == nil {
			t.Errorf("%s: got %v after a search with %+v", outcome, r.Result.Verdict, s.Received["own"])
		}
		if want == checker.Incomplete && (r.Alternatives == nil || r.Alternatives.RunDir) {
			t.Errorf("%s: got the alternatives %+v", outcome, r.Alternatives)
		}
	}
}

func TestShortcutsAreOnlyForOneNumberOfClients(t *testing.T) {
	for _, c := range []struct {
		words        string
		allows, want bool
	}{{"", true, true}, {"", false, false}, {"any-clients", true, false}} {
		s := plantest.NewScenario(t, c.words, script{"own": "VVV"})
		s.Plan.Request.Shortcuts = c.allows
		plantest.Must(plantest.Verdict(t.Context(), s.Plan))
		if got := s.Received["own"].Shortcuts; got != c.want {
			t.Errorf("%+v: got %t", c, got)
		}
	}
}

func TestOnlyAnUntimedReportCountsItsShortestRuns(t *testing.T) {
	for words, want := range map[string]bool{"faults=pause": true, "faults=none ttl=1s travel=1s": false} {
		p := plantest.Plan(plantest.Library("ttl"), words)
		p.Request.AllShortest = true
		if got := plantest.Must(plantest.Check(t.Context(), p)).AllShortest; got != want {
			t.Errorf("%s: got %t", words, got)
		}
	}
}

func TestPlanTakesItsSettingsFromAConfigFile(t *testing.T) {
	for text, isValid := range map[string]bool{"lockWatchdogTimeout: 9000": true, "lockWatchdogTimeout: soon": false} {
		req := request.Request{ConfigFiles: []request.ConfigFile{{Name: "a.yml", Text: []byte(text)}}}
		p, err := verdict.Plan(plantest.Library("redisson"), req)
		if (err == nil) != isValid || isValid && p.Request.Params["ttl"] != "9s" {
			t.Errorf("%s: got %v", text, err)
		}
	}
}
