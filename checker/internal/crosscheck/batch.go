package crosscheck

import (
	"errors"
	"fmt"
	"slices"

	"lockcheck/checker/internal/store"
	"lockcheck/model"
	"lockcheck/model/murphi/syntax"
)

// batches compares the entry points that a search uses with those for single states,
// which the rest of the package compares with the interpreter.
func (c *comparison) batches(states [][]uint64) error {
	const stateWork = 500 // of the budget
	b := c.machine.(model.Streamer)
	for some := range slices.Chunk(states[:min(len(states), c.budget/stateWork)], model.MaxStreamed) {
		if err := errors.Join(c.batchSteps(b, some), c.batchProperties(b, some)); err != nil {
			return err
		}
	}
	return nil
}

func (c *comparison) batchSteps(b model.Streamer, states [][]uint64) error {
	got, want, words := c.newSuccessors(), c.newSuccessors(), c.program.Words()
	hash := func(out *model.Successors, i int) uint64 {
		return store.Hash([]uint64{uint64(out.Instances[i]), store.Hash(out.States[i*words:][:words])})
	}
	sums := make([]uint64, len(states)) // of the steps of each state, whose order is unspecified
	failures := 0                       // of the batch, less those of the single states
	b.ExpandStream(slices.Concat(states...), got, true, func(sources []uint8) {
		for i, source := range sources {
			sums[source] += hash(got, i)
		}
		failures += len(got.Failures)
	})
	for source, s := range states {
		want.Reset()
		c.machine.Expand(s, want)
		for i := range want.Instances {
			sums[source] -= hash(want, i)
		}
		failures -= len(want.Failures)
	}
	switch i := slices.IndexFunc(sums, func(sum uint64) bool { return sum != 0 }); {
	case got.NeedRoom && want.NeedRoom:
		c.out.NeedRoom = true
	case i >= 0:
		return fmt.Errorf("a batch has other successors, in the state %v", c.program.Decode(states[i]))
	case failures != 0, got.NeedRoom != want.NeedRoom, got.TopBit != want.TopBit,
		!slices.Equal(got.Enabled, want.Enabled), !slices.Equal(got.Taken, want.Taken), !slices.Equal(got.CoverStmts, want.CoverStmts):
		return errors.New("a batch has other failures or coverage")
	}
	return nil
}

// batchProperties checks that a batch is not quiet if one of its states is not. As a
// search does, it settles what it has found, so that one property hides no other.
func (c *comparison) batchProperties(b model.Batcher, states [][]uint64) error {
	var ev model.Evaluation
	var quiet []uint64
	for _, s := range states {
		if c.machine.Evaluate(s, &ev); ev.Quiet {
			quiet = append(quiet, s...)
			continue
		}
		if b.AllQuiet(append(quiet, s...), &ev) {
			return fmt.Errorf("a batch has other property values, in the state %v", c.program.Decode(s))
		}
		if !c.settle(&ev) {
			break // a failure or the condition of a clock, which would recur in most states
		}
	}
	return nil
}

// settle settles the violated and the reached instances, and reports whether there are any.
func (c *comparison) settle(ev *model.Evaluation) bool {
	instance, before := 0, ev.Changes()
	for _, p := range c.program.Properties() {
		for range p.Instances {
			if ev.Values[instance] == (p.Kind == syntax.Cover) {
				ev.Settle(instance)
			}
			instance++
		}
	}
	return ev.Changes() > before
}

func (c *comparison) newSuccessors() *model.Successors {
	rules := len(c.out.Enabled)
	return &model.Successors{Enabled: make([]uint64, rules), Taken: make([]uint64, rules), CoverStmts: make([]bool, len(c.out.CoverStmts))}
}
