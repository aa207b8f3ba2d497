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

// rowOrder returns the rows that a table can have, grouped by what fails.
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

// Grouped reports whether a table has so many kinds of fault that they are grouped.
func Grouped(m *report.Matrix) bool {
	const few = 8
	return m.Selected && m.EveryFault && len(MatrixFaults(m.Rows)) > few
}

// grouped orders the rows by what fails. If brief, it omits the row without faults if that is SAFE throughout.
func grouped(rows []GridRow, brief bool) (all []GridRow) {
	rows = slices.DeleteFunc(rows, func(r GridRow) bool {
		return brief && r.Heading == "none" && !slices.ContainsFunc(r.Cells, func(c *report.MatrixCell) bool { return !plainSafe(c) })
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

func plainSafe(c *report.MatrixCell) bool {
	return c != nil && c.Verdict == "safe" && c.Qualifier.Mark == ""
}

// Lesser reports whether a cell is UNSAFE although the most severe property holds.
func Lesser(c *report.MatrixCell) bool { return c.Verdict == "unsafe" && c.Worst == checker.Holds }

// HarmOpen reports whether a cell has a lesser harm, and the most severe property is undecided.
func HarmOpen(c *report.MatrixCell) bool {
	unfinished := c.Check != nil && c.Check.Report != nil && c.Check.Report.Result.Limit != nil
	return c.Verdict == "unsafe" && c.Worst == checker.Undecided && unfinished && c.Property != report.RunTimeError
}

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
		report.SlowWork: "the work outlasts the lease", "none": "nothing fails", "all": "all of these together",
	}[heading], words.FaultOf("", kind).What)
}

// IsFaults reports whether --faults takes the row's heading.
func (r GridRow) IsFaults() bool { return r.Heading != report.SlowWork }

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
		report.SlowWork: "job outlasts the lease", "none": "nothing fails", "all": "faults together",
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
func legend(m *report.Matrix, brief bool) []string {
	if !m.Selected {
		return nil
	}
	var severe, spared, harms, open, terms []string
	short := brief && Grouped(m) // a smaller table has room for the whole legend
	exempt, absent := false, false
	for _, row := range m.Rows {
		for _, c := range append(slices.Clip(row.Cells), *cmp.Or(row.SlowWork, &report.MatrixCell{})) {
			exempt = exempt || c.Qualifier.Mark == report.NotApplicable
			switch w := rowWording(&row, c.Property); {
			case Lesser(&c) && short && c.Property == "grant-exclusion": // its label says it all
				harms = appendNew(harms, harmLabel(&c))
			case Lesser(&c) && short:
				harms = appendNew(harms, harmLabel(&c)+" (can "+w.Harm+")")
			case Lesser(&c):
				spared = appendNew(spared, cmp.Or(rowWording(&row, row.Worst).Holds, row.Worst+" holds"))
				harms = appendNew(harms, harmLabel(&c)+": "+w.Fails+".")
			case HarmOpen(&c):
				open = appendNew(open, openLabel(&c)+": can "+w.Harm+"; whether it can also "+rowWording(&row, row.Worst).Harm+" was not decided.")
			case c.Verdict == "unsafe":
				severe = appendNew(severe, cellHarm(&row, &c))
			}
		}
	}
	for _, row := range GridOf(m, brief).Rows {
		absent = absent || slices.Contains(row.Cells, nil)
	}
	if severe != nil && Grouped(m) { // other tables name the violated property
		terms = append(terms, "UNSAFE: can "+phrase.Or(severe)+".")
	}
	if harms != nil && short {
		terms = append(terms, "Less severe: "+strings.Join(harms, ", ")+".")
	} else if harms != nil {
		terms = append(terms, strings.Join(harms, " "), "In those cells, "+phrase.And(spared)+".")
	}
	terms = append(terms, open...)
	if exempt && short { // otherwise each has its reason
		terms = append(terms, "n/a: the fault cannot affect this lock.")
	}
	if absent {
		terms = append(terms, "A dash: not modelled, so nothing is known.")
	}
	return nonEmpty(strings.Join(terms, " "))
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
	rankPause     = 6 // a client pause breaks it
)

const duplicatesOnly = "is good only for avoiding duplicate work"

// A summary says what one protocol is good for.
type summary struct {
	row  *report.MatrixRow
	text string // completes a sentence that starts with the protocol's name
	rank int
}

func (s summary) String() string { return prose.OneLine(s.row.Name() + " " + s.text) }

// summaries returns those of a table of all faults, the best first, or nil for any other table.
// It never counts faults: one client pause matters more than several rare faults.
func summaries(m *report.Matrix) (all []summary) {
	for i := range m.Rows {
		row := &m.Rows[i]
		if !m.Selected || !m.EveryFault || row.Cell("all") == nil {
			return nil
		}
		text, rank := summarise(row)
		all = append(all, summary{row, text, rank})
	}
	slices.SortStableFunc(all, func(a, b summary) int { return a.rank - b.rank })
	return all
}

// doubtful reports whether the cells alone would make the protocol look better than it is.
func (s summary) doubtful() bool {
	return s.rank != rankGood && s.rank <= rankUndecided || s.rank == rankUnusable
}

// BriefShowsRepair reports whether a brief table can show the Advice of a row.
func BriefShowsRepair(m *report.Matrix, row *report.MatrixRow) bool {
	all := summaries(m)
	return slices.ContainsFunc(all, func(s summary) bool { return s.row == row && (s.doubtful() || all[0].rank != rankGood) })
}

