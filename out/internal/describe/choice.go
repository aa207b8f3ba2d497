package describe

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/prose"
)

// This file has the rows and cells of a [report.Choice].

// A ChoiceGrid has a column for each lock, and rows for its lease, the faults, the requirements and its settings.
type ChoiceGrid struct {
	Columns []string
	Rows    []ChoiceRow
}

func (g *ChoiceGrid) hasCell(text string) bool {
	return slices.ContainsFunc(g.Rows, func(row ChoiceRow) bool {
		return slices.ContainsFunc(row.Cells, func(c ChoiceCell) bool { return c.Text == text })
	})
}

// A ChoiceRow is a label with a cell for each lock.
type ChoiceRow struct {
	Label string
	Cells []ChoiceCell
}

// A ChoiceCell is a verdict with its limit, a duration, or some settings.
type ChoiceCell struct {
	Text    string
	Result  *report.MatrixCell // nil unless Text is a verdict
	IsFlags bool               // Text is part of a command line
}

// The flags of the requirements.
const outageFlag, failoverFlag = "outage", "max-failover"

// choiceTable is [TableOf] for a matrix with a choice.
func choiceTable(f form, whole *report.Matrix) *Table {
	choice := whole.Choice
	m := *whole
	m.Notes = choice.Notes
	m.Rows = nil
	for _, lock := range choice.Locks {
		m.Rows = append(m.Rows, lock.MatrixRow)
	}

	t := &Table{Headline: choiceHeadline(&m), Grid: gridOf(&m), form: f, matrix: &m}
	t.Choice = choiceGrid(&m)
	t.Legend = choiceLegend(t)
	t.Facts = choiceFacts(f, &m)
	return t
}

func choiceGrid(m *report.Matrix) *ChoiceGrid {
	choice := m.Choice
	grid := &ChoiceGrid{}
	for _, lock := range choice.Locks {
		grid.Columns = append(grid.Columns, prose.OneLine(lock.Name()))
	}
	add := func(label string, cellOf func(*report.Candidate) ChoiceCell) {
		row := ChoiceRow{Label: prose.OneLine(label)}
		for i := range choice.Locks {
			row.Cells = append(row.Cells, cellOf(&choice.Locks[i]))
		}
		grid.Rows = append(grid.Rows, row)
	}

	add(leaseLabel(choice), leaseCell)
	faults := MatrixFaults(m.Rows)
	jobInLabel := choice.JobTime != "" && len(faults) == 1
	hasBoundedJob := func(lock report.Candidate) bool { return lock.JobTime != "" && lock.JobTime != "any" }
	if faults != nil && !jobInLabel && slices.ContainsFunc(choice.Locks, hasBoundedJob) {
		add("job (--job-time)", func(lock *report.Candidate) ChoiceCell { return ChoiceCell{Text: cmp.Or(lock.JobTime, "any")} })
	}
	for _, set := range faults {
		label := faultsLabel(choice, set)
		if jobInLabel {
			label += ", job of " + choice.JobTime
		}
		add(label, func(lock *report.Candidate) ChoiceCell { return faultCell(m, lock.Cell(set)) })
	}
	if choice.Outage != "" {
		add("outage of "+choice.Outage, func(lock *report.Candidate) ChoiceCell { return requirementCell(lock, outageFlag) })
	}
	if choice.MaxFailover != "" {
		add("takeover within "+choice.MaxFailover, func(lock *report.Candidate) ChoiceCell { return requirementCell(lock, failoverFlag) })
	}
	if hasSettingsRow(choice) {
		add("passes with", func(lock *report.Candidate) ChoiceCell { return settingsCell(m, lock) })
	}
	return grid
}

// hasSettingsRow reports whether other settings were sought for some lock.
func hasSettingsRow(choice *report.Choice) bool {
	return slices.ContainsFunc(choice.Locks, func(lock report.Candidate) bool { return lock.Offer != nil })
}

// hasOurLease reports whether a lock has a lease that the user did not choose.
func hasOurLease(lock report.Candidate) bool {
	return !lock.GivenLease && lock.Lease != "" && lock.Lease != "none"
}

func leaseLabel(choice *report.Choice) string {
	if slices.ContainsFunc(choice.Locks, hasOurLease) {
		return "lease (* assumed)"
	}
	return "lease"
}

