package matrix

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

func TestWhichRowsGetAdvice(t *testing.T) {
	t.Chdir(t.TempDir())
	target := columnOf(t, modelFile(t, "m", "", "pause", "crash", "restart"))
	under := func(faults string, result *report.Compared) *row {
		return rowIn(target, cellOf("none", safeResult()), cellOf(faults, result))
	}
	inGo, hasRead := under("crash", lostData()), under("pause", safeResult())
	inGo.GoModel = true
	hasRead.Reading = &report.ReadingJob{}
	wide := rowIn(target, cellOf("pause=1", lesserHarm()), cellOf("crash", lostData()), cellOf("restart", inapplicable(safeResult())),
		cellOf("pause=1,restart", safeResult()), cellOf("default", safeResult()))

	for name, c := range map[string]struct {
		req  Request
		row  *row
		want string // "reads" is the search of a job that reads, under these faults
	}{
		"a crash breaks it":       {Request{}, under("crash", lostData()), "repair"},
		"a pause breaks it":       {Request{}, under("pause", lostData()), "repair"},
		"only all faults do":      {Request{}, under("all", lostData()), ""},
		"a gate":                  {Request{Expect: "safe"}, under("crash", lostData()), ""},
		"listed faults":           {tableOf("crash"), under("crash", lostData()), ""},
		"no pause is checked":     {Request{}, under("crash", safeResult()), ""},
		"it withstands a pause":   {Request{}, under("pause", safeResult()), "reads [pause]"},
		"a pause is undecided":    {Request{}, under("pause", incompleteResult()), "reads []"},
		"only what it tolerates":  {Request{}, wide, "repair reads [pause]"},
		"that job is already run": {Request{}, hasRead, ""},
		"a Go model":              {Request{}, inGo, ""},
		"no cell":                 {Request{}, rowIn(target), ""},
	} {
		table := namedTable(c.req, c.row)
		table.EveryFault = c.req.Faults == ""
		queries := table.adviceQueries()
		var got []string
		for _, query := range queries {
			if query.Repair {
				got = append(got, "repair")
			}
			if query.Spared != nil {
				got = append(got, fmt.Sprint("reads ", query.Spared))
			}
			query.Record(&report.Exposure{})
		}
		if strings.Join(got, " ") != c.want || (queries == nil) != (c.want == "") || (c.row.Advice != nil) != strings.HasPrefix(c.want, "repair") {
			t.Errorf("%s: got %q in %d queries, want %q", name, got, len(queries), c.want)
		}
	}
}

func TestAdviceRepeatsWhatTheCellOfAReadingJobHasNotShown(t *testing.T) {
	fenced := report.CellFlags{Added: []string{"--workload rmw", "--reads fenced"}}
	for name, c := range map[string]struct {
		result *report.Compared
		flags  report.CellFlags
		want   []string
	}{
		"it keeps its updates": {resultOf(holds(lostUpdate), violated(twoGrants)), fenced, []string{"pause"}},
		"it loses one":         {resultOf(violated(lostUpdate), holds(staleWrite)), fenced, nil},
		"it is undecided":      {resultOf(undecided(lostUpdate), holds(staleWrite)), fenced, nil},
		"it is timed":          {inZones(resultOf(holds(lostUpdate))), fenced, nil},
		"its reads are plain":  {resultOf(holds(lostUpdate)), report.CellFlags{Added: fenced.Added[:1]}, nil},
		"it has fewer clients": {resultOf(holds(lostUpdate)), report.CellFlags{Added: fenced.Added, Omitted: []string{"--clients"}}, nil},
	} {
		c.result.Report.Config.Faults = []report.Fault{{Kind: "pause"}, {Kind: "crash", Budget: new(1)}}
		r := rowOf("mine")
		r.ReadingWork = &report.MatrixCell{Check: c.result, Flags: &c.flags}
		if got := r.faultsOfFencedReads(); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestSelectedPropertiesGetNoAdvice(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, properties := range [][]string{nil, {staleWrite}} {
		req := tableOf("", withEdits(t))
		req.Properties = properties
		table, b := runTable(t, req)
		if err := table.AddAdvice(t.Context(), b); err != nil || (table.Rows[0].Advice == nil) != (properties != nil) {
			t.Errorf("--property %q: got %+v and the error %v", properties, table.Rows[0].Advice, err)
		}
	}
}

// A pause makes a write stale only if it can outlast the lease.
const timerModel = `--! protocol timer "A lock that rests on a timer"
--! duration TTL 30s "lease"
--! duration MAX_PAUSE 1s "pause"
var paused, done, expired, stale: boolean;
startstate begin paused := false; done := false; expired := false; stale := false; end;
--! fault pause
rule "Pause" !paused & !done ==> begin paused := true; end;
--! delay [0, MAX_PAUSE]
rule "Resume" paused ==> begin paused := false; done := true; stale := expired; end;
--! delay [TTL, TTL]
rule "Expire" paused & !expired ==> begin expired := true; end;
--! severity 1
invariant "no-stale-write" !stale;
`

func TestModelThatIsUnsafeWithoutItsTimersIsCheckedWithThem(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, c := range map[string]struct {
		text, faults string
		want         string // the verdict with durations, or empty if they are not tried
	}{
		"a short pause":   {timerModel, "pause", "safe"},
		"a long pause":    {strings.Replace(timerModel, "MAX_PAUSE 1s", "MAX_PAUSE 1m", 1), "pause", "unsafe"},
		"it is safe":      {timerModel, "none", ""},
		"it has no timer": {tinyModel, "pause", ""},
	} {
		table, b := runTable(t, tableOf(c.faults, writeModel(t, "m", c.text)))
		if err := table.AddAdvice(t.Context(), b); err != nil {
			t.Fatal(err)
		}
		result := report.Compared{Report: table.Rows[0].Timed}
		if result.Verdict() != c.want {
			t.Fatalf("%s: got %q, want %q", name, result.Verdict(), c.want)
		}
		if c.want != "" && (result.Report.Margin != nil) != (c.want == "safe") {
			t.Errorf("%s: got the margin %+v", name, result.Report.Margin)
		}
	}
}

func TestTimedCheckHasAPauseOnlyIfTheModelBoundsIt(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range []struct{ declarations, fault, want string }{
		{withPause, "pause", "pause=1"},
		{withPause, "crash", "none"},
		{withLease, "pause", "none"},
	} {
		got := withDurations(columnOf(t, modelFile(t, "m", c.declarations, c.fault)).Target, request.Request{})
		if !got.Timed || got.Faults != c.want {
			t.Errorf("%+v: got --faults %s", c, got.Faults)
		}
	}
}
