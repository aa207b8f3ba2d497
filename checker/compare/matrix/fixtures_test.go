package matrix

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/compare/batch"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict"
)

// This file builds results, cells and tables by hand, so that a decision is tested without a search.

const (
	staleWrite = "no-stale-write"  // loses data
	lostUpdate = "no-lost-update"  // so does this
	twoGrants  = "grant-exclusion" // a lesser harm
	ownRule    = "balance"         // an invariant of the user's
)

type params = map[string]string

func holds(name string) checker.PropertyResult {
	return checker.PropertyResult{Name: name, Kind: "invariant", Decision: checker.Holds}
}

func violated(name string) checker.PropertyResult {
	return checker.PropertyResult{Name: name, Kind: "invariant", Decision: checker.Violated, Depth: 3, Trace: &checker.Trace{}}
}

func undecided(name string) checker.PropertyResult {
	return checker.PropertyResult{Name: name, Kind: "invariant", Decision: checker.Undecided}
}

func unproved(name string) checker.PropertyResult {
	p := undecided(name)
	p.Unproved = true
	return p
}

func ofKind(kind string, p checker.PropertyResult) checker.PropertyResult {
	p.Kind = kind
	return p
}

// resultOf returns a check with these properties, the most severe first. If one is undecided, the
// search has reached its limit on states.
func resultOf(properties ...checker.PropertyResult) *report.Compared {
	res := &checker.Result{Verdict: checker.Safe, Properties: properties}
	some := func(decision checker.Decision) bool {
		return slices.ContainsFunc(properties, func(p checker.PropertyResult) bool { return p.Decision == decision })
	}
	if some(checker.Undecided) {
		res.Verdict = checker.Incomplete
		res.Limit = &checker.Limit{Kind: checker.LimitStates}
	}
	if some(checker.Violated) {
		res.Verdict = checker.Unsafe
	}
	return &report.Compared{Report: &report.Report{Result: res}}
}

func safeResult() *report.Compared       { return resultOf(holds(staleWrite), holds(twoGrants)) }
func lostData() *report.Compared         { return resultOf(violated(staleWrite), undecided(twoGrants)) }
func lesserHarm() *report.Compared       { return resultOf(holds(staleWrite), violated(twoGrants)) }
func undecidedHarm() *report.Compared    { return resultOf(undecided(staleWrite), violated(twoGrants)) }
func incompleteResult() *report.Compared { return resultOf(undecided(staleWrite)) }
func noResult() *report.Compared         { return &report.Compared{Skipped: "interrupted before it"} }

func interrupted(result *report.Compared) *report.Compared {
	result.Report.Result.Limit = &checker.Limit{Kind: checker.LimitInterrupt}
	return result
}

func inZones(result *report.Compared) *report.Compared {
	result.Report.Result.Zones = 1
	return result
}

func inapplicable(result *report.Compared) *report.Compared {
	result.Report.Qualifier = report.Qualifier{Mark: report.NotApplicable, Why: "it has no server"}
	return result
}

// cellOf returns a cell that shows a result. Only lost data is severe in it.
func cellOf(faults string, result *report.Compared, subsets ...*cell) *cell {
	result.Name = faults
	result.Command = "--faults " + faults
	c := &cell{MatrixCell: &report.MatrixCell{Faults: faults}, result: result, subsets: subsets}
	c.inquiry = verdict.Cell{Result: result, Subsets: inquiriesOf(subsets)}
	c.fill([]string{staleWrite})
	return c
}

// rowOf returns the row of a user's Murphi model, whose text is not available.
func rowOf(name string, cells ...*cell) *row {
	r := &row{MatrixRow: &report.MatrixRow{Protocol: name}, column: &column{Target: &plan.Target{Name: name}}, cells: cells}
	r.Cells = make([]report.MatrixCell, len(cells))
	for i, c := range cells {
		r.Cells[i] = *c.MatrixCell
		c.MatrixCell = &r.Cells[i]
	}
	return r
}

// rowIn is rowOf for a column that has a model.
func rowIn(target *column, cells ...*cell) *row {
	r := rowOf(target.Name, cells...)
	r.column = target
	return r
}

// namedTable returns a table whose protocols the user has named.
func namedTable(req Request, rows ...*row) *Table {
	return &Table{req: req, rows: rows, Matrix: report.Matrix{Selected: true}}
}

// Declarations for modelFile.
const (
	withLease   = "--! duration TTL 30s \"lease\"\n"
	withWork    = "--! duration WORK 0s \"work\"\n"
	withPause   = "--! duration MAX_PAUSE 1s \"pause\"\n"
	withTimers  = "--! timed-by-default\n"
	withClients = "const CLIENTS: 2;  --! param clients 1..3 \"clients\"\n"
	withJobs    = "type job: enum {write, rmw};\nconst WORKLOAD: write;  --! param workload \"job\"\n"
	withReads   = "type read: enum {plain, fenced};\nconst READS: plain;  --! param reads \"reads\"\n"
)

// modelFile writes a model of a few states into the current folder, and returns the file's name.
// Its faults do no harm. If it has a lease, a timer ends that.
func modelFile(t *testing.T, name, declarations string, faults ...string) string {
	t.Helper()
	text := fmt.Sprintf("--! protocol %s \"A lock\"\n%s", name, declarations) +
		"var n: 0..3;\nstartstate begin n := 0; end;\n--! severity 1\ninvariant \"no-stale-write\" n < 3;\n"
	if strings.Contains(declarations, withLease) {
		text += "--! delay [TTL, TTL]\n"
	}
	text += "rule \"Expire\" n = 1 ==> begin n := n + 1; end;\n"
	for _, kind := range faults {
		text += fmt.Sprintf("--! fault %s\nrule %q n = 0 ==> begin n := n + 1; end;\n", kind, kind)
	}
	return writeModel(t, name, text)
}

func writeModel(t *testing.T, name, text string) string {
	t.Helper()
	if err := os.WriteFile(name+".murphi", []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return name + ".murphi"
}

// columnOf opens a protocol or a file.
func columnOf(t *testing.T, name string) *column {
	t.Helper()
	columns, err := open(Request{Protocols: []string{name}})
	if err != nil {
		t.Fatal(err)
	}
	return columns[0]
}

// runTable runs a table, whose cells may stay undecided.
func runTable(t *testing.T, req Request) (*Table, *batch.Batch) {
	t.Helper()
	table := layOut(t, req)
	b := batch.New(&table.Suite, batch.Options{Baseline: req.Baseline})
	if err := table.Run(t.Context(), b, func(int) {}); err != nil || b.ModelError() != nil {
		t.Fatal(err, b.ModelError())
	}
	return table, b
}

func hasNote(table *Table, text string) bool {
	return strings.Contains(strings.Join(table.Notes, "\n"), text)
}

// matches reports whether got contains want. An empty want requires an empty got.
func matches(got, want string) bool {
	return strings.Contains(got, want) && (got == "") == (want == "")
}

func errorText(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}
