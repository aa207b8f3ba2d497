package describe

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/prose"
)

// MatrixNotes returns the small print of a matrix; brief is for one screen.
func MatrixNotes(m *report.Matrix, brief bool) []string {
	return slices.Concat(legend(m, brief), markNotes(m, brief), scopeNotes(m))
}

// scopeNotes says what a table has checked, and what it has not.
func scopeNotes(m *report.Matrix) (notes []string) {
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
	notes = append(notes, ownNotes(m)...)
	if m.Stopped != "" {
		notes = append(notes, fmt.Sprintf("PARTIAL: %s; %s not checked.", m.Stopped, prose.Plural(unchecked, "cell")))
	}
	return notes
}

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
	sorted := sortCaveats(m, short, false)
	assumed, caveats := sorted.assumed, sorted.others
	var notes []string
	for _, same := range groupBy(assumed.texts, func(text string) string { return strings.Join(assumed.names[text], ", ") }) {
		notes = append(notes, strings.Join(assumed.names[same[0]], ", ")+": SAFE assumes that "+strings.Join(same, ", and that ")+".")
	}
	return slices.Concat(notes, caveats.Sentences(), nonEmpty(contrastNote(m)))
}

// ownNotes returns the notes that a table has made. Those on its sizes and settings become one sentence.
func ownNotes(m *report.Matrix) (notes []string) {
	var forAll, forSome []string
	for _, note := range m.Notes {
		switch setting, ok := m.CheckedWith[note]; {
		case !ok:
			notes = append(notes, note)
		case setting.Partly:
			forSome = append(forSome, setting.Text)
		default:
			forAll = append(forAll, setting.Text)
		}
	}
	clauses := append(nonEmpty(phrase.And(forAll)), forSome...)
	if len(clauses) == 0 {
		return notes
	}
	return slices.Insert(notes, 0, "Checked with "+strings.Join(clauses, ", and with ")+".")
}

// contrastNote says what the cells do not show about the differences between the protocols, or returns "".
func contrastNote(m *report.Matrix) string {
	var shared Shared
	for _, row := range m.Rows {
		for _, contrast := range row.Contrasts {
			shared.Add(row.Name(), contrast.Text)
		}
	}
	var sentences []string
	for _, text := range shared.texts {
		sentences = append(sentences, strings.ReplaceAll(text, "{lock}", phrase.And(shared.names[text])))
	}
	return strings.Join(sentences, " ")
}

// statedByLayout reports whether a table says what a caveat does by its dashes or its settings.
func statedByLayout(m *report.Matrix, c report.Caveat) bool {
	return c.About == report.AboutTableSetting || c.About == report.AboutTableFaults && m.EveryFault
}

// statedByContrast reports whether the [contrastNote] says what a caveat does.
func statedByContrast(m *report.Matrix, c report.Caveat) bool {
	covers := func(contrast report.Contrast) bool { return contrast.Covers == c.Text }
	return slices.ContainsFunc(m.Rows, func(row report.MatrixRow) bool { return slices.ContainsFunc(row.Contrasts, covers) })
}

// tableCaveats are the caveats that the notes of a table state, by protocol.
type tableCaveats struct {
	assumed Shared // conditions, which short notes list without their advice
	others  Shared
	// conditional holds the cells that have one of those conditions, or one that a contrast states.
	conditional map[*report.MatrixCell]bool
}

// sortCaveats collects the caveats that a table does not state in another way. Only a table
// that must fit one screen omits the preconditions of a lock that it does not favour.
func sortCaveats(m *report.Matrix, short, oneScreen bool) tableCaveats {
	sorted := tableCaveats{conditional: map[*report.MatrixCell]bool{}}
	all := summaries(m)
	for _, row := range m.Rows {
		// The conclusion states the preconditions of a good protocol, but not those of the next best.
		favourite := all != nil && all[0].rank != rankGood && survivesPause(&row)
		var inConclusion []string
		if recommended(m, &row) {
			inConclusion = conditions(&row)
		}
		for i := range row.Cells {
			cell := &row.Cells[i]
			sorted.conditional[cell] = cell.Contrasted
			for _, c := range row.Caveats[cell.Faults] {
				omission := c.Kind == report.CaveatUntested && cell.Qualifier.Mark == "" && !row.GoModel // there it is an idle step
				minor := c.Kind == report.CaveatPrecondition && oneScreen && !favourite || omission
				onlyCondition := !c.IsWarning() && (short || c.Brief == c.Condition)
				switch {
				case statedByContrast(m, c):
					sorted.conditional[cell] = true
				case statedByLayout(m, c):
				case onlyCondition && slices.Contains(inConclusion, c.Condition):
				case !c.IsWarning() && (cell.Verdict != words.Safe || short && minor):
				case short && c.Condition != "" && !c.IsWarning():
					sorted.assumed.Add(row.Name(), c.Condition)
					sorted.conditional[cell] = true
				default:
					sorted.others.Add(row.Name(), c.Text)
				}
			}
		}
	}
	return sorted
}
