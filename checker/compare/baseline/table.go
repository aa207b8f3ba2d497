package baseline

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
)

// id identifies a stored cell, whatever the order of its faults.
func (c Check) id() report.CellID {
	protocol, faults := report.SplitCheckName(c.Name)
	return report.CellID{Protocol: protocol, Faults: strings.Join(slices.Sorted(strings.SplitSeq(faults, ",")), ",")}
}

// noCell stands in a [report.Difference] for a cell that the table or its baseline lacks.
const noCell = "not in the table"

// storedCell returns what a baseline records of a cell. It has no counts, so that an edit to a model
// changes the file only if it changes the table.
func storedCell(c *report.MatrixCell, check *report.Compared) Check {
	stored := Check{
		Name:    strings.TrimPrefix(check.Name, "./"),
		Verdict: c.Verdict,
		Cell:    strings.ToUpper(c.Verdict),
	}
	if check.Report == nil {
		return stored
	}

	stored.recordGaps(check.Report.Result)
	stored.Cell = outcome{harm: c.Property, mark: ownMark(c, check), vacuous: isVacuous(c, check), jobUnder: stored.JobUnder}.text(c.Verdict)
	stored.recordProperties(check, slices.Concat(propertiesToStore(c, check.Report.Result), splitLines(c.Upheld)))
	stored.Reaches = strings.Join(check.Report.ReachedHazards, "\n")
	stored.Findings = c.Findings
	stored.Under = c.Under
	return stored
}

// ownMark returns the mark that the cell would have in a table of its own. In the row "all", a table
// also marks a model that lacks a fault of another column.
func ownMark(c *report.MatrixCell, check *report.Compared) report.Mark {
	if c.Faults == "all" && c.Qualifier.Mark == report.Partial {
		return check.Qualifier().Mark
	}
	return c.Qualifier.Mark
}

// isVacuous reports whether a baseline marks the cell "vacuous": its check never reached the situation
// that it is meant to test. That is to be expected under a fault that cannot affect the lock, so such
// a cell gets no mark.
func isVacuous(c *report.MatrixCell, check *report.Compared) bool {
	if check.Report.AcceptsNoWrite() && c.Verdict != words.Unsafe {
		return true
	}
	missesSituation := func(caveat report.Caveat) bool { return caveat.About != report.AboutConstantInvariant }
	weakened := slices.ContainsFunc(check.Caveats.Of(report.CaveatVacuous), missesSituation) || len(check.ConstantsReliedOn()) > 0
	violatesNothing := c.Verdict == words.Safe || check.Report.Result.HasGap()
	return violatesNothing && c.Qualifier.Mark != report.NotApplicable && weakened
}

// propertiesToStore returns the properties that hold and that every later run will decide
// too. A search may stop at a violation. After a lesser one, such as a lock that is granted twice,
// a table goes on to decide only whether data is lost.
func propertiesToStore(c *report.MatrixCell, res *checker.Result) (names []string) {
	for _, property := range res.Properties {
		worseThanShown := words.LosesData(property.Name) && !words.LosesData(c.Property)
		alwaysDecided := c.Verdict == words.Safe || res.HasGap() || worseThanShown
		if property.Decision == checker.Holds && alwaysDecided {
			names = append(names, property.Name)
		}
	}
	return names
}

// eachCell visits the cells of a table with their checks, which c has in the same order.
func eachCell(m *report.Matrix, c *report.Comparison, visit func(*report.MatrixCell, *report.Compared)) {
	n := 0
	for _, row := range m.Rows {
		for _, cell := range row.AllCells() {
			visit(cell, &c.Checks[n])
			n++
		}
	}
}

