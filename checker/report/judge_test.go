package report_test

import (
	"slices"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

func TestJudge(t *testing.T) {
	safe, noLoss := report.Wanted{Verdict: "safe"}, report.Wanted{NoDataLoss: true}
	incomplete := report.Wanted{Verdict: "incomplete"}

	skipped := func(k *report.Compared) { k.Report = nil }
	interrupted := func(k *report.Compared) { k.Report.Result.Limit.Kind = checker.LimitInterrupt }
	oneClient := func(k *report.Compared) { k.Report.Clients = 1 }
	uncovered := func(k *report.Compared) { k.Uncovered = "the job is not modelled" }
	pending := func(k *report.Compared) { k.Pending = "a search did not finish" }
	unvetted := func(k *report.Compared) { k.Report.CaveatList = report.CaveatList{{Unfinished: true}} }
	gap := func(kind checker.GapKind) func(*report.Compared) {
		return func(k *report.Compared) {
			k.Report.Result = report.WithGaps(k.Report.Result, checker.Gap{Kind: kind, Why: "why", Fix: "fix", Bound: "5s"})
		}
	}
	runTimeError := func(k *report.Compared) {
		failed := checker.PropertyResult{Name: report.RunTimeError, Kind: "run-time", Decision: checker.Violated}
		k.Report.Result.Properties = append(k.Report.Result.Properties, failed)
	}
	namesError := report.Wanted{Properties: []report.WantedProperty{{Name: report.RunTimeError, Decision: "violated"}}}
	namesHarm := report.Wanted{Properties: []report.WantedProperty{{Name: "no-stale-write", Decision: "violated"}}}
	failOn := func(k *report.Compared) {
		k.Caveats = report.CaveatList{{Kind: report.CaveatUntested, Unfinished: true}}
		k.FailOn = []report.CaveatKind{report.CaveatVacuous}
	}

	for _, c := range []struct {
		name, outcome string
		wanted        report.Wanted
		change        func(*report.Compared)
		want          string
	}{
		{"safe", "++", safe, nil, "passes"},
		{"any harm", "?-", safe, nil, "fails"},
		{"undecided", "??", safe, nil, "open"},
		{"no result", "++", safe, skipped, "open"},
		{"a lesser harm", "+-", noLoss, nil, "passes"},
		{"an undecided harm", "?-", noLoss, nil, "open"},
		{"lost data", "-?", noLoss, nil, "fails"},
		{"an expected limit", "??", incomplete, nil, "passes"},
		{"a signal", "??", incomplete, interrupted, "open"},
		{"it cannot fail", "++", safe, oneClient, "open"},
		{"nothing gates it", "++", report.Wanted{}, oneClient, "passes"},
		{"a further search is undecided", "++", safe, pending, "open"},
		{"another job", "++", safe, uncovered, "open"},
		{"the model may have a mistake", "++", safe, unvetted, "open"},
		{"a caveat may be missing", "++", report.Wanted{}, failOn, "open"},
		{"a gap", "++", safe, gap(checker.GapJobTime), "open"},
		{"a gap without a gate", "++", report.Wanted{}, gap(checker.GapUnused), "open"},
		{"an expected gap", "++", incomplete, gap(checker.GapVacuous), "passes"},
		{"a gap beside a lesser harm", "+-", noLoss, gap(checker.GapJobTime), "open"},
		{"a gap beside an expected harm", "+-", report.Wanted{Verdict: "unsafe"}, gap(checker.GapJobTime), "passes"},
		{"a gap beside lost data", "-?", noLoss, gap(checker.GapConfig), "fails"},
		{"a run-time error beside an expected harm", "-+", report.Wanted{Verdict: "unsafe"}, runTimeError, "open"},
		{"a run-time error in a report", "-+", report.Wanted{AnyResult: true}, runTimeError, "open"},
		{"a run-time error in a baseline", "-+", report.Wanted{Baseline: true}, runTimeError, "open"},
		{"a run-time error in place of a SAFE", "+-", noLoss, runTimeError, "fails"},
		{"an expected run-time error", "-+", namesError, runTimeError, "passes"},
		{"a run-time error beside a named harm", "-+", namesHarm, runTimeError, "open"},
	} {
		k := &report.Compared{Name: "a", Report: &report.Report{Result: outcome(c.outcome)}, Wanted: c.wanted}
		if c.change != nil {
			c.change(k)
		}
		j := report.Judge(k)

		got := "passes"
		isError := func(d report.Difference) bool { return d.Severity == report.Error }
		if slices.ContainsFunc(j.Differences, isError) {
			got = "fails"
		} else if j.Open() {
			got = "open"
		}
		if got != c.want {
			t.Errorf("%s: got %s, want %s: %+v", c.name, got, c.want, j)
		}
		if k.Differences != nil || k.Untested != "" || len(k.Wanted.Properties) != len(c.wanted.Properties) {
			t.Errorf("%s: the check has changed to %+v", c.name, k)
		}
	}
}

func TestWhichConstantInvariantsAGateReliesOn(t *testing.T) {
	safe, unsafe := report.Wanted{Verdict: "safe"}, report.Wanted{Verdict: "unsafe"}
	noDataLoss, baseline := report.Wanted{NoDataLoss: true}, report.Wanted{Baseline: true}
	expectsTodo := report.Wanted{Properties: []report.WantedProperty{{Name: "todo", Decision: "holds"}}}
	for _, c := range []struct {
		name     string
		wanted   report.Wanted
		violated []string
		constant string
		passes   bool
	}{
		{"a placeholder", safe, nil, "todo", true},
		{"a placeholder under no-data-loss", noDataLoss, nil, "todo", true},
		{"a placeholder beside a violation", baseline, []string{"grant-exclusion"}, "todo", true},
		{"an expected placeholder", expectsTodo, []string{"grant-exclusion"}, "todo", false},
		{"a selected placeholder", report.Wanted{Verdict: "safe", Selected: []string{"todo"}}, nil, "todo", false},
		{"lost data", safe, nil, "no-lost-write", false},
		{"lost data beside a violation", baseline, []string{"grant-exclusion"}, "no-lost-write", true},
		{"lost data beside an expected violation", unsafe, []string{"grant-exclusion"}, "no-lost-write", true},
		{"no gate", report.Wanted{}, nil, "no-lost-write", true},
	} {
		k := &comparison(result(c.violated...)).Checks[0]
		res := k.Report.Result
		res.Properties[0].Kind = "invariant"
		res.Properties = append(res.Properties, checker.PropertyResult{Name: "todo", Kind: "invariant", Decision: checker.Holds})
		k.Wanted = c.wanted
		k.Report.CaveatList = report.CaveatList{{Kind: report.CaveatVacuous, About: report.AboutConstantInvariant, Step: c.constant}}

		k.Judge()
		if k.Open() == c.passes || !c.passes && k.Untested != "no rule can violate "+c.constant {
			t.Errorf("%s: got %+v", c.name, report.Judge(k))
		}
	}
}

func TestWhyAVacuousSafeDoesNotPass(t *testing.T) {
	for about, want := range map[report.Topic]string{
		report.AboutConstantInvariant: "no rule can violate the-only-one",
		report.AboutNoWrite:           "storage never accepts a write, so no write can be shown to survive",
		0:                             "",
	} {
		c := &comparison(result()).Checks[0]
		c.Wanted.Verdict = "safe"
		c.Report.Result.Properties = []checker.PropertyResult{{Name: "the-only-one", Kind: "invariant", Decision: checker.Holds}}
		c.Report.CaveatList = report.CaveatList{{Kind: report.CaveatVacuous, About: about, Step: "the-only-one", Fix: "Correct it."}}
		if got := report.Judge(c).Untested; got != want {
			t.Errorf("with a warning of topic %d: got %q, want %q", about, got, want)
		}
	}
}
