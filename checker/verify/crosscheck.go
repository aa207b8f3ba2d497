package verify

import (
	"slices"
	"sync"

	"lockcheck/checker"
	"lockcheck/checker/internal/search/crosscheck"
	"lockcheck/model/vm"
)

// sampling is the cross-check of one compiled model. Plans that share the model share it.
type sampling struct {
	once sync.Once
	err  error
}

// crossCheck compares the compiled model with the interpreter on a sample of states,
// whose size grows with the transitions searched. Call it before reporting that a
// property holds.
func (p *Plan) crossCheck(transitions int64) error {
	program, ok := p.System.(*vm.Program)
	if !ok || p.sampling == nil || p.advisory { // without sampling, the caller supplied its own system
		return nil
	}
	p.sampling.once.Do(func() {
		if _, err := crosscheck.Reachable(program, p.Ranks, crosscheck.Budget(transitions)); err != nil {
			p.sampling.err = &checker.InternalError{Model: p.Target.Name, Reason: err.Error()}
		}
	})
	return p.sampling.err
}

func anyHolds(properties []checker.PropertyResult) bool {
	return slices.ContainsFunc(properties, func(q checker.PropertyResult) bool { return q.Decision == checker.Holds })
}
