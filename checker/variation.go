package checker

// A Variation is a check that differs from the user's in a value that the user left at its default, and
// that has a violation which this default hides. Package plan makes it again to show that run.
type Variation struct {
	Flags string // what it changes, as the user would type it: "--clients 3"
	Keep  string // the flags that state the default: "--clients 2"

	Params     map[string]string `json:",omitempty"`
	Durations  map[string]string `json:",omitempty"`
	Faults     string            `json:",omitempty"`
	Properties []string          `json:",omitempty"`
	// Timed says that it is timed, and has no fault but Faults.
	Timed bool `json:",omitempty"`
	// Untimed says that it drops the durations which an untimed request gives.
	Untimed bool `json:",omitempty"`
	// Stuck says that it looks for a stuck lock behind a timed check, without the delays.
	Stuck bool `json:",omitempty"`
	// TimedRules says that it does so with the rules of the timed check, where those differ.
	TimedRules bool `json:",omitempty"`
}

// A Shortfall says how far a search behind a default got, if it ran out of its budget, or if
// its shortest violation is none of the check.
type Shortfall struct {
	With string // what it tried: "3 clients"
	// Clear has the smaller sets of faults under which it was complete, such as "none" and "pause".
	Clear []string `json:",omitempty"`
	// EachAlone says that Clear has each of the check's faults.
	EachAlone bool `json:",omitempty"`
	// Error is the run-time error of the model that has ended some of its runs, or is empty.
	Error string `json:",omitempty"`
}
