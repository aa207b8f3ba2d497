package plan

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan/subject"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Change says how a derived check differs. Zero fields change nothing.
type Change struct {
	Task string // names it in progress reports

	Faults    string            // as --faults takes them
	Durations map[string]string // by flag
	Params    map[string]string // by flag, over those of the request and its variant
	Force     bool              // Params may contradict the catalogue entry
	Options   map[string]string // in the product's own names and units

	// Loop names a file of specs.Loops to check instead, in time. Of the rest only Faults,
	// Properties and Durations count, which may hold its parameters too.
	Loop string

	// Probe says that no trace of the check is shown, so its model may have unused variables.
	Probe bool
	// Advisory skips the cross-check, which costs more than a small search. It is for checks
	// whose outcome is only advice beside a verdict of the same model.
	Advisory bool
	// OnlyHarms says that the caller reports a violation, and promises nothing if there is none. So an
	// untimed check drops the durations that its own search ignores, and no timed check follows it.
	OnlyHarms bool

	Timed   bool // use the durations, with no fault but Faults
	Untimed bool // ignore them, likewise
	// TimedRules gives an untimed check the rules of a timed one, by making its `--! timing` constant true.
	TimedRules bool
	Safety     bool     // neither a proof nor fairness
	Properties []string // instead of the request's properties and invariants
	Cover      string   // search for this cover instead

	// Extend changes the model before the request is applied, and Edit after that.
	Extend func(*syntax.Model) error
	Edit   func(*syntax.Model, *murphi.Settings) error
}

// WithFaults returns the change to exactly these faults. The sizes that flags such as --pause
// give are kept, but not their faults.
func WithFaults(c *subject.Config, list string) Change { return Change{}.Under(c, list) }

// Under returns the change together with [WithFaults].
func (change Change) Under(c *subject.Config, list string) Change {
	change.Faults = list
	change.Timed = c.Request.Timed && !change.Untimed
	change.Durations = subject.Merged(change.Durations, nil)
	for _, f := range c.SingleFaults() {
		for _, flag := range subject.SizeFlags(c.Model, f.Kind) {
			change.Durations[flag] = f.Length
		}
	}
	return change
}

// ChangeOf returns the change that gives a variation.
func ChangeOf(v *checker.Variation) Change {
	return Change{
		Task: v.Flags, Safety: true, Advisory: true,
		Params: v.Params, Durations: v.Durations, Faults: v.Faults, Properties: v.Properties,
		Timed: v.Timed, OnlyHarms: v.Untimed, Untimed: v.Stuck, TimedRules: v.TimedRules,
	}
}

// Hidden returns the result of a variation with only one of its violations, as [checker.Result.Varied] describes it.
func Hidden(res *checker.Result, property string, v checker.Variation) *checker.Result {
	hidden := new(*res)
	hidden.Varied = &v
	hidden.Properties = slices.DeleteFunc(slices.Clone(res.Properties), func(q checker.PropertyResult) bool { return q.Name != property })
	return hidden
}
