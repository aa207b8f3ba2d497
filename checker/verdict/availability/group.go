// Package availability finds the outage that a lock's holder survives and the time that a
// takeover needs. It checks the small models in specs/loop, whose timers are exact. Those of
// the safety specs may fire early. A lock without such a model declares its latest takeover.
package availability

import (
	"bytes"
	"io/fs"
	"maps"
	"slices"
	"sync"
	"time"

	"go.yaml.in/yaml/v3"

	"lockcheck/specs"
)

// A group is the catalogue entries that share the models of their loops: the holder's renewals, and
// a waiter's retries.
type group struct {
	Entries []string
	Source  string // where the facts about the loops come from
	// Options holds the defaults of the options that only the loops use: durations and counts.
	Options map[string]string
	// Least holds, by flag or option, the values below which the product behaves differently.
	Least map[string]time.Duration
	// Only holds further options, with the one value that is modelled. Any other that is set is not.
	Only map[string]string
	// OutageOnly lists the options that matter only if calls fail, which none does in a takeover.
	OutageOnly []string `yaml:"outage-only"`

	Outage, Failover loop   // the models that decide --outage and --max-failover
	RenewedBy        string `yaml:"renewed-by"` // see report.Availability
	// Setback is what a clock that steps back by STEP adds to a takeover, if that is not just STEP.
	Setback string
	Causes  []cause
	Tune    Tuning
}

// A loop configures one model. Each of its cases that applies overrides its values.
type loop struct {
	Model      string
	loopValues `yaml:",inline"`
	Cases      []struct {
		condition  `yaml:",inline"`
		loopValues `yaml:",inline"`
	}
}

type loopValues struct {
	Assumes           string
	Durations, Params map[string]string
}

// A condition holds if each parameter or option in When has its value there, and none in Unless has.
type condition struct{ When, Unless map[string]string }

// names returns the parameters and options that a condition tests.
func (c condition) names() []string {
	return slices.AppendSeq(slices.Collect(maps.Keys(c.When)), maps.Keys(c.Unless))
}

// A cause is a reason to lose the lock that is not just a short lease. Of several that apply
// to an outage, the first is shown.
type cause struct {
	Kinds     []string // of outage, or "pause"
	condition `yaml:",inline"`
	From      string // an expression for the length from which it applies; empty: any

	Option, Advice string // see report.OutageRemedy
	// Sets holds the options that a recommendation for one of the kinds turns on.
	Sets map[string]string
	// RemovedBy holds the parameters that Advice gives, if it names any.
	RemovedBy map[string]string `yaml:"removed-by"`
}

// Tuning says what a recommendation may change besides the lease. Its names are flags of the
// entry's spec, or options that only the loops use. All are optional.
type Tuning struct {
	Interval string // between renewals; it scales with the lease
	Wait     string // it only delays a takeover, so it never grows
	Deadline string // when the holder gives up; it has to outlast an outage
	// Floors holds the least values to recommend, if they are above a second.
	Floors map[string]time.Duration
	Notes  map[string]string // see report.OptionChange
	// InEffect holds, by flag, an expression for the value that the product makes of a setting.
	InEffect map[string]string `yaml:"in-effect"`
	// Cautious is the least Deadline to recommend, unless the check gives a flag. Why is its note.
	Cautious struct {
		Deadline    time.Duration
		Unless, Why string
	}
	// Instead names an option that is not modelled, and may help against an outage that no durations cover.
	Instead struct{ Option, Advice string }
	// Renewals is how many intervals between renewals a recommended lease lasts, if more than two.
	Renewals int

	// Partition says that suitable durations make the lock safe in a partition, given the
	// parameters of PartitionNeeds. PartitionCaution is for a check that has others.
	Partition        bool
	PartitionNeeds   map[string]string `yaml:"partition-needs"`
	PartitionCaution string            `yaml:"partition-caution"`
}

var groups = sync.OnceValue(func() (all []group) {
	text, _ := fs.ReadFile(specs.Loops(), "loop/products.yaml") // embedded
	d := yaml.NewDecoder(bytes.NewReader(text))
	d.KnownFields(true)
	if err := d.Decode(&all); err != nil {
		panic(err) // any test finds this
	}
	return all
})

// groupOf returns the group of a library entry, or nil if its loops are not modelled.
func groupOf(entry string) *group {
	if i := slices.IndexFunc(groups(), func(g group) bool { return slices.Contains(g.Entries, entry) }); i >= 0 {
		return &groups()[i]
	}
	return nil
}

// TuningOf returns the tuning of a library entry. It is empty for any other lock.
func TuningOf(entry string) Tuning {
	if g := groupOf(entry); g != nil {
		return g.Tune
	}
	return Tuning{}
}

// dependsOn reports whether a case of one of the loops depends on a parameter. The loop models then
// cover its values other than the default too.
func (g *group) dependsOn(flag string) bool {
	for _, c := range slices.Concat(g.Outage.Cases, g.Failover.Cases) {
		if c.When[flag] != "" || c.Unless[flag] != "" {
			return true
		}
	}
	return false
}