func leaseCell(lock *report.Candidate) ChoiceCell {
	lease, remark, _ := strings.Cut(cmp.Or(lock.Lease, "?"), " (")
	if hasOurLease(*lock) {
		lease += "*"
	}
	if remark != "" {
		lease += " (" + remark
	}
	return ChoiceCell{Text: lease}
}

// faultsLabel names a set of faults with the sizes that the user gave: "pause of 8s".
func faultsLabel(choice *report.Choice, faults string) string {
	kind, count, _ := strings.Cut(faults, "=")
	switch size := choice.Sizes[kind]; {
	case strings.Contains(faults, ","):
		return "these faults together"
	case kind == "none":
		return "no fault"
	case kind == "all" || kind == "default":
		return kind + " faults together"
	case size == "":
		return faults
	case count == "1":
		return strings.ReplaceAll(kind, "-", " ") + " of " + size
	default:
		return count + " " + prose.Noun(2, strings.ReplaceAll(kind, "-", " ")) + " of " + size
	}
}

// faultCell gives the verdict of a cell, which may be nil, and the size from which its fault does harm.
func faultCell(m *report.Matrix, c *report.MatrixCell) ChoiceCell {
	cell := ChoiceCell{Text: Cell(m, c), Result: c}
	if c == nil || c.Check == nil || c.Check.Report == nil || !c.Check.Report.HasSafeLimit() {
		return cell
	}
	switch margin := c.Check.Report.Margin; {
	case c.Verdict == words.Unsafe:
		cell.Text += " at " + inSeconds(margin.Below)
	case c.Qualifier.Mark != "" && c.Qualifier.Mark != report.Restricted:
	case margin.FirstUnsafe == "":
		cell.Text += " to " + inSeconds(margin.End)
	default:
		cell.Text += " <" + inSeconds(margin.Below)
	}
	return cell
}

// requirementResult returns the result of one requirement as a cell, or nil if the lock has none.
func requirementResult(lock *report.Candidate, flag string) *report.MatrixCell {
	q := lock.Requirement(flag)
	if q == nil {
		return nil
	}
	c := &report.MatrixCell{Faults: flag, Verdict: q.Verdict.String(), Command: lock.Check.Command, Check: lock.Check, Worst: checker.Holds}

	// A doubt about the lock's settings voids its figures too, but the job's time and other questions have no part in them.
	voidsFigures := func(gap checker.Gap) bool {
		return !slices.Contains([]checker.GapKind{checker.GapJobTime, checker.GapStuck, checker.GapRequirement}, gap.Kind)
	}
	switch {
	case q.Verdict == checker.Unsafe:
		c.Worst, c.Property = checker.Violated, q.Property
	case slices.ContainsFunc(lock.Check.Report.Result.Gaps, voidsFigures):
		c.Verdict = checker.Incomplete.String()
	}
	return c
}

func requirementCell(lock *report.Candidate, flag string) ChoiceCell {
	c := requirementResult(lock, flag)
	switch {
	case c == nil:
		return ChoiceCell{Text: notChecked}
	case c.Verdict != words.Safe && c.Verdict != words.Unsafe:
		return ChoiceCell{Text: strings.ToUpper(c.Verdict), Result: c}
	case flag == outageFlag:
		return ChoiceCell{Text: outageVerdict(lock.Requirement(flag)), Result: c}
	}
	return ChoiceCell{Text: takeoverVerdict(lock.Requirement(flag)), Result: c}
}

// outageVerdict gives the shortest outage of the required kinds in which the holder can lose the lock.
func outageVerdict(q *report.Requirement) string {
	var limits []time.Duration
	for _, kind := range q.Outage.Kinds {
		if limit, err := time.ParseDuration(q.Availability.Outage(kind).FirstUnsafe); err == nil {
			limits = append(limits, limit)
		}
	}
	word, relation := "OK", " <"
	if q.Verdict == checker.Unsafe {
		word, relation = "LOST", " at "
	}
	if len(limits) < len(q.Outage.Kinds) {
		return word
	}
	return word + relation + inSeconds(slices.Min(limits).String())
}

