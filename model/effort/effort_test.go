package effort

import (
	"flag"
	"slices"
	"strconv"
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

func TestSampleIsAQuarterThatDependsOnTheTest(t *testing.T) {
	defer func(old bool) { *update = old }(*update)
	*update = true
	var all []int
	for i := range 400 {
		all = append(all, i)
	}
	least, most := 80, 120
	if exhaustive {
		least, most = len(all), len(all)
	}
	samples := map[string][]int{}
	for _, name := range []string{"one", "another"} {
		t.Run(name, func(t *testing.T) {
			got := Sample(t, all, strconv.Itoa, "1", "2", "3")
			samples[name] = got
			if !testing.Short() && (len(got) < least || len(got) > most) {
				t.Errorf("%d of %d rows", len(got), len(all))
			}
			if !slices.Contains(got, 1) || !slices.Contains(got, 2) || !slices.Contains(got, 3) {
				t.Errorf("a named row is missing from %v", got)
			}
		})
	}
	if !exhaustive && !testing.Short() && slices.Equal(samples["one"], samples["another"]) {
		t.Error("two tests have the same sample")
	}
}
