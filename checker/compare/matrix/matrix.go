// Package matrix compares protocols under faults. It turns a table of protocols
// and faults into a suite with one check per cell, and the suite's results back
// into the table.
//
// A column may be a Go model, whose cells call [verify.CheckModel] instead of a plan. Once all cells
// have run, inquiry.go runs the further searches that they need.
// With the sizes of faults or with requirements, choice.go and offers.go add the limits and the settings that people see.
//
// A table that is only printed as text, and is no gate, sets Request.HidesDetails. The cache keeps
// such results apart, so no other output gets them.
//
// It supports lockcheck's own packages and is no part of the API: any release may change it.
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

	"lockcheck/checker/compare/baseline"
	"lockcheck/checker/compare/suite"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/describe"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// Request selects the cells of a matrix.
type Request struct {
	// Protocols are library names or files. Without any, the matrix has the
	// whole library, and the first protocol of each spec with every guard.
	Protocols []string
	GoModels  map[string]suite.GoModel // those of the Protocols that are written in Go
	Expect    string                   // of every cell, as [report.WantedBy] takes it
	Baseline  bool                     // the cells are stored in a baseline, or compared with one
	Stored    *baseline.Baseline       // the one to compare with, or nil; it needs Baseline
	Full      bool                     // default numbers of nodes, and every guard for every protocol

	// Each cell has these settings, as far as they apply to its protocol. For Faults
	// see parseFaults; Outage and MaxFailover are for [Requirements].
	request.Request
}

// command returns the arguments of "lockcheck compare" that make the table, or "" if it has a Go model.
func (r Request) command() string {
	if len(r.GoModels) > 0 || len(r.Protocols) == 0 {
		return ""
	}
	last := len(r.Protocols) - 1
	var arguments []string
	for _, name := range r.Protocols[:last] {
		arguments = append(arguments, phrase.Shell(name))
	}

	// A check has the default faults unless it is told otherwise, but a table has a row for each fault.
	settings := r.Request
	settings.Faults = ""
	arguments = append(arguments, settings.Command(r.Protocols[last]))
	if r.Faults != "" {
		arguments = append(arguments, "--faults", phrase.Shell(r.Faults))
	}
	if r.Full {
		arguments = append(arguments, "--full")
	}
	if r.Expect != "" {
		arguments = append(arguments, "--expect", r.Expect)
	}
	return strings.Join(arguments, " ")
}

// smallCluster is the number of nodes unless Request.Full is set. With 5, a few
// cells take longer than all others together.
const smallCluster = 3

// A Table is a matrix and the checks of its cells, in row order.
type Table struct {
	report.Matrix
	Suite suite.Suite

	req       Request
	columns   []*column
	rows      []*row
	faults    faultSets
	durations []string // the flags of the request that only a timed check uses
	reduced   []string // protocols that have a small cluster

	origins       []Note // those of Notes that say where a value comes from
	shortfallNote string // that of Notes which is about the searches that ran out
}

// A column is a protocol and what it takes of the request.
type column struct {
	*plan.Target // nil for a Go model
	goModel      *goModel

	params   map[string]string // those of the request that apply
	skipped  []setting         // those that do not
	refusal  error             // about a number that is out of its range
	resolved request.Request   // has the caveats and sources of the product's options, and their other values

	addsFencing bool     // params has its guard from --fencing
	loopFlags   []string // those of the request that only an outage or a failover uses
}

// A row is the cells of a column with one guard. Only the whole library's table has several guards.
type row struct {
	*report.MatrixRow
	column *column
	cells  []*cell  // in the order of [report.MatrixRow.AllCells]
	severe []string // the properties whose violation breaks the lock, or nil if all count alike
	// lacks says why the row has no cell, and what would give it one. It is empty if the faults are the reason.
	lacks string

	givenLease bool // see [report.Candidate]
}

