package specs

import (
	_ "embed" // for uncovered.yaml
	"slices"
	"sync"
)

// Uncovered is a feature of a product that its model does not cover, and the names that show it in
// a program. Like those of [Call.SetBy], they count anywhere in a file.
type Uncovered struct {
	Entries []string `yaml:"-"` // the products
	Source  string   `yaml:"-"` // the library's code that shows these facts

	Names []string `yaml:"names"`
	// Beside is for a name that other libraries have too. The file must also have one of these.
	Beside []string `yaml:"beside"`
	Does   string   `yaml:"does"` // completes a sentence that begins with the name
	// OfServer marks a setting that no other software has, so that it counts at the end of any key.
	OfServer bool `yaml:"of-server"`

	Affects Guarantee `yaml:"affects"` // it is a doubt only in a check of this; empty for any
	Faults  []string  `yaml:"faults"`  // and only in a check with one of these; empty for any
	// Defaults lists the values with which it changes nothing.
	Defaults []string `yaml:"defaults"`

	// Flag is the one that models the feature: with Value, or else with the program's own value.
	Flag   string `yaml:"flag"`
	Value  string `yaml:"value"`
	Advice string `yaml:"advice"` // what to do if there is no Flag, as a clause
}

// A Guarantee is what a check can say about a lock.
type Guarantee string

// The guarantees.
const (
	Safety       Guarantee = "safety"   // it protects the data, and has one holder
	Recovery     Guarantee = "recovery" // it never gets stuck
	TakeoverTime Guarantee = "takeover" // a waiter gets a dead holder's lock in time
	Expiry       Guarantee = "expiry"   // a waiter gets it at all
)

//go:embed uncovered.yaml
var uncoveredText string

var allUncovered = sync.OnceValue(func() (all []*Uncovered) {
	var lists []struct {
		Entries   []string
		Source    string
		Uncovered []*Uncovered
	}
	if err := strict(uncoveredText).Decode(&lists); err != nil {
		panic(yamlError("uncovered.yaml", err)) // embedded, so any test finds this
	}
	for _, list := range lists {
		for _, feature := range list.Uncovered {
			feature.Entries, feature.Source = list.Entries, list.Source
			all = append(all, feature)
		}
	}
	return all
})

// AllUncovered returns the uncovered features of all products. The caller must not modify them.
func AllUncovered() []*Uncovered { return allUncovered() }

// IsOf reports whether the feature is one of the product with that name.
func (u *Uncovered) IsOf(entry string) bool { return slices.Contains(u.Entries, entry) }
