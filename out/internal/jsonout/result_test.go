package jsonout

import (
	"encoding/json"
	"math/big"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

func TestMilliseconds(t *testing.T) {
	if ms := milliseconds(big.NewRat(3_000_000_000_000, 101)); *ms != [2]int64{29702, 29703} {
		t.Error(*ms)
	}
	if ms := milliseconds(big.NewRat(30e9, 1)); *ms != [2]int64{30000, 30000} {
		t.Error(*ms)
	}
}

func TestFixSaysWhyItsCommandMayFail(t *testing.T) {
	for want, fix := range map[string]report.Fix{
		`"fails_with":{"flags":"--clients 3","violated":"no-stale-write"}`: {FailsWith: &report.HiddenHarm{Flags: "--clients 3", Property: "no-stale-write"}},
		`"undecided_with":["3 clients"]`:                                   {UndecidedWith: []string{"3 clients"}},
	} {
		r := &report.Report{Result: &checker.Result{}, Exposure: &report.Exposure{Fix: &fix}}
		if got, err := json.Marshal(exposureOf(r)); err != nil || !strings.Contains(string(got), want) {
			t.Errorf("want %s, got %s, %v", want, got, err)
		}
	}
}

func TestRecommendationSaysOnlyIfItsConcessionIsUndecided(t *testing.T) {
	for _, isUndecided := range []bool{false, true} {
		got, err := json.Marshal(recommendationOf(&report.Recommendation{ConcessionUndecided: isUndecided}))
		if err != nil || strings.Contains(string(got), `"concession_undecided":true`) != isUndecided {
			t.Errorf("undecided is %v, got %s, %v", isUndecided, got, err)
		}
	}
}
