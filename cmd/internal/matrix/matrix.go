// Package matrix compares protocols under faults. It turns a table of protocols
// and faults into a suite with one check per cell, and the suite's results back
// into the table.
package matrix

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verify"
	"lockcheck/cmd/internal/suite"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// Request selects the cells of a matrix.
type Request struct {
	// Protocols are library names or files. Without any, the matrix has the
	// whole library, and the first protocol of each spec with every guard.
	Protocols []string
	Expect    string // the verdict that every cell should have, [report.NoDataLoss], or empty
	Baseline  bool   // the cells are stored in a baseline, or compared with one
	Full      bool   // default numbers of nodes, and every guard for every protocol
	// ReadTimeout limits the time for reading config files.
	ReadTimeout time.Duration

	// Each cell has these settings, as far as they apply to its protocol. For Faults
	// see parseFaults; Outage and MaxFailover are for [Requirements].
	verify.Request
}

// smallCluster is the number of nodes unless Request.Full is set. With 5, a few
// cells take longer than all others together.
const smallCluster = 3

// A Table is a matrix and the checks of its cells, in row order.
type Table struct {
	report.Matrix
	Suite suite.Suite

	req       Request
	targets   []*verify.Target
	faults    faultSets
	params    map[*verify.Target]map[string]string // those of the request that apply
	skipped   map[*verify.Target][]string          // the settings that do not
	resolved  map[*verify.Target]verify.Request    // has the caveats and sources of the products' options
	durations []string                             // the flags of the request that only a timed check uses
	severeOf  [][]string                           // by row; see severe
	reduced   []string                             // protocols that have a small cluster
}

// New lays out the matrix.
func New(req Request) (*Table, error) {
	t := &Table{req: req, Matrix: report.Matrix{Tool: verify.Tool, Properties: req.Properties, Selected: len(req.Protocols) > 0}}
	targets, err := open(req.Protocols)
	if err != nil {
		return nil, err
	}
	t.addSingleFaults()
	t.EveryFault = t.req.Faults == ""
	if t.faults, err = parseFaults(t.req.Faults, targets); err != nil {
		return nil, err
	}
	t.targets = targets
	if err := t.resolveSettings(); err != nil {
		return nil, err
	}
	var omitted error
	seen := map[string]bool{} // specs
	for _, target := range targets {
		guards := []string{""}
		if !t.Selected && (req.Full || !seen[target.File]) && t.params[target][target.FlagOf("guard")] == "" {
			guards = append(guards, otherGuards(target)...)
		}
		seen[target.File] = true
		for _, guard := range guards {
			err := t.addRow(target, guard)
			if err != nil && t.Selected {
				return nil, err
			}
			if err != nil && guard == "" {
				omitted = cmp.Or(omitted, err)
				t.Notes = append(t.Notes, "Left out: "+phrase.OneLine(err.Error()))
			}
		}
	}
	t.noteIdleDurations()
	if len(t.Rows) == 0 && len(req.Properties) > 0 {
		return nil, fmt.Errorf("--property: no protocol has it: %w", omitted)
	} else if len(t.Rows) == 0 {
		return nil, omitted
	}
	if !t.Selected && slices.ContainsFunc(t.Suite.Checks, func(c suite.Check) bool { return c.Subsets > 0 }) {
		t.Notes = append(t.Notes, "Where one fault suffices, the steps under combined faults may be those under that fault.")
	}
	if len(t.reduced) > 0 {
		t.Notes = append(t.Notes, fmt.Sprintf("Checked with %d nodes: %s. --full uses the default number.", smallCluster, strings.Join(t.reduced, ", ")))
	}
	return t, nil
}

// open opens each protocol once, or the whole library.
func open(names []string) ([]*verify.Target, error) {
	if len(names) == 0 {
		names = specs.Names()
	}
	var targets []*verify.Target
	for _, name := range names {
		t, err := verify.Open(name)
		if err != nil {
			return nil, err
		}
		if err := t.Err(); err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(targets, func(other *verify.Target) bool { return other.Name == t.Name }) {
			targets = append(targets, t)
		}
	}
	return targets, nil
}

// freeParam returns the parameter of a role if a library entry leaves it at the
// default, or the zero value. The matrix never changes a user's model.
func freeParam(t *verify.Target, role string) murphi.ParamInfo {
	flag := t.FlagOf(role)
	for _, p := range murphi.Params(t.Peek()) {
		if p.Flag == flag && t.Entry != nil && t.Entry.Params[flag] == "" {
			return p
		}
	}
	return murphi.ParamInfo{}
}

func otherGuards(t *verify.Target) []string {
	p := freeParam(t, "guard")
	return slices.DeleteFunc(slices.Clone(p.Values), func(v string) bool { return v == p.Default })
}