// takeoverVerdict gives the longest time for which a dead holder blocks the others.
func takeoverVerdict(q *report.Requirement) string {
	word := "OK"
	if q.Verdict == checker.Unsafe {
		word = "LATE"
	}
	switch wait := q.Availability.WorstWait(); {
	case wait.Never:
		return "NEVER"
	case wait.Exceeds != "":
		return word + " >" + inSeconds(wait.Exceeds)
	default:
		return strings.TrimSpace(word + " " + inSeconds(cmp.Or(q.Availability.Longest, wait.Longest)))
	}
}

// inSeconds writes a duration such as 1m0.5s as 60.5s, which is easier to compare with a lease of 60s.
func inSeconds(duration string) string {
	length, err := time.ParseDuration(duration)
	if err != nil || length > 0 && length < time.Second || length >= 10*time.Minute {
		return duration
	}
	return strconv.FormatFloat(float64(length)/float64(time.Second), 'f', -1, 64) + "s"
}

func settingsCell(m *report.Matrix, lock *report.Candidate) ChoiceCell {
	switch fitOf(m, lock) {
	case fits:
		return ChoiceCell{Text: "as it is"}
	case fitsWithSettings:
		var flags []string
		for _, option := range lock.Offer.Settings {
			flags = append(flags, "--"+option.Name, phrase.Shell(option.After))
		}
		return ChoiceCell{Text: prose.OneLine(strings.Join(flags, " ")), IsFlags: true}
	case cannotFit:
		return ChoiceCell{Text: "none found"}
	}
	return ChoiceCell{Text: "unknown"}
}

// choiceLegend explains the words of the cells and their limits.
func choiceLegend(t *Table) []Term {
	has := func(part string) bool {
		return slices.ContainsFunc(t.Choice.Rows, func(row ChoiceRow) bool {
			return slices.ContainsFunc(row.Cells, func(c ChoiceCell) bool { return c.Result != nil && strings.HasPrefix(c.Text, part) })
		})
	}

	var terms []Term
	for _, term := range t.legend() {
		switch {
		case term.Word == "SAFE" && has("SAFE <"): // that size itself is unsafe
			term.Meaning = t.form.noHarm() + ", if the fault is under that size"
		case term.Word == "SAFE" && has("SAFE to"):
			term.Meaning = t.form.noHarm() + ", if the fault is at most that size"
		case term.Word == "UNSAFE" && has("UNSAFE at"):
			term.Meaning += ", from a fault of that size"
		case strings.HasPrefix(term.Word, "job < "): // one entry serves all such cells
			term.Word = "job <"
		}
		terms = appendNew(terms, term)
	}
	for _, term := range fixedTerms { // a requirement may be undecided where no fault is
		isExplained := slices.ContainsFunc(terms, func(known Term) bool { return known.Word == term.Word })
		if !isExplained && t.Choice.hasCell(term.Word) {
			terms = append(terms, term)
		}
	}
	return append(terms, requirementTerms(t.matrix)...)
}

// requirementTerms explains the words in the rows for the requirements and for the settings.
func requirementTerms(m *report.Matrix) (terms []Term) {
	used := map[string]bool{}
	var met []string
	for i := range m.Choice.Locks {
		lock := &m.Choice.Locks[i]
		for _, flag := range []string{outageFlag, failoverFlag} {
			word, _, _ := strings.Cut(requirementCell(lock, flag).Text, " ")
			used[word], used[word+" "+flag] = true, true
		}
	}
	if used["OK "+outageFlag] {
		met = append(met, "the holder keeps the lock in an outage under that length")
	}
	if used["OK "+failoverFlag] {
		met = append(met, "a takeover takes at most that long")
	}

	if hasSettingsRow(m.Choice) {
		for i := range m.Choice.Locks {
			used[settingsCell(m, &m.Choice.Locks[i]).Text] = true
		}
	}
	return filter([]Term{
		{"OK", strings.Join(met, "; or ")},
		{"LATE", "a takeover can take that long"},
		{"LOST", "the holder can lose the lock in an outage of the store of that length"},
		{"NEVER", "a dead holder can block the others for good"},
		{"none found", "Settings says why"},
		{"unknown", "no settings are known to pass"},
	}, func(term Term) bool { return used[term.Word] })
}
