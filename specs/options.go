package specs

import (
	_ "embed" // for options.yaml
	"slices"
	"sync"
)

// Option is a setting under the name that a product gives it.
type Option struct {
	Name string   `yaml:"name"`
	Also []string `yaml:"also"` // other names for it
	// Argument is the product's own name for it, if Name differs so that it can be a flag.
	Argument string `yaml:"argument"`

	Flag string            `yaml:"flag"` // the duration that it sets, if any
	Unit string            `yaml:"unit"` // of a bare number; empty if the product has none
	Sets map[string]string `yaml:"sets"` // flags that go with the duration, unless they are given
	// Values maps special values, in lower case, to the flags that they set. Without
	// Flag, they are the only values.
	Values map[string]map[string]string `yaml:"values"`
	Note   string                       `yaml:"note"` // shown with its value
	// Multiples is like Sets, for flags that are so many times the option's value.
	Multiples map[string]int `yaml:"multiples"`
	// Untested maps a value that the model does not cover to the sentence that says so.
	Untested map[string]string `yaml:"untested"`
	// Loop marks an option that only the outage and the failover depend on. Its value is a
	// duration, unless it has Values, is a Count, or may be Anything, such as a function.
	Loop     bool `yaml:"loop"`
	Count    bool `yaml:"count"`
	Anything bool `yaml:"anything"`
	// Lenient marks an option that never makes a file an error, because most checks do not need
	// it. If a file's value is unclear, a Loop option is "unknown", and another keeps its default.
	// OnlyUnder then lists words of which its key needs one, unless it is beside another option.
	Lenient bool `yaml:"lenient"`
	// FlagOnly marks a Lenient option that no file is searched for.
	FlagOnly bool `yaml:"flag-only"`
	// BySection says that a file can also choose one of Values by having a section of that name.
	BySection bool `yaml:"by-section"`
	// Counts says where a file lists the things that the option counts. Such an option is a
	// Count, and its Flag is one Unit for each.
	Counts *CountedList `yaml:"counts"`
	// LimitedBy names the option that caps this one, and so must rise with it.
	LimitedBy string `yaml:"limited-by"`

	// PerJob marks an option that each job has a value of, which overrides a default.
	PerJob *PerJob `yaml:"per-job"`
	// Shared names what has the option for all locks, such as a server. A part of a file that lacks it gets
	// that value, and not the default.
	Shared string `yaml:"shared"`
	// Structure lists the product's own sections, which divide one configuration and not several locks.
	Structure []string `yaml:"-"`

	// Generic marks a name that other software uses too. In a file it counts only at the
	// top level, beside another option, or below a key that mentions a lock or one of Sections.
	Generic  bool     `yaml:"generic"`
	Sections []string `yaml:"-"`
	// Beside lists other keys of the product, beside or below which a generic name counts too.
	// It is for a name that is nearly always the product's: where it does not count, a caveat says so.
	Beside []string `yaml:"beside"`
	// OnlyUnder replaces those places: the name counts only just below a key with one of these words.
	OnlyUnder []string `yaml:"only-under"`
	// Unset is the caveat for files that do not set the option, which is usually set in code.
	Unset string `yaml:"unset"`
	// NotAfter lists words that, before the name in a file, make it another setting.
	// In the form word.name, that holds for only one of the names.
	NotAfter []string `yaml:"not-after"`
}

// PerJob says how a file tells the default of all jobs from the value of one.
type PerJob struct {
	Defaults []string `yaml:"defaults"` // words in the key of a default, or in the keys above it
}

// Names returns all names of the option, the main one first.
func (o Option) Names() []string { return slices.Concat([]string{o.Name}, o.Also) }

//go:embed options.yaml
var optionsText string

// A Program is a widely used one that has other defaults than its library. They may apply to a lock
// whose file has one of the Names.
type Program struct {
	Names    []string
	Defaults map[string]string // by flag
}

// Programs returns those that use the product. The caller must not modify them.
func (e Entry) Programs() []Program { return optionsByEntry()[e.Name].Programs }

// An optionGroup holds the settings of some products.
type optionGroup struct {
	Entries, Sections, Structure []string
	Options                      []Option
	Programs                     []Program
	Watchdog                     *Watchdog
}

var optionsByEntry = sync.OnceValue(func() map[string]optionGroup {
	var groups []optionGroup
	if err := strict(optionsText).Decode(&groups); err != nil {
		panic(yamlError("options.yaml", err)) // embedded, so any test finds this
	}
	all := map[string]optionGroup{}
	for _, g := range groups {
		for i := range g.Options {
			g.Options[i].Sections, g.Options[i].Structure = g.Sections, g.Structure
		}
		for _, name := range g.Entries {
			all[name] = g
		}
	}
	return all
})

// Options returns the product's own options. The caller must not modify them.
func (e Entry) Options() []Option { return optionsByEntry()[e.Name].Options }

// A CountedList is a list in a deployed file, such as Patroni's etcd3.hosts.
type CountedList struct {
	Under   []string `yaml:"under"`   // the sections that can have it
	List    string   `yaml:"list"`    // its key
	Instead []string `yaml:"instead"` // keys that take its place, and give no count
}
