package report

import (
	"fmt"

	"lockcheck/checker"
)

// Margin says at which length of a fault the verdict of a timed check flips.
// Values are formatted as flags take them; an empty value does not exist.
type Margin struct {
	Flag  string // "max-pause"
	Fault string // the fault that Flag bounds: "pause"
	Value string // of Flag in this check
	Step  string // the resolution of the search

	LastSafe, FirstUnsafe string

	// BrokenBy lists other faults of the check that break the lock without Fault, so that no value is safe.
	// It has a comma between them.
	BrokenBy string
	// Spares is the property that the check violates first, if that holds with FirstUnsafe. No value is safe
	// only because of another one.
	Spares string

	Adds  bool   // LastSafe is close to zero, because repeated faults add up
	Below string // LastSafe rounded down to fewer digits
	End   string // the largest value tried, if all are safe

	Budget *int   // how often the fault may occur; nil is unlimited
	Per    string // "client" if the budget applies to each hold of a client

	Work               string // the work time that the search kept, if that matters: "--work 0s"
	WorkFlag, WorkTime string // its parts
	WorkSteps          int64  // how many steps of the job may each take WorkTime

	Claims LimitClaims

	Checks  int
	Unclear bool   // the verdict is not known to be monotone in Flag
	Limit   string // why the search stopped early, if it did
}

// Job says how long a holder takes from acquiring the lock to its last write, without faults
// and latency.
type Job struct {
	Time string
	// Steps is how many times the value of the duration Flag that is: 1 for --job-time.
	Steps      int64
	Flag, Step string
	// Outlasts is the lease if nothing renews it and the job is at least as long, and otherwise empty.
	Outlasts string
	// IsDefault says that Time is the library's, because the user gave none.
	IsDefault bool
}

// Downtime is the time for which a restart or failover cuts off a client. A check of safety does
// not bound it.
type Downtime struct {
	// Product is the entry, or else one with the same protocol, for which --outage gives the
	// longest harmless downtime. It is empty if there is none.
	Product string
}

// Threshold says at which values of one duration the verdict flips.
type Threshold struct {
	Tool           string
	Model          Model
	Flag           string
	From, To, Step string // the range searched and its resolution
	Effect         Effect
	Stretches      []Stretch // the verdicts over the range, in order
	Refused        []Refusal // values that contradict the other durations
	Checks         int
	Limit          *checker.Limit // why the search stopped early, or nil

	// Margin is set if the duration bounds a fault.
	Margin *Margin
	// Single is the limit for one such fault alone, if repeated ones leave no margin.
	Single *FaultLimit
	// Before and Beyond are the checks on either side of the first flip, or nil.
	Before, Beyond        *Report
	BeforeAt, BeyondAt    string
	LastSafe, FirstUnsafe string // empty if there is none
}

// IsIncomplete reports whether the search stopped early, or found a run-time error in place of a race.
func (t *Threshold) IsIncomplete() bool {
	return t.Limit != nil || t.Beyond != nil && t.Beyond.Result.Violates(RunTimeError)
}

// CaveatList returns the caveats of the safe side.
func (t *Threshold) CaveatList() CaveatList {
	if t.Before == nil {
		return nil
	}
	return t.Before.CaveatList
}

// Effect is what increasing a duration does to the behaviours of a model.
type Effect string

// The effects, as JSON results spell them.
const (
	NoEffect Effect = "none"
	Harms    Effect = "harms"   // it only adds behaviours
	Helps    Effect = "helps"   // it only removes behaviours
	NotKnown Effect = "unclear" // not known to be monotone
)

// Stretch is a range of values with one verdict: "safe", "unsafe" or "undecided".
type Stretch struct{ From, To, Answer string }

// Refusal is a range of invalid values and the reason.
type Refusal struct{ From, To, Why string }

// Map holds the verdict for every pair of values of two durations.
type Map struct {
	Question *Report // the request; it has no result
	X, Y     Axis
	Cells    [][]MapCell // Cells[y][x]
	// Border says that the verdict is monotone in both durations, so that only
	// cells along the border between safe and unsafe were checked.
	Border bool
	Checks int
	Limit  *checker.Limit // why some cells are undecided, or nil
}

// IsIncomplete reports whether a cell is undecided, or is unsafe because of a run-time error.
func (m *Map) IsIncomplete() bool { return m.Limit != nil || m.Question.CaveatList.HasRunTimeError() }

// Axis is a duration and its values.
type Axis struct {
	Flag, Help string
	Values     []string
	Effect     Effect
}

// MapCell is the verdict for one pair of values.
type MapCell struct {
	Answer   string // "safe", "unsafe", "refused" or "undecided"
	Why      string // the reason for "refused"
	Rule     string // the same without the cell's own values, if Why has them
	X, Y     int    // the checked cell that implies this verdict, possibly itself
	Property string // the violated property, if known
	Steps    int    // of its counterexample
}

// Command returns the command line that checks one cell.
func (m *Map) Command(x, y int) string {
	return fmt.Sprintf("lockcheck check %s --%s %s --%s %s", m.Question.Command, m.X.Flag, m.X.Values[x], m.Y.Flag, m.Y.Values[y])
}
