package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/out/internal/prose"
)

// MatrixFaults lists the fault sets of some rows: none, single kinds, and then
// combinations.
func MatrixFaults(rows []report.MatrixRow) []string {
	var all []string
	for _, row := range rows {
		for _, c := range row.Cells {
			if !slices.Contains(all, c.Faults) {
				all = append(all, c.Faults)
			}
		}
	}
	rank := func(faults string) int {
		if strings.Contains(faults, ",") {
			return 1
		}
		return map[string]int{"none": -1, "default": 2, "all": 3}[faults]
	}
	slices.SortStableFunc(all, func(a, b string) int { return rank(a) - rank(b) })
	return all
}

// Cell returns the text of a cell, which is nil for a fault that the protocol
// does not model. The whole library's matrix has room only for a short form.
func Cell(m *report.Matrix, c *report.MatrixCell) string {
	switch {
	case c == nil:
		return "-"
	case m.Selected:
		return cmp.Or(strings.ToUpper(c.Verdict), "not checked")
	}
	return map[string]string{"safe": "ok", "unsafe": strconv.Itoa(c.Steps), "incomplete": "?", "": "."}[c.Verdict]
}

// MatrixNotes returns the paragraphs below a matrix.
func MatrixNotes(m *report.Matrix) []string {
	notes := []string{"SAFE holds within a model's size and assumptions, which lockcheck check lists."}
	if !m.Selected {
		notes = append(notes, "ok: SAFE. A number: UNSAFE, after that many steps. ?: INCOMPLETE. A dot: not checked.")
	}
	faults, unchecked, gaps := MatrixFaults(m.Rows), 0, false
	for _, row := range m.Rows {
		gaps = gaps || len(row.Cells) < len(faults)
		for _, c := range row.Cells {
			if c.Verdict == "" {
				unchecked++
			}
		}
	}
	if gaps {
		notes = append(notes, "A dash: the protocol does not model that fault; combinations leave it out.")
	}
	if len(m.Properties) > 0 {
		notes = append(notes, "Properties: "+strings.Join(m.Properties, ", ")+".")
	}
	notes = append(notes, m.Notes...)
	if m.Stopped != "" {
		notes = append(notes, fmt.Sprintf("PARTIAL: %s; %s not checked.", m.Stopped, prose.Plural(unchecked, "cell")))
	}
	return notes
}

// A Grid is a matrix laid out as one table.
type Grid struct {
	Corner  string
	Columns []string
	Rows    []GridRow
}

// A GridRow is a heading and its cells, some of which may be nil.
type GridRow struct {
	Heading string
	Cells   []*report.MatrixCell
}

// GridOf lays out a matrix. A few selected protocols are the columns, and the
// library's many protocols are the rows.
func GridOf(m *report.Matrix) Grid {
	byProtocol, byFault := Grid{Corner: "protocol", Columns: MatrixFaults(m.Rows)}, Grid{Corner: "faults"}
	for _, faults := range byProtocol.Columns {
		byFault.Rows = append(byFault.Rows, GridRow{Heading: faults})
	}
	for _, protocol := range m.Rows {
		row := GridRow{Heading: protocol.Name()}
		for i, faults := range byProtocol.Columns {
			row.Cells = append(row.Cells, protocol.Cell(faults))
			byFault.Rows[i].Cells = append(byFault.Rows[i].Cells, protocol.Cell(faults))
		}
		byProtocol.Rows, byFault.Columns = append(byProtocol.Rows, row), append(byFault.Columns, row.Heading)
	}
	if m.Selected {
		return byFault
	}
	return byProtocol
}