// Assessments says for each protocol what [Conclusion] leaves out. If brief, it leaves out what the cells
// show, and gives repairs only if no protocol is good as it is.
func Assessments(m *report.Matrix, brief bool) (texts []string) {
	all := summaries(m)
	var verdicts, fixes, reads Shared
	for _, s := range all {
		if s.rank == rankPause && words.LosesData(s.row.Worst) { // its cell gives the reason
			s.text = duplicatesOnly + "."
		}
		if len(all) > 1 && (!brief || s.doubtful()) { // the only one is the conclusion
			verdicts.Add(s.row.Name(), s.text)
		}
		if s.rank > rankUndecided && (!brief || BriefShowsRepair(m, s.row)) {
			fixes.Add(s.row.Name(), repairText(s.row))
		}
	}
	for _, row := range m.Rows {
		if !slices.ContainsFunc(row.Cells, breaks) || survivesPause(&row) { // its SAFE would mislead about reads
			reads.Add(row.Name(), forReadingJob(&row))
		}
	}
	for _, text := range verdicts.texts {
		names := verdicts.names[text]
		if text = phrase.And(names) + " " + text; len(names) > 1 {
			text = "Each of " + text
		}
		texts = append(texts, prose.OneLine(text))
	}
	if len(all) == 1 && fixes.texts != nil {
		return append([]string{"Fix: " + fixes.texts[0]}, reads.Sentences()...)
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
		return "can " + rowHarm(row, "none") + " even when nothing fails.", 7
	case slices.Contains(failing, "pause") && words.LosesData(row.Worst):
		return duplicatesOnly + ": a client pause can " + rowHarm(row, "pause") + ".", rankPause
	case slices.Contains(failing, "pause"):
		return "is at risk: a client pause can " + rowHarm(row, "pause") + ".", rankPause
	case failing != nil && serviceOnly && !slow && !undecided && lesser < 0 && row.Cell("pause") != nil:
		return "withstands each client and network fault here" + job + ", but " + faultList(row, failing) + " can " + harm + ".", 3
	case failing != nil:
		return "is at risk: " + faultList(row, failing) + " can " + harm + ".", 5
	case lesser >= 0:
		c, cause := row.Cells[lesser], "even when nothing fails"
		if c.Faults != "none" {
			cause = "after " + faultList(row, []string{c.Faults})
		}
		return "is not usable as it is: " + rowWording(row, c.Property).Fails + " " + cause + ".", rankUnusable
	case row.Cell("all").Worst == checker.Violated:
		return "withstands each fault alone" + job + ", but together they can " + rowHarm(row, "all") + ".", 3
	case slow:
		return "is safe only while the work ends within the lease; slower work can " + harm + ".", 3
	case undecided:
		return "is undecided: no fault was seen to " + harm + ", but some checks did not finish.", rankUndecided
	case row.Cell("pause") == nil:
		return "is only partly tested: its model has no client pause, the fault that breaks most locks.", 1
	case partial:
		return "is only partly tested: no fault was seen to " + harm + ", but see its caveats.", 1
	}
	if job := row.Reading; job != nil && job.Outcome == report.Breaks && job.Flags == "" {
		return "is safe only for a job that writes without reading; one that reads first can lose an update.", 3
	}
	if few := fewFaults(row); few != "" {
		return promise(row, 1) + " under " + few + scopeOf(row, conditions(row)) + ".", rankGood
	}
	faults := "no fault here"
	if row.Cell("all").Qualifier.Mark == report.Partial {
		faults = "no modelled fault"
	}
	return "is good where correctness matters" + scopeOf(row, conditions(row)) + ": " + faults + " can " + harm + ", alone or together.", rankGood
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

// jobCondition returns the clause, if any, that a claim needs because the table cannot name the row's job.
func jobCondition(row *report.MatrixRow) []string {
	if row.Workload != "" || !readsInDoubt(row) {
		return nil
	}
	return []string{blindJob}
}

// readsInDoubt reports whether a job that reads first may fare worse than the row's job.
func readsInDoubt(row *report.MatrixRow) bool {
	return row.Reading != nil && row.Reading.Outcome != report.Harmless
}

// provided joins conditions into a clause after a space, or returns "".
func provided(conditions []string) string {
	if conditions == nil {
		return ""
	}
	return " if " + strings.Join(conditions, ", and ")
}

// forReadingJob says what a job that reads first needs beyond the flags that [Job] gives, or returns "".
func forReadingJob(row *report.MatrixRow) string {
	switch job := row.Reading; {
	case !readsInDoubt(row):
		return ""
	case job.Outcome != report.Breaks:
		return "A job that reads first is untested."
	case job.Flags == "":
		return "A job that reads first can lose an update."
	case row.ReadingFlags == "--workload rmw "+job.Flags:
		return ""
	default:
		return "A job that reads first also needs " + job.Flags + "."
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

// repairText names the best repair of a protocol and what that leaves, as the rest of a sentence.
func repairText(row *report.MatrixRow) string {
	e := row.Advice
	if e == nil {
		return ""
	}
	text := ShortRepair(e)
	switch {
	case text == "":
		return ""
	case e.Fix == nil:
		return text + "."
	}
	var left []string
	for _, f := range breaking(e.Fix.Faults) {
		left = append(left, f.Kind)
	}
	if left != nil {
		text += ", which fails after " + faultList(row, left)
	}
	if name := e.Fix.Leaves; name != "" {
		text += "; even then, " + rowWording(row, name).Fails
	}
	return joined(text+".", fixSize(e))
}

func faultList(row *report.MatrixRow, kinds []string) string {
	var names []string
	for _, kind := range kinds {
		names = append(names, words.FaultOf(row.Backend, kind).Short)
	}
	return phrase.Or(names)
}
