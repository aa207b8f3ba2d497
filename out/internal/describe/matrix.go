package describe

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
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

// RowHeadings is [MatrixFaults] with the rows for other jobs, if the table has those.
func RowHeadings(m *report.Matrix) []string {
	all := MatrixFaults(m.Rows)
	if slices.ContainsFunc(m.Rows, func(row report.MatrixRow) bool { return row.SlowWork != nil }) {
		all = slices.Insert(all, min(1, len(all)), report.SlowWork)
	}
	if slices.ContainsFunc(m.Rows, func(row report.MatrixRow) bool { return row.ReadingWork != nil }) {
		all = append(all, report.ReadingWork)
	}
	return all
}

// Cell returns the text of a cell, which is nil for a fault that the protocol
// does not model. The whole library's matrix has room only for a short form.
func Cell(m *report.Matrix, c *report.MatrixCell) string {
	word := verdictOfCell(m, c)
	if m.Selected && addsStuck(c) {
		return word + ", " + words.Stuck
	}
	return word
}

// addsStuck reports whether a cell, which may be nil, has a stuck lock that its other words do not name.
func addsStuck(c *report.MatrixCell) bool {
	if c == nil || !c.AlsoStuck {
		return false
	}
	return !Lesser(c) || !slices.Contains(strings.Split(c.Also, ", "), words.Stuck)
}

func verdictOfCell(m *report.Matrix, c *report.MatrixCell) string {
	switch {
	case c == nil:
		return "-"
	case jobBound(c) != "" && m.Selected:
		return "job < " + jobBound(c)
	case c.Gaps() != nil: // whatever its mark
	case c.Qualifier.Mark == report.NotApplicable:
		return string(report.NotApplicable)
	case Lesser(c) && m.Selected:
		return strings.Join(nonEmpty(harmLabel(c), prose.OneLine(c.Also)), ", ")
	case HarmOpen(c) && m.Selected:
		return openLabel(c)
	case c.Qualifier.Mark != "" && !m.Selected:
		return "ok*"
	case c.Qualifier.Mark == report.Restricted:
		return "SAFE*"
	case c.Qualifier.Mark != "":
		return string(c.Qualifier.Mark) + "*"
	}
	if m.Selected {
		return cmp.Or(strings.ToUpper(c.Verdict), notChecked)
	}
	return map[string]string{"safe": "ok", "unsafe": strconv.Itoa(c.Steps), "incomplete": "?", "": "."}[c.Verdict]
}

// jobBound returns the time under which the job of a cell must stay, if that is its only gap, or "".
func jobBound(c *report.MatrixCell) string {
	if gaps := c.Gaps(); len(gaps) == 1 && gaps[0].Bound != "0s" {
		return gaps[0].Bound
	}
	return ""
}

func harmLabel(c *report.MatrixCell) string { return prose.OneLine(c.HarmLabel()) }

func openLabel(c *report.MatrixCell) string { return harmLabel(c) + " or worse" }

// A Grid is a matrix laid out as one table.
type Grid struct {
	Corner  string
	Columns []string
	Rows    []GridRow
	// Details has the lease and the job time of each column that is a timed protocol, by its index.
	Details map[int][]string
}

// Headings returns the columns with their details, for formats that wrap a heading themselves.
func (g Grid) Headings() []string {
	headings := slices.Clone(g.Columns)
	for i, details := range g.Details {
		headings[i] += " (" + strings.Join(details, ", ") + ")"
	}
	return headings
}

// A GridRow is a heading and its cells, some of which may be nil.
type GridRow struct {
	Heading string
	Group   string // what fails; set on the first row of a group
	Cells   []*report.MatrixCell
	Note    string // the number of the note that has the row's further flags, or empty
}

// gridOf lays out a matrix. A few selected protocols are the columns, and the
// library's many protocols are the rows.
func gridOf(m *report.Matrix) Grid {
	byProtocol, byFault := Grid{Corner: "protocol", Columns: RowHeadings(m)}, Grid{Corner: "faults", Details: map[int][]string{}}
	for _, faults := range byProtocol.Columns {
		byFault.Rows = append(byFault.Rows, GridRow{Heading: faults})
	}
	for _, protocol := range m.Rows {
		row := GridRow{Heading: protocol.Name()}
		if protocol.Lease != "" {
			byFault.Details[len(byFault.Columns)] = []string{"lease " + protocol.Lease, "job " + protocol.JobTime}
		}
		for i, faults := range byProtocol.Columns {
			row.Cells = append(row.Cells, protocol.Cell(faults))
			byFault.Rows[i].Cells = append(byFault.Rows[i].Cells, protocol.Cell(faults))
		}
		byProtocol.Rows, byFault.Columns = append(byProtocol.Rows, row), append(byFault.Columns, row.Heading)
	}
	if Grouped(m) {
		byFault.Rows = grouped(byFault.Rows)
	}
	if m.Selected {
		return byFault
	}
	return byProtocol
}
