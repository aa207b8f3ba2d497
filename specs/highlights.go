package specs

import (
	_ "embed" // for highlights.yaml
	"sync"
)

// A Highlight marks the step that sets a variant of a protocol apart, so that a shortened
// counterexample keeps it.
type Highlight struct {
	When  map[string]string `yaml:"when"`  // the variant's parameters, by flag
	Rules []string          `yaml:"rules"` // the last step of one of these is kept
	// IfHarmful is for a rule that every run takes. Only a step counts that violates the property, takes
	// the lock from another client, or lets a client act without it.
	IfHarmful bool `yaml:"if-harmful"`
	// Remark says what the variant does differently, unless the step's sentence does. It must be true
	// in every run. {flag} stands for the value of a duration.
	Remark string `yaml:"remark"`
}

//go:embed highlights.yaml
var highlightsText string

var highlightsBySpec = sync.OnceValue(func() (all map[string][]Highlight) {
	if err := strict(highlightsText).Decode(&all); err != nil {
		panic(yamlError("highlights.yaml", err)) // embedded, so any test finds this
	}
	return all
})

// Highlights returns those of the entry's spec. The caller must not modify them.
func (e Entry) Highlights() []Highlight { return highlightsBySpec()[e.Spec] }
