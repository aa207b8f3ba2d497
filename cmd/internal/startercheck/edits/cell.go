package edits

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
)

// Keys that stand for several starters.
const (
	anyMurphi   = "murphi"
	allStarters = "all"
)

// What a gate does after an edit, if it has stored the table of the unedited starter.
const (
	Passes = "passes"
	Fails  = "fails"
)

// A Cell is a row in one starter.
type Cell struct {
	Starter Starter
	Row     Row
	Text    string // the edited starter
	Checks  []Check
	Gate    string // [Passes], [Fails], or empty if the gate makes none of the checks
}

// Cell makes a row's edit in a starter that can express it. The gate must fail if one of the checks
// that it makes too is not SAFE, and otherwise pass.
func (table *Table) Cell(s Starter, r Row) (Cell, error) {
	text, err := table.apply(s, r, s.Text)
	if err != nil {
		return Cell{}, fmt.Errorf("%s: %s: %w", s.Name, r.Name, err)
	}

	cell := Cell{Starter: s, Row: r, Text: text}
	for _, e := range r.Checks {
		isNamed := e.Only == nil || slices.Contains(e.Only, s.Name)
		if !isNamed || slices.Contains(e.Except, s.Name) || table.lacks(s, e.Needs) != "" {
			continue
		}
		check := e.Check
		check.Flags = s.expand(check.Flags)
		cell.Checks = append(cell.Checks, check)
		if s.gates(check) && cell.Gate != Fails {
			cell.Gate = check.gateOutcome()
		}
	}
	cell.Gate = cmp.Or(r.Gate[s.Name], r.Gate[allStarters], cell.Gate)
	if cell.Checks == nil {
		return Cell{}, fmt.Errorf("%s: %s: no check applies", s.Name, r.Name)
	}
	return cell, nil
}

// Named returns the cell of a row in a starter, by their names.
func (table *Table) Named(t testing.TB, starter, row string) Cell {
	t.Helper()
	r, err := table.row(row)
	if err != nil {
		t.Fatal(err)
	}
	cell, err := table.Cell(table.Starter(t, starter), r)
	if err != nil {
		t.Fatal(err)
	}
	return cell
}

// Cells returns the rows that a starter can express.
func (table *Table) Cells(t testing.TB, s Starter) (cells []Cell) {
	t.Helper()
	for _, r := range table.Rows {
		if table.WhyNot(s, r) != "" {
			continue
		}
		if cell, err := table.Cell(s, r); err != nil {
			t.Error(err)
		} else {
			cells = append(cells, cell)
		}
	}
	return cells
}

// gates reports whether the starter's gate makes a check too: it has the gate's flags, and at most
// selects one of its faults.
func (s Starter) gates(c Check) bool {
	flags, gate := strings.Fields(c.Flags), strings.Fields(s.Words["safe"])
	if c.Limit != "" {
		return false
	}
	if gate[0] == "--faults" {
		return slices.Equal(flags, gate) || c.Flags == "--faults none"
	}
	selectsFault := len(flags) == 3 && flags[1] == "--faults"
	return len(flags) > 0 && flags[0] == gate[0] && (len(flags) == 1 || selectsFault)
}
