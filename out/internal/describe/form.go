package describe

import (
	"cmp"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
)

// A form says how much of a result is wanted. The brief one has what the user must know or do: every condition,
// but only its gist, and nothing that merely describes the search. The long one loses nothing.
type form bool

const (
	long  form = false
	brief form = true
)

// clause returns a condition without its advice.
func (f form) clause(c report.Condition) string {
	if f == brief {
		return cmp.Or(c.Gist, c.Text)
	}
	return c.Text
}

// leftOut returns the text under the label "Left out" for some faults, or "" for none.
func (f form) leftOut(faults []string) string {
	if f == brief || faults == nil {
		return phrase.And(faults)
	}
	return "not checked: " + phrase.And(faults)
}

// statement returns a condition with its advice.
func (f form) statement(c report.Condition) string {
	c.Text = f.clause(c)
	return c.String()
}

// inTable is [form.statement] for a table, whose brief form leaves the advice to the long one. That on a
// server's version stays: the version exempts only the server, and the advice names the client's fault that was left out.
func (f form) inTable(c report.Condition) string {
	if f == brief && !c.NamesVersion {
		return f.clause(c)
	}
	return f.statement(c)
}

// noHarm begins the meaning of SAFE in a legend.
func (f form) noHarm() string {
	if f == brief {
		return "no harm in the model"
	}
	return "in the model, no order of events does harm"
}
