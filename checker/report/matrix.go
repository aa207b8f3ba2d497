package report

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report/words"
)

// Matrix holds the verdicts of several protocols under several sets of faults.
type Matrix struct {
	Tool       string
	Command    string   // the arguments of "lockcheck compare" that make the table; it may be empty
	Properties []string // as requested; empty means each protocol's defaults
	Rows       []MatrixRow
	Notes      []string // full sentences: what was left out, assumed or undecided
	Stopped    string   // why some cells were not checked, or empty
	Failed     bool     // a cell does not pass the Gate
	// Selected says that the user named the protocols. Such a matrix is small
	// enough to spell out every verdict and violated property.
	Selected bool
	// EveryFault says that each protocol has a cell for each of its faults alone.
	EveryFault bool
	// Gate is nil unless the cells were held to an expectation, a baseline or --fail-on.
	Gate *Gate
	// Failure says in a line why a table without an expectation or a baseline fails, or is empty.
	Failure string
	// CheckedWith has a phrase, such as "2 clients", for each of the Notes that states a size or a
	// setting. People get these in one sentence.
	CheckedWith map[string]TableSetting
	// Restated lists those of the Notes that only repeat what the rows and cells hold.
	Restated []string
	// SizeFlags are those of --pause, --delay and --clock-jump that have replaced the default rows, and
	// DroppedFaults the kinds that the table would have without them.
	SizeFlags, DroppedFaults []string
	// Choice is what people see in place of the cells, or nil.
	Choice *Choice
}

// A TableSetting is a size or a flag that a table was checked with.
type TableSetting struct {
	Text   string // follows "Checked with"
	Partly bool   // it applies only to some protocols, as Text says
	// InChoice says that the rows or the notes of a [Choice] show it.
	InChoice bool
}

// HasGoModel reports whether a row is a Go model, so that no command line can repeat the table.
func (m *Matrix) HasGoModel() bool {
	return slices.ContainsFunc(m.Rows, func(row MatrixRow) bool { return row.GoModel })
}

// MatrixRow is one protocol, optionally with a different storage guard.
type MatrixRow struct {
	Family   string // the spec's name; rows of a family have the same fault kinds
	Protocol string
	Backend  string // the catalogue's name for the system that holds the lock; empty for a user's model
	Guard    string // empty for the protocol's own
	GoModel  bool   // the model is written in Go, so its cells have no Command
	Cells    []MatrixCell
	Caveats  map[string]CaveatList // by [MatrixCell.Faults]

	// Fenced says that storage checks a token.
	Fenced bool
	// AddsFencing says that the protocol has its guard only from the table's --fencing.
	AddsFencing bool
	// AddsFeatures holds the parameters that the table's settings have turned on, as --renew does --renewal.
	AddsFeatures []ChangedSetting
	// Ambiguity is as in [Report].
	Ambiguity string
	// Configured says that some settings come from the user's files.
	Configured bool

	// Workload and Writes describe the job as those flags do. Workload is empty if it is unknown.
	Workload, Writes string
	// ReadingFlags select a job that reads first, if the model offers one and the table has another.
	ReadingFlags string
	// ReadingFlagsFence says that those flags also fence the read.
	ReadingFlagsFence bool
	// RefusesWorkload says that the catalogue has a reason why the lock has no such job.
	RefusesWorkload bool

	// Lease and JobTime are set in a timed table, where the protocols' defaults differ. They are
	// durations, or "none" for a lock without a lease and "any" for a job without a bound.
	Lease, JobTime string
	// IgnoresJobTime says that the job may take any time, although the user gave one.
	IgnoresJobTime bool
	// Adjustments are those of [Config] that the table's Notes state.
	Adjustments []string

	// Worst is the most severe property that is checked. If empty, all count alike.
	// Every property that stands for lost data counts as it does.
	Worst string
	// Timed is the result with the durations of a user's model, if the cells ignore them and
	// one is unsafe. It is for one pause, if the model bounds that, and otherwise for no faults.
	Timed *Report
	// SlowWork is a check without faults in which the work outlasts the lease, or nil.
	// Its Faults are [SlowWork].
	SlowWork *MatrixCell
	// ReadingWork is a check of a job that reads first, which a baseline watches, or nil.
	// Its Faults are [ReadingWork].
	ReadingWork *MatrixCell
	// Overlap is the check of [words.MutualExclusion] without faults, which a baseline watches, or nil.
	// It is no cell, because a fenced lock may let its lease expire at any time.
	Overlap *Compared
	// Reading is what single faults do to a job that reads and then writes, or nil. It is only for people.
	Reading *ReadingJob
	// Advice has the repairs that a check of the protocol gives, or is nil. It is for people too.
	Advice *Exposure
}

