package interpreter

import (
	"math"
	"math/big"
	"slices"
	"time"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// A Recovery asks whether a run that ends stuck without timing also does so in time. It may not, because
// a model can leave an expiry, or a whole rule, to its timed form.
type Recovery struct {
	Timed    *syntax.Model // the run's model, checked with its `--! timing` constant true
	Property string        // the title of a liveness property
	Delay    func(*syntax.Rule) murphi.Delay

	// The search gives up beyond so many states of the model, or so many with the values of their clocks.
	MaxStates, MaxTimedStates int
}

// StaysStuck reports whether some goal of the property is out of reach of the reliable steps that
// can follow the run in time. It reports false if that is undecided.
//
// All clocks start at 0, and a step is taken when its clock reaches a bound or right after another step. So
// a recovery that needs a luckier timing does not count.
func (run *Run) StaysStuck(r Recovery) bool {
	s, property := r.newSearch(run.machine.ranks, (*syntax.Rule).Reliable)
	if s == nil {
		return false
	}
	hasSameState := slices.Equal(s.offset, run.machine.offset) && s.cells == run.machine.cells
	if !hasSameState || len(r.Timed.Rules) != len(run.machine.model.Rules) {
		return false
	}

	start := s.place(s.node(run.endIn(s.machine)))
	goals := s.instances(property, start.node.cells)
	isTested := map[*timedNode]bool{}
	s.visit(s.encode(start, func(int) uint32 { return 0 }))
	for next := 0; next < len(s.level); next++ {
		state := s.level[next]
		if node := s.placeOf(state).node; !isTested[node] {
			isTested[node] = true
			goals = slices.DeleteFunc(goals, func(args []int64) bool { return s.meets(property, args, node.cells) })
		}
		if len(goals) == 0 || r.isExceeded(s) {
			return false
		}
		s.stepReliably(state)
		s.waitForBound(state)
	}
	return true
}

// endIn returns the state in which the run ends with the rules of another machine, as far as that has its
// steps. So a variable that only those rules set, such as a timer's flag, gets its value.
func (run *Run) endIn(other *machine) []cell {
	there, here := &Run{machine: other}, &Run{machine: run.machine}
	f, err := there.fire(other.model.Starts, run.path[0].step, make([]cell, other.cells))
	for _, taken := range run.path[1:] {
		if err != nil {
			break
		}
		before := f.after
		if f, err = there.fire(other.model.Rules, taken.step, before); err != nil {
			f, err = here.fire(run.machine.model.Rules, taken.step, before)
		}
	}

	if hasDiverged := err != nil || there.Failure != nil || here.Failure != nil; hasDiverged {
		return slices.Clone(run.last)
	}
	return slices.Clone(f.after)
}

// newSearch returns a search in milliseconds in which only some rules keep their bounds, and the property.
// The search is nil if the model lacks that, or a bound does not fit.
func (r Recovery) newSearch(ranks bool, isBounded func(*syntax.Rule) bool) (*tickSearch, *syntax.Rule) {
	i := slices.IndexFunc(r.Timed.Properties, func(p *syntax.Rule) bool { return p.Title == r.Property })
	if i < 0 {
		return nil, nil
	}

	s := &tickSearch{timedGraph: newTimedGraph(r.Timed, ranks, []string{}), seen: map[string]bool{}}
	s.result = s.blank()
	tick := big.NewRat(int64(time.Millisecond), 1)
	for _, rule := range s.model.Rules {
		b, err := boundsInTicks(rule, r.Delay(rule), tick)
		if err != nil {
			return nil, nil
		}
		if !isBounded(rule) {
			b = ticks{}
		}
		s.bounds = append(s.bounds, b)
	}
	return s, r.Timed.Properties[i]
}

func (r Recovery) isExceeded(s *tickSearch) bool {
	return len(s.found) > r.MaxStates || len(s.seen) > r.MaxTimedStates
}

// stepReliably is [tickSearch.step] without the faults and the optional steps.
func (s *tickSearch) stepReliably(state string) {
	p := s.placeOf(state)
	p.moves = slices.DeleteFunc(p.moves, func(m tickMove) bool { return !s.model.Rules[p.node.tries[m.try].Rule].Reliable() })
	s.step(state)
}

// waitForBound lets time pass until the next clock reaches one of its bounds, unless a step is due.
func (s *tickSearch) waitForBound(state string) {
	p := s.placeOf(state)
	wait := uint32(math.MaxUint32)
	for _, due := range p.due {
		if value(state, due.clock) >= due.ticks {
			return
		}
		wait = min(wait, due.ticks-value(state, due.clock))
	}
	for _, m := range p.moves {
		if m.from != nil && value(state, m.from.clock) < m.from.ticks {
			wait = min(wait, m.from.ticks-value(state, m.from.clock))
		}
	}

	if wait != math.MaxUint32 {
		s.visit(s.encode(p, func(i int) uint32 { return min(value(state, i)+wait, p.most[i]) }))
	}
}
