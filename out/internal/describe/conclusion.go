package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/prose"
)

// slowWork heads the row in which the work outlasts the lease.
const slowWork = "slow work"

// faultGroups orders the rows of a table by what fails.
var faultGroups = []struct{ name, faults string }{
	{"", "none"},
	{"client", slowWork + ",pause,freeze,crash,renewal-stops"},
	{"network", "delay,loss,duplicate,reorder,partition"},
	{"service", "clock-jump,drift,reap,session-late,restart,failover,stale-leader"},
}

// Grouped reports whether a table has so many kinds of fault that they are grouped.
func Grouped(m *report.Matrix) bool {
	const few = 8
	return m.Selected && m.EveryFault && len(MatrixFaults(m.Rows)) > few
}

func grouped(m *report.Matrix, rows []GridRow) (all []GridRow) {
	slow := GridRow{Heading: slowWork}
	for _, row := range m.Rows {
		slow.Cells = append(slow.Cells, row.SlowWork)
	}
	if slices.ContainsFunc(slow.Cells, func(c *report.MatrixCell) bool { return c != nil }) {
		rows = slices.Insert(rows, 0, slow)
	}
	for _, g := range faultGroups {
		name := g.name
		for fault := range strings.SplitSeq(g.faults, ",") {
			if i := slices.IndexFunc(rows, func(r GridRow) bool { return r.Heading == fault }); i >= 0 {
				rows[i].Group, name = name, ""
				all = append(all, rows[i])
				rows = slices.Delete(rows, i, i+1)
			}
		}
	}
	if len(rows) > 1 {
		rows[0].Group = "other"
	}
	rows[len(rows)-1].Group = "together"
	return append(all, rows...)
}

// Lesser reports whether a cell is UNSAFE although the most severe property holds.
func Lesser(c *report.MatrixCell) bool { return c.Verdict == "unsafe" && c.Worst == checker.Holds }

// harm names a violation of a row's most severe property.
func harm(row *report.MatrixRow) string {
	switch row.Worst {
	case "":
		return "violations"
	case "no-stale-write":
		return "stale writes"
	}
	return "violations of " + row.Worst
}

// legend explains the cells of selected protocols.
func legend(m *report.Matrix, brief bool) []string {
	var harms, lesser []string
	for _, row := range m.Rows {
		for _, c := range append(slices.Clip(row.Cells), *cmp.Or(row.SlowWork, &report.MatrixCell{})) {
			if Lesser(&c) {
				harms, lesser = append(harms, harm(&row)), append(lesser, c.Property)
			}
		}
	}
	slices.Sort(harms)
	slices.Sort(lesser)
	var parts []string
	if m.Selected && lesser != nil {
		parts = []string{fmt.Sprintf("lesser: no %s, but UNSAFE for %s.", strings.Join(slices.Compact(harms), " or "), strings.Join(slices.Compact(lesser), " or "))}
	}
	if brief && Grouped(m) {
		parts = append(parts, "immune: by design. --format md gives the reasons and all caveats.")
	}
	return parts
}

// conclusion says for each protocol which faults violate its most severe property, the
// best protocol first. It is for tables of all faults.
func conclusion(m *report.Matrix) []string {
	type summary struct {
		text   string
		faults int
	}
	var all []summary
	for _, row := range m.Rows {
		if !m.Selected || !m.EveryFault || row.Cell("all") == nil {
			return nil
		}
		text, faults := summarise(&row)
		all = append(all, summary{prose.OneLine(text), faults})
	}
	slices.SortStableFunc(all, func(a, b summary) int { return a.faults - b.faults })
	var texts []string
	for _, s := range all {
		texts = append(texts, s.text)
	}
	return texts
}

// summarise returns a sentence about one protocol, and a rank that is 0 for the best.
func summarise(row *report.MatrixRow) (text string, rank int) {
	var failing, remaining, lesser []string
	undecided, partial, unknown := false, false, false
	for _, c := range row.Cells {
		undecided = undecided || c.Worst == checker.Undecided
		partial = partial || c.Qualifier.Mark != "" && c.Qualifier.Mark != report.NotApplicable
		partial = partial || len(row.Caveats[c.Faults].Of(report.CaveatVacuous)) > 0
		if Lesser(&c) && !slices.Contains(lesser, c.Property) {
			lesser = append(lesser, c.Property)
		}
		if c.Worst != checker.Violated || c.Faults == "all" {
			continue
		}
		failing, unknown = append(failing, c.Faults), unknown || row.Fencing[c.Faults] == checker.Undecided
		if row.Fencing[c.Faults] != checker.Holds {
			remaining = append(remaining, c.Faults)
		}
	}
	slow := row.SlowWork != nil && row.SlowWork.Worst == checker.Violated
	end := "."
	if lesser != nil {
		end = "; " + strings.Join(lesser, ", ") + prose.Verb(len(lesser), " fails.", " fail.")
	}
	switch name := row.Name(); {
	case slices.Contains(failing, "none"):
		text = name + ": " + harm(row) + " even without a fault"
	case failing != nil:
		text = name + ": " + harm(row) + " under " + faultList(failing)
	case row.Cell("all").Worst == checker.Violated:
		return name + ": " + harm(row) + " only when faults combine.", 3
	case slow:
		return name + ": " + harm(row) + " only if the work outlasts the lease.", 3
	case undecided:
		return name + ": no " + harm(row) + " found, but some cells are undecided" + end, 2
	case partial:
		return name + ": no " + harm(row) + " found, but some faults are vacuous, restricted or untested" + end, 1
	default:
		return name + ": no " + harm(row) + " under any fault here" + end, 0
	}
	switch {
	case row.Fencing == nil:
	case len(row.Fencing) == 0:
		text += "; no fencing token (check lists repairs)"
	case unknown:
		text += "; --fencing is undecided"
	case remaining == nil:
		text += "; --fencing stops each"
	case len(remaining) == len(failing):
		text += "; --fencing does not help"
	default:
		text += "; --fencing leaves " + faultList(remaining)
	}
	return text + ".", 3 + len(failing) + len(remaining)
}

// faultList names a few faults, and counts more: the table shows which they are.
func faultList(faults []string) string {
	const few = 3
	if len(faults) > few {
		return prose.Plural(len(faults), "fault")
	}
	return strings.Join(faults, ", ")
}
