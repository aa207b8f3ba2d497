package matrix

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
)

// This file has the rows of --pause, --delay and --clock-jump. Each of those flags means one such fault
// of at most that length, which takes a timed check.

// addSingleFaults turns those flags into faults of the table.
func (t *Table) addSingleFaults() {
	given := t.givenSizes()
	for _, fault := range given {
		t.req.Timed = true
		t.req.Faults = withOneFault(t.req.Faults, fault.Kind)
	}

	for _, fault := range given {
		bounded := "a " + fault.Kind + " lasts"
		if fault.Kind == "clock-jump" {
			bounded = "a clock jumps by"
		}
		note := fmt.Sprintf("Timed: %s at most %s.", bounded, *fault.Size)
		t.Notes = append(t.Notes, note)

		name := "a " + strings.ReplaceAll(fault.Kind, "-", " ")
		item := report.TableSetting{Text: fmt.Sprintf("%s of at most %s (--%s %s)", name, *fault.Size, fault.Kind, phrase.Shell(*fault.Size)), InChoice: true}
		if t.hasSeveralRows() { // in any other row, the flag would add its fault
			item.Text += " in the rows with that fault"
			item.Partly = true
		}
		t.listSetting(note, item)
	}
}

func (t *Table) givenSizes() []request.SizedFault {
	return slices.DeleteFunc(request.SizedFaults(&t.req.Request), func(f request.SizedFault) bool { return *f.Size == "" })
}

// hasSeveralRows reports whether the table's list of faults has several items.
func (t *Table) hasSeveralRows() bool { return strings.Contains(t.req.Faults, ",") }

// recordDroppedFaults is for a table whose sized faults have replaced the row for each fault. A gate
// that fails on one of the others would otherwise pass in silence.
func (t *Table) recordDroppedFaults() {
	t.DroppedFaults = t.unlistedFaults()
	for _, fault := range t.givenSizes() {
		t.SizeFlags = append(t.SizeFlags, "--"+fault.Kind)
	}
}

// unlistedFaults returns the kinds that can affect some lock, and that the table's list lacks.
func (t *Table) unlistedFaults() []string {
	var dropped []string
	for _, r := range t.rows {
		for _, kind := range r.column.FaultKindsWith(r.column.params) {
			isNew := !listsFault(t.req.Faults, kind) && !slices.Contains(dropped, kind)
			if isNew && !r.column.Exempts(kind) {
				dropped = append(dropped, kind)
			}
		}
	}

	// The standard kinds come in the order of the rows, and then the models' own.
	standard := words.Faults("")
	position := func(kind string) int {
		if i := slices.IndexFunc(standard, func(f words.Fault) bool { return f.Kind == kind }); i >= 0 {
			return i
		}
		return len(standard)
	}
	return slices.SortedStableFunc(slices.Values(dropped), func(a, b string) int { return position(a) - position(b) })
}

func isSinglePause(f murphi.FaultBudget) bool { return f.Kind == "pause" && f.Max == 1 }

// withOneFault returns a value of --faults that allows one fault of a kind. It keeps a count that
// the user gave, as in "pause=2".
func withOneFault(faults, kind string) string {
	items := strings.FieldsFunc(faults, func(r rune) bool { return r == ',' })
	withoutCount := slices.IndexFunc(items, func(item string) bool { return strings.EqualFold(strings.TrimSpace(item), kind) })
	if withoutCount >= 0 {
		items[withoutCount] = kind + "=1"
	} else if !listsFault(faults, kind) {
		items = append(items, kind+"=1")
	}
	return strings.Join(items, ",")
}

// lengthIn returns length, the value of a flag such as --pause, if a cell's faults include that kind.
// Otherwise it returns "", because the flag would add its fault to the cell.
func lengthIn(faults string, target *column, kind, length string) string {
	implied := leavesKindsToModel(faults) && slices.Contains(target.FaultKinds(), kind)
	if implied || listsFault(faults, kind) {
		return length
	}
	return ""
}
