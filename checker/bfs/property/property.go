// Package property lists what a search has to decide, and records the depths
// at which properties are violated and covers reached.
package property

import (
	"fmt"
	"math"
	"slices"

	"lockcheck/model"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Row is one property of the result.
type Row struct {
	Name string
	Kind string
	// System is the index in System.Properties, or -1 if the row is not a top-
	// level property. First and Instances locate its values in an Evaluation.
	System, First, Instances int
}

// Kinds of rows, spelled as in results.
const (
	Invariant = "invariant"
	Liveness  = "liveness"
	Assert    = "assert"
	RunTime   = "run-time"
	Deadlock  = "deadlock"
	Spec      = "spec" // not in results: becomes a SpecError
)

// Cover is a condition that should be reachable.
type Cover struct {
	Name             string
	First, Instances int // in an Evaluation; statements: -1
	system           int // see Row.System
	final            bool
}

// Table lists properties in result order: top-level properties, assert
// statements, run-time errors, deadlock. A final row stands for errors in the
// model itself.
type Table struct {
	Rows   []Row
	Covers []Cover // top-level ones, then statements

	asserts, runTime, DeadlockRow, SpecRow int // rows; deadlock is -1 when off
	FirstCoverStmt                         int // row of the first cover statement

	minValues, maxValues int // in an Evaluation
}

// NewTable builds the table of a system. tree, which supplies names, may be nil.
func NewTable(sys model.System, tree *syntax.Model, withDeadlock bool) *Table {
	t := &Table{DeadlockRow: -1}
	first := 0
	for i, p := range sys.Properties() {
		switch p.Kind {
		case syntax.Cover:
			t.Covers = append(t.Covers, Cover{Name: p.Name, First: first, Instances: p.Instances, system: i, final: p.Final})
		case syntax.Liveness:
			t.Rows = append(t.Rows, Row{p.Name, Liveness, i, first, p.Instances})
		default:
			t.Rows = append(t.Rows, Row{p.Name, Invariant, i, first, p.Instances})
		}
		first += p.Instances
	}
	t.asserts = len(t.Rows)
	t.minValues, t.maxValues = valueRange(sys, first)
	for i := range sys.Asserts() {
		t.Rows = append(t.Rows, Row{Name: assertName(sys, tree, i), Kind: Assert, System: -1})
	}
	t.runTime = len(t.Rows)
	t.Rows = append(t.Rows, Row{Name: "no-run-time-error", Kind: RunTime, System: -1})
	if withDeadlock {
		t.DeadlockRow = len(t.Rows)
		t.Rows = append(t.Rows, Row{Name: "no-deadlock", Kind: Deadlock, System: -1})
	}
	t.SpecRow = len(t.Rows)
	t.Rows = append(t.Rows, Row{Name: "spec error", Kind: Spec, System: -1})
	t.FirstCoverStmt = len(t.Covers)
	for i := range sys.CoverStmts() {
		t.Covers = append(t.Covers, Cover{Name: coverName(tree, i), First: -1})
	}
	return t
}

// valueRange says how many values an evaluation may have: one for each instance of a
// property, and then the conditions of clocks.
func valueRange(sys model.System, instances int) (least, most int) {
	n := instances
	switch sys := sys.(type) {
	case interface{ MaxValues() int }: // a compiled model, which may keep the conditions of disabled rules
		return n, sys.MaxValues()
	case model.Timed:
		for _, c := range sys.Clocks() {
			n = max(n, c.Condition+1)
		}
	}
	return n, n
}

// assertName is the message of an assert statement, or its place.
func assertName(sys model.System, m *syntax.Model, i int) string {
	if named, ok := sys.(interface{ AssertName(i int) string }); ok { // a model in Go
		return named.AssertName(i)
	}
	if m == nil {
		return fmt.Sprintf("assert %d", i+1)
	}
	return statementName("assert", m.Asserts[i])
}

func coverName(m *syntax.Model, i int) string {
	if m == nil {
		return fmt.Sprintf("cover %d", i+1)
	}
	return statementName("cover", m.CoverStmts[i])
}

func statementName(word string, s *syntax.PropStmt) string {
	if s.Message != "" {
		return s.Message
	}
	return fmt.Sprintf("%s at %s:%d", word, s.Start.File, s.Start.Line)
}

// FailureRow returns the row that a run-time failure violates.
func (t *Table) FailureRow(f *murphi.Failure) int {
	switch f.Kind {
	case murphi.AssertFailed:
		return t.asserts + f.Assert
	case murphi.MintBelowLive, murphi.AssumeFailedAtStart:
		return t.SpecRow
	}
	return t.runTime
}

// Never is the depth of what has not happened.
const Never = math.MaxInt

// Findings holds the minimum depth of each violation and cover. Minima can be
// merged in any order.
type Findings struct {
	Violated []int // by row of Table.Rows
	Reached  []int // by row of Table.Covers
}

// NewFindings returns findings in which nothing has happened.
func NewFindings(t *Table) Findings {
	f := Findings{Violated: make([]int, len(t.Rows)), Reached: make([]int, len(t.Covers))}
	for i := range f.Violated {
		f.Violated[i] = Never
	}
	for i := range f.Reached {
		f.Reached[i] = Never
	}
	return f
}

// Violate records a violation.
func (f *Findings) Violate(row, depth int) { f.Violated[row] = min(f.Violated[row], depth) }

// Reach records that a cover was reached.
func (f *Findings) Reach(row, depth int) { f.Reached[row] = min(f.Reached[row], depth) }

// Merge takes the minima of f and g.
func (f *Findings) Merge(g *Findings) {
	for i, d := range g.Violated {
		f.Violate(i, d)
	}
	for i, d := range g.Reached {
		f.Reach(i, d)
	}
}

// Any reports whether any row is violated.
func (f *Findings) Any() bool {
	for _, d := range f.Violated {
		if d != Never {
			return true
		}
	}
	return false
}

// AllViolated reports whether every property is violated, so that searching
// further cannot change a decision.
func (t *Table) AllViolated(f *Findings) bool {
	for i, d := range f.Violated {
		if d == Never && i != t.SpecRow {
			return false
		}
	}
	return true
}

// A CountError says that a machine's evaluation does not match its system's properties.
type CountError struct{ got, want int }

func (e *CountError) Error() string {
	return fmt.Sprintf("invalid model.System: len(Values) is %d after Evaluate, want %d; replace the values, with one for each instance of each property and for each condition of a clock", e.got, e.want)
}

// MustMatch panics with a [*CountError] unless ev has one value for each instance. Otherwise
// a machine that appends its values would be judged by those of its first state.
func (t *Table) MustMatch(ev *model.Evaluation) {
	if n := len(ev.Values); n < t.minValues || n > t.maxValues {
		panic(&CountError{n, t.maxValues})
	}
}

// Record adds the evaluation of a state at the given depth to f.
func (t *Table) Record(ev *model.Evaluation, depth int, f *Findings) {
	t.MustMatch(ev)
	for i := range t.Rows[:t.asserts] {
		if c := &t.Rows[i]; c.Kind == Invariant && !c.Holds(ev) {
			f.Violate(i, depth)
		}
	}
	for i := range t.Covers[:t.FirstCoverStmt] {
		if c := &t.Covers[i]; f.Reached[i] == Never && slices.Contains(ev.Values[c.First:c.First+c.Instances], true) {
			f.Reach(i, depth)
		}
	}
	for i := range ev.Failures {
		f.Violate(t.FailureRow(&ev.Failures[i]), depth)
	}
}

// SkipDecided tells ev to skip what states at this depth or deeper cannot
// affect: reached covers, violated invariants, and liveness properties.
func (t *Table) SkipDecided(ev *model.Evaluation, depth int, f *Findings) {
	skip := func(first, instances int) {
		for i := range instances {
			ev.Settle(first + i)
		}
	}
	for i := range t.Rows[:t.asserts] {
		if c := &t.Rows[i]; c.Kind == Liveness || f.Violated[i] <= depth {
			skip(c.First, c.Instances)
		}
	}
	for i := range t.Covers[:t.FirstCoverStmt] {
		if c := &t.Covers[i]; f.Reached[i] <= depth {
			skip(c.First, c.Instances)
		}
	}
}

// Decided returns the indexes in System.Properties of the violated properties and
// the reached covers that no longer matter, and the number of the former.
func (t *Table) Decided(f *Findings) (decided []int, violated int) {
	for i, row := range t.Rows[:t.asserts] {
		if f.Violated[i] != Never {
			decided = append(decided, row.System)
		}
	}
	violated = len(decided)
	for i, c := range t.Covers[:t.FirstCoverStmt] {
		decidesDeadlocks := c.final && t.DeadlockRow >= 0
		if f.Reached[i] != Never && !decidesDeadlocks {
			decided = append(decided, c.system)
		}
	}
	return decided, violated
}

// FirstViolated returns the name of the shallowest violated property, or "".
func (t *Table) FirstViolated(f *Findings) string {
	name, least := "", Never
	for i, d := range f.Violated[:t.SpecRow] {
		if d < least {
			name, least = t.Rows[i].Name, d
		}
	}
	return name
}

// Holds reports whether every instance of a top-level property is true in ev.
func (r *Row) Holds(ev *model.Evaluation) bool {
	return !slices.Contains(ev.Values[r.First:r.First+r.Instances], false)
}

// IsFinal reports whether a run may end in a state. It calls evaluate only if the model has a final cover.
func (t *Table) IsFinal(evaluate func() *model.Evaluation) bool {
	return slices.ContainsFunc(t.Covers, func(c Cover) bool {
		return c.final && slices.Contains(evaluate().Values[c.First:c.First+c.Instances], true)
	})
}

// Has reports whether there is a row of the given kind.
func (t *Table) Has(kind string) bool {
	return slices.ContainsFunc(t.Rows, func(r Row) bool { return r.Kind == kind })
}
