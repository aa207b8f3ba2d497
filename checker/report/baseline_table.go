package report

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
)

// A CellID names a cell of a table by its [MatrixRow.Name] and its [MatrixCell.Faults].
type CellID struct{ Protocol, Faults string }

// These parts of a check's name belong to the file format of a baseline.
const faultsFlag, slowWorkSuffix = " --faults ", " with slow work"

// CheckName returns the name under which a baseline stores one of the row's cells.
func (r *MatrixRow) CheckName(faults string) string {
	if faults == SlowWork {
		return r.Name() + slowWorkSuffix
	}
	return r.Name() + faultsFlag + faults
}

// SplitCheckName parses a [MatrixRow.CheckName] from a baseline.
func SplitCheckName(name string) (protocol, faults string) {
	if protocol, ok := strings.CutSuffix(name, slowWorkSuffix); ok {
		return protocol, SlowWork
	} else if i := strings.LastIndex(name, faultsFlag); i >= 0 {
		return name[:i], name[i+len(faultsFlag):]
	}
	return name, ""
}

// id identifies a stored cell, whatever the order of its faults.
func (c BaselineCheck) id() CellID {
	protocol, faults := SplitCheckName(c.Name)
	return CellID{protocol, strings.Join(slices.Sorted(strings.SplitSeq(faults, ",")), ",")}
}

// HasSlowWork reports whether the baseline has the row [SlowWork], which older releases left out.
func (b *Baseline) HasSlowWork() bool {
	return slices.ContainsFunc(b.Checks, func(c BaselineCheck) bool { return c.id().Faults == SlowWork })
}

// cellsFor returns the stored cells by the ids that they have among today's. A model's path depends
// on the current folder, so one that is gone stands for the new path with the longest common end.
func (b *Baseline) cellsFor(today []BaselineCheck) map[CellID]BaselineCheck {
	only := func(these, others []BaselineCheck) []string {
		names := map[string]bool{}
		for _, c := range these {
			names[c.id().Protocol] = true
		}
		for _, c := range others {
			delete(names, c.id().Protocol)
		}
		return slices.Sorted(maps.Keys(names))
	}
	gone, added, moved := only(b.Checks, today), only(today, b.Checks), map[string]string{}
	for i := 0; i < len(gone); i++ {
		if name, now := gone[i], closestPath(gone[i], added); now != "" && closestPath(now, gone) == name {
			moved[name], added = now, slices.DeleteFunc(added, func(other string) bool { return other == now })
			gone, i = slices.Delete(gone, i, i+1), -1 // an earlier name may now have its match
		}
	}
	cells := map[CellID]BaselineCheck{}
	for _, c := range b.Checks {
		id := c.id()
		id.Protocol = cmp.Or(moved[id.Protocol], id.Protocol)
		cells[id] = c
	}
	return cells
}

// closestPath returns the path that shares the most trailing elements with name, or "" if none shares any.
func closestPath(name string, paths []string) (closest string) {
	most := 0
	for _, other := range paths {
		n := 0
		for x, y := name, other; x != path.Dir(x) && path.Base(x) == path.Base(y); x, y = path.Dir(x), path.Dir(y) {
			n++
		}
		if n > most {
			most, closest = n, other
		}
	}
	return closest
}

// What a difference of the kind "cell" has for a cell that one side lacks.
const noCell = "not in the table"

// stored returns what a baseline records of a cell. It has no counts, so that an edit to a model
// changes the file only if it changes the table.
func (c *MatrixCell) stored(k *Compared) BaselineCheck {
	b := BaselineCheck{Name: strings.TrimPrefix(k.Name, "./"), Verdict: c.Verdict, Cell: strings.ToUpper(c.Verdict)}
	if k.Report == nil {
		return b
	}
	detail := c.Property + string(c.Qualifier.Mark)
	if k.Report.Vacuous == NoWrite || c.Verdict == "safe" && c.Qualifier.Mark != NotApplicable && len(k.Caveats.Of(CaveatVacuous)) > 0 {
		detail = strings.TrimPrefix(detail+", vacuous", ", ")
	}
	if detail != "" {
		b.Cell += " (" + detail + ")"
	}
	var holds []string
	for _, p := range k.Report.Result.Properties { // after a violation, only those about lost data are sure to be decided
		if p.Decision == checker.Holds && (c.Verdict == "safe" || words.LosesData(p.Name) && !words.LosesData(c.Property)) {
			holds = append(holds, p.Name)
		}
	}
	slices.Sort(holds)
	b.Holds = strings.Join(holds, ",")
	b.Reaches = k.Report.storedHazards()
	return b
}

// since describes the cell, and names the properties of a stored one that are no longer known to hold,
// or else the hazards that are no longer reached.
func (c BaselineCheck) since(stored BaselineCheck) string {
	missing := slices.DeleteFunc(strings.Split(stored.Holds, ","), func(name string) bool {
		return name == "" || slices.Contains(strings.Split(c.Holds, ","), name)
	})
	if len(missing) > 0 && c.Cell == stored.Cell {
		return c.Cell + " without checking " + phrase.And(missing)
	}
	if lost := c.lostHazards(stored); lost != nil && c.Cell == stored.Cell {
		return c.outcome() + " without reaching the hazard " + phrase.Or(lost)
	}
	return c.Cell
}

// eachCell visits the cells of a table with their checks, which c has in the same order.
func eachCell(m *Matrix, c *Comparison, visit func(*MatrixCell, *Compared)) {
	n := 0
	for _, row := range m.Rows {
		for _, cell := range row.AllCells() {
			visit(cell, &c.Checks[n])
			n++
		}
	}
}

