package describe

import (
	"cmp"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/prose"
)

// The headings of the rows that change the job instead of adding a fault.
const (
	slowWork   = "slow work"
	readingJob = "reads first"
)

// rowOrder returns the rows that a table can have, grouped by what fails.
func rowOrder() []words.Fault {
	order := []words.Fault{{Kind: "none"}}
	for _, f := range words.Faults("") {
		if f.Kind == "pause" {
			order = append(order, words.Fault{Kind: slowWork, Group: f.Group}, f, words.Fault{Kind: readingJob, Group: f.Group})
		} else {
			order = append(order, f)
		}
	}
	return order
}

// Grouped reports whether a table has so many kinds of fault that they are grouped.
func Grouped(m *report.Matrix) bool {
	const few = 8
	return m.Selected && m.EveryFault && len(MatrixFaults(m.Rows)) > few
}

// grouped adds the rows that change the job, and orders all by what fails. A brief table leaves a job
// that reads to the text around it, and omits the row without faults if that is SAFE throughout.
func grouped(m *report.Matrix, rows []GridRow, brief bool) (all []GridRow) {
	slow, reading := GridRow{Heading: slowWork}, GridRow{Heading: readingJob}
	verdicts := map[report.Outcome]*report.MatrixCell{report.Breaks: {Verdict: "unsafe"}, report.Harmless: {Verdict: "safe"}, report.NotDecided: {Verdict: "incomplete"}}
	for _, row := range m.Rows {
		slow.Cells, reading.Cells = append(slow.Cells, row.SlowWork), append(reading.Cells, verdicts[cmp.Or(row.Reading, &report.ReadingJob{}).Outcome])
	}
	for _, extra := range []GridRow{slow, reading} {
		if slices.ContainsFunc(extra.Cells, func(c *report.MatrixCell) bool { return c != nil }) {
			rows = slices.Insert(rows, 0, extra)
		}
	}
	rows = slices.DeleteFunc(rows, func(r GridRow) bool {
		notSafe := func(c *report.MatrixCell) bool { return Cell(m, c) != "SAFE" }
		return brief && (r.Heading == readingJob || r.Heading == "none" && !slices.ContainsFunc(r.Cells, notSafe))
	})
	group := ""
	for _, f := range rowOrder() {
		if i := slices.IndexFunc(rows, func(r GridRow) bool { return r.Heading == f.Kind }); i >= 0 {
			if f.Group != group {
				rows[i].Group, group = f.Group, f.Group
			}
			all = append(all, rows[i])
			rows = slices.Delete(rows, i, i+1)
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

// rowWording says what a property of a row means for the user.
func rowWording(row *report.MatrixRow, property string) words.Property {
	if p, ok := words.PropertyOf(row.Family+".murphi", property); ok && row.Backend != "" {
		return p
	}
	name := cmp.Or(property, "a property")
	return words.Property{Fails: name + " is violated", Harm: "violate " + name}
}

// FaultMeaning says what happens in a row of the table, or returns "" for several faults.
func FaultMeaning(heading string) string {
	kind, _, _ := strings.Cut(heading, "=")
	return cmp.Or(map[string]string{
		slowWork: "the work outlasts the lease", readingJob: "a pause or safe fault hits a job that reads", "none": "nothing fails", "all": "all of these together",
	}[heading], words.FaultOf("", kind).What)
}

// IsFaults reports whether --faults takes the row's heading.
func (r GridRow) IsFaults() bool { return r.Heading != slowWork && r.Heading != readingJob }

// Meaning is the row's [FaultMeaning].
func (r GridRow) Meaning() string {
	if strings.Contains(r.Heading, ",") {
		return "these faults together"
	}
	return FaultMeaning(r.Heading)
}

// Label says what happens in a row and what --faults calls it, in the 24 columns that five locks leave.
func (r GridRow) Label() string {
	kind, _, _ := strings.Cut(r.Heading, "=")
	label := cmp.Or(map[string]string{
		slowWork: "job outlasts the lease", readingJob: "job reads, then writes", "none": "nothing fails", "all": "faults together",
	}[kind], words.FaultOf("", kind).Label)
	switch {
	case !r.IsFaults():
		return label
	case label == "" || strings.Contains(r.Heading, ","):
		return r.Heading
	}
	return label + " (" + r.Heading + ")"
}

// legend explains the cells of selected protocols.
func legend(m *report.Matrix, brief bool) (parts []string) {
	if !m.Selected {
		return nil
	}
	var severe, spared, harms, terms []string
	short := brief && Grouped(m) // a smaller table has room for the whole legend
	exempt, absent, reading := false, false, false
	for _, row := range m.Rows {
		for _, c := range append(slices.Clip(row.Cells), *cmp.Or(row.SlowWork, &report.MatrixCell{})) {
			exempt = exempt || c.Qualifier.Mark == report.NotApplicable
			switch w := rowWording(&row, c.Property); {
			case Lesser(&c) && short:
				harms = appendNew(harms, harmLabel(&c)+" (can "+w.Harm+")")
			case Lesser(&c):
				spared = appendNew(spared, cmp.Or(rowWording(&row, row.Worst).Holds, row.Worst+" holds"))
				harms = appendNew(harms, harmLabel(&c)+": "+w.Fails+".")
			case c.Verdict == "unsafe":
				severe = appendNew(severe, cellHarm(&row, &c))
			}
		}
	}
	for _, row := range GridOf(m, brief).Rows {
		absent = absent || slices.Contains(row.Cells, nil)
		reading = reading || row.Heading == readingJob && slices.ContainsFunc(row.Cells, func(c *report.MatrixCell) bool { return Cell(m, c) == "SAFE" })
	}
	if severe != nil && Grouped(m) { // other tables name the violated property
		terms = append(terms, "UNSAFE: can "+phrase.Or(severe)+".")
	}
	if harms != nil && short {
		terms = append(terms, "Less severe: "+strings.Join(harms, ", ")+".")
	} else if harms != nil {
		terms = append(terms, strings.Join(harms, " "), "In those cells, "+phrase.And(spared)+".")
	}
	if exempt && short { // otherwise each has its reason
		terms = append(terms, "n/a: the fault cannot affect this lock.")
	}
	if absent {
		terms = append(terms, "A dash: not modelled, so nothing is known.")
	}
	if parts = nonEmpty(strings.Join(terms, " ")); reading {
		parts = append(parts, "SAFE for a job that reads covers only a pause, and each single fault that loses no data in that column.")
	}
	return parts
}

func appendNew(list []string, text string) []string {
	if slices.Contains(list, text) {
		return list
	}
	return append(list, text)
}

// The ranks of [summarise] that other code tells apart.
const (
	rankGood      = 0
	rankUndecided = 2 // this and the better ones are not known to be broken
	rankUnusable  = 4
)

// A summary says what one protocol is good for.
type summary struct {
	row  *report.MatrixRow
	text string
	rank int
}

// summaries returns those of a table of all faults, the best first, or nil for any other table.
// It never counts faults: one client pause matters more than several rare faults.
func summaries(m *report.Matrix) (all []summary) {
	for i := range m.Rows {
		row := &m.Rows[i]
		if !m.Selected || !m.EveryFault || row.Cell("all") == nil {
			return nil
		}
		text, rank := summarise(row)
		all = append(all, summary{row, prose.OneLine(row.Name() + " " + text), rank})
	}
	slices.SortStableFunc(all, func(a, b summary) int { return a.rank - b.rank })
	return all
}

// Assessments says for each protocol what [Conclusion] leaves out. If brief, it leaves out what the cells
// show, and gives repairs only if no protocol is good as it is.
func Assessments(m *report.Matrix, brief bool) (texts []string) {
	all := summaries(m)
	if len(all) == 1 { // its first sentence is the conclusion
		_, rest, _ := strings.Cut(all[0].text, ". ")
		return nonEmpty(rest)
	}
	var fixes, reads Shared
	for _, s := range all {
		switch {
		case !brief || s.rank != rankGood && s.rank <= rankUndecided || s.rank == rankUnusable:
			texts = append(texts, s.text)
		case all[0].rank != rankGood:
			fixes.Add(s.row.Name(), strings.TrimPrefix(repairText(s.row), " Fix: "))
			if survivesPause(s.row) {
				reads.Add(s.row.Name(), strings.TrimSpace(forReadingJob(s.row)))
			}
		}
	}
	for _, row := range m.Rows {
		if all == nil && !slices.ContainsFunc(row.Cells, breaks) { // its SAFE would mislead about reads
			reads.Add(row.Name(), strings.TrimSpace(forReadingJob(&row)))
		}
	}
	for _, text := range fixes.Sentences() {
		texts = append(texts, "Fix for "+text)
	}
	return append(texts, reads.Sentences()...)
}

// everyday are the faults that every deployment has, so that even a lesser harm from them counts.
var everyday = []string{"none", "pause", "crash", "delay"}

// summarise returns what follows a protocol's name, and a rank that is 0 for the best.
func summarise(row *report.MatrixRow) (text string, rank int) {
	var failing []string
	undecided, partial, serviceOnly := false, false, true
	for _, c := range row.Cells {
		undecided = undecided || c.Worst == checker.Undecided
		// "all" is also marked for the faults that only its neighbours in the table have.
		partial = partial || c.Qualifier.Mark != "" && c.Qualifier.Mark != report.NotApplicable && (c.Faults != "all" || c.Qualifier.Mark != report.Partial)
		partial = partial || len(row.Caveats[c.Faults].Of(report.CaveatVacuous)) > 0
		if c.Worst == checker.Violated && c.Faults != "all" {
			failing, serviceOnly = append(failing, c.Faults), serviceOnly && words.FaultOf("", c.Faults).Group == "service"
		}
	}
	slow := row.SlowWork != nil && row.SlowWork.Worst == checker.Violated
	harm, job := rowHarm(row, failing...), provided(jobCondition(row))
	lesser := slices.IndexFunc(row.Cells, func(c report.MatrixCell) bool {
		stuck := c.Property == "recoverable" && c.Faults != "all" // however rare the fault, the lock never recovers
		return Lesser(&c) && (slices.Contains(everyday, c.Faults) || stuck && failing == nil)
	})
	switch {
	case slices.Contains(failing, "none") && row.Timed != nil && row.Timed.Result.Verdict == checker.Safe:
		return "relies on its durations, which this table ignores. To compare it, add `--! timed-by-default` to the model.", rankUndecided
	case slices.Contains(failing, "none"):
		return "can " + rowHarm(row, "none") + " even when nothing fails." + repairText(row), 7
	case slices.Contains(failing, "pause") && words.LosesData(row.Worst):
		return "is good only for avoiding duplicate work: a client pause can " + rowHarm(row, "pause") + "." + repairText(row), 6
	case slices.Contains(failing, "pause"):
		return "is at risk: a client pause can " + rowHarm(row, "pause") + "." + repairText(row), 6
	case failing != nil && serviceOnly && !slow && !undecided && lesser < 0 && row.Cell("pause") != nil:
		return "withstands each client and network fault here" + job + ", but " + faultList(row, failing) + " can " + harm + "." + repairText(row), 3
	case failing != nil:
		return "is at risk: " + faultList(row, failing) + " can " + harm + "." + repairText(row), 5
	case lesser >= 0:
		c, cause := row.Cells[lesser], "even when nothing fails"
		if c.Faults != "none" {
			cause = "after " + faultList(row, []string{c.Faults})
		}
		return "is not usable as it is: " + rowWording(row, c.Property).Fails + " " + cause + "." + repairText(row) + forReadingJob(row), rankUnusable
	case row.Cell("all").Worst == checker.Violated:
		return "withstands each fault alone" + job + ", but together they can " + rowHarm(row, "all") + ".", 3
	case slow:
		return "is safe only while the work ends within the lease; slower work can " + harm + "." + forReadingJob(row), 3
	case undecided:
		return "is undecided: no fault was seen to " + harm + ", but some checks did not finish." + forReadingJob(row), rankUndecided
	case row.Cell("pause") == nil:
		return "is only partly tested: its model has no client pause, the fault that breaks most locks.", 1
	case partial:
		return "is only partly tested: no fault was seen to " + harm + ", but see its caveats." + forReadingJob(row), 1
	}
	if job := row.Reading; job != nil && job.Outcome == report.Breaks && job.Flags == "" {
		return "is safe only for a job that writes without reading; one that reads first can lose an update.", 3
	}
	text = "is good where correctness matters" + provided(conditions(row)) + ": no fault here can " + harm + ", alone or together."
	if all := row.Cell("all").Qualifier; all.Mark == report.Partial {
		text += " Caveat: " + all.Why + "."
	}
	return text, rankGood
}

// conditions returns what the real system must ensure for every cell to be right, as clauses.
func conditions(row *report.MatrixRow) (all []string) {
	for _, c := range row.Cells {
		for _, caveat := range row.Caveats[c.Faults].Of(report.CaveatPrecondition, report.CaveatAssumed) {
			if caveat.Condition != "" {
				all = appendNew(all, caveat.Condition)
			}
		}
	}
	if row.Backend == "" {
		all = append(all, "your code does what the model does")
	}
	return append(all, jobCondition(row)...)
}

// jobCondition returns the clause, if any, that a claim needs because the cells are for a blind write.
func jobCondition(row *report.MatrixRow) []string {
	switch job := row.Reading; {
	case job == nil || job.Outcome == report.Harmless:
		return nil
	case job.Flags == "":
		return []string{blindJob}
	default:
		return []string{"reads are fenced (" + job.Flags + ")"}
	}
}

// provided joins conditions into a clause after a space, or returns "".
func provided(conditions []string) string {
	if conditions == nil {
		return ""
	}
	return " if " + strings.Join(conditions, ", and ")
}

// forReadingJob says what a job that reads first needs, as a sentence after a space, or returns "".
func forReadingJob(row *report.MatrixRow) string {
	switch job := row.Reading; {
	case job == nil || job.Outcome == report.Harmless:
		return ""
	case job.Outcome != report.Breaks:
		return " A job that reads first is untested."
	case job.Flags == "":
		return " A job that reads first can lose an update."
	default:
		return " A job that reads first also needs " + job.Flags + "."
	}
}

// rowHarm says what the faults of some cells can do, after "can".
func rowHarm(row *report.MatrixRow, faults ...string) string {
	property := row.Worst
	for i, f := range faults {
		harm := cmp.Or(row.Cell(f).Harm, row.Worst, row.Cell(f).Property)
		if i > 0 && harm != property {
			return "lose data"
		}
		property = harm
	}
	return rowWording(row, property).Harm
}

// repairText names the best repair of a protocol and what that leaves, as sentences after a space.
func repairText(row *report.MatrixRow) string {
	e := row.Advice
	if e == nil {
		return ""
	}
	text := ShortRepair(e)
	switch {
	case text == "":
		return ""
	case e.VersionFirst || e.Fix == nil:
		return " Fix: " + text + "."
	}
	var left []string
	for _, f := range breaking(e.Fix.Faults) {
		left = append(left, f.Kind)
	}
	if left != nil {
		text += ", which fails after " + faultList(row, left)
	}
	if name := lesserLeft(e); name != "" {
		text += "; even then, " + rowWording(row, name).Fails
	}
	return " Fix: " + text + "."
}

func faultList(row *report.MatrixRow, kinds []string) string {
	var names []string
	for _, kind := range kinds {
		names = append(names, words.FaultOf(row.Backend, kind).Short)
	}
	return phrase.Or(names)
}
