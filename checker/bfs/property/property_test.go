package property

import (
	"fmt"
	"testing"
	"testing/fstest"

	"lockcheck/model"
	"lockcheck/model/murphi"
	"lockcheck/model/vm"
)

// An evaluation of this model has five values: two of "each", two of "some" and one of "goal".
const everyKind = `var n: 0..2;
startstate begin n := 0; end;
rule n < 2 ==> begin assert n >= 0; assert n < 2 "small"; n := n + 1; end;
ruleset i: 1..2 do invariant "each" n != i; cover "some" n = i; end;
liveness "goal" n = 2;`

func newTable(t *testing.T) *Table {
	t.Helper()
	p, diags := vm.Load(fstest.MapFS{"m": {Data: []byte(everyKind)}}, "m", vm.Options{})
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	return NewTable(p, p.Tree, true)
}

func TestWhatAnEvaluationViolates(t *testing.T) {
	table := newTable(t)
	harmless := []bool{true, true, false, false, false}
	for want, ev := range map[string]model.Evaluation{
		"":                  {Values: harmless},
		"each":              {Values: []bool{true, false, false, false, true}},
		"assert at m:3":     {Values: harmless, Failures: []murphi.Failure{{Kind: murphi.AssertFailed}}},
		"small":             {Values: harmless, Failures: []murphi.Failure{{Kind: murphi.AssertFailed, Assert: 1}}},
		"no-run-time-error": {Values: harmless, Failures: []murphi.Failure{{Kind: murphi.UndefinedRead}}},
	} {
		found := NewFindings(table)
		table.Record(&ev, 3, &found)
		if got := table.FirstViolated(&found); got != want || found.Any() != (want != "") || found.Reached[0] != Never {
			t.Errorf("got %q from %+v, want %q", got, found, want)
		}
	}
}

func TestMergedFindingsKeepTheLeastDepth(t *testing.T) {
	table := newTable(t)
	all := NewFindings(table)
	for _, depth := range []int{7, 2, 5} {
		found := NewFindings(table)
		table.Record(&model.Evaluation{Values: []bool{false, true, false, true, true}}, depth, &found)
		all.Merge(&found)
	}

	decided, violated := table.Decided(&all)
	if all.Violated[0] != 2 || all.Reached[0] != 2 || fmt.Sprint(decided, violated) != "[0 1] 1" {
		t.Errorf("got %+v, with %v decided and %d violated", all, decided, violated)
	}
}

func TestSearchGoesOnUntilEveryPropertyIsViolated(t *testing.T) {
	table := newTable(t)
	found := NewFindings(table)
	for row := range table.DeadlockRow + 1 {
		found.Violate(row, 1)
		if got := table.AllViolated(&found); got != (row == table.DeadlockRow) {
			t.Errorf("after %s: got %t", table.Rows[row].Name, got)
		}
	}
}

func TestEvaluationOfAnotherLengthIsRejected(t *testing.T) {
	table := newTable(t)
	for _, length := range []int{4, 6} {
		func() {
			defer func() {
				if _, isCountError := recover().(*CountError); !isCountError {
					t.Errorf("%d values are accepted", length)
				}
			}()
			table.MustMatch(&model.Evaluation{Values: make([]bool, length)})
		}()
	}
}