// OfTable returns the baseline of a table and its checks. Every search must have finished.
func OfTable(m *report.Matrix, c *report.Comparison) (*Baseline, error) {
	for _, check := range c.Checks {
		// A SAFE that leaves something untested can be stored, because its cell has a mark for that.
		// So can a gap that the baseline accepts, even if an expectation does not.
		hasMark := check.Verdict() == checker.Safe.String() || hasOnlyAcceptedGaps(&check)
		hasUnmarkedGap := check.Open() && !hasMark
		if report.Judge(&check).Unfinished || hasUnmarkedGap {
			return nil, errors.New(strings.TrimSuffix(fmt.Sprintf("the cell %q was not decided: %s", check.Name, check.Untested), ": "))
		}
	}

	overlaps, err := storedOverlaps(m)
	if err != nil {
		return nil, err
	}

	cells := append(storedCells(m, c), overlaps...)
	slices.SortFunc(cells, compareNames)
	cells = slices.CompactFunc(cells, func(a, b Check) bool { return a.Name == b.Name }) // m.murphi and ./m.murphi have the same cells
	return &Baseline{Schema: Schema, Checks: cells}, nil
}

// storedCells returns what a baseline would record of each cell of a table.
func storedCells(m *report.Matrix, c *report.Comparison) []Check {
	cells := []Check{}
	eachCell(m, c, func(cell *report.MatrixCell, check *report.Compared) {
		cells = append(cells, storedCell(cell, check))
	})
	return cells
}

// CellsOf returns what the baseline records of each cell of a table, which need not have run.
func (b *Baseline) CellsOf(m *report.Matrix) map[*report.MatrixCell]Check {
	var cells []*report.MatrixCell
	var today []Check
	for _, row := range m.Rows {
		for _, cell := range row.AllCells() {
			cells = append(cells, cell)
			today = append(today, Check{Name: strings.TrimPrefix(row.CheckName(cell.Faults), "./")})
		}
	}

	byID := b.cellsFor(today)
	stored := map[*report.MatrixCell]Check{}
	for i, cell := range cells {
		stored[cell] = byID[today[i].id()]
	}
	return stored
}

// CompareTable records an error in the check of each cell that differs from the baseline. It adds a
// failed check for each cell that is gone, since deleting a fault from a model must not pass.
// Nor must deleting a property, although the cell stays SAFE.
func (b *Baseline) CompareTable(m *report.Matrix, c *report.Comparison) {
	stored := b.cellsFor(storedCells(m, c))
	predatesSlowWork := !b.HasSlowWork()

	gone := maps.Clone(stored)
	eachCell(m, c, func(cell *report.MatrixCell, check *report.Compared) {
		id := storedCell(cell, check).id()
		delete(gone, id)
		if cell.Faults == report.SlowWork && predatesSlowWork { // an upgrade alone must not fail the gate
			return
		}
		was := reference{Check: stored[id], Cell: cell}
		j := was.judge(check)
		check.Differences = append(check.Differences, j.Changes...)
		check.Untested = cmp.Or(check.Untested, j.Untested)
	})

	for _, row := range m.Rows {
		if row.Overlap != nil {
			id := overlapOf(row.Overlap).id()
			delete(gone, id)
			compareOverlap(m, c, row.Overlap, stored[id])
		}
	}

	for _, was := range sortedByName(gone) {
		removal := changedCell("", was.Cell, noCell)
		removal.Cell.WasHarm = was.decode(nil).outcome.plainHarm()
		c.Checks = append(c.Checks, report.Compared{
			Name:        was.Name,
			Cell:        was.id(),
			At:          report.Place{File: c.Baseline},
			Skipped:     "only the baseline has this cell",
			Differences: []report.Difference{removal},
		})
	}
}

