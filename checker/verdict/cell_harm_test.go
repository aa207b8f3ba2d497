package verdict

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

func TestUndecidedHarms(t *testing.T) {
	goal := func(name string) checker.PropertyResult { return ofKind("liveness", undecided(name)) }
	for name, c := range map[string]struct {
		result    *report.Compared
		keepsData bool // --expect no-data-loss
		want      string
	}{
		"no violation":              {incompleteResult(), false, ""},
		"data is safe":              {lesserHarm(), false, ""},
		"data is undecided":         {resultOf(undecided(staleWrite), undecided(lostUpdate), violated(twoGrants)), false, staleWrite + " " + lostUpdate},
		"data is already lost":      {resultOf(undecided(staleWrite), violated(lostUpdate)), false, ""},
		"the first invariant":       {resultOf(undecided(ownRule), violated(twoGrants)), false, ownRule},
		"a later invariant":         {resultOf(violated(twoGrants), undecided(ownRule)), false, ""},
		"one that a gate needs":     {resultOf(violated(twoGrants), undecided(ownRule), goal("ranked")), true, ownRule},
		"one of a gate that fails":  {resultOf(violated("first"), undecided(ownRule)), true, ""},
		"a goal with a severity":    {resultOf(goal("ranked"), violated(twoGrants)), false, "ranked"},
		"a goal without a severity": {resultOf(goal("unranked"), violated(twoGrants)), false, ""},
	} {
		c.result.Wanted.NoDataLoss = c.keepsData
		if got := strings.Join(cellOf("all", c.result).undecidedHarms(), " "); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestCellInheritsOnlyAHarmThatSettlesItsOwn(t *testing.T) {
	for name, tt := range map[string]struct {
		own, subset *report.Compared
		want        string // the violation that the cell has afterwards
	}{
		"lost data":            {resultOf(undecided(staleWrite), undecided(lostUpdate), violated(twoGrants)), lostData(), staleWrite},
		"the only harm":        {resultOf(undecided(ownRule), violated(twoGrants)), resultOf(violated(ownRule), holds(twoGrants)), ownRule},
		"data is still open":   {resultOf(undecided(ownRule), undecided(staleWrite), violated(twoGrants)), resultOf(violated(ownRule)), twoGrants},
		"a subset is safe":     {undecidedHarm(), safeResult(), twoGrants},
		"nothing is open":      {lesserHarm(), lesserHarm(), twoGrants},
		"a subset was not run": {undecidedHarm(), noResult(), twoGrants},
	} {
		c := cellOf("all", tt.own, cellOf("pause", tt.subset))
		c.inheritHarm()
		inherits := tt.want != twoGrants
		if got := c.Result.Report.Violation().Name; got != tt.want || (c.Result.Command == "--faults pause") != inherits || (c.InheritedFrom == "pause") != inherits {
			t.Errorf("%s: got %s from %q, because %q", name, got, c.Result.Command, c.InheritedFrom)
		}
	}
}

func TestBudgetOfTheSearchForHarm(t *testing.T) {
	const noSearch, unlimited = -1, 0
	for name, tt := range map[string]struct {
		demand Demand
		want   int64
	}{
		"a table":          {Demand{Extent: WorstHarm}, 20_000_000},
		"a timed table":    {Demand{Extent: WorstHarm, TimedTable: true}, 500_000},
		"the user's limit": {Demand{Extent: WorstHarm, GivenStates: 7}, 7},
		"a gate":           {Demand{Extent: WorstHarm, GatesHarm: true}, unlimited},
		"a timed baseline": {Demand{Extent: EveryProperty, GatesHarm: true, TimedTable: true}, unlimited},
		"only the verdict": {Demand{Extent: FirstHarm}, noSearch},
	} {
		c := cellOf("pause", undecidedHarm())
		c.Demand = tt.demand
		got := int64(noSearch)
		for _, search := range c.searchHarm() {
			got = search.Request.MaxStates
			if !slices.Equal(search.Request.Properties, []string{staleWrite}) {
				t.Errorf("%s: it searches for %q", name, search.Request.Properties)
			}
		}
		if got != tt.want || (c.Extent.HarmStates() == 0) != (tt.want == noSearch) {
			t.Errorf("%s: got %d, and %d without stalls", name, got, c.Extent.HarmStates())
		}
	}

	for _, result := range []*report.Compared{lostData(), lesserHarm(), resultOf(unproved(staleWrite), violated(twoGrants))} {
		if len(cellOf("pause", result).searchHarm()) > 0 {
			t.Errorf("a search that can show nothing follows %+v", result.Report.Result.Properties)
		}
	}
}

func TestHarmThatStaysUndecidedKeepsAGateOpen(t *testing.T) {
	stopsAtLoss := resultOf(violated(staleWrite), undecided(twoGrants))
	for name, tt := range map[string]struct {
		further *report.Compared
		want    checker.Decision
	}{
		"data is safe":       {resultOf(holds(staleWrite)), checker.Holds},
		"data is lost":       {stopsAtLoss, checker.Violated},
		"a limit":            {incompleteResult(), checker.Undecided},
		"it was not started": {noResult(), checker.Undecided},
	} {
		for _, gated := range []bool{false, true} {
			c := cellOf("pause", undecidedHarm())
			c.GatesHarm = gated
			c.searchHarm()[0].Record(tt.further)
			got := c.Result.Report.Result.Decision(staleWrite)
			isOpen := tt.want == checker.Undecided
			if got != tt.want || (c.OpenHarm != "") != isOpen || (c.Result.Pending != "") != (isOpen && gated) {
				t.Errorf("%s, gated: %t: got %v, %q and %q", name, gated, got, c.OpenHarm, c.Result.Pending)
			}
		}
	}
}

func TestUntimedSearchCanOnlyRuleOutTheHarmOfATimedCell(t *testing.T) {
	fenced := library(t, "ttl-fencing")
	for name, tt := range map[string]struct {
		lock         *plan.Target
		pause        string
		own, untimed *report.Compared // untimed is nil if there is no such search
		want         checker.Decision
	}{
		"safe for all durations": {fenced, "5s", undecidedHarm(), resultOf(holds(staleWrite)), checker.Holds},
		"lost with others":       {fenced, "5s", undecidedHarm(), resultOf(violated(staleWrite)), checker.Undecided},
		"an untimed cell":        {fenced, "", undecidedHarm(), nil, checker.Undecided},
		"its timers matter":      {library(t, "ttl"), "5s", undecidedHarm(), nil, checker.Undecided},
		"it cannot be planned":   {modelWith("crash"), "5s", undecidedHarm(), nil, checker.Undecided},
		"nothing to decide":      {fenced, "5s", lostData(), nil, checker.Violated},
	} {
		c := cellOf("pause", tt.own)
		c.Target = tt.lock
		c.Request = request.Request{Faults: "pause", Pause: tt.pause, Timed: tt.pause != ""}
		searches := c.searchHarmUntimed()
		if (len(searches) == 1) != (tt.untimed != nil) {
			t.Fatalf("%s: %d searches", name, len(searches))
		}
		for _, search := range searches {
			if search.Request.Timed {
				t.Errorf("%s: the search is timed", name)
			}
			search.Record(tt.untimed)
		}
		if got := c.Result.Report.Result.Properties[0].Decision; got != tt.want {
			t.Errorf("%s: got %v, want %v", name, got, tt.want)
		}
	}
}

func TestMoreClientsMayLoseDataInACellWithoutAProof(t *testing.T) {
	for _, gated := range []bool{false, true} {
		cells := []*Cell{
			cellOf("unproved", resultOf(unproved(staleWrite), violated(twoGrants))),
			cellOf("undecided", resultOf(undecided(staleWrite), violated(twoGrants), unproved(ownRule))),
			cellOf("proved", lesserHarm()),
			cellOf("skipped", noResult()),
		}
		for i, c := range cells {
			c.GatesHarm = gated
			c.markUnprovedHarm()
			if (c.OpenHarm != "") != (i == 0) || (c.Result.Pending != "") != (i == 0 && gated) {
				t.Errorf("gated: %t, %s: got %q and %q", gated, c.Faults, c.OpenHarm, c.Result.Pending)
			}
		}
	}
}
