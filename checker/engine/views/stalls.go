package views

import (
	"errors"
	"fmt"
	"slices"

	"lockcheck/checker/engine/crosscheck"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// A proof without stalls runs on the views of projected states. README.md has the argument,
// which needs one projection for all sizes that keeps the named clients.

var errStalls = &Unsupported{What: "a model without stalls that every number of clients can forget"}

// ErrNotSimulated means that a program without stalls lacks a step or a failure of the model, which is a bug.
var ErrNotSimulated = errors.New("the proof's model differs from the real one")

// coarsen derives a program without stalls, or returns nil. That of the reference size chooses what to
// forget, and all others must forget the same. c must be locked.
func (c *Cache) coarsen(key programKey, properties []string) (*vm.Program, error) {
	source := key
	source.form = defined
	whole, err := c.program(source, properties)
	if err != nil {
		return nil, err
	}

	referenceKey := programKey{clients: referenceClients, pins: key.pins, form: coarse}
	if key == referenceKey {
		return whole.Coarsen(c.trees[key.clients].readByProver(whole.Tree)), nil
	}
	reference, err := c.program(referenceKey, properties)
	if err != nil {
		return nil, err
	}
	return whole.CoarsenLike(reference), nil
}

// readByProver returns the variables that a proof needs even if no rule reads them. Those that name a client
// decide which clients a view has. The pins are the variables that compiled has beyond those of the tree.
func (t *sizedTree) readByProver(compiled *syntax.Model) []*syntax.VarDecl {
	kept := slices.Clone(compiled.Vars[len(t.model.Vars):])
	for _, v := range t.model.Vars {
		if contains(v.Type, func(part *syntax.Type) bool { return part == t.client }) {
			kept = append(kept, v)
		}
	}
	return kept
}

// simulatedStates is how many states of random runs test each program without stalls.
const simulatedStates = 300

// checkSimulation tests that a program without stalls has the steps of the one that it is derived from.
// It returns the latter, with the same rules.
func (p *prover) checkSimulation(c *compiled) (*vm.Program, error) {
	source := c.source
	source.form = defined
	whole, err := p.program(source)
	if err != nil {
		return nil, err
	}
	whole = whole.RestrictTo(c.initial.Tree)

	var invariants []string
	for _, q := range whole.Properties() {
		invariants = append(invariants, q.Name)
	}
	err = crosscheck.Simulates(c.initial, whole, invariants, simulatedStates)
	if errors.Is(err, crosscheck.ErrInvalidModel) { // the exact proof reports it
		return nil, &Unsupported{What: "a token that is issued below a live one"}
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrNotSimulated, err)
	}
	return whole, nil
}
