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
	// Stuck says that it has the rules of a timed check without their delays, and looks for a stuck lock.
	Stuck bool `json:",omitempty"`
}
