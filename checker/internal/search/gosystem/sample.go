package gosystem

import (
	"cmp"
	"math/rand/v2"
	"slices"

	"lockcheck/model"
)

// A visit is what the user's functions returned for one state.
type visit struct {
	state []uint64
	out   model.Successors
	ev    model.Evaluation
}

func (s *System[S]) visit(state []uint64) *visit {
	v := &visit{state: state}
	s.Evaluate(state, &v.ev)
	s.Expand(state, &v.out)
	return v
}

// sample takes seeded random walks. They repeat the states of a small model, so
// a step that only rarely varies is noticed too.
func (s *System[S]) sample() (visits []*visit) {
	const size, walkLength = 1000, 50
	var starts model.Successors
	s.Starts(&starts)
	random, choices := rand.New(rand.NewPCG(0, 0)), &starts
	for len(visits) < size && s.panicked == nil {
		if len(choices.Instances) == 0 || len(visits)%walkLength == 0 {
			choices = &starts
		}
		v := s.visit(s.successor(choices, random.IntN(len(choices.Instances))))
		visits, choices = append(visits, v), &v.out
	}
	return visits
}

// revisit returns an error if a function has panicked, or no longer returns what it did.
func (s *System[S]) revisit(visits []*visit) error {
	for _, old := range visits {
		now := s.visit(old.state)
		for i, st := range s.steps {
			if !slices.Equal(s.after(&old.out, i), s.after(&now.out, i)) {
				return s.impure(st.label, old.state)
			}
		}
		for i, c := range s.conditions {
			if old.ev.Values[i] != now.ev.Values[i] {
				return s.impure(c.label, old.state)
			}
		}
	}
	return s.panicked
}

func (s *System[S]) impure(at label, state []uint64) error {
	return cmp.Or(s.panicked, at.errorf("different results for the same state %+v; keep all that changes in the state, and use no clock, random number or map order", *view[S](state)))
}
