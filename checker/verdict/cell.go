package verdict

import (
	"cmp"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
)

// A cell's own check stops soon after any violation, because another cell may answer what it leaves
// undecided. This file says which further searches the cells need once they have all run.

// A Cell is a check of a table that has run, with what the table lends it.
type Cell struct {
	Demand

	Faults  string           // as the table names them
	Request request.Request  // of its own check
	Result  *report.Compared // of that check; [Pursue] updates it
	Target  *plan.Target     // nil for a Go model
	Subsets []*Cell          // those whose runs are all runs of this one; they precede it
	Stored  Stored           // zero unless the baseline to compare with has the cell
	// Unmodelled says which of the user's settings the lock lacks, if one of them only changes when a lease ends.
	Unmodelled string

	// [Pursue] sets these.

	InheritedFrom  string // the faults of the check whose counterexample Result shows, if they are fewer
	OpenHarm       string // why its harm is not fully decided
	CoversAnyLease bool   // Result holds whenever a lease ends, so the settings that only change that do not matter
	Unwatched      string // a note on the properties that a new baseline must leave out

	FailsStep bool // the model has a run-time error, even if only behind the violation that Result shows

	// [ConfirmPass] sets these, and may set FailsStep.
	ErrorUndecided bool   // the search for such an error has run out
	AlsoStuck      string // the property by which the lock gets stuck, beside the violation that Result shows
	StuckCommand   string // the arguments of the check that shows that

	hasZones    bool // its own search was timed
	mayFailStep bool
	mayGetStuck bool
	goals       []string // the properties about a stuck lock that an untimed cell has not violated

	properties []decidedProperty // only for EveryProperty, the most severe first
	others     *report.Compared  // the result of the search for all of them, if it has run early
}

// Stored is what a baseline says of the properties that a cell's own check has today.
type Stored struct {
	WasSafe bool     // its searches found no violation
	Held    []string // those that held, also under another position
	// Unknown are those that no stored cell of the lock mentions. A cell stores only one violation, so
	// such a property is new, or has never held.
	Unknown []string
}

// A Demand says how much of a cell must be decided, and at what cost.
type Demand struct {
	Extent      Extent
	GatesHarm   bool  // the exit status depends on what an UNSAFE cell violates, so that search has no budget
	Stores      bool  // there is no baseline to compare with
	TimedTable  bool  // the user asked for timed checks, even if this lock has no durations
	GivenStates int64 // the user's limit, or 0
}

// A FollowUp is a further check of a cell's model. The table runs it, so that it shares the cells' programs,
// cache and workers.
type FollowUp struct {
	Cell    *Cell
	Request request.Request
	Record  func(*report.Compared) // receives its result
}

// Pursue decides what the cells' own checks have left undecided: whether an UNSAFE cell also loses data,
// whether a cell covers the settings that its model lacks, and what a baseline stores. run may run its checks
// in parallel, but must record their results in order.
func Pursue(cells []*Cell, run func([]FollowUp) error) error {
	for _, c := range cells {
		c.recordProperties()
		c.recordOpenQuestions()
		c.inheritHarm()
	}

	// Each stage sees the results of the one before, so the cheap untimed search can save the timed one.
	stages := []func(*Cell) []FollowUp{
		(*Cell).searchHarmUntimed, (*Cell).searchHarmAmongOthers, (*Cell).searchHarm,
		(*Cell).searchAnyLease, (*Cell).searchOtherProperties, (*Cell).confirmStoredProperties,
	}
	for _, stage := range stages {
		var searches []FollowUp
		for _, c := range cells {
			searches = append(searches, stage(c)...)
		}
		if err := run(searches); err != nil {
			return err
		}
	}

	for _, c := range cells {
		c.markUnprovedHarm()
	}
	return nil
}

// IsSettled reports whether [Pursue] and [ConfirmPass] would leave the cell as it is.
func (c *Cell) IsSettled() bool {
	open := *c
	open.recordOpenQuestions()
	return c.Extent != EveryProperty && c.Unmodelled == "" && c.undecidedHarms() == nil && !open.mayFailStep && !open.mayGetStuck
}

func (c *Cell) followUp(req request.Request, record func(*report.Compared)) []FollowUp {
	return []FollowUp{{Cell: c, Request: req, Record: record}}
}

func (c *Cell) isUnsafe() bool { return c.Result.Verdict() == checker.Unsafe.String() }

// endedEarly reports whether a limit or a signal stopped a search, or kept it from starting.
func endedEarly(result *report.Compared) bool {
	return result.Report == nil || result.Report.Result.Limit != nil
}

// whyEnded tells the user what stopped a search that ended early.
func whyEnded(result *report.Compared) string {
	if result.Report != nil && result.Report.Result.PlainTypes != nil && !result.Report.Result.CutShort() {
		return words.WhyOnlySmallTokens(result.Report.Result.PlainCounter)
	}
	if result.Report != nil && result.Report.Result.Limit != nil {
		return report.LimitText(result.Report.Result.Limit)
	}
	return cmp.Or(result.TokenFault, result.Skipped, "the search ended early")
}

// planFor plans another request for the cell's model. It returns nil if the model refuses that, and for a
// Go model, whose further searches are only those of its own request.
func (c *Cell) planFor(req request.Request) *plan.Plan {
	if c.Target == nil {
		return nil
	}
	p, err := Plan(c.Target, req)
	if err != nil {
		return nil
	}
	return p
}