// MatrixCell is the result of one check.
type MatrixCell struct {
	Faults   string // in the syntax of --faults
	Verdict  string // "safe", "unsafe" or "incomplete"; empty if not checked
	Steps    int    // length of the shortest counterexample of Property
	Property string // Harm, or else the violation that "lockcheck check" shows
	Why      string // what is undecided and why, or that Steps and Command are those of fewer faults
	Command  string // the arguments of "lockcheck check" that repeat the check

	// Flags is set in a cell for another job than its table's.
	Flags *CellFlags
	// AlsoStuck says that the lock can also get stuck for good, beside the violation of Property.
	AlsoStuck bool

	Qualifier Qualifier        // of a "safe"
	Worst     checker.Decision // for [MatrixRow.Worst]
	Harm      string           // the property that makes Worst violated
	Also      string           // for people: the other harms that its faults do alone, such as "stuck"
	Findings  string           // for a baseline: all that a Go model's own search has found
	Under     string           // for a baseline: the faults of a job that reads
	Upheld    string           // for a baseline: the properties of a user's model that hold, one on each line
	Broken    string           // for a baseline: the most severe property that it upholds and the cell violates

	Check *Compared // has the counterexample of Property; it may be nil
}

// CellFlags says how the flags of a cell differ from those of its table.
type CellFlags struct {
	Added   []string // each with its value
	Omitted []string
}

// HarmLabel names the cell's violation in a word or two, such as "overlap". Any goal of a Go model
// gives "stuck", because a name such as "has-leader" would say the opposite.
func (c *MatrixCell) HarmLabel() string {
	if c.Check == nil || c.Check.Report == nil || !c.Check.Report.GoModel {
		return words.HarmLabel(c.Property)
	}

	isGoal := func(p checker.PropertyResult) bool { return p.Name == c.Property && p.Kind == "liveness" }
	if slices.ContainsFunc(c.Check.Report.Result.Properties, isGoal) {
		return words.Stuck
	}
	return words.HarmLabel(c.Property)
}

// SlowWork stands in place of the faults of [MatrixRow.SlowWork].
const SlowWork = "slow work"

// ReadingWork stands in place of the faults of [MatrixRow.ReadingWork].
const ReadingWork = "a job that reads"

// Overlap stands in place of the faults of [MatrixRow.Overlap].
const Overlap = "no fault (two holders)"

// IsUsers reports whether the row is about the user's own model or settings.
func (r *MatrixRow) IsUsers() bool { return r.Backend == "" || r.Configured }

// AllCells returns the row's Cells, and then SlowWork and ReadingWork if it has those.
func (r *MatrixRow) AllCells() (all []*MatrixCell) {
	for i := range r.Cells {
		all = append(all, &r.Cells[i])
	}
	if r.SlowWork != nil {
		all = append(all, r.SlowWork)
	}
	if r.ReadingWork != nil {
		all = append(all, r.ReadingWork)
	}
	return all
}

// Name returns the protocol and any guard, as on a command line.
func (r *MatrixRow) Name() string {
	if r.Guard == "" {
		return r.Protocol
	}
	return r.Protocol + " --guard " + r.Guard
}

// Cell returns the cell for a set of faults, or nil if the protocol does not
// model them.
func (r *MatrixRow) Cell(faults string) *MatrixCell {
	switch faults {
	case SlowWork:
		return r.SlowWork
	case ReadingWork:
		return r.ReadingWork
	}
	i := slices.IndexFunc(r.Cells, func(c MatrixCell) bool { return c.Faults == faults })
	if i < 0 {
		return nil
	}
	return &r.Cells[i]
}
