package matrix

import (
	"cmp"
	"testing"

	"lockcheck/checker/compare/baseline"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
)

// demandOf returns what a table wants of a cell in a column.
func demandOf(table *Table, target *column) verdict.Demand {
	c := cellOf("all", safeResult())
	r := rowOf("m", c)
	r.column = target
	table.openInquiries(r)
	return c.inquiry.Demand
}

func TestHowMuchATableWantsDecided(t *testing.T) {
	mine, inGo, library := rowOf("m").column, &column{goModel: &goModel{}}, columnOf(t, "lease")
	limited := request.Request{Timed: true, Limits: request.Limits{MaxStates: 7}}
	compared := Request{Baseline: true, Stored: &baseline.Baseline{}}
	for name, tt := range map[string]struct {
		req          Request
		wholeLibrary bool
		target       *column
		want         verdict.Demand
	}{
		"a table":                 {Request{}, false, mine, verdict.Demand{Extent: verdict.WorstHarm, Stores: true}},
		"a timed one, limited":    {Request{Request: limited}, false, mine, verdict.Demand{Extent: verdict.WorstHarm, Stores: true, TimedTable: true, GivenStates: 7}},
		"a gate":                  {Request{Expect: report.NoDataLoss}, false, mine, verdict.Demand{Extent: verdict.WorstHarm, Stores: true, GatesHarm: true}},
		"the library":             {Request{Expect: "safe"}, true, library, verdict.Demand{Extent: verdict.FirstHarm, Stores: true}},
		"the library as baseline": {compared, true, library, verdict.Demand{Extent: verdict.WorstHarm, GatesHarm: true}},
		"a user's baseline":       {compared, false, mine, verdict.Demand{Extent: verdict.EveryProperty, GatesHarm: true}},
		"that of a Go model":      {compared, false, inGo, verdict.Demand{Extent: verdict.WorstHarm, GatesHarm: true}},
	} {
		table := namedTable(tt.req)
		table.Selected = !tt.wholeLibrary
		if got := demandOf(table, tt.target); got != tt.want {
			t.Errorf("%s: got %+v, want %+v", name, got, tt.want)
		}
	}
}

func TestPausesOfAnyLengthCloseOnlyTimingGaps(t *testing.T) {
	t.Chdir(t.TempDir())
	// Other timers may matter to a model that asks whether it is timed, but the end of a lease does not.
	pauses := columnOf(t, modelFile(t, "pauses", "const TIMED: false;  --! timing\n", "pause", "crash"))
	crashes := columnOf(t, modelFile(t, "crashes", "", "crash"))
	neverPaused := safeResult()
	neverPaused.Report.Qualifier.Mark = report.Untested
	drift, writes := gap{setting: setting{"drift", "1%"}, timing: true}, gap{setting: setting{"writes", "2"}}
	for name, tt := range map[string]struct {
		target *column
		gaps   []gap
		paused *report.Compared // nil if there is no such search
		left   int
	}{
		"it withstands them":  {pauses, []gap{drift, writes}, safeResult(), 1},
		"none of them occurs": {pauses, []gap{drift}, neverPaused, 1},
		"no gap is of timing": {pauses, []gap{writes}, nil, 1},
		"it has no pause":     {crashes, []gap{drift}, nil, 1},
	} {
		c := cellOf("crash", safeResult())
		c.gaps = tt.gaps
		table := namedTable(Request{})
		table.openInquiries(rowIn(tt.target, c))
		searched := false
		err := verdict.Pursue([]*verdict.Cell{&c.inquiry}, func(searches []verdict.FollowUp) error {
			for _, search := range searches {
				searched = true
				search.Record(cmp.Or(tt.paused, noResult()))
			}
			return nil
		})
		table.recordInquiry(c)
		if err != nil || searched != (tt.paused != nil) || len(c.gaps) != tt.left {
			t.Errorf("%s: searched: %t; the gaps %v are left; %v", name, searched, c.gaps, err)
		}
	}
}
