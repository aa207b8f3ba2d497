// Package crosscheck compares a compiled model with the reference interpreter on a
// sample of states. A counterexample is replayed in full; this is the corresponding,
// weaker check of a search that found none.
//
// The interpreter sees each state with its symmetric values shuffled, so the sample
// also tests the claim that the model is symmetric. Effort is counted in interpreter
// work, not time, so the sample is the same on every machine.
package crosscheck

import (
	"errors"
	"fmt"
	"math/rand/v2"

	"lockcheck/model"
	"lockcheck/model/interpreter"
	"lockcheck/model/vm"
)

// Budget returns the work to spend after a search with this many transitions. It
// aims below 5% of the search or 20 ms, whichever is more: see BenchmarkCrossCheck in cmd/internal/benchmarks.
func Budget(transitions int64) int {
	const least, most = 130_000, 30_000_000
	return int(min(max(least, transitions/64), most))
}

// Reachable returns an error if the program and the interpreter differ on the start
// states or on a sample of the states that the program reaches. It also returns the
// number of states that it compared in full.
func Reachable(p *vm.Program, ranks bool, budget int) (int, error) {
	return run(p, ranks, budget, (*comparison).sample)
}

// States is like [Reachable] for the given states.
func States(p *vm.Program, ranks bool, budget int, states []interpreter.Values) (int, error) {
	return run(p, ranks, budget, func(c *comparison) (packed [][]uint64) {
		for _, values := range states {
			if s := make([]uint64, c.program.Words()); c.program.Pack(values, s) {
				packed = append(packed, s)
			}
		}
		return packed
	})
}

// Difference is a disagreement between the program and the interpreter.
type Difference struct{ detail string }

func (d *Difference) Error() string {
	return "the compiled model differs from the reference interpreter: " + d.detail
}

// errBudget ends a comparison, even within a state: one may have a million instances.
var errBudget = errors.New("the budget is spent")

func run(p *vm.Program, ranks bool, budget int, choose func(*comparison) [][]uint64) (compared int, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = &Difference{fmt.Sprint("panic: ", cause)}
		}
	}()
	for ; ; p = p.WithRoom().(*vm.Program) {
		c := &comparison{
			program: p, machine: p.NewMachine(), probe: interpreter.NewProbe(p.Tree, ranks),
			leaves: len(p.Decode(nil)), budget: budget, random: rand.New(rand.NewPCG(1, 1)),
			out: model.Successors{WantPerms: true, Enabled: make([]uint64, len(p.Tree.Rules)), CoverStmts: make([]bool, p.CoverStmts())},
		}
		switch compared, err := c.all(choose(c)); {
		case c.out.NeedRoom:
		case err == nil, errors.Is(err, errBudget):
			return compared, nil
		default:
			return compared, &Difference{err.Error()}
		}
	}
}
