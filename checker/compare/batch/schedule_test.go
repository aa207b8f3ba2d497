package batch

import (
	"iter"
	"runtime"
	"slices"
	"testing"

	"lockcheck/checker/compare/suite"
)

func TestRowsStayWithOneGoroutine(t *testing.T) {
	s := load(t, "faults: none", "faults: pause", "faults: all",
		"protocol: lease, faults: none", "protocol: lease, faults: pause",
		"protocol: lease, params: {guard: none}, faults: none")
	for i := range s.Checks {
		s.Checks[i].Request.Headline = true
	}
	b := New(s, Options{})
	q := b.newQueue(b.jobs)
	var next [2]func() (*job, bool)
	for i := range next {
		pull, stop := iter.Pull(q.jobs)
		defer stop()
		next[i] = pull
	}
	var got []int
	for _, goroutine := range []int{0, 1, 0, 1, 1, 1} { // in the end it helps with the first row
		j, _ := next[goroutine]()
		got = append(got, j.checks[0])
	}
	if want := []int{0, 3, 1, 4, 5, 2}; !slices.Equal(got, want) {
		t.Errorf("checks start in the order %v, want %v", got, want)
	}
	if j, more := next[0](); more {
		t.Errorf("check %d starts twice", j.checks[0])
	}
}

func TestLargeChecksRunLast(t *testing.T) {
	s := load(t, "faults: none", "faults: pause", "faults: pause=1")
	s.Checks[0].Request.SliceAfter = 1
	b := New(s, Options{})
	if waves := b.waves(); !slices.Equal(waves[0], b.jobs[1:]) || !slices.Equal(waves[1], b.jobs[:1]) {
		t.Errorf("got %d small checks and %d large ones", len(waves[0]), len(waves[1]))
	}
	for _, k := range run(t, s, Options{Jobs: 2}).Checks {
		if k.Report == nil {
			t.Errorf("%s did not run", k.Name)
		}
	}
}

func TestSearchWithinAStateLimitIsShared(t *testing.T) {
	s := load(t, "protocol: lease", "protocol: lease, limits: {states: 1000000}", "protocol: lease, limits: {states: 5}")
	cache := OpenCache(t.TempDir(), "test")
	c := run(t, s, Options{Jobs: 1, Cache: cache})
	if _, searches := cache.Stats(); searches != 2 {
		t.Errorf("got %d searches, want 2", searches)
	}
	if free, ample, tight := c.Checks[0].Report.Result, c.Checks[1].Report.Result, c.Checks[2].Report.Result; ample.States != free.States || tight.Limit == nil {
		t.Errorf("got %d, %d and %d states", free.States, ample.States, tight.States)
	}
}

func TestCombinedCellGetsEveryCoreUnlessTheUserSetsLimits(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(4))
	single, combined := &suite.Check{}, &suite.Check{Subsets: 2}
	for _, c := range []struct {
		opt   Options
		check *suite.Check
		want  int64
	}{
		{Options{}, single, 1},
		{Options{}, combined, 4},
		{Options{Workers: 8}, combined, 2},
		{Options{Memory: 1 << 30}, combined, 1},
	} {
		if got := New(&suite.Suite{}, c.opt).workersFor(c.check, 4); got != c.want {
			t.Errorf("%+v, %d subsets: %d workers, want %d", c.opt, c.check.Subsets, got, c.want)
		}
	}
}