// BaselineOfTable returns the baseline of a table and its checks. Every search must have finished.
func BaselineOfTable(m *Matrix, c *Comparison) (*Baseline, error) {
	unfinished := func(k Compared) bool {
		marked := k.Verdict() == checker.Safe.String() // the cell records what a SAFE leaves untested
		return Judge(&k, nil).Unfinished || k.Open() && !marked
	}
	if i := slices.IndexFunc(c.Checks, unfinished); i >= 0 {
		return nil, fmt.Errorf("the cell %q was not decided", c.Checks[i].Name)
	}
	b := &Baseline{Schema: BaselineSchema, Checks: []BaselineCheck{}}
	eachCell(m, c, func(cell *MatrixCell, k *Compared) { b.Checks = append(b.Checks, cell.stored(k)) })
	slices.SortFunc(b.Checks, func(x, y BaselineCheck) int { return strings.Compare(x.Name, y.Name) })
	b.Checks = slices.Compact(b.Checks) // m.murphi and ./m.murphi have the same cells
	return b, nil
}

// CompareTable records an error in the check of each cell that differs from the baseline. It adds a
// failed check for each cell that is gone, since deleting a fault from a model must not pass.
// Nor must deleting a property, although the cell stays SAFE.
func (b *Baseline) CompareTable(m *Matrix, c *Comparison) {
	var today []BaselineCheck
	eachCell(m, c, func(cell *MatrixCell, k *Compared) { today = append(today, cell.stored(k)) })
	before, hasSlowWork := b.cellsFor(today), b.HasSlowWork()
	gone := maps.Clone(before)
	eachCell(m, c, func(cell *MatrixCell, k *Compared) {
		id := cell.stored(k).id()
		delete(gone, id)
		if cell.Faults == SlowWork && !hasSlowWork {
			return
		}
		j := Judge(k, &Stored{Check: before[id], Cell: cell})
		k.Differences = append(k.Differences, j.Changes...)
	})
	for _, was := range sortedByName(gone) {
		c.Checks = append(c.Checks, Compared{
			Name: was.Name, Cell: was.id(), At: Place{File: c.Baseline}, Skipped: "only the baseline has this cell",
			Differences: []Difference{changedCell("", was.Cell, noCell)},
		})
	}
}

// changesOfCell is the part of [Judge] for the baseline of a table.
func (s *Stored) changesOfCell(k *Compared, j Judgement) []Difference {
	was, now := s.Check, s.Cell.stored(k)
	if k.Report == nil || was.storesLesserHarm(k.Report) {
		return nil
	}

	// An UNSAFE whose harm is undecided still differs from a SAFE. So does a SAFE that has stopped
	// testing anything, but with one client any cell may look SAFE.
	newlyUnsafe := now.Verdict == "unsafe" && was.Verdict != "unsafe"
	decidedSafe := now.Verdict == "safe" && !j.Unfinished && k.Report.Clients != 1
	if j.Open() && !newlyUnsafe && !decidedSafe {
		return nil
	}

	if !strings.HasSuffix(now.Cell, "vacuous)") { // older releases also gave that mark to sound cells
		was.Cell = dropVacuous.Replace(was.Cell)
	}
	if now.since(was) == was.Cell {
		return nil
	}
	return []Difference{changedCell(s.Cell.Property, s.Check.Cell, now.since(was))}
}

// dropVacuous removes that mark from a stored cell.
var dropVacuous = strings.NewReplacer(" (vacuous)", "", ", vacuous)", ")")

// storesLesserHarm reports whether an older release stored the same result, but named the violation
// that a flag causes where the cell now names the lost data.
func (c BaselineCheck) storesLesserHarm(r *Report) bool {
	v := r.Violation()
	return v != nil && v.CausedBy != "" && c.Holds == "" && c.Cell == "UNSAFE ("+v.Name+")"
}

func changedCell(property, was, now string) Difference {
	return Difference{Severity: Error, From: "baseline", Kind: "cell", Name: property, Want: cmp.Or(was, noCell), Got: now}
}

func sortedByName(cells map[CellID]BaselineCheck) []BaselineCheck {
	return slices.SortedFunc(maps.Values(cells), func(x, y BaselineCheck) int { return strings.Compare(x.Name, y.Name) })
}

// Changes returns a line for each cell or check whose outcome is not that of an older baseline.
func (b *Baseline) Changes(old *Baseline) (lines []string) {
	before := old.cellsFor(b.Checks)
	for _, now := range b.Checks {
		was, stored := before[now.id()]
		if outcome := cmp.Or(now.since(was), now.outcome()); !stored {
			lines = append(lines, now.Name+": new, "+outcome)
		} else if outcome != was.outcome() {
			lines = append(lines, now.Name+": "+changedCell("", was.outcome(), outcome).String())
		}
		delete(before, now.id())
	}
	for _, was := range sortedByName(before) {
		lines = append(lines, was.Name+": removed, was "+was.outcome())
	}
	return lines
}

// outcome returns the cell of a table, or the verdict and the violated properties of a suite's check.
func (c BaselineCheck) outcome() string {
	text := strings.ToUpper(c.Verdict)
	if c.Counts != nil && len(c.Counts.Traces) > 0 {
		text += " (" + strings.Join(slices.Sorted(maps.Keys(c.Counts.Traces)), ", ") + ")"
	}
	return cmp.Or(c.Cell, text)
}