// compareCell is the part of [reference.judge] for the baseline of a table. A cell of which too little is decided
// has no changes.
func (s *reference) compareCell(check *report.Compared, j *judgement) {
	if check.Report == nil {
		return
	}
	checked := check.Report.Result.PropertyNames()
	known := slices.Concat(checked, splitLines(s.Cell.Upheld), check.ConstantInvariants())
	today := storedCell(s.Cell, check)
	was, now := s.Check.decode(known), today.decode(known)
	if was.storesLesserHarm(check.Report) {
		return
	}
	if j.Differences == nil {
		j.Untested = cmp.Or(j.Untested, cannotConfirm(check, was))
	}
	if gap := s.newJobGap(check); gap != "" {
		j.Untested = cmp.Or(j.Untested, gap)
		now.outcome.jobUnder = ""
	}

	// An UNSAFE whose harm is undecided still differs from a SAFE. So does a SAFE that has stopped
	// testing anything, but with one client any cell may look SAFE.
	newlyUnsafe := now.outcome.verdict == words.Unsafe && was.outcome.verdict != words.Unsafe
	decidedSafe := now.outcome.verdict == words.Safe && !j.Unfinished && check.Report.Clients != 1
	if j.Open() && !newlyUnsafe && !decidedSafe {
		return
	}

	diff := diffRecords(was, now)
	change := report.CellChange{WasHarm: was.outcome.plainHarm(), NowHarm: now.outcome.plainHarm(), SameOutcome: was.outcome == now.outcome}
	if withoutOldMarks(s.Cell, was.outcome, check) == now.outcome {
		change.Clause = diff.clause()
		if change.Clause == "" && s.Cell.Broken != "" { // another unnamed property has taken its place
			change.Clause = " and no longer upholds " + s.Cell.Broken
		}
		if change.Clause == "" {
			return
		}
	}
	// The counterexample of a new violation explains the change, and that of an old one does not.
	blamed := cmp.Or(s.Cell.Broken, diff.newViolation(checked), s.Cell.Property)
	difference := changedCell(blamed, s.Check.Cell, today.Cell+change.Clause)
	difference.Cell = change
	j.Changes = []report.Difference{difference}
}

// changedCell returns the error for a cell whose text has changed. was is empty for a new cell.
func changedCell(property, was, now string) report.Difference {
	return report.Difference{Severity: report.Error, From: "baseline", Kind: "cell", Name: property, Want: cmp.Or(was, noCell), Got: now}
}

func sortedByName(cells map[report.CellID]Check) []Check {
	return slices.SortedFunc(maps.Values(cells), compareNames)
}

func compareNames(a, b Check) int { return strings.Compare(a.Name, b.Name) }

// Changes returns a line for each cell or check whose outcome is not that of an older baseline.
func (b *Baseline) Changes(old *Baseline) (lines []string) {
	unmatched := old.cellsFor(b.Checks)
	for _, now := range b.Checks {
		was, existed := unmatched[now.id()]
		delete(unmatched, now.id())

		text := now.summary()
		if text == was.summary() {
			text += diffRecords(was.decode(nil), now.decode(nil)).clause()
		}
		switch {
		case !existed:
			lines = append(lines, now.Name+": new, "+text)
		case text != was.summary():
			lines = append(lines, now.Name+": "+changedCell("", was.summary(), text).String())
		}
	}

	for _, was := range sortedByName(unmatched) {
		lines = append(lines, was.Name+": removed, was "+was.summary())
	}
	return lines
}

// summary returns the cell of a table, or the verdict and the violated properties of a suite's check.
func (c Check) summary() string {
	text := strings.ToUpper(c.Verdict)
	if c.Counts != nil && len(c.Counts.Traces) > 0 {
		text += " (" + strings.Join(slices.Sorted(maps.Keys(c.Counts.Traces)), ", ") + ")"
	}
	return cmp.Or(c.Cell, text)
}

// hasOnlyAcceptedGaps reports whether the check is INCOMPLETE, but a baseline alone would accept that.
func hasOnlyAcceptedGaps(c *report.Compared) bool {
	isRejected := func(gap checker.Gap) bool { return !report.IsAboutScope(gap) }
	return c.Report != nil && c.Report.Result.HasGap() && !slices.ContainsFunc(c.Report.Result.Gaps, isRejected)
}
