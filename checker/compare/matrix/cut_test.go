package matrix

import (
	"context"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"

	"lockcheck/checker/compare/baseline"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// eachCut calls run with a context that ends the first search early, then with one that ends the
// second, and so on. run returns a check of its outcome, which is skipped if no search was ended.
func eachCut(t *testing.T, run func(context.Context) (check func(cut int64))) {
	t.Helper()
	for cut := int64(1); ; cut++ {
		var searches atomic.Int64
		check := run(request.WithSearchHook(t.Context(), func(ctx context.Context) context.Context {
			if searches.Add(1) != cut {
				return ctx
			}
			ended, cancel := context.WithCancel(ctx)
			cancel()
			return ended
		}))
		if searches.Load() < cut {
			return
		}
		check(cut)
	}
}

func TestCutSearchStoresTheWholeBaselineOrNone(t *testing.T) {
	t.Chdir(t.TempDir())
	req := tableOf("pause,failover", withEdits(t))
	whole := store(t, req)

	refused := 0
	eachCut(t, func(ctx context.Context) func(int64) {
		table, checks := runGate(ctx, t, req)
		return func(cut int64) {
			partial, err := baseline.OfTable(&table.Matrix, checks)
			if err != nil {
				refused++
			} else if diff := cmp.Diff(whole.Checks, partial.Checks); diff != "" {
				t.Errorf("with search %d cut (-whole +stored):\n%s", cut, diff)
			}
		}
	})
	if refused == 0 {
		t.Error("no cut left a cell undecided")
	}
}

func TestCutSearchDoesNotPassABrokenProperty(t *testing.T) {
	t.Chdir(t.TempDir())
	req := tableOf("pause", withEdits(t))
	req.Stored = store(t, req)
	withEdits(t, "count = 35", "count = 25")

	eachCut(t, func(ctx context.Context) func(int64) {
		_, checks := runGate(ctx, t, req)
		return func(cut int64) {
			if checks.Tally().Expected > 0 {
				t.Errorf("with search %d cut, the gate passes", cut)
			}
		}
	})
}

func TestLesserHarmDoesNotHideUndecidedData(t *testing.T) {
	t.Chdir(t.TempDir())
	lateLoss := withEdits(t, "count = 35 & (twice | stale) ==> begin wrong", "count = 25 & twice ==> begin stale", "!wrong;", "count < 35;")
	for _, expect := range []string{"", report.NoDataLoss} {
		req := tableOf("failover", lateLoss)
		req.Expect, req.MaxStates = expect, 10
		table, checks := runGate(t.Context(), t, req)
		if _, err := baseline.OfTable(&table.Matrix, checks); err == nil || checks.Tally().Open != 1 {
			t.Errorf("--expect %q: got %+v, and the baseline's error %v", expect, checks.Tally(), err)
		}
	}
}

// A model that lacks --ttl answers for it only if it withstands pauses of any length.
func TestCutSearchDoesNotCloseAGap(t *testing.T) {
	t.Chdir(t.TempDir())
	req := tableOf("crash", "ttl", withEdits(t, "fault failover\n  !twice ==> begin twice := true", "fault crash\n  count = 1 ==> begin twice := count > 35; count := 0"))
	req.Params = map[string]string{"ttl": "20s"}
	whole := store(t, req)

	eachCut(t, func(ctx context.Context) func(int64) {
		table, checks := runGate(ctx, t, req)
		return func(cut int64) {
			if mark := table.Rows[1].Cells[0].Qualifier.Mark; table.Rows[1].Cells[0].Verdict == "safe" && mark != report.Untested {
				t.Errorf("with search %d cut, the cell has the mark %q", cut, mark)
			}
			if partial, err := baseline.OfTable(&table.Matrix, checks); err == nil && !cmp.Equal(whole.Checks, partial.Checks) {
				t.Errorf("with search %d cut, the baseline is %+v", cut, partial.Checks)
			}
		}
	})
}
