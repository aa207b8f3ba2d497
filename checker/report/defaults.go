package report

import (
	"slices"
	"strings"

	"lockcheck/checker/report/phrase"
)

// A Default is a duration that a verdict rests on, although nobody gave it.
type Default struct {
	Flag, Value string
	// Text says what the value means, without the flag. For a zero it names what is absent, and follows "no".
	// It is empty if only the flag and the value can say that.
	Text    string
	IsZero  bool
	IsLease bool
}

// IsAbsence reports whether the default can stand in a list that follows "no".
func (d Default) IsAbsence() bool { return d.IsZero && d.Text != "" }

// String returns the meaning with the flag that changes it.
func (d Default) String() string {
	if d.Text == "" {
		return "--" + d.Flag + " " + d.Value
	}
	return d.Text + " (--" + d.Flag + ")"
}

// Defaults are those of one check, or of several. Each flag identifies one.
type Defaults []Default

// Without returns a copy that lacks some of the defaults.
func (all Defaults) Without(isLeftOut func(Default) bool) Defaults {
	return slices.DeleteFunc(slices.Clone(all), isLeftOut)
}

// String lists the examples, and then all zeros in one clause: "no clock drift (--drift) or latency (--travel)".
func (all Defaults) String() string {
	var clauses, absent []string
	for _, d := range all {
		if d.IsAbsence() {
			absent = append(absent, d.String())
		} else {
			clauses = append(clauses, d.String())
		}
	}
	if absent != nil {
		clauses = append(clauses, "no "+phrase.Or(absent))
	}
	return strings.Join(clauses, "; ")
}
