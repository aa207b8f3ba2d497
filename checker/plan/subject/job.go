package subject

import (
	"fmt"
	"math/big"
	"slices"

	"lockcheck/checker/request"
	"lockcheck/model/murphi/syntax"
)

// WriteTimeoutFlag is the optional duration after which a holder stops waiting for its write.
const WriteTimeoutFlag = "write-timeout"

// JobSteps returns how many steps of a job the duration with the role work bounds, or 0 if the
// job may take any time. The model must be type-checked.
func JobSteps(m *syntax.Model) int64 {
	for _, c := range slices.Backward(m.Consts) { // a spec overrides the parts that it has included
		if c.Role == "job-steps" {
			steps, _ := syntax.ConstValue(c.Value)
			return max(steps, 0)
		}
	}
	return 1
}

// EqualShares returns the assumption that a model gets if its steps cannot divide --job-time freely.
func EqualShares(m *syntax.Model) string {
	return fmt.Sprintf("each of the job's %d steps takes at most an equal share of --job-time", JobSteps(m))
}

// JobTime returns the longest time from acquiring the lock to the last write, without faults
// and latency. It returns nil if the job may take any time.
func (c *Config) JobTime() *big.Rat {
	work, hasWork := c.Duration("work")
	if work.Flag == request.JobTimeFlag { // it bounds the whole job, and not each step
		return work.Value
	}

	steps := JobSteps(c.Model)
	if !hasWork || steps == 0 {
		return nil
	}
	return new(big.Rat).Mul(work.Value, big.NewRat(steps, 1))
}
