package report_test

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

func TestCheckWithoutAnExpectationMustKeepData(t *testing.T) {
	const data, lesser, runsOnce = "no-stale-write", "applied-in-order", "runs-once"
	type decisions = map[string]checker.Decision
	jobTime := []checker.Gap{{Kind: checker.GapJobTime, Why: "the job must be short"}}

	for _, c := range []struct {
		name                     string
		verdict                  checker.Verdict
		decided                  decisions
		gaps                     []checker.Gap
		byDefault, any, baseline string
	}{
		{"safe", checker.Safe, decisions{data: checker.Holds}, nil, "passes", "passes", "passes"},
		{"lost data", checker.Unsafe, decisions{data: checker.Violated}, nil, "fails", "passes", "passes"},
		{"a lesser harm", checker.Unsafe, decisions{data: checker.Holds, lesser: checker.Violated}, nil, "passes", "passes", "passes"},
		{"undecided harm", checker.Unsafe, decisions{data: checker.Undecided, lesser: checker.Violated}, nil, "open", "passes", "passes"},
		{"safe without data", checker.Safe, decisions{runsOnce: checker.Holds}, nil, "passes", "passes", "passes"},
		{"unsafe without data", checker.Unsafe, decisions{lesser: checker.Violated}, nil, "fails", "passes", "passes"},
		{"a limit", checker.Incomplete, decisions{data: checker.Undecided}, nil, "open", "open", "open"},
		{"a gap", checker.Safe, decisions{data: checker.Holds}, jobTime, "open", "passes", "passes"},
	} {
		res := &checker.Result{Verdict: c.verdict}
		for name, decision := range c.decided {
			res.Properties = append(res.Properties, checker.PropertyResult{Name: name, Kind: "invariant", Decision: decision})
		}
		r := &report.Report{Result: report.WithGaps(res, c.gaps...), Clients: 2}
		outcome := func(expect string, hasBaseline bool) string {
			j := report.Judge(&report.Compared{Report: r, Wanted: report.WantedBy(expect, nil, hasBaseline)})
			switch {
			case j.Differences != nil:
				return "fails"
			case j.Open():
				return "open"
			}
			return "passes"
		}

		got := [3]string{outcome("", false), outcome(report.AnyResult, false), outcome("", true)}
		if want := [3]string{c.byDefault, c.any, c.baseline}; got != want {
			t.Errorf("%s: by default, with any and with a baseline: got %v, want %v", c.name, got, want)
		}
	}
}

func TestExpectedPropertyReplacesTheDefault(t *testing.T) {
	if w := report.WantedBy("", []report.WantedProperty{{Name: "no-stale-write", Decision: "violated"}}, false); w.NoDataLoss {
		t.Errorf("got %+v", w)
	}
}
