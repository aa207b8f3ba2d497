package report

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report/words"
)

// A Choice says which of some named locks fit a job with given durations, and with which settings.
// It is only for people, and never affects an exit status.
type Choice struct {
	Locks []Candidate

	// Sizes has the longest fault of each kind that a flag such as --pause bounds.
	Sizes map[string]string
	// JobTime, Outage and MaxFailover are as requested, or empty.
	JobTime, Outage, MaxFailover string

	// OtherFaults are the kinds that can affect some lock, but that no cell has.
	OtherFaults []string
	// SinglePause says that no cell has more than one pause in a hold.
	SinglePause bool
	// OtherFaultsCommand has the arguments of the "lockcheck compare" that checks both.
	OtherFaultsCommand string

	// Notes replaces those of the [Matrix].
	Notes []string
	// Suite has the Check of each lock, and decides the exit status. It is nil without Outage and MaxFailover.
	Suite *Comparison
	// SuiteIsGate says that the user holds Suite to an expectation or a baseline.
	SuiteIsGate bool
}

// A Candidate is one lock of a [Choice]. Its row is a copy of the table's, in which the report of each cell
// with one sized fault has its Margin.
type Candidate struct {
	MatrixRow

	// GivenLease says that the user chose the lease, by a flag, a config file or a model of their own.
	GivenLease bool
	// Check is that of all faults and requirements. It is nil without Outage and MaxFailover.
	Check *Compared
	// Offer is nil unless the lock fails, and other settings were sought.
	Offer *Offer
}

// An Offer is the outcome of a search for settings with which a lock passes.
type Offer struct {
	// Settings is empty if none were found. Obstacle then says why, as a clause.
	Settings []OptionChange
	Obstacle string
	// Impossible says that the search has ruled all settings out, and did not merely give up.
	Impossible bool
	// Advice says in sentences what else would help. It may be empty.
	Advice string

	// LacksHeadroom says that the settings have less than [HeadroomPercent] to spare.
	LacksHeadroom bool
	// ModelOnly is as in [Recommendation].
	ModelOnly bool
	// Uncovered is as in [Compared], for the check with the settings.
	Uncovered string
	// Check is the SAFE check with the settings.
	Check *Compared
}

// Requirement returns the lock's result for "outage" or "max-failover", or nil if it has none.
func (c *Candidate) Requirement(flag string) *Requirement {
	all := c.Requirements()
	if i := slices.IndexFunc(all, func(q Requirement) bool { return q.Flag == flag }); i >= 0 {
		return &all[i]
	}
	return nil
}

// Requirements returns the lock's results for the requested outage and failover time.
func (c *Candidate) Requirements() []Requirement {
	if c.Check == nil || c.Check.Report == nil {
		return nil
	}
	return c.Check.Report.Requirements
}

// Fails reports whether a cell is UNSAFE, or a requirement is missed.
func (c *Candidate) Fails() bool {
	isUnsafe := func(cell MatrixCell) bool { return cell.Verdict == words.Unsafe }
	return slices.ContainsFunc(c.Cells, isUnsafe) || c.Check != nil && c.Check.Verdict() == checker.Unsafe.String()
}
