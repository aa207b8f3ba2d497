package describe

import (
	"cmp"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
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
// A brief table omits the row without faults if all its cells are SAFE.
func grouped(rows []GridRow, brief bool) (sorted []GridRow) {
	if brief {
		rows = slices.DeleteFunc(rows, func(row GridRow) bool {
			return row.Heading == "none" && every(row.Cells, plainSafe)
		})
	}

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
	if len(rows) > 1 {
		rows[0].Group = "other"
	}
	rows[len(rows)-1].Group = "together"
	return append(sorted, rows...)
}

// FaultMeaning says what happens in a row of the table, or returns "" for several faults.
func FaultMeaning(heading string) string {
	switch heading {
	case report.SlowWork:
		return "the work outlasts the lease"
	case "none":
		return "nothing fails"
	case "all":
		return "all of these together"
	}
	kind, _, _ := strings.Cut(heading, "=") // drop a budget, as in "pause=1"
	return words.FaultOf("", kind).What
}

// IsFaults reports whether the row's heading is a valid value of --faults.
func (r GridRow) IsFaults() bool { return r.Heading != report.SlowWork }

// Meaning says what happens in the row, which may have several faults.
func (r GridRow) Meaning() string {
	if strings.Contains(r.Heading, ",") {
		return "these faults together"
	}
	return FaultMeaning(r.Heading)
}

// Label says what happens in a row and what --faults calls it: "nothing fails (none)". It is
// shorter than [GridRow.Meaning], because a table of five locks leaves it only 24 columns.
func (r GridRow) Label() string {
	if !r.IsFaults() {
		return "job outlasts the lease"
	}

	kind, _, _ := strings.Cut(r.Heading, "=")
	label := words.FaultOf("", kind).Label
	switch kind {
	case "none":
		label = "nothing fails"
	case "all":
		label = "faults together"
	}

	severalFaults := strings.Contains(r.Heading, ",")
	if label == "" || severalFaults {
		return r.Heading
	}
	return label + " (" + r.Heading + ")"
}

// legend returns a paragraph that explains the terms in a table of selected protocols, if any need it.
func legend(m *report.Matrix, brief bool) []string {
	if !m.Selected {
		return nil
	}

	terms := termsOf(m, brief)
	var sentences []string
	if terms.severe != nil && Grouped(m) { // other tables name the violated property in the cell
		sentences = append(sentences, "UNSAFE: can "+phrase.Or(terms.severe)+".")
	}
	if terms.lesser != nil && terms.short {
		label := "Less severe: "
		if terms.severe == nil {
			label = "Less severe than lost data: "
		}
		sentences = append(sentences, label+strings.Join(terms.lesser, ", ")+".")
	} else if terms.lesser != nil {
		sentences = append(sentences, terms.lesser...)
		sentences = append(sentences, "In those cells, "+phrase.And(terms.stillHolds)+".")
	}
	sentences = append(sentences, terms.undecided...)
	if terms.notApplicable && terms.short { // the long form gives the reason for each such cell
		sentences = append(sentences, "n/a: the fault cannot affect this lock.")
	}
	return nonEmpty(strings.Join(append(sentences, terms.gaps...), " "))
}

// termsOf collects the terms of all cells.
func termsOf(m *report.Matrix, brief bool) legendTerms {
	terms := legendTerms{short: brief && Grouped(m)} // a smaller table has room for the whole legend
	lacksCell := func(row GridRow) bool { return slices.Contains(row.Cells, nil) }
	if slices.ContainsFunc(GridOf(m, brief).Rows, lacksCell) {
		terms.gaps = []string{"A dash: not modelled, so nothing is known."}
	}
	for _, row := range m.Rows {
		for _, cell := range row.AllCells() {
			terms.add(&row, cell)
		}
	}
	return terms
}

// legendTerms collects the explanations that a table's cells need, without duplicates.
type legendTerms struct {
	short bool // explain a lesser harm in a few words, not in a sentence

	severe        []string // what can happen in UNSAFE cells
	lesser        []string // the labels of less severe harms, explained
	lesserClauses []string // the same for a [Screen]
	stillHolds    []string // what holds despite those harms
	undecided     []string // sentences on the cells that may have a worse harm than they show
	notApplicable bool     // some cell is "n/a"
	gaps          []string // sentences on the cells that lack some faults
}

// add records the explanation that one cell needs, if any.
func (t *legendTerms) add(row *report.MatrixRow, c *report.MatrixCell) {
	if c.Qualifier.Mark == report.NotApplicable {
		t.notApplicable = true
	}
	if c.Qualifier.Mark == report.Partial {
		t.gaps = appendNew(t.gaps, "partial*: SAFE for those of the row's faults that were tested.")
	}

	violated := rowWording(row, c.Property)
	worst := rowWording(row, row.Worst)
	switch {
	case Lesser(c) && t.short:
		term := harmLabel(c)
		if c.Property != "grant-exclusion" { // its label explains itself
			t.lesserClauses = appendNew(t.lesserClauses, term+" can "+violated.Harm)
			term += " (can " + violated.Harm + ")"
		}
		t.lesser = appendNew(t.lesser, term)
	case Lesser(c):
		sentence := harmLabel(c) + ": " + violated.Fails + "."
		if violated.Fails == c.HarmLabel()+" is violated" { // a user's property, of which only the name is known
			sentence = "A cell that names a property violates it."
		}
		t.lesser = appendNew(t.lesser, sentence)
		t.stillHolds = appendNew(t.stillHolds, cmp.Or(worst.Holds, row.Worst+" holds"))
	case HarmOpen(c):
		sentence := openLabel(c) + ": can " + violated.Harm + "; whether it can also " + worst.Harm + " was not decided."
		t.undecided = appendNew(t.undecided, sentence)
	case c.Verdict == words.Unsafe:
		t.severe = appendNew(t.severe, cellHarm(row, c))
	}
}
