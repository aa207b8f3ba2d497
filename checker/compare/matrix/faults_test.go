package matrix

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker/report"
)

func TestRowsOfAListOfFaults(t *testing.T) {
	t.Chdir(t.TempDir())
	file := modelFile(t, "m", "", "pause", "crash")
	// A row is its faults, then its number of subsets, and "!" if each of its faults must occur.
	for list, want := range map[string]string{
		"":               "none/0 pause/0 crash/0 all/3",
		"all, none,all":  "all/0 none/0",
		"default,crash":  "default/0 crash/0!",
		"pause,crash=2":  "pause/0! crash=2/0! pause,crash=2/2!",
		"pause,loss":     "pause/0! pause/1!",
		"none,loss,reap": "none/0",
		"loss":           "none of these protocols models loss",
		"pause,nonsense": "for these protocols",
		"none,nonsense":  "for these protocols",
		"pause=x":        "--faults: ",
	} {
		table, err := New(tableOf(list, file))
		if err != nil {
			if strings.Contains(want, "/") || !matches(err.Error(), want) {
				t.Errorf("%q: got the error %v, want %s", list, err, want)
			}
			continue
		}
		var rows []string
		for _, check := range table.Suite.Checks {
			row := fmt.Sprint(check.Request.Faults, "/", check.Subsets)
			if check.ListedFaults {
				row += "!"
			}
			rows = append(rows, row)
		}
		if got := strings.Join(rows, " "); got != want {
			t.Errorf("%q: got %s, want %s", list, got, want)
		}
	}
}

func TestCellStatesTheFaultsThatItsModelLacks(t *testing.T) {
	t.Chdir(t.TempDir())
	pauses := modelFile(t, "pauses", "", "pause")
	other := modelFile(t, "other", "--! not-applicable restart \"it has no server\"\n", "pause", "crash")
	type lacks struct {
		mark      string // why the cell is partial
		caveats   int
		uncovered string // why no gate passes it
	}
	for _, c := range []struct {
		faults, expect string
		want           []lacks // in the cells of the first model
	}{
		{"pause", "safe", []lacks{{}}},
		{"all", "safe", []lacks{{"does not model crash", 1, ""}}},
		{"pause,crash", "safe", []lacks{{}, {"does not model crash", 1, "crash is not modelled"}}},
		{"pause,crash", "unsafe", []lacks{{}, {"does not model crash", 1, ""}}},
		{"none,crash,loss", "safe", []lacks{{"", 1, "crash and loss are not modelled"}}},
	} {
		req := tableOf(c.faults, pauses, other)
		req.Expect = c.expect
		var got []lacks
		for _, cell := range layOut(t, req).rows[0].cells {
			got = append(got, lacks{cell.Qualifier.Why, len(cell.request.Caveats), cell.request.Uncovered})
			if (cell.Qualifier.Mark == report.Partial) != (cell.Qualifier.Why != "") {
				t.Errorf("%+v: got %+v", c, cell.Qualifier)
			}
		}
		if fmt.Sprint(got) != fmt.Sprint(c.want) {
			t.Errorf("%+v: got %+v", c, got)
		}
	}
}

func TestWidestSetOfFaults(t *testing.T) {
	for list, want := range map[string]int{"all none": 0, "none default pause": 1, "none all pause": 1, "none pause": 1, "pause": 0} {
		var sets []faultSet
		for flag := range strings.FieldsSeq(list) {
			sets = append(sets, faultSet{flag: flag})
		}
		if got := widest(sets); got != want {
			t.Errorf("%s: got %d, want %d", list, got, want)
		}
	}
}
