package finding

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/prose"
)

// A Gate is the outcome of a table's gate in words.
type Gate struct {
	Level    Level
	Title    string
	Failures []Failure       // those with a counterexample first
	Notes    []string        // what a pass leaves out, or how to accept a change
	failed   map[string]bool // by the name of the check
}

// A Failure is the cells of one protocol that do not pass for the same reason.
type Failure struct {
	Protocol, Reason string
	Faults           []string
	// Example is the first of the cells. Its Property is nil if that has no counterexample.
	Example Finding
}

// Cells names the protocol and the faults.
func (f Failure) Cells() string {
	names := slices.Clone(f.Faults)
	for i, faults := range names {
		names[i] = cmp.Or(map[string]string{"none": "no fault", "all": "all faults together", "default": "its default faults"}[faults], faults)
	}
	return prose.Clip(f.Protocol) + " under " + phrase.And(names)
}

// GateOf describes the gate of a table, or returns nil if it has none.
func GateOf(m *report.Matrix) *Gate {
	if m.Gate == nil {
		return nil
	}

	g := &Gate{Level: LevelOf(m.Gate.Comparison), failed: map[string]bool{}}
	differ := map[string]int{} // how many cells differ from the suite, and from the baseline
	sameSource := func(a, b report.Difference) bool { return a.From == b.From }
	for i := range m.Gate.Checks {
		k := &m.Gate.Checks[i]
		for _, d := range slices.CompactFunc(slices.Clone(k.Differences), sameSource) {
			differ[d.From]++
		}
		g.failed[k.Name] = k.Failed()
		if k.Failed() || k.Open() {
			g.add(k)
		}
	}
	slices.SortStableFunc(g.Failures, func(a, b Failure) int { return a.rank() - b.rank() })
	g.Title = gateTitle(m.Gate, differ["suite"], differ["baseline"])
	if differ["baseline"] > 0 {
		update := "run this `lockcheck compare` again with --update-baseline"
		if m.HasGoModel() {
			update = "run the test with LOCKCHECK_UPDATE=1"
		}
		g.Notes = append(g.Notes, "If the change is intended, "+update+", and commit "+phrase.Quote(m.Gate.Baseline)+".")
	}
	if m.Gate.Hint != "" {
		g.Notes = append(g.Notes, m.Gate.Hint)
	}
	if describe.GateListsUntested(m) {
		g.Notes = append(g.Notes, uncovered(m)...)
	}
	return g
}

// Fails reports whether a cell fails the gate, which may be nil.
func (g *Gate) Fails(m *report.Matrix, c *report.MatrixCell) bool {
	return g != nil && c != nil && slices.ContainsFunc(m.Rows, func(row report.MatrixRow) bool {
		return g.failed[row.CheckName(c.Faults)] && row.Cell(c.Faults) == c
	})
}

// rank puts failures with a counterexample first, and undecided cells last.
func (f Failure) rank() int {
	switch {
	case f.Example.Property != nil:
		return 0
	case f.Example.Check.Failed():
		return 1
	}
	return 2
}

// add records a cell that does not pass. It joins an earlier failure of the same protocol and reason.
func (g *Gate) add(k *report.Compared) {
	f := Failure{Example: Finding{Check: k}, Reason: strings.ToUpper(k.Verdict())}
	if !k.Failed() {
		f.Reason = NotDecided + ": " + cmp.Or(f.Example.Undecided(), "the search ended early")
	} else if last := k.Differences[len(k.Differences)-1]; last.Kind == "cell" {
		f.Reason = last.String()
	} else if last.With != "" {
		f.Reason = "UNSAFE with " + last.With
	}
	all := Of(k)
	if i := slices.IndexFunc(all, func(f Finding) bool { return f.Failed() && f.Counterexample() != nil }); i >= 0 {
		f.Example = all[i]
		full := f.Example.Unabridged()
		f.Reason += ": " + prose.Clip(describe.Failing(full.Check.Report, full.Property))
	}
	f.Reason += "."

	f.Protocol = cmp.Or(k.Cell.Protocol, k.Name)
	i := slices.IndexFunc(g.Failures, func(other Failure) bool { return other.Protocol == f.Protocol && other.Reason == f.Reason })
	if i < 0 {
		i = len(g.Failures)
		g.Failures = append(g.Failures, f)
	}
	g.Failures[i].Faults = append(g.Failures[i].Faults, k.Cell.Faults)
}

func gateTitle(g *report.Gate, unexpected, changed int) string {
	cells := prose.Plural(len(g.Checks), "cell")
	some := func(n int) string {
		if n == 1 && len(g.Checks) == 1 {
			return "the only cell"
		}
		return fmt.Sprintf("%d of %s", n, cells)
	}

	var failed, passed []string
	if changed > 0 {
		failed = append(failed, fmt.Sprintf("%s %s from the baseline", some(changed), prose.Verb(changed, "differs", "differ")))
	} else if g.Baseline != "" {
		passed = append(passed, "no cell differs from the baseline")
	}
	if unexpected > 0 {
		failed = append(failed, fmt.Sprintf("--expect %s does not hold in %s", g.Expect, some(unexpected)))
	} else if g.Expect != "" {
		passed = append(passed, fmt.Sprintf("--expect %s holds in the %s checked", g.Expect, cells))
	}
	if open := g.Tally().Open; open > 0 {
		failed = append(failed, fmt.Sprintf("%s %s not decided", some(open), prose.Verb(open, "is", "are")))
	}
	if failed != nil {
		return "FAILED: " + strings.Join(failed, ", and ") + "."
	}
	return "PASSED: " + strings.Join(passed, ", and ") + "."
}

// uncovered names the faults of the table that a protocol does not model, or that never occurred.
func uncovered(m *report.Matrix) (notes []string) {
	for _, row := range m.Rows {
		faults := slices.DeleteFunc(describe.RowHeadings(m), func(faults string) bool {
			c := row.Cell(faults)
			return c != nil && c.Qualifier.Mark != report.Untested
		})
		if len(faults) > 0 {
			notes = append(notes, "Not tested, so data may still be lost: "+Failure{Protocol: row.Name(), Faults: faults}.Cells()+".")
		}
	}
	return notes
}
