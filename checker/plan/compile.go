package plan

import (
	"fmt"
	"sync"

	"lockcheck/checker"
	"lockcheck/checker/engine/crosscheck"
	"lockcheck/checker/engine/views"
	"lockcheck/checker/plan/internal/recent"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// compiled is a program and its cross-check. Plans that share the program share both.
type compiled struct {
	id      owner
	program *vm.Program // nil if the model cannot be compiled
	err     error       // the reason for that

	checking   sync.Mutex
	checked    int   // the budget of the largest cross-check so far
	difference error // that a cross-check has found
}

// Compile sets p.System. The methods that search call it themselves.
func (p *Plan) Compile() error {
	if p.System != nil || p.varies && p.Request.Timed && p.useSharedProgram() {
		return nil
	}
	own := p.programWith(p.Settings.Faults, func() *syntax.Model { return p.Model })
	if own.err != nil {
		return fmt.Errorf("%s: %w", p.Target.Name, own.err)
	}
	p.use(own)
	return nil
}

// useSharedProgram sets p.System to the family's program, restricted to p's faults. It reports
// false if the model is too large with every fault.
func (p *Plan) useSharedProgram() bool {
	whole := p.programWith(p.family.faults.List, func() *syntax.Model {
		m, _, _ := murphi.WithFaults(p.Model, p.Settings, p.family.faults) // it has the budgets of the model
		return m
	})
	if whole.err == nil {
		p.use(whole)
	}
	return whole.err == nil
}

func (p *Plan) use(c *compiled) {
	p.System = c.program.RestrictTo(p.SearchedModel())
	p.compiled = c
}

// programWith returns the family's program for p's properties and some faults. model returns p.Model with those.
func (p *Plan) programWith(faults []murphi.FaultBudget, model func() *syntax.Model) *compiled {
	options := p.compileOptions()
	isTidy := p.tidiesStamps()
	key := sharedKey{p.family.id, "program", fmt.Sprintf("%#v %t %v", options, isTidy, faults)}
	return recent.Get(shared, key, func() (*compiled, int64) {
		options.Values = &p.family.values
		if isTidy {
			options.Values = &p.family.tidyValues
		}
		program, err := vm.Compile(p.searched(model()), options)
		if err != nil {
			return &compiled{err: err}, 0
		}
		return &compiled{id: newOwner(), program: program}, program.Bytes()
	})
}

// proofCache returns the programs that the proofs of a table's row share.
func (p *Plan) proofCache(goals []string) *views.Cache {
	const programsOfProof = 4 << 20
	details := fmt.Sprintf("%q %q", goals, p.Properties)
	for _, fault := range p.Settings.Faults {
		if hasBudget(fault) {
			details += " " + fault.String()
		}
	}
	key := sharedKey{p.family.id, "programs of proofs", details}
	return recent.Get(shared, key, func() (*views.Cache, int64) { return new(views.Cache), programsOfProof })
}

// crossCheck compares the compiled model with the interpreter on a sample of states,
// whose size grows with the transitions searched. Call it before reporting that a
// property holds.
func (p *Plan) crossCheck(transitions int64) error {
	c := p.compiled
	if c == nil || p.advisory { // without a program, the caller supplied its own system
		return nil
	}

	c.checking.Lock()
	defer c.checking.Unlock()
	if budget := crosscheck.Budget(transitions); budget > c.checked && c.difference == nil {
		_, c.difference = crosscheck.Reachable(c.program, p.Ranks, budget)
		c.checked = budget
	}
	if c.difference != nil {
		return &checker.InternalError{Model: p.Target.Name, Reason: c.difference.Error()}
	}
	return nil
}