// addRow adds a protocol, unless it lacks the requested faults or properties.
func (t *Table) addRow(target *verify.Target, guard string) error {
	row := report.MatrixRow{Family: strings.TrimSuffix(target.File, path.Ext(target.File)), Protocol: target.Name, Guard: guard}
	if target.Entry != nil {
		row.Backend = target.Entry.Backend
	}
	params := maps.Clone(t.params[target])
	if guard != "" {
		params[target.FlagOf("guard")] = guard
	}
	nodes := freeParam(target, "nodes")
	n, _ := strconv.Atoi(nodes.Default)
	reduced := n > smallCluster && !t.req.Full && params[nodes.Flag] == ""
	if reduced {
		params[nodes.Flag] = strconv.Itoa(smallCluster)
	}
	sets := t.faults.of(target.FaultKindsWith(params))
	if len(sets) == 0 && (!t.Selected || t.req.Expect != "") {
		return fmt.Errorf("%s does not model %s", target.Name, t.req.Faults)
	}
	if err := t.refusesLease(target); err != nil {
		if sets = nil; !t.Selected || t.req.Expect != "" {
			return err
		}
		t.Notes = append(t.Notes, "Not checked: "+err.Error()+".")
	} else if t.req.Timed && len(murphi.Durations(target.Peek())) == 0 {
		if sets = nil; !t.Selected || t.req.Expect != "" {
			return fmt.Errorf("%s has no durations", target.Name)
		}
		t.Notes = append(t.Notes, "A timed check does not apply to "+target.Name+", which has no durations.")
	} else if len(t.req.Properties)+len(t.params[target]) > 0 || t.req.Timed || target.Entry == nil || strings.HasPrefix(guard, "compare-") { // those guards refuse a blind write
		p, err := target.Plan(t.cell(target, params, "all").Request)
		if err != nil {
			return err
		}
		if t.req.Timed {
			row.Lease, row.JobTime = p.LeaseAndJobTime()
		}
		t.durations = slices.DeleteFunc(t.durations, func(flag string) bool {
			sets, _ := target.Option(flag)
			return t.declaredTimed(target) || p.UsesUntimed(sets) || flag == "config" && p.UsesUntimed("work")
		})
		for _, note := range slices.Concat(p.Request.Origins, p.Settings.DurationNotes(p.Model)) {
			t.Notes = append(t.Notes, row.Name()+": "+note)
		}
	}
	for _, set := range sets {
		c := t.cell(target, params, set.flag)
		c.Name = row.CheckName(set.label)
		if !t.req.Timed && !t.declaredTimed(target) { // the deadline of a fault's rule can rule out runs
			c.Subsets = set.subsets
		}
		kinds := missing(set.label, target, params, t.targets)
		c.Caveats = slices.Concat(verify.TableCaveats(kinds, t.skipped[target]), t.resolved[target].Caveats)
		if len(sets) == len(t.faults.keywords) { // no row stands for the listed kinds
			c.Caveats = append(c.Caveats, verify.TableCaveats(missing(t.faults.listed(), target, params, nil), nil)...)
		}
		t.Suite.Checks = append(t.Suite.Checks, c)
		cell := report.MatrixCell{Faults: set.label}
		if len(kinds) > 0 {
			cell.Qualifier = report.Qualifier{Mark: report.Partial, Why: "does not model " + strings.Join(kinds, ", ")}
		}
		row.Cells = append(row.Cells, cell)
	}
	t.Rows = append(t.Rows, row)
	if t.declaredTimed(target) {
		t.Notes = append(t.Notes, row.Name()+" is checked with its durations, because it is timed by default.")
	}
	if reduced && guard == "" {
		t.reduced = append(t.reduced, target.Name)
	}
	return nil
}

// declaredTimed reports whether a protocol is timed in a table that is not.
func (t *Table) declaredTimed(target *verify.Target) bool {
	return target.TimedByDefault() && !t.req.Timed && !t.req.Untimed
}

// cell returns the check of a protocol under one set of faults.
func (t *Table) cell(target *verify.Target, params map[string]string, faults string) suite.Check {
	c := t.check(target, params)
	req := &c.Request
	req.Faults, req.Pause, req.Delay = faults, lengthIn(faults, target, "pause", req.Pause), lengthIn(faults, target, "delay", req.Delay)
	req.Headline, req.Quick = true, len(req.Properties) == 0
	return c
}

// check returns the table's request for one protocol. resolveSettings has turned its config
// files and Fencing into params.
func (t *Table) check(target *verify.Target, params map[string]string) suite.Check {
	c := suite.Check{Request: t.req.Request}
	c.Request.Params, c.Request.ConfigFiles, c.Request.Fencing = params, nil, false
	c.Request.Sources = t.resolved[target].Sources
	c.Protocol.Text, c.Expect.Text = target.Name, t.req.Expect
	if target.Entry == nil {
		c.At.File = target.Name
		if filepath.IsLocal(target.Name) {
			c.Protocol.Text = "./" + target.Name // a file, even without an extension
		}
	}
	return c
}

