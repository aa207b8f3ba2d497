package batch

import (
	"context"
	"testing"

	"lockcheck/checker/request"
)

// Neither a later batch nor the cache may take an interrupted search for the result.
func TestInterruptedResultIsNotReused(t *testing.T) {
	s := load(t, "protocol: lease, faults: none, expect: safe")
	cache := OpenCache(t.TempDir(), "a build")
	defer func() { must(t, cache.Close()) }()

	first := New(s, Options{Cache: cache})
	must(t, first.Run(request.WithSearchHook(t.Context(), func(ctx context.Context) context.Context {
		ended, cancel := context.WithCancel(ctx)
		cancel()
		return ended
	}), nil))
	if tally := first.Comparison.Tally(); tally.Open != 1 {
		t.Fatalf("the interrupted run has %+v", tally)
	}

	for name, again := range map[string]*Batch{"a sibling": first.Sibling(s), "the cache": New(s, Options{Cache: cache})} {
		must(t, again.Run(t.Context(), nil))
		if tally := again.Comparison.Tally(); tally.Expected != 1 {
			t.Errorf("%s has %+v", name, tally)
		}
	}
}

func TestCheckThatNeverStartsDoesNotPass(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	b := New(load(t, "expect: incomplete"), Options{})
	must(t, b.Run(ctx, nil))
	if tally := b.Comparison.Tally(); tally.Skipped != 1 {
		t.Errorf("got %+v", tally)
	}
}
