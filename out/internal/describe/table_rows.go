package describe

import (
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
)

// rowOrder returns the standard rows of a table in order: no fault, and then each fault by group.
// Slow work is no fault kind, so it is inserted before the pause, which it resembles.
func rowOrder() []words.Fault {
	order := []words.Fault{{Kind: "none"}}
	for _, f := range words.Faults("") {
		if f.Kind == "pause" {
			order = append(order, words.Fault{Kind: report.SlowWork, Group: f.Group})
		}
		order = append(order, f)
	}
	return order
}

// Grouped reports whether a table has so many kinds of fault that its rows are grouped by what
// fails: the client, the network or the service.
func Grouped(m *report.Matrix) bool {
	const few = 8
	return m.Selected && m.EveryFault && len(MatrixFaults(m.Rows)) > few
}

// grouped sorts the rows of a table of every fault, and names each group on its first row.
func grouped(rows []GridRow) (sorted []GridRow) {
	group := ""
	for _, fault := range rowOrder() {
		i := slices.IndexFunc(rows, func(row GridRow) bool { return row.Heading == fault.Kind })
		if i < 0 {
			continue
		}
		if fault.Group != group {
			group = fault.Group
			rows[i].Group = group
		}
		sorted = append(sorted, rows[i])
		rows = slices.Delete(rows, i, i+1)
	}

	// What remains are the models' own faults, followed by the row "all".
	all := max(slices.IndexFunc(rows, func(row GridRow) bool { return row.Heading == "all" }), 0)
	rows[0].Group = "other"
	rows[all].Group = "together"
	return append(sorted, rows...)
}

// faultMeaning says what happens in a row of the table, or returns "" for several faults.
func faultMeaning(heading string) string {
	switch heading {
	case report.SlowWork:
		return "the work outlasts the lease"
	case report.ReadingWork:
		return "the job reads before it writes, under the faults that a job without a read survives"
	case "none":
		return "nothing fails"
	case "all":
		return "all of these together"
	}
	kind, _, _ := strings.Cut(heading, "=") // drop a budget, as in "pause=1"
	return words.FaultOf("", kind).What
}

// IsFaults reports whether the row's heading is a valid value of --faults.
func (r GridRow) IsFaults() bool {
	return r.Heading != report.SlowWork && r.Heading != report.ReadingWork
}

// Meaning says what happens in the row, which may have several faults.
func (r GridRow) Meaning() string {
	if strings.Contains(r.Heading, ",") {
		return "these faults together"
	}
	return faultMeaning(r.Heading)
}

// Noted returns a text with the numbers of its notes, which may be "". After a space, they would read as a count.
func Noted(text, numbers string) string {
	if numbers == "" {
		return text
	}
	return text + "^" + numbers
}

// Label says what happens in a row and what --faults calls it, before the number of any note: "nothing fails
// (none)". It is shorter than [GridRow.Meaning], because a table of five locks leaves it only 26 columns.
func (r GridRow) Label() string { return Noted(rowLabel(r.Heading), r.Note) }

// FaultsHeading stands above the labels of the rows.
const FaultsHeading = "what happens (--faults)"

// rowLabel is [GridRow.Label] without a note. An explanation names its rows in the same way.
func rowLabel(heading string) string {
	switch heading {
	case report.SlowWork:
		return "job over lease (--work)"
	case report.ReadingWork:
		return "job reads (--workload rmw)"
	}

	kind, _, _ := strings.Cut(heading, "=")
	label := words.FaultOf("", kind).Label
	switch kind {
	case "none":
		label = "nothing fails"
	case "all":
		label = "faults together"
	}

	severalFaults := strings.Contains(heading, ",")
	if label == "" || severalFaults {
		return heading
	}
	return label + " (" + heading + ")"
}
