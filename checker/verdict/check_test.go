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
		_, err := verdict.CheckOn(t.Context(), plantest.Plan(plantest.Library("ttl"), words), unusedCluster{})
		if refused, ok := errors.AsType[*request.RequestError](err); !ok || refused.Flag != flag {
			t.Errorf("%s: got %v", words, err)
		}
	}
}

func TestSearchOnAClusterSuggestsNoRunDirectory(t *testing.T) {
	for outcome, want := range map[string]checker.Verdict{"HHH": checker.Safe, "??? states": checker.Incomplete} {
		s := plantest.NewScenario(t, "", script{"own": outcome})
		r := plantest.Must(verdict.CheckOn(t.Context(), s.Plan, unusedCluster{}))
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
		plantest.Must(verdict.Search(t.Context(), s.Plan))
		if got := s.Received["own"].Shortcuts; got != c.want {
			t.Errorf("%+v: got %t", c, got)
		}
	}
}

func TestOnlyAnUntimedReportCountsItsShortestRuns(t *testing.T) {
	for words, want := range map[string]bool{"faults=pause": true, "faults=none ttl=1s travel=1s": false} {
		p := plantest.Plan(plantest.Library("ttl"), words)
		p.Request.AllShortest = true
		if got := plantest.Must(verdict.Check(t.Context(), p)).AllShortest; got != want {
			t.Errorf("%s: got %t", words, got)
		}
	}
}

func TestResultOfTheEngineMeetsTheDurationsOnce(t *testing.T) {
	for name, c := range map[string]struct {
		words  string
		change func(*checker.Result)
		want   string
	}{
		"it has not met them": {"given-durations", func(*checker.Result) {}, "timed@20000"},
		"there are none":      {"", func(*checker.Result) {}, ""},
		"it has given up":     {"given-durations", func(res *checker.Result) { res.Durations = checker.DurationsUntested }, ""},
		"it has a gap":        {"given-durations", func(res *checker.Result) { res.Gaps = []checker.Gap{{Kind: checker.GapConfig}} }, ""},
		"it has plain tokens": {"given-durations", func(res *checker.Result) { res.PlainTypes = []string{"token_t"} }, ""},
		"it is a proof":       {"given-durations", func(res *checker.Result) { res.Proof = &checker.Proof{Asked: "any"} }, ""},
	} {
		s := plantest.NewScenario(t, c.words, script{"timed": "HH-"})
		res := plantest.ParseOutcome("HHH", false)
		c.change(res)
		verdict.ReportOf(s.Plan, res)
		plantest.Equal(t, name, s.Searches(), c.want)
	}
}

func TestOnlyAReportOfTheOwnSearchHasUntriedDefaults(t *testing.T) {
	for _, c := range []struct {
		words   string
		isTimed bool
		want    bool
	}{{"", false, true}, {"timed", true, true}, {"given-durations", true, false}, {"tries=all", false, false}} {
		s := plantest.NewScenario(t, c.words, script{"timed": "HH-"})
		if got := verdict.ReportOf(s.Plan, plantest.ParseOutcome("HH-", c.isTimed)).HasUntriedDefaults; got != c.want {
			t.Errorf("%+v: got %t", c, got)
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
