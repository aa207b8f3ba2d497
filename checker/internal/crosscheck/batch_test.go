package crosscheck

import (
	"math/rand/v2"
	"testing"
	"testing/fstest"

	"lockcheck/checker/naive"
	"lockcheck/model"
	"lockcheck/model/vm"
)

// faultyMachine is correct for single states, but not for batches.
type faultyMachine struct {
	*vm.Machine
	corrupt     func(*model.Successors)
	alwaysQuiet bool
}

func (m faultyMachine) ExpandStream(states []uint64, out *model.Successors, withSources bool, piece func([]uint8)) {
	m.Machine.ExpandStream(states, out, withSources, func(sources []uint8) {
		if m.corrupt != nil {
			m.corrupt(out)
		}
		piece(sources)
	})
}

func (m faultyMachine) AllQuiet(states []uint64, ev *model.Evaluation) bool {
	return m.alwaysQuiet || m.Machine.AllQuiet(states, ev)
}

func TestFaultyBatchesAreNoticed(t *testing.T) {
	const text = `
var x: 0..9;
startstate begin x := 0; end;
rule x < 9 ==> begin x := x + 1; end;
invariant x != 5;
`
	p, diags := vm.Load(fstest.MapFS{"m": {Data: []byte(text)}}, "m", vm.Options{})
	if err := diags.Err(); err != nil {
		t.Fatal(err)
	}
	for name, m := range map[string]faultyMachine{
		"none":      {},
		"successor": {corrupt: func(out *model.Successors) { out.States[0] ^= 1 }},
		"count":     {corrupt: func(out *model.Successors) { out.Taken[0]++ }},
		"property":  {alwaysQuiet: true},
	} {
		m.Machine = p.NewMachine().(*vm.Machine)
		c := &comparison{
			program: p, machine: m, probe: naive.NewProbe(p.Tree, false),
			leaves: 1, budget: Budget(0), random: rand.New(rand.NewPCG(1, 1)),
			out: model.Successors{WantPerms: true, Enabled: make([]uint64, 1)},
		}
		if _, err := c.all(c.sample()); (err == nil) != (name == "none") {
			t.Errorf("planted bug %q: got %v", name, err)
		}
	}
}
