package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"lockcheck/checker"
)

// Comparison holds the results of a suite beside the expected ones.
type Comparison struct {
	Tool   string // name and version of the program
	Suite  string // file name without directories; empty if there is no suite file
	Checks []Compared
	Matrix *Matrix // the table whose cells the checks are, or nil

	Baseline string   // slash-separated path of the baseline, or empty
	Surplus  []string // checks that only the baseline has

	Path    string    // slash-separated path of the suite, or empty
	Started time.Time // when the run began

	// RepositoryPath, if set, returns the path of a file from the root of its repository.
	// GitHub needs that in annotations and SARIF.
	RepositoryPath func(file string) string
}

// Compared is one check of a suite.
type Compared struct {
	Name    string
	At      Place  // in the suite
	Command string // the arguments of "lockcheck check" that repeat the check
	Report  *Report
	// Skipped says why Report is nil: an interruption, or an error in the model.
	Skipped     string
	Wanted      Wanted
	Differences []Difference
	Seconds     float64 // wall time

	// Caveats are those of the report, and those of its place in a table. With one of
	// the kinds in FailOn, a SAFE counts as undecided.
	Caveats CaveatList
	FailOn  []CaveatKind

	// AddsFeatures and Ambiguity are as in [MatrixRow].
	AddsFeatures []ChangedSetting
	Ambiguity    string
	// BrokenTokens says that the check has no report only because the model breaks the rules of its token's type.
	BrokenTokens bool
	// TokenFault is the part of Skipped that says where a counter goes back, or is empty.
	TokenFault string

	// Cell is the check's place in a table. It is zero for a check of a suite.
	Cell CellID

	// Uncovered says which part of the request the result does not cover, or is empty.
	Uncovered string
	// Pending says what a further search that the gate needs has left undecided, or is empty.
	Pending string
	// Untested says why the result cannot show what is expected, or is empty. It comes from [Judge].
	Untested string

	// TriesThirdClient says that its verdict includes a short search with three clients.
	TriesThirdClient bool

	// Diagnosis traces a failure to the settings in config files. It may be nil.
	Diagnosis *Diagnosis

	// Restore is set if Report was abridged to save memory. It then holds only
	// the model's identity, verdicts and counts, and its traces have no steps.
	// Restore returns the full report.
	Restore func() *Report
}

// Wanted is what a suite expects of a check.
type Wanted struct {
	Verdict    string // "safe", "unsafe" or "incomplete"; empty accepts any
	Properties []WantedProperty
	NoDataLoss bool // [Compared.Judge] then fills in Properties
	Baseline   bool // the result is stored in a baseline, or compared with one
	// ByDefault says that NoDataLoss is set only because the check has neither an expectation nor a baseline.
	// Its lock must then not get stuck either.
	ByDefault bool
	// AnyResult says that the check only reports, unless it has a baseline.
	AnyResult bool

	Selected []string // the properties that the request names
}

// WantedBy returns what an expectation asks of a check. expect is a verdict, [NoDataLoss], [AnyResult] or
// empty. A check of which nothing is asked, not even by a baseline, must lose no data, and must not get stuck.
func WantedBy(expect string, properties []WantedProperty, baseline bool) Wanted {
	w := Wanted{Properties: properties, Baseline: baseline}
	switch expect {
	case "":
		w.ByDefault = properties == nil && !baseline
		w.NoDataLoss = w.ByDefault
	case NoDataLoss:
		w.NoDataLoss = true
	case AnyResult:
		w.AnyResult = true
	default:
		w.Verdict = expect
	}
	return w
}

// WantedProperty is what a suite expects of a property.
type WantedProperty struct {
	Name, Decision string // Decision is "holds" or "violated"
	At             Place
}

// Severity says whether a difference fails the check.
type Severity uint8

// The severities.
const (
	Warning Severity = iota + 1 // the model changed, but the verdict did not
	Error
)

// String returns "warning" or "error".
func (s Severity) String() string { return [...]string{"", "warning", "error"}[s] }

// Difference is a result that differs from the suite or the baseline.
type Difference struct {
	Severity Severity
	From     string // "suite" or "baseline"
	// Kind is "verdict", "property", "states", "transitions", "depth", "trace",
	// "rules", "missing" for a check that the baseline lacks, "cell" or "pin".
	Kind string
	Name string // of the property or rule; empty for the whole check
	Want string
	Got  string
	// At is set for a pin. It is the place that differs, or its pin if that place is gone. Name is
	// then the file and key, Want the pin or empty, and Got the pin that fits, "new" or "gone".
	At Place
	// Trial is set for a pin whose place has a new or changed value.
	Trial *PinTrial
	// With holds further flags, if the difference is that of a [checker.Variation].
	With string
	// Cell has the parts of Want and Got, if both are outcomes of a table's cell.
	Cell CellChange
}

// A PinTrial says how a check would end if it read a value that its pins keep out.
type PinTrial struct {
	Check *Compared // the worst of those that would read it; nil if none can
	// Obstacle says why --update-pins=read cannot make a check read it, or is empty.
	Obstacle string
}

// Fails reports whether a gate would not pass with the value, or cannot tell. t may be nil.
func (t *PinTrial) Fails() bool {
	return t != nil && (t.Check == nil || t.Check.Failed() || t.Check.Open())
}

