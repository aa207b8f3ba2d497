package specs

import (
	"slices"
	"strings"
)

// Arguments lists all that a [Call] can pass, so that anything else is a doubt. A listed argument is
// harmless, unless it is the lease, has one of the Effects, or has the name of an [Uncovered] feature.
type Arguments struct {
	// Parameters holds their names in order. Those after [ByNameOnly] have no position. In a command
	// whose key is [KeyArgument.After] a word, everything up to the value is a parameter.
	Parameters []string `yaml:"parameters"`
	// Overloads take the place of Parameters in a call with exactly that many arguments.
	Overloads [][]string `yaml:"overloads"`
	// Options have no position. Each is a keyword, the key of an object, a word or an option function.
	Options []string `yaml:"options"`
	// AcquiredBy holds the parameters of the methods that acquire the lock object that the call returns.
	AcquiredBy map[string][]string `yaml:"acquired-by"`

	Effects map[string]Effect `yaml:"effects"` // by the argument's name
}

// ByNameOnly ends the positions in a list of parameters, as it does in Python.
const ByNameOnly = "*"

// An Effect says why an argument is not harmless.
type Effect struct {
	// HoldsOptions marks a parameter whose value is an object of [Arguments.Options].
	HoldsOptions bool `yaml:"holds-options"`

	// Option is the product's [Option.Lenient] option that the argument sets, with a bare number in Unit.
	Option string `yaml:"option"`
	Unit   string `yaml:"unit"`

	// Doubt is what the model leaves out. If it has a Value, that is the worst that the argument can mean, so
	// it is a doubt only in a check that fails with it. Unless lists the arguments that make it harmless.
	Doubt  *Uncovered `yaml:"doubt"`
	Unless []string   `yaml:"unless"`
	// MustDiffer says that with a constant, a second client acquires at once.
	MustDiffer bool `yaml:"must-differ"`
}

// ParametersFor returns the parameters of a call with n arguments.
func (a *Arguments) ParametersFor(n int) []string {
	if i := slices.IndexFunc(a.Overloads, func(names []string) bool { return len(names) == n }); i >= 0 {
		return a.Overloads[i]
	}
	return a.Parameters
}

// EffectOf returns the effect of an argument, whose name may be in any case, as a word of Redis may.
func (a *Arguments) EffectOf(name string) Effect {
	for known, effect := range a.Effects {
		if strings.EqualFold(known, name) {
			return effect
		}
	}
	return Effect{}
}

// A ValueType is a way to write a lease.
type ValueType string

// The types.
const (
	Number   ValueType = "number"   // 30
	Digits   ValueType = "digits"   // "30"
	Text     ValueType = "text"     // "30s"
	Duration ValueType = "duration" // 30.seconds, or 30 * time.Second
)
