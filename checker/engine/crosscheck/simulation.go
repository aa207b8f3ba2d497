package crosscheck

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"

	"lockcheck/model"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// ErrInvalidModel means that a run issues a token below another one, which a slice may not notice.
var ErrInvalidModel = errors.New("the model issues a token below a live one")

// Simulates checks the contract of [vm.Program.ForgetStalls] or [vm.Program.Coarsen] in so many states of
// seeded random runs. Each step of whole must be a step of coarse or change nothing there, and each failure
// and each violation of the invariants must be one there too.
func Simulates(coarse, whole *vm.Program, invariants []string, states int) error {
	const runLength = 100
	project, random := coarse.Projection(whole), rand.New(rand.NewPCG(1, 1))
	rankExact, rankCoarse := whole.Projection(whole), coarse.Projection(coarse) // an Open program leaves gaps between tokens
	exactMachine, coarseMachine := whole.NewMachine(), coarse.NewMachine()

	var state, image []uint64 // nil before the start
	for range states {
		exact, exactHarm := stepsAndHarm(whole, exactMachine, state, invariants)
		simulated, simulatedHarm := stepsAndHarm(coarse, coarseMachine, image, invariants)
		if slices.ContainsFunc(exact.Failures, func(f model.InstanceFailure) bool { return f.Failure.Kind == murphi.MintBelowLive }) {
			return ErrInvalidModel
		}
		if exact.NeedRoom || simulated.NeedRoom {
			state, image = nil, nil
			continue
		}
		if exactHarm && !simulatedHarm {
			return fmt.Errorf("without stalls, a failure or violation is missing in %v", describe(whole, state))
		}

		successors := slices.Collect(slices.Chunk(exact.States, whole.Words()))
		allowed := [][]uint64{image}
		for next := range slices.Chunk(simulated.States, coarse.Words()) {
			allowed = append(allowed, slices.Clone(rankCoarse(next)))
		}
		for _, next := range successors {
			projected := project(next)
			isAllowed := slices.ContainsFunc(allowed, func(s []uint64) bool { return slices.Equal(s, projected) })
			if !isAllowed {
				return fmt.Errorf("without stalls, no step leads from %v to %v", describe(whole, state), describe(whole, next))
			}
		}

		state, image = nil, nil
		if len(successors) > 0 && random.IntN(runLength) > 0 {
			next := successors[random.IntN(len(successors))]
			state = slices.Clone(rankExact(next))
			image = slices.Clone(project(state))
		}
	}
	return nil
}

// stepsAndHarm returns the successors of a state, or the start states if it is nil. It reports whether
// anything fails there, or one of the invariants is violated.
func stepsAndHarm(p *vm.Program, m model.Machine, state []uint64, invariants []string) (out *model.Successors, harm bool) {
	out = &model.Successors{CoverStmts: make([]bool, p.CoverStmts())}
	if state == nil {
		m.Starts(out)
		return out, len(out.Failures) > 0
	}

	var ev model.Evaluation
	m.Expand(state, out)
	m.Evaluate(state, &ev)
	harm = len(out.Failures)+len(ev.Failures) > 0
	for _, q := range p.Properties() {
		isSearched := p.Tree.Properties[q.Tree].Prop == syntax.Invariant && slices.Contains(invariants, q.Name)
		harm = harm || isSearched && slices.Contains(ev.Values[:q.Instances], false)
		ev.Values = ev.Values[q.Instances:]
	}
	return out, harm
}

func describe(p *vm.Program, state []uint64) any {
	if state == nil {
		return "the start"
	}
	return p.Decode(state)
}
