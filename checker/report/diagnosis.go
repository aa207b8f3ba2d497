package report

// Diagnosis traces a failed check to the settings in its config files, and says how to
// change them so that it passes.
type Diagnosis struct {
	// Problems has one entry for each requirement that is missed, or else the error that
	// makes the check invalid.
	Problems []Problem

	// Unset holds the flags of the options that no file sets, if the product rejects a value only beside
	// a default. A program may derive them from that value, and Edits would then do harm.
	Unset []string

	// Edits make the check pass if all of them are applied. They also keep or make SAFE the
	// other checks that read the same settings.
	Edits []Edit
	// Headroom says that the check has a pause, delay, work time or outage, so that Edits
	// have to meet it with [HeadroomPercent] to spare.
	Headroom bool
	// Costs holds the figures that Edits make worse. Before is empty if the check was invalid.
	Costs   []FigureChange
	Caution string // what Edits do not cover, as a clause, or empty

	// Obstacle says why there are no Edits, as a clause. It is empty if none were sought,
	// because the files cannot be read. Hint may say in sentences what would help.
	Obstacle, Hint string
}

// ProblemKind says what a check misses.
type ProblemKind string

// The kinds. Those of a requirement are named after its flag.
const (
	ProblemPause    ProblemKind = "pause"
	ProblemDelay    ProblemKind = "delay"
	ProblemWork     ProblemKind = "work"
	ProblemFaults   ProblemKind = "faults" // the lock is unsafe however short a pause, a delay or the work is
	ProblemOutage   ProblemKind = "outage"
	ProblemFailover ProblemKind = "max-failover"
	ProblemRejected ProblemKind = "rejected" // the product does not accept the value
	ProblemInvalid  ProblemKind = "invalid"  // the files cannot be read or checked
)

// Problem is one reason why a check fails.
type Problem struct {
	Kind ProblemKind
	// Setting is the option at fault. It has no Name if none is.
	Setting Setting
	// Property decides an outage or a failover time. It is empty for the other kinds.
	Property string

	// Limit is the shortest pause, delay, work time or outage that breaks the lock, or the
	// longest failover. It is empty if that is unknown.
	Limit string
	// Condition continues a sentence about Limit: "if calls fail". It may be empty.
	Condition string
	Required  string   // by the check; for ProblemFaults, its fault kinds
	By        *Setting // that gives Required, if a config file does

	Reason string // why the value is rejected or the check invalid, as a clause
	// Involved holds the other values in the files on which the problem depends. The one that has
	// just changed may be among them.
	Involved []Setting
	Choices  [][]string // see [SourceError]
}

// Invalid reports whether the check could not run, so that the problem is an error in the settings
// and not a missed requirement.
func (p Problem) Invalid() bool { return p.Kind == ProblemRejected || p.Kind == ProblemInvalid }

// Setting is an option of a product, and the place that gives it its value.
type Setting struct {
	Name string // as it is written there
	Text string // likewise; empty if the value is invalid, since it may be a secret
	From SettingOrigin
	// At is where Text stands. For a default it is the place of Beside or, in a Problem, of
	// another option that has to change. It may be unknown.
	At Place
	// Beside is the option next to which one with its default belongs. It is empty if the
	// files have no place for it.
	Beside string
}

// SettingOrigin says what gives an option its value.
type SettingOrigin string

// The origins.
const (
	FromFile    SettingOrigin = "file"
	FromRequest SettingOrigin = "request" // a flag or the suite, which override the files
	FromDefault SettingOrigin = "default"
)

// Edit gives an option another value.
type Edit struct {
	Setting
	To string
	// Verbatim says that To is in the file's notation, and replaces Text at its place. Otherwise
	// it is a value as the option's flag takes it.
	Verbatim bool
	Note     string // what else the change needs or costs, as a clause, or empty
	// Keep is set if the old value comes from a constant, variable or anchor that other things may
	// use. It says as an imperative clause how they keep that value. Text is then the reference.
	Keep string
}
