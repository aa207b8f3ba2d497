package vm

import (
	"fmt"
	"sync"
)

// A ValueCache keeps the values that the slots of a model can have. Finding them takes over half the time
// of compiling, and they depend neither on the properties nor on what a slice erases. It is safe for
// concurrent use.
type ValueCache struct{ byRules sync.Map }

// knownValues are the results of [findValues].
type knownValues struct {
	undefined map[string]bool
	constant  map[string]int64
	absent    map[string]uint64
}

// knownValues returns what the rules can do to the slots of a layout, or nil if that is unknown. If it had
// to compile them, it also returns that code, whose memory the caller can reuse.
func (p *Program) knownValues(l *layout) (known *knownValues, spare *bytecode, err error) {
	var renamed []int
	for i, t := range p.Tree.Scalarsets {
		if p.renamed(t) {
			renamed = append(renamed, i)
		}
	}
	key := fmt.Sprintln(p.omitted, renamed, p.room, p.opt.limits, p.opt.Ranks, p.opt.forgetsStalls)
	if cached, isCached := p.opt.Values.byRules.Load(key); isCached {
		return cached.(*knownValues), nil, nil
	}

	first, err := p.compileRules(l, nil)
	if err != nil {
		return nil, nil, err
	}
	if v := findValues(first.bytecode, p.startValues(l), p.renamed); v != nil {
		known = &knownValues{undefined: map[string]bool{}, constant: v.constants(), absent: v.absent()}
		for _, leaf := range l.leaves {
			known.undefined[leaf.slot] = v.undefined(leaf.slot)
		}
	}
	p.opt.Values.byRules.Store(key, known)
	return known, first.bytecode, nil
}
