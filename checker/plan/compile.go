package plan

import (
	"fmt"

	"lockcheck/checker"
	"lockcheck/checker/engine/crosscheck"
	"lockcheck/checker/engine/views"
	"lockcheck/model/murphi"
	"lockcheck/model/vm"
)

// Compile sets p.System. The methods that search call it themselves.
func (p *Plan) Compile() error {
	if p.System != nil || p.varies && p.Request.Timed && p.useSharedProgram() {
		return nil
	}
	program, err := vm.Compile(p.SearchedModel(), p.compileOptions())
	if err != nil {
		return fmt.Errorf("%s: %w", p.Target.Name, err)
	}
	p.System, p.compiled = program, &compiled{program: program}
	return nil
}

// useSharedProgram sets p.System to the family's program, restricted to p's faults. It reports
// false if the model is too large with every fault.
func (p *Plan) useSharedProgram() bool {
	options := p.compileOptions()
	key := fmt.Sprintf("%#v %t", options, p.tidiesStamps())

	p.family.mu.Lock()
	defer p.family.mu.Unlock()
	shared, tried := p.family.programs[key]
	if !tried {
		shared = p.compileWithEveryFault(options)
		p.family.programs[key] = shared
	}
	if shared == nil {
		return false
	}

	p.System = shared.program.RestrictTo(p.SearchedModel())
	p.compiled = shared
	return true
}

// compileWithEveryFault returns a program for the plan's family, or nil if there can be none.
func (p *Plan) compileWithEveryFault(options vm.Options) *compiled {
	model, _, ok := murphi.WithFaults(p.Model, p.Settings, p.family.faults)
	if !ok {
		return nil
	}
	program, err := vm.Compile(p.searched(model), options)
	if err != nil {
		return nil
	}
	return &compiled{program: program}
}

// proofCache returns the programs that the proofs of a table's row share.
func (p *Plan) proofCache(goals []string) *views.Cache {
	key := fmt.Sprintf("%q %q", goals, p.Properties)
	for _, fault := range p.Settings.Faults {
		if hasBudget(fault) {
			key += " " + fault.String()
		}
	}
	cache, _ := p.family.proofs.LoadOrStore(key, new(views.Cache))
	return cache.(*views.Cache)
}

// crossCheck compares the compiled model with the interpreter on a sample of states,
// whose size grows with the transitions searched. Call it before reporting that a
// property holds.
func (p *Plan) crossCheck(transitions int64) error {
	c := p.compiled
	if c == nil || p.advisory { // without a program, the caller supplied its own system
		return nil
	}
	c.once.Do(func() {
		if _, err := crosscheck.Reachable(c.program, p.Ranks, crosscheck.Budget(transitions)); err != nil {
			c.err = &checker.InternalError{Model: p.Target.Name, Reason: err.Error()}
		}
	})
	return c.err
}
