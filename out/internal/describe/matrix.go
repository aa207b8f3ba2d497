package describe

import (
	"cmp"
	"fmt"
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

// RowHeadings is [MatrixFaults] with the row for slow work, if the table has one.
func RowHeadings(m *report.Matrix) []string {
	all := MatrixFaults(m.Rows)
	if slices.ContainsFunc(m.Rows, func(row report.MatrixRow) bool { return row.SlowWork != nil }) {
		return slices.Insert(all, min(1, len(all)), report.SlowWork)
	}
	return all
}

// Cell returns the text of a cell, which is nil for a fault that the protocol
// does not model. The whole library's matrix has room only for a short form.
func Cell(m *report.Matrix, c *report.MatrixCell) string {
	switch {
	case c == nil:
		return "-"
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
	case m.Selected:
		return cmp.Or(strings.ToUpper(c.Verdict), "not checked")
	}
	return map[string]string{"safe": "ok", "unsafe": strconv.Itoa(c.Steps), "incomplete": "?", "": "."}[c.Verdict]
}

func harmLabel(c *report.MatrixCell) string { return prose.OneLine(c.HarmLabel()) }

func openLabel(c *report.MatrixCell) string { return harmLabel(c) + ", more?" }

// markNotes explains SAFE and its marks. If brief, it leaves a long list of
// reasons for n/a to another command.
func markNotes(m *report.Matrix, brief bool) []string {
	type reason struct{ faults, why string }
	var starred []string
	var reasons []reason
	names := map[reason][]string{}
	for _, row := range m.Rows {
		for _, c := range row.Cells {
			if c.Qualifier.Mark == report.NotApplicable {
				r := reason{c.Faults, c.Qualifier.Why}
				if names[r] == nil {
					reasons = append(reasons, r)
				}
				names[r] = append(names[r], row.Name())
			} else if c.Qualifier.Mark != "" {
				starred = []string{"ok*: SAFE under a restriction, or without some of the faults; compare the protocols by name for details."}
			}
		}
	}
	if m.Selected {
		starred = caveatNotes(m, brief && Grouped(m))
	}
	if brief && Grouped(m) { // the legend points to the rest
		return starred
	}
	var exempt []string
	for _, r := range reasons {
		exempt = append(exempt, fmt.Sprintf("%s is n/a for %s: %s.", r.faults, strings.Join(names[r], ", "), r.why))
	}
	const maxReasons = 3
	if len(exempt) > maxReasons && (brief || !m.Selected) {
		return append(starred, "n/a: the lock has no such fault. lockcheck show NAME says why, and what a SAFE assumes.")
	}
	if m.HasGoModel() { // the notes list its assumptions
		return append(append(starred, exempt...), "SAFE holds within a model's size and assumptions.")
	}
	return append(append(starred, exempt...), "SAFE holds within a model's size and assumptions, which lockcheck check lists.")
}

// caveatNotes gives each caveat of the SAFE cells and each warning once, with its protocols. If
// short, it gives only the condition of an assumption, and no omission of an unmarked cell.
func caveatNotes(m *report.Matrix, short bool) []string {
	var caveats, assumed Shared
	all := summaries(m)
	for _, row := range m.Rows {
		// The conclusion states the preconditions of a good protocol, but not those of the next best.
		favourite := all != nil && all[0].rank != rankGood && survivesPause(&row)
		var inConclusion []string
		if recommended(m, &row) {
			inConclusion = conditions(&row)
		}
		for _, cell := range row.Cells {
			for _, c := range row.Caveats[cell.Faults] {
				omission := c.Kind == report.CaveatUntested && cell.Qualifier.Mark == "" && !row.GoModel // there it is an idle step
				minor := c.Kind == report.CaveatPrecondition && !favourite || omission
				onlyCondition := !c.IsWarning() && (short || c.Brief == c.Condition)
				switch {
				case onlyCondition && slices.Contains(inConclusion, c.Condition):
				case !c.IsWarning() && (cell.Verdict != words.Safe || short && minor):
				case short && c.Condition != "" && !c.IsWarning():
					assumed.Add(row.Name(), c.Condition)
				default:
					caveats.Add(row.Name(), c.Text)
				}
			}
		}
	}
	var notes []string
	for _, same := range groupBy(assumed.texts, func(text string) string { return strings.Join(assumed.names[text], ", ") }) {
		notes = append(notes, strings.Join(assumed.names[same[0]], ", ")+": SAFE assumes that "+strings.Join(same, ", and that ")+".")
	}
	return append(notes, caveats.Sentences()...)
}

// MatrixNotes returns the small print of a matrix; brief is for one screen.
func MatrixNotes(m *report.Matrix, brief bool) []string {
	notes := append(legend(m, brief), markNotes(m, brief)...)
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
	if gaps && !m.Selected { // otherwise the legend says so
		notes = append(notes, "A dash: the protocol does not model that fault; combinations leave it out.")
	}
	if len(m.Properties) > 0 {
		notes = append(notes, "Properties: "+strings.Join(m.Properties, ", ")+".")
	}
	for _, row := range m.Rows {
		if row.Timed != nil {
			notes = append(notes, strings.Join(nonEmpty("This table ignores the durations of "+row.Name()+".",
				withOwnDurations(row.Timed), MarginText(row.Timed), timedWarning(row.Timed)), " "))
		}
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
}

// GridOf lays out a matrix. A few selected protocols are the columns, and the
// library's many protocols are the rows.
func GridOf(m *report.Matrix, brief bool) Grid {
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
		byFault.Rows = grouped(byFault.Rows, brief)
	}
	if m.Selected {
		return byFault
	}
	return byProtocol
}
