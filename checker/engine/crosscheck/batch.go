package crosscheck

import (
	"errors"
	"fmt"
	"slices"

	"lockcheck/checker/visited"
	"lockcheck/model"
	"lockcheck/model/murphi/syntax"
)

// batches compares the entry points that a search uses with those for single states,
// which the rest of the package compares with the interpreter.
func (c *comparison) batches(states [][]uint64) error {
	const stateWork = 500 // of the budget
	b := c.machine.(model.Streamer)
	for some := range slices.Chunk(states[:min(len(states), c.budget/stateWork)], model.MaxStreamed) {
		if err := errors.Join(c.batchSteps(b, some), c.batchProperties(b, some), c.batchInspection(some)); err != nil {
			return err
		}
	}
	return nil
}

func (c *comparison) batchSteps(b model.Streamer, states [][]uint64) error {
	got := c.newSuccessors()
	want := c.newSuccessors()
	words := c.program.Words()
	hash := func(out *model.Successors, i int) uint64 {
		return visited.Hash([]uint64{uint64(out.Instances[i]), visited.Hash(out.States[i*words:][:words])})
	}
	sums := make([]uint64, len(states)) // of the steps of each state, whose order is unspecified
	failures := 0                       // of the batch, less those of the single states
	got.Moved = new([model.MaxStreamed / 64]uint64)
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
		if got.Moved[source/64]>>(source%64)&1 != 0 && !want.NeedRoom && !c.moves(s, want) {
			return fmt.Errorf("a batch misses a deadlock, in the state %v", c.program.Decode(s))
		}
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

// moves reports whether a reliable step changes a state with these successors.
func (c *comparison) moves(s []uint64, out *model.Successors) bool {
	for i, id := range out.Instances {
		if !slices.Equal(s, out.States[i*len(s):][:len(s)]) && c.program.Tree.Rules[c.program.Instance(id).Rule].Reliable() {
			return true
		}
	}
	return c.machine.(model.Mover).Moves(s)
}

// batchInspection compares the entry point of timed searches.
func (c *comparison) batchInspection(states [][]uint64) (err error) {
	if len(c.program.Clocks()) == 0 {
		return nil
	}
	newOutput := func() *model.Successors {
		return &model.Successors{WantPerms: true, WantCoverings: true, CoverStmts: make([]bool, len(c.out.CoverStmts))}
	}
	got := newOutput()
	want := newOutput()
	single := c.program.NewMachine()
	var gotEv, wantEv model.Evaluation
	c.machine.(model.Inspector).InspectEach(slices.Concat(states...), got, &gotEv, func(i int) {
		want.Reset()
		want.TopBit = false
		single.Expand(states[i], want)
		single.Evaluate(states[i], &wantEv)
		same := got.NeedRoom == want.NeedRoom && (got.NeedRoom ||
			c.sumOfSteps(got) == c.sumOfSteps(want) && got.TopBit == want.TopBit && len(got.Failures) == len(want.Failures) &&
				slices.Equal(got.Coverings, want.Coverings) && slices.Equal(got.GuardCovers, want.GuardCovers))
		sameProperties := slices.Equal(gotEv.Values, wantEv.Values) && len(gotEv.Failures) == len(wantEv.Failures)
		if err == nil && (!same || !sameProperties) {
			err = fmt.Errorf("a timed batch has other results, in the state %v", c.program.Decode(states[i]))
		}
	})
	return err
}

// sumOfSteps hashes successors with their instances and permutations, in any order.
func (c *comparison) sumOfSteps(out *model.Successors) (sum uint64) {
	words, size := c.program.Words(), c.program.PermSize()
	for i, id := range out.Instances {
		h := visited.Hash([]uint64{uint64(id), visited.Hash(out.States[i*words:][:words])})
		for _, image := range out.Perms[i*size:][:size] {
			h = visited.Hash([]uint64{h, uint64(image)})
		}
		sum += h
	}
	return sum
}

// batchProperties checks that a batch is not quiet if one of its states is not. As a
// search does, it settles what it has found, so that one property hides no other.
func (c *comparison) batchProperties(b model.Batcher, states [][]uint64) error {
	var ev model.Evaluation
	var quiet []uint64
	for _, s := range states {
		c.machine.Evaluate(s, &ev)
		if ev.Quiet {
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
