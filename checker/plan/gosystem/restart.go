package gosystem

import (
	"slices"
	"sync"

	"lockcheck/checker/bfs"
	"lockcheck/model"
)

// A packedSystem is a System with one packing of its states, as the search sees it.
//
// It drops a successor that does not fit. The search then finishes the level, and starts again
// with [packedSystem.WithRoom]. So the next packing does not depend on the workers.
type packedSystem struct {
	system   *System
	packing  *packing
	scalars  []scalar
	ranges   []valueRange // for which the packing has room
	restarts int          // that came before it

	mu   sync.Mutex
	seen []valueRange // ranges and the dropped successors' values, or nil if none was dropped
}

// packed returns the system with its first packing.
func (s *System) packed() *packedSystem {
	scalars := s.scalars(s.words)
	return newPackedSystem(s, scalars, s.guessRanges(scalars), 0)
}

func newPackedSystem(s *System, scalars []scalar, ranges []valueRange, restarts int) *packedSystem {
	s.widest = &packedSystem{system: s, packing: newPacking(s.words, scalars, ranges), scalars: scalars, ranges: ranges, restarts: restarts}
	return s.widest
}

// drop records a plain state that does not fit.
func (p *packedSystem) drop(plain []uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.seen == nil {
		p.seen = slices.Clone(p.ranges)
	}
	include(p.seen, p.scalars, plain)
}

var _ bfs.Dropper = (*packedSystem)(nil)

// DroppedStates implements [bfs.Dropper].
func (p *packedSystem) DroppedStates() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.seen != nil
}

// WithRoom implements [model.Roomier].
func (p *packedSystem) WithRoom() model.System {
	restart := p.restarts + 1
	return newPackedSystem(p.system, p.scalars, widen(p.scalars, p.ranges, p.seen, restart), restart)
}

// These methods implement [model.System]. Each step is a rule with one instance.

func (p *packedSystem) Words() int                              { return p.packing.words }
func (p *packedSystem) Asserts() int                            { return 1 }
func (p *packedSystem) CoverStmts() int                         { return 0 }
func (p *packedSystem) PermSize() int                           { return 0 }
func (p *packedSystem) PermBlocks() []int                       { return nil }
func (p *packedSystem) Instance(id uint32) model.Instance       { return model.Instance{Rule: int(id)} }
func (p *packedSystem) MapInstance(id uint32, _ []uint8) uint32 { return id }
func (p *packedSystem) NewMachine() model.Machine               { return newMachine(p) }

func (p *packedSystem) Rules() (rules []model.RuleInfo) {
	for _, st := range p.system.steps {
		rules = append(rules, model.RuleInfo{
			Name: st.Name, Fault: st.fault != "", Optional: st.optional, Off: st.off,
			Actor: -1, ActorOffset: -1,
		})
	}
	return rules
}

func (p *packedSystem) Properties() (all []model.PropertyInfo) {
	for _, c := range p.system.conditions {
		all = append(all, model.PropertyInfo{Name: c.Name, Kind: c.kind, Instances: 1})
	}
	return all
}
