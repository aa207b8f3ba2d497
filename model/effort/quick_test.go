package effort

import (
	"flag"
	"maps"
	"slices"
	"testing"
)

func TestOnlyAPlainRunIsSampled(t *testing.T) {
	defer func(old bool) { *update = old }(*update)
	run := flag.Lookup("test.run").Value
	defer func(old string) { _ = run.Set(old) }(run.String())

	rows := map[string]int{"a": 1, "b": 2, "c": 3, "d": 4}
	for _, c := range []struct {
		variable, run string
		update, quick bool
	}{{quick: !tagged}, {variable: "1"}, {run: "Sampled"}, {update: true}} {
		t.Setenv(wholeVariable, c.variable)
		*update = c.update
		if err := run.Set(c.run); err != nil {
			t.Fatal(err)
		}

		wantRows, wantSize := []int{1, 2, 3, 4}, Pick(20, 30)
		if c.quick {
			wantRows, wantSize = []int{1, 4}, 10
		}
		if got := slices.Sorted(maps.Values(ThinMap(3, rows))); !slices.Equal(got, wantRows) {
			t.Errorf("%+v: got the rows %v, want %v", c, got, wantRows)
		}
		if got := Size(10, 20, 30); got != wantSize {
			t.Errorf("%+v: got the size %d, want %d", c, got, wantSize)
		}
		r := &recorder{TB: t}
		if Extra(r); r.skipped != c.quick {
			t.Errorf("%+v: skipped is %t", c, r.skipped)
		}
	}
}