// Fill copies the results of t.Suite into the cells, and adds notes on those
// that are undecided.
func (t *Table) Fill(c *report.Comparison) {
	t.noteUsedDurations(c.Checks)
	undecided := map[string][]string{} // names by reason
	checks, requests := c.Checks, t.Suite.Checks
	for r, row := range t.Rows {
		dropUsedElsewhere(checks[:len(row.Cells)])
		var severe []string
		if t.Selected {
			severe = t.severe(t.targets[r], checks[:len(row.Cells)])
		}
		if t.severeOf = append(t.severeOf, severe); severe != nil {
			t.Rows[r].Worst = severe[0]
		}
		t.Rows[r].Caveats = map[string]report.CaveatList{}
		for i := range row.Cells {
			cell := &row.Cells[i]
			if cell.Faults == "none" { // the control row is not meant to reach a race
				checks[i].Caveats = slices.DeleteFunc(checks[i].Caveats, func(c report.Caveat) bool { return c.Kind == report.CaveatVacuous })
			}
			t.Rows[r].Caveats[cell.Faults] = checks[i].Caveats
			if fillCell(cell, &checks[i]); cell.Why != "" {
				undecided[cell.Why] = append(undecided[cell.Why], checks[i].Name)
			}
			subsets := row.Cells[i-requests[i].Subsets : i]
			inherit(cell, checks[i].Report, subsets)
			cell.Also = otherHarms(cell, subsets)
			if cell.Worst, cell.Harm = decision(&checks[i], severe); cell.Verdict == "unsafe" && slices.Contains(severe, cell.Property) {
				cell.Worst, cell.Harm = checker.Violated, cell.Property
			}
		}
		checks, requests = checks[len(row.Cells):], requests[len(row.Cells):]
	}
	for _, why := range slices.Sorted(maps.Keys(undecided)) {
		const maxNames = 10
		names := undecided[why]
		list := strings.Join(names[:min(len(names), maxNames)], ", ")
		if len(names) > maxNames {
			list += fmt.Sprintf(" and %d more", len(names)-maxNames)
		}
		t.Notes = append(t.Notes, fmt.Sprintf("INCOMPLETE: %s: %s.", list, why))
	}
}

// dropUsedElsewhere removes the caveats about settings that another cell of the same
// protocol does use.
func dropUsedElsewhere(checks []report.Compared) {
	for i := range checks {
		checks[i].Caveats = slices.DeleteFunc(slices.Clone(checks[i].Caveats), func(c report.Caveat) bool {
			return c.Kind == report.CaveatIgnored && slices.ContainsFunc(checks, func(k report.Compared) bool { return k.Report != nil && !slices.Contains(k.Caveats, c) })
		})
	}
}

func fillCell(cell *report.MatrixCell, k *report.Compared) {
	cell.Command, cell.Verdict = k.Command, k.Verdict()
	if cell.Qualifier = cell.Qualifier.And(k.Qualifier()); cell.Verdict != "safe" {
		cell.Qualifier = report.Qualifier{}
	}
	if k.Report == nil {
		return
	}
	res := k.Report.Result
	if res.Verdict == checker.Incomplete && res.Limit != nil {
		cell.Why = report.LimitText(res.Limit)
	}
	if p := k.Report.Violation(); p != nil {
		cell.Property, cell.Steps = p.Name, p.Depth
	}
}

// otherHarms names what the subsets of a cell's faults do, besides the harm that the cell shows.
func otherHarms(cell *report.MatrixCell, subsets []report.MatrixCell) string {
	harms := []string{words.HarmLabel(cell.Property)}
	for _, c := range subsets {
		if harm := words.HarmLabel(c.Property); c.Verdict == "unsafe" && !slices.Contains(harms, harm) {
			harms = append(harms, harm)
		}
	}
	return strings.Join(harms[1:], ", ")
}

// inherit gives a cell whose search stopped early a more severe violation that a
// subset of its faults causes, with the length and the command of that check.
func inherit(cell *report.MatrixCell, r *report.Report, subsets []report.MatrixCell) {
	if r == nil || r.Violation() == nil || r.Violation().CausedBy != "" {
		return
	}
	for _, p := range r.Result.Properties { // the most severe first
		if p.Name == cell.Property {
			return
		}
		causes := slices.DeleteFunc(slices.Clone(subsets), func(c report.MatrixCell) bool { return c.Property != p.Name })
		if len(causes) > 0 {
			c := slices.MinFunc(causes, func(a, b report.MatrixCell) int { return a.Steps - b.Steps })
			cell.Property, cell.Steps, cell.Command = c.Property, c.Steps, c.Command
			cell.Why = "already violated with --faults " + c.Faults + "; steps and command are those of that check"
			return
		}
	}
}
