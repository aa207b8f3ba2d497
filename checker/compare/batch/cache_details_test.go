package batch

import (
	"fmt"
	"testing"
)

func TestHiddenTracesAreNeverShownFromTheCache(t *testing.T) {
	s, dir := load(t, "protocol: ttl, faults: pause, expect: unsafe"), t.TempDir()
	steps := func(hides bool, cache *Cache) string {
		report := run(t, s, Options{HidesDetails: hides, Cache: cache}).Checks[0].Report
		return fmt.Sprint(report.Violation().Trace.Instances)
	}
	ordered := steps(false, nil)
	if steps(true, OpenCache(dir, "build")) == ordered {
		t.Error("a hidden trace was reordered")
	}
	if steps(false, OpenCache(dir, "build")) != ordered {
		t.Error("the cache supplied a trace in the order of the search")
	}
	if steps(true, OpenCache(dir, "build")) != ordered {
		t.Error("the cached result with an ordered trace was not used")
	}
}
