package crosscheck

import (
	"math/rand/v2"
	"testing"
	"testing/fstest"

	"lockcheck/model"
	"lockcheck/model/grammar"
	"lockcheck/model/interpreter"
	"lockcheck/model/vm"
)

// faultyMachine is correct for single states, but not for batches.
type faultyMachine struct {
	*vm.Machine
	corrupt     func(*model.Successors)
	alwaysQuiet bool
	misreport   func(*model.Successors, *model.Evaluation)
}

func (m faultyMachine) InspectEach(states []uint64, out *model.Successors, ev *model.Evaluation, done func(int)) {
	m.Machine.InspectEach(states, out, ev, func(i int) {
		if m.misreport != nil {
			m.misreport(out, ev)
		}
		done(i)
	})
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
--! delay [1s, 2s]
rule "Count" x < 9 ==> begin x := x + 1; end;
invariant x != 5;
`
	p, diags := vm.Load(fstest.MapFS{"m": {Data: []byte(text)}}, "m", vm.Options{Bounded: true})
	if err := diags.Err(); err != nil {
		t.Fatal(err)
	}
	for name, m := range map[string]faultyMachine{
		"none":            {},
		"successor":       {corrupt: func(out *model.Successors) { out.States[0] ^= 1 }},
		"count":           {corrupt: func(out *model.Successors) { out.Taken[0]++ }},
		"deadlock":        {corrupt: func(out *model.Successors) { out.Moved[0] = 1<<64 - 1 }},
		"timed successor": {misreport: func(out *model.Successors, _ *model.Evaluation) { out.Reset() }},
		"timed property":  {misreport: func(_ *model.Successors, ev *model.Evaluation) { ev.Values[0] = true }},
		"property":        {alwaysQuiet: true},
	} {
		m.Machine = p.NewMachine().(*vm.Machine)
		c := &comparison{
			program: p, machine: m, probe: interpreter.NewProbe(p.Tree, false),
			leaves: 1, budget: Budget(0), random: rand.New(rand.NewPCG(1, 1)),
			out: model.Successors{WantPerms: true, Enabled: make([]uint64, 1)},
		}
		if _, err := c.all(c.sample()); (err == nil) != (name == "none") {
			t.Errorf("planted bug %q: got %v", name, err)
		}
	}
}

// The budget of a check allows few batches, so this compares many.
func TestBatchesOfGrammarModels(t *testing.T) {
	compared := 0
	for seed := range uint64(240) {
		text := grammar.Model(seed, grammar.Options{Timed: true})
		p, diags := vm.Load(fstest.MapFS{"m": {Data: []byte(text)}}, "m", vm.Options{Bounded: true, Ranks: []vm.Switch{vm.On, vm.Off}[seed%2]})
		if diags.HasErrors() {
			continue
		}
		c := &comparison{
			program: p, machine: p.NewMachine(), leaves: 1, budget: 1 << 18, random: rand.New(rand.NewPCG(seed, 1)),
			out: model.Successors{WantPerms: true, Enabled: make([]uint64, len(p.Rules())), CoverStmts: make([]bool, p.CoverStmts())},
		}
		states := c.sample()
		if err := c.batches(states); err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, text)
		}
		compared += len(states)
	}
	if compared < 3000 {
		t.Errorf("only %d states were compared", compared)
	}
}
