package effort

import (
	"flag"
	"slices"
	"testing"
)

var update = flag.Bool("update", false, "run everything")

type recorder struct {
	testing.TB
	failed, skipped bool
}

func (r *recorder) Fatalf(string, ...any) { r.failed = true }
func (r *recorder) Skip(...any)           { r.skipped = true }

func TestOnlyEverydayRunsAreCut(t *testing.T) {
	defer func(old bool) { *update = old }(*update)
	for _, *update = range []bool{false, true} {
		full, r := tagged || *update, &recorder{TB: t}
		want := []string{"b"}
		if full && !testing.Short() {
			want = []string{"a", "b"}
		}
		if got := Names(r, []string{"a", "b"}, "b"); !slices.Equal(got, want) || r.failed {
			t.Errorf("update %t: got %q, want %q; failed: %t", *update, got, want, r.failed)
		}
		if Slow(r); r.skipped == full {
			t.Errorf("update %t: skipped is %t", *update, r.skipped)
		}
		if Names(r, []string{"a"}, "a", "renamed"); !r.failed {
			t.Errorf("update %t: a missing row goes unnoticed", *update)
		}
	}
}
