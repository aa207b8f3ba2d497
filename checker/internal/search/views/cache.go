package views

import (
	"fmt"
	"slices"
	"sync"

	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// A Cache holds the trees and programs of problems that differ only in [Problem.Off] and their limits.
// Type-checking and compiling cost more than most proofs under one fault. The zero value is empty, and
// it is safe for concurrent use.
type Cache struct {
	mu       sync.Mutex // also guards Load, and every compilation of the trees
	trees    map[int]*sizedTree
	programs map[programKey]*vm.Program
}

// A sizedTree is the model for one number of clients, after [trapFlags].
type sizedTree struct {
	model  *syntax.Model
	client *syntax.Type
	traps  map[syntax.Pos]string
	leaves []leaf
}

type programKey struct {
	clients int
	pins    bool // see addPins
	room    int  // how often it was widened for more tokens
}

// tree returns the model for a number of clients, which the caller must not change.
func (p Problem) tree(clients int) (*sizedTree, error) {
	c := p.Cache
	c.mu.Lock()
	defer c.mu.Unlock()
	if t := c.trees[clients]; t != nil {
		return t, nil
	}

	m, client, err := p.Load(clients)
	if err != nil {
		return nil, err
	}
	t := &sizedTree{model: m, client: client, traps: trapFlags(m, p.Properties)}
	_, t.leaves = layOut(m, client)
	if c.trees == nil {
		c.trees = map[int]*sizedTree{}
		c.programs = map[programKey]*vm.Program{}
	}
	c.trees[clients] = t
	return t, nil
}

// program compiles a tree that is loaded already.
func (p Problem) program(key programKey) (*vm.Program, error) {
	c := p.Cache
	c.mu.Lock()
	defer c.mu.Unlock()
	if program := c.programs[key]; program != nil {
		return program, nil
	}

	m := new(*c.trees[key.clients].model)
	if key.pins {
		addPins(m)
	}
	program, err := vm.Compile(m, vm.Options{Open: true, Symmetry: vm.Off, Properties: p.Properties})
	if err != nil {
		return nil, &Unsupported{What: fmt.Sprintf("this model with %d clients: %v", key.clients, err)}
	}
	c.programs[key] = program
	return program, nil
}

// roomier returns a copy of a cached program with room for more tokens, and its key.
func (c *Cache) roomier(key programKey) (*vm.Program, programKey) {
	c.mu.Lock()
	defer c.mu.Unlock()
	narrow := c.programs[key]
	key.room++
	if c.programs[key] == nil {
		c.programs[key] = narrow.WithRoom().(*vm.Program)
	}
	return c.programs[key], key
}

// withRulesOff returns a shallow copy of m in which further rules are off. off may be nil.
func withRulesOff(m *syntax.Model, off func(*syntax.Rule) bool) *syntax.Model {
	m = new(*m)
	m.Rules = slices.Clone(m.Rules)
	for i, r := range m.Rules {
		if off != nil && off(r) {
			m.Rules[i] = new(*r)
			m.Rules[i].Off = true
		}
	}
	return m
}
