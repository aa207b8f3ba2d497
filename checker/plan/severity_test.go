package plan_test

import (
	"fmt"
	"slices"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verify/plantest"
)

func TestFailingStepPrecedesTheViolationsThatItMayCause(t *testing.T) {
	violated := func(name string, kind string) checker.PropertyResult {
		return checker.PropertyResult{Name: name, Kind: kind, Decision: checker.Violated}
	}
	holds := checker.PropertyResult{Name: plantest.LostData, Kind: property.Invariant, Decision: checker.Holds}
	twice := violated(plantest.GrantedTwice, property.Invariant)
	stuck := violated(plantest.Stuck, property.Liveness)
	failed := violated(report.RunTimeError, property.RunTime)
	unlocked := violated(words.WriteWithoutLock, property.Assert)

	const named = "property=no-stale-write property=grant-exclusion property=recoverable"
	for _, c := range []struct {
		words       string
		given, want []checker.PropertyResult
	}{
		{"", []checker.PropertyResult{twice, holds}, []checker.PropertyResult{holds, twice}},
		{"", []checker.PropertyResult{holds, twice, failed}, []checker.PropertyResult{holds, failed, twice}},
		{named, []checker.PropertyResult{holds, twice, failed}, []checker.PropertyResult{holds, failed, twice}},
		{"", []checker.PropertyResult{holds, twice, unlocked}, []checker.PropertyResult{holds, unlocked, twice}},
		{named, []checker.PropertyResult{holds, twice, unlocked}, []checker.PropertyResult{holds, twice, unlocked}},
		{"property=grant-exclusion", []checker.PropertyResult{twice, unlocked}, []checker.PropertyResult{twice, unlocked}},
		{named, []checker.PropertyResult{holds, stuck, unlocked}, []checker.PropertyResult{holds, unlocked, stuck}},
	} {
		res := &checker.Result{Properties: slices.Clone(c.given)}
		libraryPlan("ttl", c.words).SortBySeverity(res)
		plantest.Equal(t, c.words, res.Properties, fmt.Sprint(c.want))
	}
}
