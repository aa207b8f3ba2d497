package oracle

import (
	"errors"
	"math/big"
	"slices"

	"lockcheck/model/interpreter/ticks"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// TickOptions say how to check in bounded time.
type TickOptions struct {
	Ranks      bool     // ordinals stand for their order only
	Properties []string // of the top-level invariants, by title; nil means all
	// Delay gives every rule its bounds in nanoseconds, as
	// [murphi.Settings.Delay] does; a negative earliest bound counts as 0.
	Delay func(*syntax.Rule) murphi.Delay
	// Tick is the unit of time in nanoseconds. Earliest bounds are rounded down
	// to it and latest ones up, so that no violation is lost; without a
	// remainder the answer is that for real-valued time.
	Tick      *big.Rat
	MaxStates int // stop when there are more timed states; 0 means no limit
}

// TickResult is what a search by unit ticks found.
type TickResult struct {
	// Properties are the invariants, in file order, then the assert statements
	// and run-time errors. Depth is the fewest events of a violation: time that
	// passes counts nothing. There are no traces.
	Properties []Property
	// Covers are the top-level ones, then statements; Depth counts events.
	Covers      []Cover
	States      int  // model states with values of their clocks
	ModelStates int  // distinct
	Complete    bool // false if MaxStates stopped the search
	TopBit      bool // as in Outcome; then nothing is proved
	// Unsound is set when the model itself is wrong (see Outcome.Spec): nothing
	// else is of interest then.
	Unsound bool
}

// CheckTicks visits every state of m, a checked model, that unit ticks of time
// reach, and decides its invariants, assert statements, run-time errors and
// covers. Time passes in single ticks; every clock that runs and that a bound
// depends on is part of the state, up to its greatest bound: beyond it, all
// values mean the same. It decides neither liveness nor deadlock. An error is
// about the options.
func CheckTicks(m *syntax.Model, opt TickOptions) (*TickResult, error) {
	return NewTicks(m, opt.Ranks, opt.Properties).Check(opt.Delay, opt.Tick, opt.MaxStates)
}

// Ticks checks one model under many delays. What does not depend on them is
// evaluated once. It is not safe for use by several goroutines.
type Ticks struct {
	rows *tickRows
}

// NewTicks returns a checker of m, a checked model; see [TickOptions].
func NewTicks(m *syntax.Model, ranks bool, properties []string) *Ticks {
	return &Ticks{newTickRows(m, ranks, properties)}
}

// Check does what [CheckTicks] does.
func (t *Ticks) Check(delay func(*syntax.Rule) murphi.Delay, tick *big.Rat, maxStates int) (*TickResult, error) {
	s, err := t.search(delay, tick, maxStates)
	if err != nil {
		return nil, err
	}
	return s.decided(), nil
}

// StopsTime reports whether the search of [Ticks.Check] reaches a state from which due
// steps alone never let time pass.
func (t *Ticks) StopsTime(delay func(*syntax.Rule) murphi.Delay, tick *big.Rat, maxStates int) (bool, error) {
	s, err := t.search(delay, tick, maxStates)
	if err != nil {
		return false, err
	}
	for state := range s.Seen {
		if !s.TimePasses(state) {
			return true, nil
		}
	}
	return false, nil
}

func (t *Ticks) search(delay func(*syntax.Rule) murphi.Delay, tick *big.Rat, maxStates int) (*tickSearch, error) {
	if tick == nil || tick.Sign() <= 0 {
		return nil, errors.New("the tick is not longer than 0")
	}
	bounds, err := ticks.BoundsOf(t.rows.Model, delay, tick)
	if err != nil {
		return nil, err
	}
	s := &tickSearch{Space: ticks.NewSpace(t.rows.Graph, bounds), rows: t.rows, maxStates: maxStates, result: t.rows.blank()}
	s.search()
	return s, nil
}

// decided completes the result.
func (s *tickSearch) decided() *TickResult {
	r := s.result
	for i := range r.Properties {
		if p := &r.Properties[i]; p.Decision == Undecided && r.Complete && !r.TopBit {
			p.Decision = Holds
		}
	}
	r.Unsound = r.Properties[s.rows.spec].Decision == Violated
	r.Properties = slices.Delete(r.Properties, s.rows.spec, s.rows.spec+1)
	return r
}

// violate notes a violation after a number of events. The search goes by
// events, so that the first one is the one with the fewest.
func (r *TickResult) violate(rows []int, events int) {
	for _, row := range rows {
		if p := &r.Properties[row]; p.Decision == Undecided {
			p.Decision, p.Depth = Violated, events
		}
	}
}

func (r *TickResult) reach(rows []int, events int) {
	for _, row := range rows {
		if c := &r.Covers[row]; !c.Reached || events < c.Depth {
			c.Reached, c.Depth = true, events
		}
	}
}
