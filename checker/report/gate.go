package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
)

// NoDataLoss is the expectation that accepts a violation as long as no data is lost.
const NoDataLoss = "no-data-loss"

// A Gate is the outcome of holding the cells of a table to an expectation or a baseline.
type Gate struct {
	// Comparison has a check for each cell, and then one for each that only the baseline has.
	*Comparison
	Expect string   // a verdict, [NoDataLoss], or empty
	Notes  []string // the failures, for formats that have no other place for them
}

// CheckName returns the name of the check behind one of the row's cells.
func (r *MatrixRow) CheckName(faults string) string { return r.Name() + faultsFlag + faults }

// SplitCheckName returns the two parts of a [MatrixRow.CheckName].
func SplitCheckName(name string) (protocol, faults string) {
	protocol, faults, _ = strings.Cut(name, faultsFlag)
	return protocol, faults
}

const faultsFlag = " --faults "

// wantNoDataLoss turns [NoDataLoss] into the properties that must hold. A model's own invariants
// and assertions are among them, because nothing says that their violation leaves the data intact.
func (c *Compared) wantNoDataLoss() {
	var all, violated []WantedProperty
	for _, p := range c.Report.Result.Properties {
		_, known := words.PropertyOf(c.Report.Model.File, p.Name)
		failed := p.Decision == checker.Violated && (p.Kind == "assert" || p.Kind == "run-time")
		required := slices.ContainsFunc(c.Report.Requirements, func(q Requirement) bool { return q.Property == p.Name })
		if words.LosesData(p.Name) || required || !known && (p.Kind == "invariant" || failed) {
			want := WantedProperty{Name: p.Name, Decision: checker.Holds.String(), At: c.At}
			if all = append(all, want); p.Decision == checker.Violated {
				violated = append(violated, want)
			}
		}
	}
	if c.Wanted.Properties = all; violated != nil { // the search may have stopped there
		c.Wanted.Properties, c.Untested = violated, ""
	} else if !slices.ContainsFunc(all, func(w WantedProperty) bool { return words.LosesData(w.Name) }) {
		c.Untested = "no property about lost data, such as no-stale-write, is checked; select one, or expect safe"
	} else if c.Report.Vacuous == NoWrite {
		c.Untested = NoWrite + ", so no write can be shown to survive"
	}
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
	return b
}

// lacks returns the properties that held in a stored cell, and are not known to hold in c.
func (c BaselineCheck) lacks(stored BaselineCheck) []string {
	return slices.DeleteFunc(strings.Split(stored.Holds, ","), func(name string) bool {
		return name == "" || slices.Contains(strings.Split(c.Holds, ","), name)
	})
}

// eachCell visits the cells of a table with their checks, which c has in the same order.
func eachCell(m *Matrix, c *Comparison, visit func(*MatrixCell, *Compared)) {
	n := 0
	for _, row := range m.Rows {
		for i := range row.Cells {
			visit(&row.Cells[i], &c.Checks[n])
			n++
		}
	}
}

// BaselineOfTable returns the baseline of a table and its checks. Every cell must be decided.
func BaselineOfTable(m *Matrix, c *Comparison) (*Baseline, error) {
	if i := slices.IndexFunc(c.Checks, func(k Compared) bool { return k.Open() && len(k.Rejected()) == 0 }); i >= 0 {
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
	before := map[string]BaselineCheck{}
	for _, stored := range b.Checks {
		before[stored.Name] = stored
	}
	gone := maps.Clone(before)
	changed := func(property, was, now string) Difference {
		return Difference{Severity: Error, From: "baseline", Kind: "cell", Name: property, Want: cmp.Or(was, noCell), Got: now}
	}
	eachCell(m, c, func(cell *MatrixCell, k *Compared) {
		now := cell.stored(k)
		if missing := now.lacks(before[now.Name]); len(missing) > 0 && now.Cell == before[now.Name].Cell {
			now.Cell += " without checking " + phrase.And(missing)
		}
		// An UNSAFE whose harm is undecided still differs from a SAFE.
		if was := before[now.Name].Cell; was != now.Cell && (!k.Open() || cell.Verdict == "unsafe" && !strings.HasPrefix(was, "UNSAFE")) {
			k.Differences = append(k.Differences, changed(cell.Property, was, now.Cell))
		}
		delete(gone, now.Name)
	})
	for _, name := range slices.Sorted(maps.Keys(gone)) {
		c.Checks = append(c.Checks, Compared{
			Name: name, At: Place{File: c.Baseline}, Skipped: "only the baseline has this cell",
			Differences: []Difference{changed("", gone[name].Cell, noCell)},
		})
	}
}
