// Package suite reads suites of checks: YAML files, version 1, in which each
// check has a name, says what it asks of which protocol, and what it expects.
// schema/suite.v1.json of package out describes them; [Load] accepts what the
// schema accepts, and says of everything else where it stands and what was
// meant. What a protocol itself must know, such as which parameters it has, is
// up to the caller, for whom each value keeps its place.
//
// The package does no input of its own: files come from the function that is
// handed in.
//
// A pin records where a config file has a setting, and whether the check reads or ignores it.
//
// It supports lockcheck's own packages and is no part of the API: any release may change it.
package suite

import (
	"context"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// Suite is what a file and those that it includes ask for.
type Suite struct {
	File   string
	Files  []string // File and everything that it includes
	Checks []Check  // in order: those of included files first
	Gates  []Gate   // of each file
}

// Check is one check, with the defaults of its file and one choice of each list
// of its matrix.
type Check struct {
	Name     string
	At       report.Place // of the entry in the list of checks
	Protocol Value        // a name of the catalogue, or a file beside the suite
	Request  request.Request
	// Settings says where each part of Request stands. Tables have none.
	Settings []Setting
	// OwnDurations are those that its entry sets for it alone, so it has to use them. Others, from the
	// defaults or for a matrix of faults or locks, may be meant for other checks.
	OwnDurations []string

	// Only tables set these.
	Cell report.CellID
	// GoModel, if set, runs the check. Protocol is then only a name.
	GoModel GoModel
	// Subsets is the number of checks just before this one whose runs are all runs of
	// this one, because they have a subset of its faults.
	Subsets      int
	ListedFaults bool   // the user named its faults, so each of them must occur
	Uncovered    string // see [report.Compared]
	Pending      string // likewise

	// FailOn lists the kinds of caveat with which a SAFE counts as undecided.
	FailOn []report.CaveatKind
	// Caveats are added to those of the result. Only tables set them.
	Caveats report.CaveatList

	Expect           Value     // as [report.WantedBy] takes it
	ExpectProperties []Setting // what is expected of single properties

	// WithoutJobTime says that the check only supports a table, and does not ask how long the job may take.
	WithoutJobTime bool
}

// A GoModel checks a model that is written in Go, whatever the type of its state.
type GoModel func(context.Context, request.Request) (*report.Report, error)

// Value is a text and where it stands.
type Value struct {
	Text string
	At   report.Place
}

// Setting is a name with a value, and where both stand.
type Setting struct {
	Name    string // of a flag or property
	Section string // "params" or "durations", for a flag of the protocol
	KeyAt   report.Place
	Value
}

// Error is an error at a position in a suite.
type Error struct {
	At   report.Place
	Text string
	// Beyond says that no schema can tell: it is about several places, or about
	// other files.
	Beyond bool
	// InConfig says that the suite is right, and a check's config files are not.
	InConfig bool
}

// Error says where it stands and what is wrong, in one line.
func (m *Error) Error() string { return m.At.String() + ": " + m.Text }

// ErrorList lists all errors of a suite.
type ErrorList []*Error

// Error returns the lines.
func (m ErrorList) Error() string {
	var lines []string
	for _, one := range m {
		lines = append(lines, one.Error())
	}
	return strings.Join(lines, "\n")
}

// InConfig reports whether all errors are in config files.
func (m ErrorList) InConfig() bool {
	return !slices.ContainsFunc(m, func(e *Error) bool { return !e.InConfig })
}

// Limits on what is read, so that no file, however odd, takes the machine with
// it.
const (
	MaxBytes  = 1 << 20 // of a file
	MaxFiles  = 100
	MaxChecks = 10_000 // of all files, after matrices are expanded
	mostName  = 200    // letters of the name of a check
)
