package verdict

import (
	"slices"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

// watchedCell returns a cell that has recorded its properties for a baseline.
func watchedCell(result *report.Compared, stored Stored) *Cell {
	c := cellOf("all", result)
	c.Extent, c.Stored = EveryProperty, stored
	c.recordProperties()
	return c
}

func TestOnlyEveryPropertyRecordsThem(t *testing.T) {
	for i, tt := range []struct {
		extent Extent
		result *report.Compared
		want   []string
	}{{EveryProperty, lesserHarm(), []string{staleWrite}}, {WorstHarm, lesserHarm(), nil}, {EveryProperty, noResult(), nil}} {
		c := cellOf("all", tt.result)
		c.Extent = tt.extent
		c.recordProperties()
		if got := c.Upheld(); !slices.Equal(got, tt.want) {
			t.Errorf("case %d: got %q", i, got)
		}
	}
}

func TestSearchForOtherPropertiesMaySpareThatForHarms(t *testing.T) {
	const noError = "no-run-time-error"
	with := func(stale, lost, failure func(string) checker.PropertyResult) *report.Compared {
		return resultOf(stale(staleWrite), lost(lostUpdate), violated(twoGrants), undecided(ownRule), ofKind("run-time", failure(noError)))
	}
	for name, tt := range map[string]struct {
		early    *report.Compared
		searches int
	}{
		"it decides as much":       {with(violated, violated, holds), 1},
		"it leaves a harm open":    {with(violated, undecided, holds), 2},
		"it leaves a failure open": {with(violated, violated, undecided), 2},
		"it does not start":        {noResult(), 2},
	} {
		c := watchedCell(with(undecided, undecided, undecided), Stored{})
		c.Stores = true
		searches := 0
		err := Pursue([]*Cell{c}, func(wanted []FollowUp) error {
			for _, search := range wanted {
				searches++
				if search.Request.FailureStates > 0 {
					search.Record(tt.early)
				} else {
					search.Record(with(violated, violated, holds))
				}
			}
			return nil
		})
		if err != nil || searches != tt.searches {
			t.Errorf("%s: %d searches, want %d; %v", name, searches, tt.searches, err)
		}
		if !c.Result.Report.LosesData() || !slices.Equal(c.Upheld(), []string{noError}) {
			t.Errorf("%s: the cell upholds %q, and shows %v", name, c.Upheld(), c.Result.Report.Violation())
		}
		if notesTheRest := c.Unwatched != "" || c.Result.Pending != ""; !notesTheRest {
			t.Errorf("%s: nothing says that %s is undecided", name, ownRule)
		}
	}
}

func TestFewerRunsShowOnlyViolations(t *testing.T) {
	for i, tt := range []struct {
		own, found checker.PropertyResult
		runs       report.Runs
		want       checker.Decision
	}{
		{undecided(ownRule), holds(ownRule), report.SameRuns, checker.Holds},
		{undecided(ownRule), holds(ownRule), report.FewerRuns, checker.Undecided},
		{undecided(ownRule), violated(ownRule), report.FewerRuns, checker.Violated},
		{undecided(ownRule), violated(twoGrants), report.SameRuns, checker.Undecided},
		{holds(ownRule), undecided(ownRule), report.SameRuns, checker.Holds},
	} {
		c := watchedCell(resultOf(tt.own), Stored{})
		c.learn(resultOf(tt.found), tt.runs)
		if got := c.properties[0].decision; got != tt.want {
			t.Errorf("case %d: got %v, want %v", i, got, tt.want)
		}
	}
}

func TestSearchForThePropertiesBesideAViolation(t *testing.T) {
	const noSearch = 0
	held := Stored{Held: []string{twoGrants}}
	for name, c := range map[string]struct {
		result *report.Compared
		stored *Stored // nil while the baseline is written
		want   int64
	}{
		"it is stored":          {lostData(), nil, 1_000_000},
		"it is timed":           {inZones(lostData()), nil, 100_000},
		"all is decided":        {lesserHarm(), nil, noSearch},
		"it has no violation":   {incompleteResult(), nil, noSearch},
		"the property has held": {lostData(), &held, 1_000_000},
		"the property is new":   {lostData(), &Stored{Unknown: []string{twoGrants}}, 1_000_000},
		"an older baseline":     {lostData(), &Stored{}, noSearch},
	} {
		var check Stored
		if c.stored != nil {
			check = *c.stored
		}
		cell := watchedCell(c.result, check)
		cell.Stores = c.stored == nil
		got := int64(noSearch)
		for _, search := range cell.searchOtherProperties() {
			got = search.Request.MaxStates
		}
		if got != c.want {
			t.Errorf("%s: got %d, want %d", name, got, c.want)
		}
	}
}

func TestOnlyAReproducibleLimitLetsABaselineOmitAProperty(t *testing.T) {
	for name, c := range map[string]struct {
		stores      bool
		further     *report.Compared
		noted, open bool
	}{
		"it is decided":  {true, resultOf(holds(twoGrants)), false, false},
		"a limit":        {true, lostData(), true, false},
		"an interrupt":   {true, interrupted(lostData()), false, true},
		"no result":      {true, noResult(), false, true},
		"it is compared": {false, lostData(), false, false},
	} {
		cell := watchedCell(lostData(), Stored{Held: []string{twoGrants}})
		cell.Stores = c.stores
		cell.searchOtherProperties()[0].Record(c.further)
		if pending := cell.Result.Pending; (cell.Unwatched != "") != c.noted || (pending != "") != c.open {
			t.Errorf("%s: got %q and the note %q", name, pending, cell.Unwatched)
		}
	}
}

func TestStoredPropertyMustBeConfirmedOrBroken(t *testing.T) {
	twoOpen := func() *report.Compared {
		return resultOf(violated(staleWrite), undecided(twoGrants), undecided(ownRule))
	}
	stored := Stored{WasSafe: true, Held: []string{twoGrants, ownRule}}
	for name, c := range map[string]struct {
		own, further *report.Compared // further is nil if there is no such search
		open         bool
	}{
		"both hold":           {twoOpen(), resultOf(holds(twoGrants), holds(ownRule)), false},
		"one stays undecided": {twoOpen(), resultOf(holds(twoGrants), undecided(ownRule)), true},
		"the other is broken": {twoOpen(), resultOf(violated(twoGrants), undecided(ownRule)), false},
		"it has no violation": {resultOf(undecided(twoGrants)), nil, false},
		"all is decided":      {resultOf(violated(staleWrite), holds(twoGrants)), nil, false},
	} {
		searches := watchedCell(c.own, stored).confirmStoredProperties()
		for _, search := range searches {
			search.Record(c.further)
		}
		if (len(searches) == 1) != (c.further != nil) || (c.own.Pending != "") != c.open {
			t.Errorf("%s: got %d searches and %q", name, len(searches), c.own.Pending)
		}
	}
}

func TestCellThatWasSafeFailsWithoutAnUnlimitedSearch(t *testing.T) {
	for verdict, want := range map[string]int{"safe": 0, "unsafe": 1} {
		c := watchedCell(lostData(), Stored{WasSafe: verdict == "safe", Held: []string{staleWrite, twoGrants}})
		broken, _ := c.Broken()
		if got := len(c.confirmStoredProperties()); got != want || broken != staleWrite {
			t.Errorf("was %s: %d searches, want %d; %q is broken", verdict, got, want, broken)
		}
	}
}

func TestStuckLockIsTheLastPropertyToBlame(t *testing.T) {
	const stuck = "recoverable"
	own := resultOf(ofKind("liveness", violated(stuck)), violated(ownRule))
	c := watchedCell(own, Stored{WasSafe: true, Held: []string{stuck, ownRule}})
	if broken, _ := c.Broken(); broken != ownRule {
		t.Errorf("%q is broken", broken)
	}
}