// Verdict returns that of the check in lower case, or "" if it has none. t may be nil.
func (t *PinTrial) Verdict() string {
	if t == nil || t.Check == nil {
		return ""
	}
	return t.Check.Verdict()
}

// String returns a clause with the verdict, or the reason why there is none.
func (t *PinTrial) String() string {
	switch {
	case t.Check == nil:
		return "it cannot be checked: " + t.Obstacle
	case t.Check.Report == nil:
		return "it cannot be checked: " + t.Check.Skipped
	}
	return "with it the check is " + strings.ToUpper(t.Verdict())
}

// CanBeRead reports whether --update-pins=read makes a check read the place: it is new, or has changed to a value that fails.
func (d Difference) CanBeRead() bool {
	return d.Trial != nil && d.Trial.Obstacle == "" && (d.Got == PinNew || d.Trial.Fails())
}

// A CellChange says how the outcome of a cell differs from its baseline.
type CellChange struct {
	// WasHarm and NowHarm are the violated properties, for an outcome that is a plain UNSAFE.
	WasHarm, NowHarm string
	// Clause follows the new outcome, and says what else has changed. It begins with a space, or is empty.
	Clause string
	// SameOutcome says that only Clause has changed.
	SameOutcome bool
}

// String describes the difference in one line.
func (d Difference) String() string {
	what, want, got := d.Kind, d.Want, d.Got
	switch d.Kind {
	case "missing":
		return "the baseline has no such check"
	case "pin":
		return d.pinText()
	case "cell":
		return "was " + want + ", now " + got
	case "rules":
		return fmt.Sprintf("rule %s is %s, the baseline has it %s", d.Name, got, want)
	case "property":
		what = d.Name
	case "trace":
		what = "shortest trace of " + d.Name
	case "verdict":
		want, got = strings.ToUpper(want), strings.ToUpper(got)
	}
	if d.From == "suite" {
		return fmt.Sprintf("%s: %s, expected %s", what, got, want)
	}
	return fmt.Sprintf("%s: %s, in the baseline %s", what, got, want)
}

// What a pin can find in place of its value.
const (
	PinNew  = "new"
	PinGone = "gone"
)

func (d Difference) pinText() string {
	text := fmt.Sprintf("%s is pinned as %q, but is now %q", d.Name, d.Want, d.Got)
	if d.Got == PinNew || d.Got == PinGone {
		text = d.Name + " is " + d.Got
	}
	switch {
	case d.Trial != nil:
		text += ", and " + d.Trial.String()
	case strings.HasSuffix(d.Name, KustomizePlace):
		text += ", so a patch that the check reads may no longer apply"
	}
	return text
}

// Unabridged returns the check with its full report. It does not change c, so
// the memory is released once the caller is done.
func (c *Compared) Unabridged() *Compared {
	if c.Restore == nil {
		return c
	}
	full := *c
	full.Report, full.Restore = c.Restore(), nil
	return &full
}

// Failed reports whether any difference is an error.
func (c *Compared) Failed() bool {
	return slices.ContainsFunc(c.Differences, func(d Difference) bool { return d.Severity == Error })
}

// Verdict returns the verdict in lower case, or "" if the check was skipped.
func (c *Compared) Verdict() string {
	if c.Report == nil {
		return ""
	}
	return c.Report.Result.Verdict.String()
}

// Qualifier returns what qualifies the check's SAFE verdict, if anything.
func (c *Compared) Qualifier() Qualifier {
	if c.Report == nil {
		return Qualifier{}
	}
	return c.Report.Qualifier
}

// Rejected returns the caveats because of which a SAFE verdict is not accepted.
func (c *Compared) Rejected() CaveatList {
	if c.Report == nil || c.searchedVerdict() != checker.Safe {
		return nil
	}
	return c.Caveats.Rejected(c.FailOn)
}

// Open reports whether the check left undecided something that the suite expects
// it to decide.
func (c *Compared) Open() bool { return c.Untested != "" || Judge(c).Open() }

// Judge records what the function [Judge] says of the check's expectations.
func (c *Compared) Judge() {
	j := Judge(c)
	c.Wanted.Properties = j.Properties
	c.Differences = append(c.Differences, j.Differences...)
	c.Untested = cmp.Or(c.Untested, j.Untested)
}

// Tally counts the checks of a comparison by outcome.
type Tally struct {
	Checks   int `json:"checks"`
	Differ   int `json:"differ"`  // with an error
	Changed  int `json:"changed"` // with warnings only
	Open     int `json:"open"`    // unexpectedly undecided, without an error
	Skipped  int `json:"skipped"` // those of Open that have no result
	Expected int `json:"as_expected"`
}

// Tally counts the checks by outcome.
func (c *Comparison) Tally() Tally {
	t := Tally{Checks: len(c.Checks)}
	for i := range c.Checks {
		switch k := &c.Checks[i]; {
		case k.Failed():
			t.Differ++
		case k.Open():
			t.Open++
			if k.Report == nil {
				t.Skipped++
			}
		case len(k.Differences) > 0:
			t.Changed++
		default:
			t.Expected++
		}
	}
	return t
}

// Expecting returns the number of checks of which something is expected.
func (c *Comparison) Expecting() (count int) {
	for _, check := range c.Checks {
		if check.Wanted.expectsSomething() {
			count++
		}
	}
	return count
}
