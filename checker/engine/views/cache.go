package views

import (
	"fmt"
	"slices"
	"sync"

	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// A Cache holds the trees and programs of problems that differ only in [Problem.Off], [Problem.WithoutStalls]
// and their limits. Type-checking and compiling cost more than most proofs under one fault. The zero value
// is empty, and it is safe for concurrent use.
type Cache struct {
	mu       sync.Mutex // also guards Load, and every compilation of the trees
	trees    map[int]*sizedTree
	programs map[programKey]*vm.Program // nil for one that cannot forget its stalls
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
	form    form
}

// A form says how much a program knows and keeps of a state.
type form uint8

const (
	exact   form = iota // any variable may be undefined
	defined             // see [vm.Options.Defined]
	coarse              // derived from defined; see [Cache.coarsen]
)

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
	p.Cache.mu.Lock()
	defer p.Cache.mu.Unlock()
	return p.Cache.program(key, p.Properties)
}

// program is [Problem.program] for a caller that has locked c.
func (c *Cache) program(key programKey, properties []string) (*vm.Program, error) {
	program, known := c.programs[key]
	if !known {
		var err error
		program, err = c.compile(key, properties)
		if err != nil {
			return nil, err
		}
		c.programs[key] = program
	}
	if program == nil {
		return nil, errStalls
	}
	return program, nil
}

func (c *Cache) compile(key programKey, properties []string) (*vm.Program, error) {
	if key.form == coarse {
		return c.coarsen(key, properties)
	}
	if key.room > 0 {
		key.room--
		narrow, err := c.program(key, properties)
		if err != nil {
			return nil, err
		}
		return narrow.WithRoom().(*vm.Program), nil
	}

	m := new(*c.trees[key.clients].model)
	if key.pins {
		addPins(m)
	}
	program, err := vm.Compile(m, vm.Options{Open: true, Defined: key.form == defined, Symmetry: vm.Off, Properties: properties})
	if err != nil {
		return nil, &Unsupported{What: fmt.Sprintf("this model with %d clients: %v", key.clients, err)}
	}
	return program, nil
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
