package verdict

import (
	"fmt"
	"slices"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

func lossAfter(steps int) *report.Compared {
	result := lostData()
	result.Report.Result.Limit = nil
	result.Report.Result.Properties[0].Depth = steps
	return result
}

// timedCell returns a cell that tries a pause and a delay alone.
func timedCell() *Cell {
	c := cellOf("all", undecidedHarm())
	c.Shortcuts = true
	c.Lock = lockWith("pause", "delay")
	c.Request = request.Request{Timed: true, Pause: "5s"}
	return c
}

func TestWhichSingleFaultCounts(t *testing.T) {
	stoppedAfter := func(steps int) *report.Compared {
		result := incompleteResult()
		result.Report.Result.Limit.Depth = steps
		return result
	}
	for name, tt := range map[string]struct {
		delay *report.Compared
		want  string
	}{
		"a shorter run":                       {lossAfter(3), "delay"},
		"one that misses the cell's deadline": {lossAfter(tooLate), "pause"},
		"a search that rules out shorter":     {stoppedAfter(3), "pause"},
		"one that does not":                   {stoppedAfter(2), ""},
		"an interrupted one":                  {interrupted(incompleteResult()), ""},
		"one that did not start":              {noResult(), ""},
	} {
		c := timedCell()
		searches := c.searchSingleFaults()
		searches[0].Record(lossAfter(4))
		searches[1].Record(tt.delay)
		if c.InheritedFrom != tt.want || c.Result.Report.LosesData() != (tt.want != "") {
			t.Errorf("beside %s: got %q, want %q", name, c.InheritedFrom, tt.want)
		}
	}
}

func TestSingleFaultKeepsOnlyItsOwnSize(t *testing.T) {
	var got []string
	for _, search := range timedCell().searchSingleFaults() {
		got = append(got, fmt.Sprintf("%s %q %d", search.Request.Faults, search.Request.Pause, search.Request.MaxStates))
	}
	if want := []string{`pause "5s" 20000`, `delay "" 20000`}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestWhichCellsTryNoSingleFaults(t *testing.T) {
	for name, change := range map[string]func(*Cell){
		"no shortcuts": func(c *Cell) { c.Shortcuts = false },
		"untimed":      func(c *Cell) { c.Request.Timed = false },
		"any clients":  func(c *Cell) { c.Request.AnyClients = "any" },
		"one fault":    func(c *Cell) { c.Lock = lockWith("pause") },
		"no plan":      func(c *Cell) { c.Lock = fakeLock{refuses: true} },
		// The long search may end at the lesser of them, and the cell would then name another one.
		"two harms": func(c *Cell) { c.Result = resultOf(undecided(staleWrite), undecided(lostUpdate), violated(twoGrants)) },
	} {
		c := timedCell()
		change(c)
		if searches := c.searchSingleFaults(); len(searches) > 0 {
			t.Errorf("%s: %d searches", name, len(searches))
		}
	}
}

func TestWhatHoldsUnderSingleFaultsDecidesNothing(t *testing.T) {
	c := timedCell()
	for _, search := range c.searchSingleFaults() {
		search.Record(resultOf(holds(staleWrite)))
	}
	if c.InheritedFrom != "" || c.IsSettled() {
		t.Errorf("got %+v from %q", c.Result.Report.Result, c.InheritedFrom)
	}
}

func TestRunOfTheFirstFaultMustAlsoMeetTheCellsDeadlines(t *testing.T) {
	c := timedCell()
	searches := c.searchSingleFaults()
	searches[0].Record(lossAfter(tooLate))
	searches[1].Record(resultOf(holds(staleWrite)))
	if c.Result.Report.LosesData() {
		t.Errorf("the cell loses data under %q", c.InheritedFrom)
	}
}
