package batch

import (
	"context"
	"reflect"
	"testing"

	"lockcheck/checker/compare/suite"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
)

// advise returns what a pause does to a job that reads, for each protocol, and their repairs if wanted.
func advise(ctx context.Context, t *testing.T, opt Options, repair bool, protocols ...string) []*report.Exposure {
	t.Helper()
	all, queries := make([]*report.Exposure, len(protocols)), []AdviceQuery{}
	for i, name := range protocols {
		target, err := plan.Open(name)
		must(t, err)
		queries = append(queries, AdviceQuery{Target: target, Spared: []string{}, Repair: repair, Record: func(e *report.Exposure) { all[i] = e }})
	}
	must(t, New(&suite.Suite{}, opt).Advise(ctx, queries))
	return all
}

// ttl with its repair is ttl-fencing, so these rows share searches.
func TestAdviceDoesNotDependOnOtherRowsOrCache(t *testing.T) {
	want := append(advise(t.Context(), t, Options{}, true, "ttl"), advise(t.Context(), t, Options{}, true, "ttl-fencing")...)
	if want[0].Best() == nil || want[1].Reading.Flags != "--reads fenced" {
		t.Fatalf("the advice is %+v and %+v", want[0], want[1])
	}
	opt := Options{Workers: 1, Cache: OpenCache(t.TempDir(), "build")}
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	for i, ctx := range []context.Context{t.Context(), ended} { // the second run cannot search
		if got := advise(ctx, t, opt, true, "ttl", "ttl-fencing"); !reflect.DeepEqual(got, want) {
			t.Errorf("run %d gives %+v and %+v", i+1, got[0], got[1])
		}
	}
	if other := advise(t.Context(), t, opt, false, "ttl")[0]; other.Best() != nil {
		t.Errorf("a query without repairs got the cached %+v", other.Best())
	}
}

func TestAdviceUnderALimitIsNotCached(t *testing.T) {
	cache := OpenCache(t.TempDir(), "build")
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	reading := func(ctx context.Context, memory int64) report.Outcome {
		return advise(ctx, t, Options{Cache: cache, Memory: memory}, false, "ttl")[0].Reading.Outcome
	}
	got := []report.Outcome{reading(ended, 0), reading(t.Context(), 64<<20), reading(ended, 0), reading(t.Context(), 0)}
	if want := []report.Outcome{report.NotDecided, report.Breaks, report.NotDecided, report.Breaks}; !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

// Fenced reads do not repair a restart, so they are advised only if that fault is covered.
func TestCachedAdviceDependsOnTheCoveredFaults(t *testing.T) {
	target, err := plan.Open("ttl-fencing")
	must(t, err)
	opt := Options{Cache: OpenCache(t.TempDir(), "build")}
	var repairs []string
	record := func(e *report.Exposure) { repairs = append(repairs, e.Reading.Flags) }
	for _, covered := range [][]string{{"restart"}, nil} {
		query := AdviceQuery{Target: target, Spared: []string{"restart"}, Covered: covered, Record: record}
		must(t, New(&suite.Suite{}, opt).Advise(t.Context(), []AdviceQuery{query}))
	}
	if want := []string{"--reads fenced", ""}; !reflect.DeepEqual(repairs, want) {
		t.Errorf("got the repairs %q, want %q", repairs, want)
	}
}
