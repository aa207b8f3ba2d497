package verdict

import (
	"slices"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
)

func TestCellIsSettledOnlyWithoutAnyOpenQuestion(t *testing.T) {
	mayFail := resultOf(violated(staleWrite), ofKind("run-time", undecided(report.RunTimeError)))
	for name, c := range map[string]struct {
		change func(*Cell)
		want   bool
	}{
		"a SAFE":             {func(*Cell) {}, true},
		"a baseline":         {func(c *Cell) { c.Extent = EveryProperty }, false},
		"a missing setting":  {func(c *Cell) { c.Unmodelled = "--renew" }, false},
		"an undecided harm":  {func(c *Cell) { c.Result = undecidedHarm() }, false},
		"an undecided error": {func(c *Cell) { c.Result = mayFail }, false},
		"perhaps a stuck lock": {func(c *Cell) {
			c.Result = inZones(lesserHarm())
			c.Result.Wanted.ByDefault = true
		}, false},
	} {
		cell := cellOf("pause", safeResult())
		c.change(cell)
		if got := cell.IsSettled(); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestCellTakesOnlyTheJobsGapFromACheckOfItsOwnRuns(t *testing.T) {
	for _, c := range []struct {
		runs  report.Runs
		gap   checker.GapKind
		takes bool
	}{{report.SameRuns, checker.GapJobTime, true}, {report.SameRuns, checker.GapConfig, false}, {report.MoreRuns, checker.GapJobTime, false}} {
		related := resultOf(holds(staleWrite))
		related.Report.Result.Gaps = []checker.Gap{{Kind: c.gap}}
		cell := cellOf("pause", undecidedHarm())
		cell.addEvidence(related, c.runs)
		if res := cell.Result.Report.Result; (res.Gaps != nil) != c.takes || !res.Holds(staleWrite) {
			t.Errorf("%+v: got %+v", c, res)
		}
	}
}

func TestSearchForAStuckLockFitsTheCell(t *testing.T) {
	searchesOf := func(lock string, req request.Request, result *report.Compared) []FollowUp {
		cell := cellOf("pause", result)
		cell.Target, cell.Request = library(t, lock), req
		cell.Result.Wanted.ByDefault = true
		cell.recordOpenQuestions()
		return cell.searchStuckLock()
	}

	untimed := resultOf(holds(staleWrite), violated(twoGrants), ofKind("liveness", undecided(words.Recoverable)))
	got := searchesOf("etcd", request.Request{Faults: "pause"}, untimed)
	if len(got) != 1 || !slices.Equal(got[0].Request.Properties, []string{words.Recoverable}) {
		t.Errorf("an untimed cell asks for %+v", got)
	}

	for lock, want := range map[string]int{"ttl-fencing": 1, "etcd": 0} { // the second is pretested
		if got := searchesOf(lock, request.Request{Pause: "5s"}, inZones(lesserHarm())); len(got) != want {
			t.Errorf("a timed cell of %s asks for %d searches", lock, len(got))
		}
	}
}
