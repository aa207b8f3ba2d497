package timedstuck

import (
	"math/big"
	"slices"
	"time"

	"lockcheck/model/interpreter"
	"lockcheck/model/interpreter/ticks"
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
// can follow the run in time. It is undecided if the search reaches its limits.
//
// All clocks start at 0, and a step is taken when its clock reaches a bound or right after another step. So
// a recovery that needs a luckier timing does not count.
func (r Recovery) StaysStuck(run *interpreter.Run) (isStuck, isDecided bool) {
	s, property := r.newSearch(run.Machine.Ranks, (*syntax.Rule).Reliable)
	if s == nil {
		return false, false
	}
	if !s.HasSameLayout(run.Machine) || len(r.Timed.Rules) != len(run.Machine.Model.Rules) { // the timed rules are another lock
		return false, true
	}

	start := s.Node(endIn(run, s.Machine))
	goals := s.Instances(property, start.State)
	isTested := map[*ticks.Node]bool{}
	s.Begin(start)
	for next := 0; next < len(s.Queue); next++ {
		state := s.Queue[next]
		if node := s.NodeOf(state); !isTested[node] {
			isTested[node] = true
			goals = slices.DeleteFunc(goals, func(args []int64) bool { return s.Meets(property, args, node.State) })
		}
		if len(goals) == 0 || r.isExceeded(s) {
			return false, len(goals) == 0
		}
		for move := range s.Moves(state) {
			if s.Model.Rules[move.Rule].Reliable() {
				s.Take(state, move)
			}
		}
		s.WaitForBound(state)
	}
	return true, true
}

// endIn returns the state in which the run ends with the rules of another machine, as far as that has its
// steps. So a variable that only those rules set, such as a timer's flag, gets its value.
func endIn(run *interpreter.Run, other *interpreter.Machine) []interpreter.Cell {
	f, failure, err := other.Take(other.Model.Starts, run.Path[0].Step, other.Undefined())
	for _, taken := range run.Path[1:] {
		if err != nil || failure != nil {
			break
		}
		before := f.After
		if f, failure, err = other.Take(other.Model.Rules, taken.Step, before); err != nil {
			f, failure, err = run.Machine.Take(run.Machine.Model.Rules, taken.Step, before)
		}
	}
	if hasDiverged := err != nil || failure != nil; hasDiverged {
		return slices.Clone(run.Last)
	}
	return slices.Clone(f.After)
}

// newSearch returns a search in milliseconds in which only some rules keep their bounds, and the property.
// The search is nil if the model lacks that, or a bound does not fit.
func (r Recovery) newSearch(ranks bool, isBounded func(*syntax.Rule) bool) (*ticks.Space, *syntax.Rule) {
	i := slices.IndexFunc(r.Timed.Properties, func(p *syntax.Rule) bool { return p.Title == r.Property })
	if i < 0 {
		return nil, nil
	}

	bounds, err := ticks.BoundsOf(r.Timed, r.Delay, big.NewRat(int64(time.Millisecond), 1))
	if err != nil {
		return nil, nil
	}
	for i, rule := range r.Timed.Rules {
		if !isBounded(rule) {
			bounds[i] = ticks.Bounds{}
		}
	}
	return ticks.NewSpace(ticks.NewGraph(r.Timed, ranks), bounds), r.Timed.Properties[i]
}

func (r Recovery) isExceeded(s *ticks.Space) bool {
	return s.Len() > r.MaxStates || len(s.Seen) > r.MaxTimedStates
}
