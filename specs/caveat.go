package specs

import (
	"slices"
	"strings"
	"time"
)

// Caveat is something that a SAFE verdict rests on and that its reader would not expect.
type Caveat struct {
	Kind string `yaml:"kind"` // assumed, precondition, restricted, untested or ignored
	// Assumes, if set, completes "SAFE assumes that ...". A catalogue's text then holds only
	// further sentences, which loading moves to More.
	Assumes string `yaml:"assumes"`
	More    string `yaml:"-"`
	Text    string `yaml:"text"` // whole sentences
	Brief   string `yaml:"-"`    // the same as a clause after the label "Assumes", or empty
	// Fix follows Text, and says what to give. It makes the caveat a warning, which every format shows.
	Fix string `yaml:"fix"`
	// NamesToken marks one that says where the fencing token comes from. Such a caveat replaces
	// such a condition, so that a product's token takes the place of its protocol's.
	NamesToken bool `yaml:"names-token"`
	// IsRestriction marks a condition that says the same as the Restriction of an entry, if that has one.
	IsRestriction bool `yaml:"is-restriction"`
	// NotFor lists the products that do not inherit it, because they are known to meet it.
	NotFor []string `yaml:"not-for"`

	// The remaining fields limit it to some checks. An empty one imposes no limit.
	Faults     []string          `yaml:"faults"`     // one of these kinds is enabled
	Properties []string          `yaml:"properties"` // one of these is checked
	When       map[string]string `yaml:"when"`       // the parameters have all these values; "a|b" is either
	Unless     map[string]string `yaml:"unless"`     // the parameters do not have all these values
	Timed      bool              `yaml:"timed"`      // the check uses durations

	// UnlessFault limits it to checks without this kind of fault.
	UnlessFault string `yaml:"unless-fault"`

	// Below limits it to timed checks in which these durations are shorter. [Entry.CaveatsFor] omits such a caveat.
	Below map[string]time.Duration `yaml:"below"`
	// Given limits such a caveat, or a condition, to the checks that give, or do not give, these flags.
	Given map[string]bool `yaml:"given"`

	// Selected limits it to requests that name this property. [Entry.CaveatsFor] ignores that.
	Selected string `yaml:"selected"`
}

// completeText makes the text of a loaded caveat begin with its assumption.
func (c *Caveat) completeText() {
	if c.Assumes != "" {
		c.More, c.Text = c.Text, strings.TrimSpace("SAFE assumes that "+c.Assumes+". "+c.Text)
	}
}

// CaveatsFor returns the entry's caveats that apply to a check. params must hold the
// value of every parameter that the entry does not set, the spec's defaults included.
func (e Entry) CaveatsFor(params map[string]string, faults, properties []string, timed bool) []Caveat {
	return applyingTo(e.Caveats, overlay(e.Params, params), faults, properties, timed)
}

// ConditionsFor is [Entry.CaveatsFor] for the entry's Conditions.
func (e Entry) ConditionsFor(params map[string]string, faults, properties []string, timed bool) []Caveat {
	return applyingTo(e.Conditions, overlay(e.Params, params), faults, properties, timed)
}

func applyingTo(all []Caveat, params map[string]string, faults, properties []string, timed bool) []Caveat {
	var applying []Caveat
	for _, c := range all {
		fitsCheck := (timed || !c.Timed) && emptyOrShares(c.Faults, faults) && emptyOrShares(c.Properties, properties)
		isExempt := len(c.Unless) > 0 && hasAll(params, c.Unless) || slices.Contains(faults, c.UnlessFault)
		if c.Below == nil && fitsCheck && hasAll(params, c.When) && !isExempt {
			applying = append(applying, c)
		}
	}
	return applying
}

func emptyOrShares(wanted, present []string) bool {
	return len(wanted) == 0 || slices.ContainsFunc(wanted, func(name string) bool { return slices.Contains(present, name) })
}

func hasAll(params, wanted map[string]string) bool {
	for flag, value := range wanted {
		if !slices.Contains(strings.Split(value, "|"), params[flag]) {
			return false
		}
	}
	return true
}

// A Contrast says what some faults need in order to lose data, where a bare UNSAFE would be unfair to the lock.
type Contrast struct {
	Faults []string `yaml:"faults"`  // the check has no other kinds
	Text   string   `yaml:"only-if"` // a clause
}