// A cell owns its request and, from [Table.Run] on, its result.
type cell struct {
	*report.MatrixCell
	request suite.Check
	result  *report.Compared
	subsets []*cell // those whose runs are all runs of this one
	gaps    []gap
	flag    string // its faults, as far as the lock models them
	// widestFaults is set for a job that reads. It is the flag of the row's cell with the most faults.
	widestFaults string
	openHarm     string // why its harm is not fully decided, or empty
	// anyLength says that the model has no durations, so the cell lets a fault last longer than was asked.
	anyLength bool
	// missesReachable says that a Go model's properties may hold only because it does too little.
	missesReachable bool

	inquiry verdict.Cell // what is wanted of the result, and what the further searches have decided
}

// New lays out the matrix.
func New(req Request) (*Table, error) {
	if len(req.Protocols) == 0 { // the library has broken locks on purpose
		req.Expect = cmp.Or(req.Expect, report.AnyResult)
	}
	t := &Table{req: req, Matrix: report.Matrix{Tool: plan.Tool, Command: req.command(), Properties: req.Properties, Selected: len(req.Protocols) > 0}}
	columns, err := open(req)
	if err != nil {
		return nil, err
	}
	t.columns = columns
	t.addSingleFaults()
	t.EveryFault = t.req.Faults == ""
	if t.faults, err = parseFaults(t.req.Faults, columns); err != nil {
		return nil, err
	}
	if err := t.resolveSettings(); err != nil {
		return nil, err
	}
	t.noteOtherFlags()
	var omitted error
	seen := map[string]bool{} // specs
	for _, target := range columns {
		if target.goModel != nil {
			t.addGoRow(target)
			continue
		}
		guards := []string{""}
		if !t.Selected && (req.Full || !seen[target.File]) && target.params[target.FlagOf("guard")] == "" {
			guards = append(guards, otherGuards(target.Target)...)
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
	t.Rows = make([]report.MatrixRow, len(t.rows))
	for i, r := range t.rows {
		t.Rows[i], r.MatrixRow = *r.MatrixRow, &t.Rows[i]
	}
	if len(t.Rows) == 0 && len(req.Properties) > 0 {
		return nil, fmt.Errorf("--property: no protocol has it: %w", omitted)
	} else if len(t.Rows) == 0 {
		return nil, omitted
	}
	if req.Faults == "" && request.HasSizedFault(&req.Request) && len(t.Suite.Checks) > 0 {
		t.recordDroppedFaults()
	}
	if !t.Selected && slices.ContainsFunc(t.Suite.Checks, func(c suite.Check) bool { return c.Subsets > 0 }) {
		t.Notes = append(t.Notes, "Where one fault suffices, the steps under combined faults may be those under that fault.")
	}
	if len(t.reduced) > 0 {
		t.noteSetting(fmt.Sprintf("%d nodes: %s. --full uses the default number", smallCluster, strings.Join(t.reduced, ", ")),
			report.TableSetting{Text: fmt.Sprintf("--nodes %d for %s (--full uses more)", smallCluster, phrase.And(t.reduced)), Partly: true})
	}
	return t, nil
}

// open opens each protocol once, or the whole library.
func open(req Request) ([]*column, error) {
	names := req.Protocols
	if len(names) == 0 {
		names = specs.Names()
	}
	var columns []*column
	for _, name := range names {
		if check := req.GoModels[name]; check != nil {
			c, err := openGoModel(name, check, req.Request)
			if err != nil {
				return nil, err
			}
			columns = append(columns, c)
			continue
		}
		t, err := plan.Open(name)
		if err != nil {
			return nil, err
		}
		if err := t.Err(); err != nil {
			return nil, err
		}
		if req.GoModels[t.Name] != nil { // name is another spelling of t.Name
			return nil, fmt.Errorf("two locks are named %q", t.Name)
		}
		if !slices.ContainsFunc(columns, func(other *column) bool { return other.name() == t.Name }) {
			t.AllowBrokenTokens()
			columns = append(columns, &column{Target: t, params: map[string]string{}})
		}
	}
	return columns, nil
}

// freeParam returns the parameter of a role if a library entry leaves it at the
// default, or the zero value. The matrix never changes a user's model.
func freeParam(t *plan.Target, role string) murphi.ParamInfo {
	flag := t.FlagOf(role)
	for _, p := range murphi.Params(t.Peek()) {
		if p.Flag == flag && t.Entry != nil && t.Entry.Params[flag] == "" {
			return p
		}
	}
	return murphi.ParamInfo{}
}

func otherGuards(t *plan.Target) []string {
	p := freeParam(t, "guard")
	return slices.DeleteFunc(slices.Clone(p.Values), func(v string) bool { return v == p.Default })
}

// addRow adds a protocol, unless it lacks the requested faults or properties.
func (t *Table) addRow(target *column, guard string) error {
	if target.refusal != nil {
		return target.refusal
	}
	r := &row{column: target, MatrixRow: &report.MatrixRow{Family: strings.TrimSuffix(target.File, path.Ext(target.File)), Protocol: target.Name, Guard: guard}}
	r.AddsFencing = target.addsFencing
	r.Configured = len(target.resolved.Sources) > 0
	if target.Entry != nil {
		r.Backend = target.Entry.Backend
	}
	params := maps.Clone(target.params)
	if guard != "" {
		params[target.FlagOf("guard")] = guard
	}
	nodes := freeParam(target.Target, "nodes")
	n, _ := strconv.Atoi(nodes.Default)
	reduced := n > smallCluster && !t.req.Full && params[nodes.Flag] == ""
	if reduced {
		params[nodes.Flag] = strconv.Itoa(smallCluster)
	}
	sets, mayBeEmpty := t.faults.of(target.FaultKindsWith(params)), t.Selected && !t.req.hasExpectation()
	switch refusal, lacksTime := t.refusesLease(target), t.req.Timed && !target.hasDurations(); {
	case len(sets) == 0 && !mayBeEmpty:
		return fmt.Errorf("%s does not model %s", target.Name, t.req.Faults)
	case refusal != nil && !mayBeEmpty:
		return refusal
	case refusal != nil:
		t.Notes = append(t.Notes, "Not checked: "+refusal.Error()+".")
		r.lacks = refusal.Error() + ". Correct that, or leave out --ttl"
	case lacksTime && !t.Selected:
		return fmt.Errorf("%s has no durations", target.Name)
	case lacksTime && mayBeEmpty:
		t.Notes = append(t.Notes, "A timed check does not apply to "+target.Name+", which has no durations.")
		r.lacks = "it has no durations. Give it some, or gate it with --faults in place of a timed flag such as --pause"
	default:
		gaps, err := t.planRow(r, params)
		if err != nil {
			return err
		}
		t.addCells(r, params, sets, gaps)
		if err := t.addChecks(r); err != nil {
			return err
		}
	}
	t.rows = append(t.rows, r)
	if reduced && guard == "" {
		t.reduced = append(t.reduced, target.Name)
	}
	return nil
}

// planRow validates a row's settings, describes its job, and returns what it leaves out of the question.
func (t *Table) planRow(r *row, params map[string]string) ([]gap, error) {
	target := r.column
	// The library's defaults are valid and slow to plan, but a guard that compares refuses a blind write.
	if !t.Selected && len(t.req.Properties)+len(target.params)+len(target.skipped) == 0 && !t.req.Timed && !strings.HasPrefix(r.Guard, "compare-") {
		return nil, nil
	}
	p, err := t.plan(target, t.cell(target, params, "all"))
	if err != nil {
		return nil, err
	}
	switch {
	case t.declaredTimed(target):
		t.Notes = append(t.Notes, r.Name()+" is checked with its durations, because it is timed by default.")
	case p.Request.Timed:
		r.Lease, r.JobTime = p.LeaseAndJobTime()
		r.givenLease = givesLease(p)
		r.IgnoresJobTime = target.Entry != nil && r.JobTime == "any" && p.Request.Params["job-time"] != ""
		if r.IgnoresJobTime {
			note := r.Name() + " is checked with a job of any length, not with --job-time."
			t.Notes = append(t.Notes, note)
			t.Restated = append(t.Restated, note)
		}
	case t.req.Timed:
		t.Notes = append(t.Notes, r.Name()+" has no durations, so it is checked with faults of any length.")
	}
	t.durations = slices.DeleteFunc(t.durations, func(flag string) bool {
		sets, _ := target.Option(flag)
		return t.declaredTimed(target) || p.UsesUntimed(sets) || flag == "config" && p.UsesUntimed("work")
	})
	if len(target.params) > 0 || t.req.Timed || target.Entry == nil {
		origins, err := t.originsOfPlan(target, params, p)
		if err != nil {
			return nil, err
		}
		r.Adjustments = p.Settings.DurationNotes(p.Model)
		for _, note := range slices.Concat(origins, r.Adjustments) {
			t.Notes = append(t.Notes, r.Name()+": "+note)
		}
	}
	r.AddsFeatures = p.ImpliedFeatures()
	r.Ambiguity = p.Ambiguity(t.req.TypedTimeout)
	r.describeJob(p)
	return t.gaps(target, p), nil
}

// givesLease reports whether the lease of a plan is the user's, and not a default of the library.
func givesLease(p *plan.Plan) bool { return !p.Library || p.Given(p.FlagOf("lease")) }

// plan plans a cell.
func (t *Table) plan(target *column, c *cell) (*plan.Plan, error) {
	req := c.request.Request
	req.Unsettled = nil // this plan gives no verdict, and the table may not even have the cell
	return verdict.Plan(target.Target, req)
}

// addCells gives a row a cell for each set of faults, and one for slow work.
func (t *Table) addCells(r *row, params map[string]string, sets []faultSet, gaps []gap) {
	target := r.column
	add := func(c *cell, shown *report.MatrixCell, faults string) {
		c.MatrixCell, shown.Faults = shown, faults
		c.request.Name, c.request.Cell = r.CheckName(faults), report.CellID{Protocol: r.Name(), Faults: faults}
		c.gaps = slices.DeleteFunc(slices.Clone(gaps), func(g gap) bool { return !g.affects(c.request.Request.Faults) })
		r.cells = append(r.cells, c)
	}
	r.Cells = make([]report.MatrixCell, len(sets))
	for i, set := range sets {
		c := t.cell(target, params, set.flag)
		c.flag = set.flag
		if !t.req.Timed && !t.declaredTimed(target) { // the deadline of a fault's rule can rule out runs
			c.request.Subsets, c.subsets = set.subsets, r.cells[i-set.subsets:i]
		}
		// A Go model's Reachable may need any of the table's faults. The other cells only get a mark.
		if r.GoModel && i == widest(sets) {
			c.request.Request.Strict = true
		}
		c.request.ListedFaults = !t.EveryFault && i >= len(t.faults.keywords)
		isPartOfList := c.request.ListedFaults && i < len(sets)-1 // a fault may need the others to occur
		c.request.Request.ImpliedFaults = t.EveryFault || isPartOfList
		kinds := missing(set.label, target, params, t.columns)
		if len(kinds) > 0 {
			r.Cells[i].Qualifier = report.Qualifier{Mark: report.Partial, Why: "does not model " + strings.Join(kinds, ", ")}
		}
		c.request.Caveats = slices.Concat(describe.TableCaveats(kinds, nil), c.request.Caveats)
		lacks := missing(t.faults.listed(), target, params, nil)
		if len(sets) == len(t.faults.keywords) { // no cell stands for the listed kinds
			c.request.Caveats = append(c.request.Caveats, describe.TableCaveats(lacks, nil)...)
		}
		if i == len(sets)-1 && len(lacks) > 0 {
			c.request.Request.Gaps = append(slices.Clip(c.request.Request.Gaps), lackingFaultsGap(lacks))
		}
		if i == len(sets)-1 && t.req.Expect != words.Unsafe { // a further fault would not make it safe
			c.request.Uncovered = notModelled(lacks)
		}
		add(c, &r.Cells[i], set.label)
	}
	if c := t.slowWork(target, params); c != nil {
		r.SlowWork = c.MatrixCell
		add(c, r.SlowWork, report.SlowWork)
	}
	if c := t.readingWork(r, params, sets); c != nil {
		r.ReadingWork = c.MatrixCell
		add(c, r.ReadingWork, report.ReadingWork)
	}
}

// addChecks adds the cells of a row to the suite.
func (t *Table) addChecks(r *row) error {
	for _, c := range r.cells {
		t.settle(r.column.Name, &c.request)
		t.Suite.Checks = append(t.Suite.Checks, c.request)
	}
	return nil
}

// settle applies [verdict.Settle] to a check. Its plan would do that too, but the table has to say
// if the check is then about another lock.
func (t *Table) settle(lock string, check *suite.Check) {
	check.Request = verdict.Settle(check.Request)
	for _, origin := range check.Request.Origins {
		t.noteOrigin(lock, check.Name, origin)
	}
	check.Request.Origins = nil
}

// declaredTimed reports whether a protocol is timed in a table that is not.
func (t *Table) declaredTimed(target *column) bool {
	return target.goModel == nil && target.TimedByDefault() && !t.req.Timed && !t.req.Untimed
}

// cell returns the cell of a protocol under one set of faults.
func (t *Table) cell(target *column, params map[string]string, faults string) *cell {
	if target.goModel != nil {
		return t.goCell(target.goModel, faults)
	}
	c := &cell{request: t.check(target, params)}
	req := &c.request.Request
	req.Faults = faults
	for _, fault := range request.SizedFaults(req) {
		*fault.Size = lengthIn(faults, target, fault.Kind, *fault.Size)
	}
	request.SetCell(req, true)
	req.Quick = len(req.Properties) == 0
	req.HarmStates = t.extent(target).HarmStates()
	if !target.hasDurations() {
		c.anyLength = request.HasSizedFault(req)
		req.Timed = false
		request.DropSizedFaults(req)
		if c.anyLength {
			req.Faults = unlimited(faults)
		}
	}
	return c
}

// check returns the table's request for one protocol. resolveSettings has turned its config
// files and Fencing into params.
func (t *Table) check(target *column, params map[string]string) suite.Check {
	c := suite.Check{Request: t.req.Request}
	c.Request.Params, c.Request.ConfigFiles, c.Request.Fencing = params, nil, false
	c.Request.GuardByFencing = target.addsFencing
	c.Request.Shortcuts = false // the table takes them, so that a gate can use the cached results of its checks
	c.Request.Sources, c.Request.Unsettled = target.resolved.Sources, target.resolved.Unsettled
	c.Request.Gaps = target.resolved.Gaps
	c.Request.SharedFlags = t.sharedFlags(target)
	keepsDataByDefault := t.req.Expect == "" && !t.req.Baseline
	c.Request.MustKeepData = t.req.Expect == report.NoDataLoss || keepsDataByDefault // a lesser harm then passes only without a gap
	c.Caveats = slices.Concat(describe.TableCaveats(nil, texts(target.skipped)), target.resolved.Caveats)
	c.Protocol.Text, c.Expect.Text = target.Name, t.req.Expect
	if target.Entry == nil {
		c.At.File = target.Name
		if filepath.IsLocal(target.Name) {
			c.Protocol.Text = "./" + target.Name // a file, even without an extension
		}
	}
	return c
}
